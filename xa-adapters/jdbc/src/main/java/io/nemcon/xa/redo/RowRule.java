package io.nemcon.xa.redo;

import io.nemcon.xa.redo.file.ChangedRow;
import java.util.List;
import java.util.Objects;

/**
 * A constraint that the database does not check while changes are put back.
 *
 * @param message message if it is violated
 * @param sql query that returns a row if it is violated
 * @param parameters positions of the changed row's values that are the query's parameters
 * @param watched positions of the values whose change can violate it
 * @param after whether it applies to the row as the change left it, and not to the row as the change found it
 */
public record RowRule(String message, String sql, List<Integer> parameters, List<Integer> watched, boolean after) {

    public RowRule {
        parameters = List.copyOf(parameters);
        watched = List.copyOf(watched);
    }

    /** Whether this change can violate the constraint. */
    boolean isAbout(ChangedRow row) {
        if (after ? row.isDelete() : row.isInsert()) {
            return false;
        }
        return row.isInsert()
                || row.isDelete()
                || watched.stream()
                        .anyMatch(at -> !Objects.equals(
                                row.before().get(at), row.after().get(at)));
    }
}
