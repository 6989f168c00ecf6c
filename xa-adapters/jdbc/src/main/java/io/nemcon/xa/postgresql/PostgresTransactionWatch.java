package io.nemcon.xa.postgresql;

import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Follows a local transaction of a PostgreSQL that is reached with plain JDBC. Thread-safe. */
final class PostgresTransactionWatch implements TransactionWatch {

    private static final String ABORTED = "25P02";

    private final Connection connection;
    private volatile boolean mayBeAborted;

    PostgresTransactionWatch(Connection connection) {
        this.connection = connection;
    }

    @Override
    public @Nullable String standardEndFor(String firstWord) {
        return PostgresCommitRules.SYNONYMS.get(firstWord);
    }

    @Override
    public boolean needsSavepointForWrites() {
        return false;
    }

    @Override
    public void failed(SQLException error) {
        mayBeAborted = true;
    }

    @Override
    public void unwrapped() {
        mayBeAborted = true;
    }

    /**
     * No error begins a new transaction, and the application may still roll back to a savepoint. But if an aborted
     * transaction works again, the driver's {@code autosave} has gone back to the savepoint of an earlier statement.
     */
    @Override
    public Effect effectOf(SQLException error) throws SQLException {
        if (!ABORTED.equals(error.getSQLState())) {
            return Effect.KEPT;
        }
        try {
            requireCommittable();
            return Effect.ROLLED_BACK;
        } catch (SQLException e) {
            if (!ABORTED.equals(e.getSQLState())) {
                throw e;
            }
            return Effect.KEPT;
        }
    }

    /** An aborted transaction refuses any query, whereas its COMMIT rolls back without an error. */
    @Override
    public void requireCommittable() throws SQLException {
        if (mayBeAborted) {
            Queries.execute(connection, "select 1");
        }
    }
}
