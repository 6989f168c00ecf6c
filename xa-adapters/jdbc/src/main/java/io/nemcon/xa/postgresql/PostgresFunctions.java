package io.nemcon.xa.postgresql;

import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries the functions and views that the adapter uses. Servers that only speak PostgreSQL's protocol lack some, or list
 * them in their catalog and refuse to run them, and an administrator may have revoked them.
 */
final class PostgresFunctions {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresFunctions.class);

    /**
     * Whether the function for new transaction ids is that of an unchanged PostgreSQL. There it is not called, because
     * each id that is used up could hide the loss of a transaction from the check for a restore.
     */
    private static final String HAS_OWN_IDS = "pg_catalog.current_setting('server_version') ~ '^[0-9]+[.][0-9]+( |$)'"
            + " and exists (select 1 from pg_catalog.pg_proc where proname = 'pg_current_xact_id'"
            + " and prosrc = 'pg_current_xact_id')";

    /** Queries that any branch or agent depends on. They change nothing, and work on a standby too. */
    private static final List<String> REQUIRED = List.of(
            "select pg_catalog.pg_current_xact_id_if_assigned()",
            "select case when not pg_catalog.pg_is_in_recovery() and not (" + HAS_OWN_IDS + ") then "
                    + PostgresSession.XID + " end",
            "select case when not pg_catalog.pg_is_in_recovery() then pg_catalog.pg_xact_status('2') end",
            "select " + Pooler.PID + ", " + Pooler.RUN,
            "select count(*) from pg_catalog.pg_prepared_xacts",
            "select pg_catalog.current_setting('max_prepared_transactions')",
            SynchronousCommit.STANDBY_AWAY);

    private PostgresFunctions() {}

    /** Returns an SQL condition that is true if this function of the catalog exists, and the role may call it. */
    static String mayCall(String signature) {
        return "has_function_privilege(to_regprocedure('pg_catalog." + signature + "')::oid, 'execute')";
    }

    /** Returns the answer to a query of optional functions; null if the server does not run them. */
    static @Nullable String ifAvailable(PostgresIdentity.Answers server, String query) throws SQLException {
        try {
            return server.to(query);
        } catch (SQLException e) {
            if (PostgresErrors.isUnavailable(e)) {
                return null;
            }
            throw e;
        }
    }

    /** Says what the server lacks; empty if it has all that the adapter requires. */
    static String lacking(Connection connection) throws SQLException {
        try {
            Queries.execute(connection, String.join(";", REQUIRED));
            return "";
        } catch (SQLException e) {
            if (!PostgresErrors.isUnavailable(e)) {
                throw e;
            }
            return "the server lacks a function of PostgreSQL 13, or this user may not call it: "
                    + PostgresErrors.message(e);
        }
    }

    /** A server that does not answer counts as complete, because the adapter's checks report that with a remedy. */
    static boolean sufficeForLocalMode(AdapterSettings settings) {
        try (Connection connection = connect(settings)) {
            String lacking = obstacle(connection, settings);
            if (!lacking.isEmpty()) {
                LOG.warn(
                        "resource {}: {}. It takes part through plain JDBC, like a database without an adapter",
                        settings.name(),
                        lacking);
            }
            return lacking.isEmpty();
        } catch (SQLException unreachable) {
            LOG.debug("resource {}: could not try the server's functions", settings.name(), unreachable);
            return true;
        }
    }

    /** Returns why the database can't prepare; empty if it can. */
    static String reasonNotToPrepare(AdapterSettings settings) throws SQLException {
        try (Connection connection = connect(settings);
                Statement statement = connection.createStatement()) {
            String lacking = obstacle(connection, settings);
            if (!lacking.isEmpty()) {
                return lacking;
            }
            try (ResultSet limit = statement.executeQuery("show max_prepared_transactions")) {
                return limit.next() && limit.getInt(1) > 0 ? "" : "max_prepared_transactions is 0";
            }
        }
    }

    private static String obstacle(Connection connection, AdapterSettings settings) throws SQLException {
        String lacking = lacking(connection);
        return lacking.isEmpty()
                        && Pooler.detect(connection)
                        && !Pooler.showsBackend(connection, settings.verifyTimeout())
                ? "the server is reached through a pooler or proxy, and does not show which backend runs a transaction"
                : lacking;
    }

    private static Connection connect(AdapterSettings settings) throws SQLException {
        long timeoutMs = settings.verifyTimeout().toMillis();
        Connection connection = settings.connect(timeoutMs);
        try {
            connection.setNetworkTimeout(Runnable::run, (int) Math.min(timeoutMs, Integer.MAX_VALUE));
            return connection;
        } catch (SQLException e) {
            Connecting.close(connection);
            throw e;
        }
    }
}
