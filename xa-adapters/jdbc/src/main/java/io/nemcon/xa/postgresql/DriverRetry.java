package io.nemcon.xa.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.CachedQuery;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.ResultHandlerBase;
import org.postgresql.core.TransactionState;

/**
 * Keeps the driver from turning a failed end of a transaction into a success. The driver silently sends a message again
 * if its error is about a missing or outdated prepared statement. A deferred trigger can raise such an error during
 * PREPARE TRANSACTION or COMMIT. The work is rolled back then, and the second attempt would end an empty transaction.
 */
final class DriverRetry {
    /** The SQLSTATE of the second attempt, in which SAVEPOINT fails. */
    static final String NO_TRANSACTION = "25P01";

    static final String ADVICE =
            "; the driver has hidden an earlier error, probably of a deferred trigger: see the server's log";

    private DriverRetry() {}

    /** Executes SQL that ends the open transaction, so that a second attempt runs outside of any transaction. */
    static void executeWithoutBegin(Statement statement, String sql) throws SQLException {
        statement.unwrap(BaseStatement.class).executeWithFlags(sql, QueryExecutor.QUERY_SUPPRESS_BEGIN);
    }

    /** Commits the open transaction of this connection or wrapper, if there is one. */
    static void commitIfOpen(Connection connection) throws SQLException {
        BaseConnection driver = connection.unwrap(BaseConnection.class);
        if (driver.getTransactionState() != TransactionState.IDLE) {
            SynchronousCommit.requireAcknowledged(commitOnce(driver));
        }
    }

    /**
     * Sends COMMIT exactly once, and checks that the server has answered with that command's tag. {@code
     * Connection.commit} would show a second attempt only by a warning, which {@code client_min_messages} may hide.
     *
     * @return the server's warnings
     */
    private static @Nullable SQLWarning commitOnce(BaseConnection connection) throws SQLException {
        List<SQLWarning> warnings = new ArrayList<>(0);
        ResultHandlerBase answer = new ResultHandlerBase() {
            @Override
            public void handleWarning(SQLWarning warning) {
                if (!warnings.isEmpty()) {
                    warnings.get(warnings.size() - 1).setNextWarning(warning);
                }
                warnings.add(warning);
            }

            @Override
            public void handleCommandStatus(String tag, long updateCount, long insertOid) {
                if (!tag.equals("COMMIT")) {
                    handleError(new SQLException("PostgreSQL has answered COMMIT with " + tag, "25P02"));
                }
            }
        };
        QueryExecutor executor = connection.getQueryExecutor();
        int flags = (connection.getPrepareThreshold() == 0 ? QueryExecutor.QUERY_ONESHOT : 0)
                | QueryExecutor.QUERY_NO_METADATA
                | QueryExecutor.QUERY_NO_RESULTS
                | QueryExecutor.QUERY_SUPPRESS_BEGIN;
        CachedQuery commit = executor.borrowQuery("COMMIT");
        try {
            executor.execute(commit.query, null, answer, 0, 0, flags);
        } finally {
            executor.releaseQuery(commit);
        }
        return warnings.isEmpty() ? null : warnings.get(0);
    }
}
