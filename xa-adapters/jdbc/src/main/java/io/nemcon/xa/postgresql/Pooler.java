package io.nemcon.xa.postgresql;

import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * What differs behind a pooler such as PgBouncer. A client can't tell the pooling mode, so the weaker one is assumed:
 * each transaction may run on another backend and in another run of the server, and whatever is set for a session
 * reaches other clients.
 */
final class Pooler {

    /**
     * SQL expression that changes when a direct connection would have been lost or its server promoted: with the run of
     * the server, its role in replication, and the database.
     */
    static final String RUN = "pg_catalog.concat_ws(' ', extract(epoch from pg_catalog.pg_postmaster_start_time()),"
            + " pg_catalog.pg_is_in_recovery(), (select d.oid from pg_catalog.pg_database d"
            + " where d.datname = pg_catalog.current_database()))";

    static final String PID = "pg_catalog.pg_backend_pid()";

    /** The driver's property that, if it is 0, keeps it from naming prepared statements on the server. */
    static final String PREPARE_THRESHOLD = "prepareThreshold";

    private Pooler() {}

    /**
     * Returns whether there is a pooler, which gives its clients process ids of its own. If so, the driver no longer
     * names prepared statements on this connection: they would stay on backends that other clients get.
     *
     * @param pid as the server has told it over this connection
     */
    static boolean detect(Connection connection, int pid) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        boolean pooled = driver.getBackendPID() != pid;
        if (pooled) {
            driver.setPrepareThreshold(0);
        }
        return pooled;
    }

    /** Like {@link #detect(Connection, int)}, at the cost of a query. */
    static boolean detect(Connection connection) throws SQLException {
        return detect(connection, Integer.parseInt(ask(connection, PID)));
    }

    /** Tries whether a transaction can be recognized on the server, as it must be to be ended. */
    static boolean showsBackend(Connection connection, Duration timeout) throws SQLException {
        connection.setAutoCommit(false);
        PostgresSession trial =
                new PostgresSession(connection, timeout, new Start(null, "", false), new VoteQueryCache(), false);
        boolean visible = trial.backend().isVisible(connection);
        trial.reset();
        connection.setAutoCommit(true);
        return visible;
    }

    /** Returns the value of {@link #RUN}. */
    static String runOf(Connection connection) throws SQLException {
        return ask(connection, RUN);
    }

    private static String ask(Connection connection, String expression) throws SQLException {
        return Queries.single(connection, "select " + expression, row -> row.getString(1));
    }

    /** The error that takes the place of a lost connection. */
    static SQLException serverChanged() {
        return new SQLException("the server behind the pooler was restarted or replaced", "08006");
    }

    /**
     * How a branch's transaction begins behind a pooler.
     *
     * @param run the value of {@link #RUN} for which the connection was admitted; null if it is not checked
     * @param settings statements that set something for the transaction, each after a semicolon
     * @param late whether the backend is asked for only when the transaction turns out to be coordinated
     */
    record Start(@Nullable String run, String settings, boolean late) {

        /**
         * Begins the transaction and returns its backend. The query runs in a transaction of its own, to which the
         * branch's is chained: so that stays on the same backend and has no snapshot yet, and the application can still
         * choose its isolation level. Its start time is that of the message.
         *
         * @param connection without auto-commit, and set up to send several statements as one message
         */
        Backend begin(Connection connection) throws SQLException {
            return ask(connection, "statement_timestamp", ";ROLLBACK AND CHAIN" + settings);
        }

        /** Returns the backend of a transaction that the application's first statement has begun. */
        Backend identify(Connection connection) throws SQLException {
            return ask(connection, "transaction_timestamp", "");
        }

        private Backend ask(Connection connection, String clock, String then) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("select " + PID + ", pg_catalog." + clock + "()::text, " + RUN + then);
                try (ResultSet row = statement.getResultSet()) {
                    row.next();
                    if (run != null && !run.equals(row.getString(3))) {
                        throw serverChanged();
                    }
                    return new Backend(row.getInt(1), System.nanoTime(), row.getString(2));
                }
            }
        }
    }
}
