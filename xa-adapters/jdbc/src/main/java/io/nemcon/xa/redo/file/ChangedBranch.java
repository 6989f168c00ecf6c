package io.nemcon.xa.redo.file;

import io.nemcon.core.id.BranchId;
import java.util.List;

/**
 * The row changes of a committed branch, or a part of them. A branch with very many rows is split into consecutive
 * parts.
 *
 * @param prepareOrder orders the branches: a branch that saw another branch's changes has a higher value
 * @param application the application's name; may be empty
 * @param preparedAtMs when the branch was prepared, by the database's clock
 * @param rows the changes, in the order in which they were made
 * @param partIndex the number of this part, starting at 0
 */
public record ChangedBranch(
        BranchId id,
        long prepareOrder,
        String application,
        long preparedAtMs,
        List<ChangedRow> rows,
        int partIndex,
        boolean isLastPart) {

    public ChangedBranch {
        rows = List.copyOf(rows);
    }

    /** Creates a branch that consists of a single part. */
    public ChangedBranch(BranchId id, long prepareOrder, String application, long preparedAtMs, List<ChangedRow> rows) {
        this(id, prepareOrder, application, preparedAtMs, rows, 0, true);
    }

    /** Returns the branch without its changes, which may need much memory. */
    public ChangedBranch withoutRows() {
        return new ChangedBranch(id, prepareOrder, application, preparedAtMs, List.of());
    }

    public boolean isNextPartOf(ChangedBranch previous) {
        return !previous.isLastPart && partIndex == previous.partIndex + 1 && id.equals(previous.id);
    }
}
