package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers each write of a branch that has failed, until it is repeated or a savepoint from before it is restored. A
 * duplicate key does not count, because applications try an insert on purpose. Thread-safe.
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

    /** With more failures than this, the further ones are not remembered, and none counts as repeated. */
    private static final int FAILURES_MAX = 100;

    /** Replaced under the lock, and never changed. */
    private volatile List<Failure> open = List.of();

    /** The failures that were open when a savepoint was set, if there were any. */
    private final Map<Savepoint, List<Failure>> beforeSavepoints = new WeakHashMap<>();

    static boolean isDuplicateKey(SQLException error) {
        String state = error.getSQLState();
        return UNIQUE_VIOLATION.equals(state)
                || (INTEGRITY_VIOLATION.equals(state) && DUPLICATE_KEY.contains(error.getErrorCode()));
    }

    synchronized void onFailure(String sql, SQLException error) {
        Failure failure = new Failure(sql, error.getSQLState(), error.getErrorCode());
        if (!isDuplicateKey(error) && open.size() <= FAILURES_MAX && !open.contains(failure)) {
            open = Stream.concat(open.stream(), Stream.of(failure)).toList();
        }
    }

    void onSuccess(String sql) {
        if (!open.isEmpty()) {
            forgetRepeated(sql);
        }
    }

    private synchronized void forgetRepeated(String sql) {
        if (open.size() <= FAILURES_MAX) {
            open = open.stream()
                    .filter(failure -> failure.rejectsRow() || !failure.sql().equals(sql))
                    .toList();
        }
    }

    synchronized void onSavepoint(Savepoint savepoint) {
        if (!open.isEmpty()) {
            beforeSavepoints.put(savepoint, open);
        }
    }

    /** An earlier failure counts again, because the rollback also undoes the write that has repeated it. */
    synchronized void onRollbackTo(Savepoint savepoint) {
        open = beforeSavepoints.getOrDefault(savepoint, List.of());
    }

    /** Describes the first failure that the application has ignored; null if there is none. */
    @Nullable
    String ignored() {
        List<Failure> failures = open;
        return failures.isEmpty()
                ? null
                : "The application has gone on after "
                        + SqlText.of(failures.get(0).sql()).beginning() + " failed with SQLSTATE "
                        + failures.get(0).state() + " and the error code "
                        + failures.get(0).code();
    }
}
