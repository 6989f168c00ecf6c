package io.nemcon.xa.redo.file;

import io.nemcon.core.id.BranchId;
import java.util.List;

/**
 * The changes of a committed branch, or a part of them: a branch with very many rows comes in several parts, one right
 * after the other.
 *
 * @param place order of branches: one that saw another one's changes has a higher place
 * @param application name that the application gave itself; may be empty
 * @param votedMs when it voted, by the database's clock
 * @param rows in the order in which they were changed
 * @param part number of the part, from 0
 * @param last whether no part follows
 */
public record ChangedBranch(
        BranchId id, long place, String application, long votedMs, List<ChangedRow> rows, int part, boolean last) {

    public ChangedBranch {
        rows = List.copyOf(rows);
    }

    /** Creates a branch that is not in parts. */
    public ChangedBranch(BranchId id, long place, String application, long votedMs, List<ChangedRow> rows) {
        this(id, place, application, votedMs, rows, 0, true);
    }

    /** Whether this is the part that follows {@code before}. */
    public boolean continues(ChangedBranch before) {
        return !before.last && part == before.part + 1 && id.equals(before.id);
    }
}
