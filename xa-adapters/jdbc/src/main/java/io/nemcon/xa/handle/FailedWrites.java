package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers a write of a branch that has failed, until it is repeated or a savepoint is restored. A duplicate key
 * does not count, because applications try an insert on purpose. Thread-safe.
 */
final class FailedWrites {
    private static final String UNIQUE_VIOLATION = "23505";
    private static final String INTEGRITY_VIOLATION = "23000";
    /** The codes of a duplicate key in Oracle, in MySQL and MariaDB, and in SQL Server. */
    private static final Set<Integer> DUPLICATE_KEY = Set.of(1, 1022, 1062, 1586, 2601, 2627);

    /** The message is left out, because it may quote the values of a row. */
    private record Failure(String sql, @Nullable String state, int code) {
        /** The same row would fail again, so a later success of the statement is that of another row. */
        boolean rejectsRow() {
            return state != null && (state.startsWith("22") || state.startsWith("23"));
        }
    }

    private volatile @Nullable Failure last;

    static boolean isDuplicateKey(SQLException error) {
        String state = error.getSQLState();
        return UNIQUE_VIOLATION.equals(state)
                || (INTEGRITY_VIOLATION.equals(state) && DUPLICATE_KEY.contains(error.getErrorCode()));
    }

    void onFailure(String sql, SQLException error) {
        String state = error.getSQLState();
        boolean duplicate = isDuplicateKey(error);
        Failure earlier = last;
        if (!duplicate && (earlier == null || !earlier.rejectsRow())) {
            last = new Failure(sql, state, error.getErrorCode());
        }
    }

    void onSuccess(String sql) {
        Failure failure = last;
        if (failure != null && !failure.rejectsRow() && failure.sql().equals(sql)) {
            last = null;
        }
    }

    void onRollbackToSavepoint() {
        last = null;
    }

    /** Describes the failure that the application has ignored; null if there is none. */
    @Nullable
    String ignored() {
        Failure failure = last;
        return failure == null
                ? null
                : "A transaction commits although a write has failed with SQLSTATE " + failure.state()
                        + " and the error code " + failure.code();
    }
}
