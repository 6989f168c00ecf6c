package io.nemcon.xa.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/**
 * Makes sure that a commit is on disk and on the synchronous standby. PostgreSQL commits locally before it waits for
 * the standby. If that wait is cancelled it answers with a warning and success; if the backend is terminated or the
 * server restarts, the commit is simply visible. In each case a standby may take over without it.
 */
final class SynchronousCommit {

    /** SQL expression after which the warning about a cancelled wait reaches the client, whatever the session hides. */
    private static final String WARNED = "case when pg_catalog.current_setting('synchronous_standby_names') <> ''"
            + " then pg_catalog.set_config('client_min_messages', 'warning', true) end";

    /** SQL expression that also has the commit wait for disk and standby, where the session does without that. */
    static final String FORCED =
            "pg_catalog.concat(case when pg_catalog.current_setting('synchronous_commit') in ('off', 'local')"
                    + " then pg_catalog.set_config('synchronous_commit', 'on', true) end, " + WARNED + ")";

    /**
     * SQL expression for PREPARE, which is always forced to disk: true if there is a synchronous standby, and then it
     * has the transaction wait for that too. Otherwise a failover would lose a vote on which other databases have
     * committed.
     */
    static final String WAITS = "case when pg_catalog.current_setting('synchronous_standby_names') <> '' then " + FORCED
            + " is not null else false end";

    /** Query that returns {@code t} if commits wait for a synchronous standby, and no standby is connected. */
    static final String STANDBY_AWAY = "select pg_catalog.current_setting('synchronous_standby_names') <> ''"
            + " and not exists (select from pg_catalog.pg_stat_replication)";

    /** SQLSTATE "transaction resolution unknown". */
    static final String UNRESOLVED = "08007";

    /** Longest wait for the standby. The statement is cancelled then, because the server would keep its backend. */
    static final int WAIT_SECONDS = 2;

    private SynchronousCommit() {}

    /** Throws if one of these warnings says that the wait for the standby was cancelled. */
    static void requireAcknowledged(@Nullable SQLWarning warnings) throws SQLException {
        for (SQLWarning warning = warnings; warning != null; warning = warning.getNextWarning()) {
            ServerErrorMessage message = warning instanceof PSQLWarning known ? known.getServerErrorMessage() : null;
            if (message != null && "SyncRepWaitForLSN".equals(message.getRoutine())) {
                throw new SQLException("the wait for the synchronous standby was cancelled", UNRESOLVED, warning);
            }
        }
    }

    /**
     * Returns when the synchronous standby has everything that is visible now; at once if there is none. It commits an
     * empty logical decoding message, which needs no table and no right.
     *
     * @param connection in auto-commit mode
     * @throws SQLException if the standby does not answer in time
     */
    static void awaitStandby(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(WAIT_SECONDS);
            statement.execute("select pg_catalog.pg_logical_emit_message(true, 'nemcon', ''), " + FORCED
                    + " where pg_catalog.current_setting('synchronous_standby_names') <> ''");
            requireAcknowledged(statement.getWarnings());
        }
    }
}
