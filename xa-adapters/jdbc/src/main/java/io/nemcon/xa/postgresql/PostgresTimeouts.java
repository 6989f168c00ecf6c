package io.nemcon.xa.postgresql;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.timeouts.TimeoutDialect;
import io.nemcon.xa.timeouts.TimeoutPolicy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.jdbc.AutoSave;

/**
 * PostgreSQL's timeouts for lost clients, which every role may set. Those of TCP find a machine that has vanished. The
 * others also end the transaction of a frozen process, and of a client behind a TCP proxy. Immutable.
 */
final class PostgresTimeouts implements TimeoutDialect, TimeoutDialect.OfTransaction {

    /**
     * How long a client may be unreachable at least. Its rows are free after twice that time at the latest: a statement
     * may end just before the first timeout, and its answer then waits for an acknowledgement.
     */
    private static final int UNREACHABLE_SECONDS_MIN = 20;

    /**
     * The server takes a client for unreachable too if that stops reading in the middle of a COPY. So a transaction
     * with a long timeout gets this part of it.
     */
    private static final int UNREACHABLE_PARTS_OF_TIMEOUT = 3;

    private static final int PROBE_INTERVAL_SECONDS = 5;
    private static final int PROBES = 2;

    private static final String NOT_SET = "Nemcon cannot set the server's timeouts on these connections, so a"
            + " vanished machine may keep its rows locked for hours";

    private static final String REMEDY =
            "set idle_in_transaction_session_timeout for the role to more than the longest transaction takes";

    private static final String PAUSED_READER = "If the application paused while it read a COPY, the cause may be"
            + " tcp_user_timeout, which Nemcon sets to a third of the transaction's timeout, but at least "
            + UNREACHABLE_SECONDS_MIN + " seconds. Make the transaction read-only, or give it a longer timeout.";

    /** The text of each setting is a valid interval. Zero means no limit, and a setting that the server lacks is null. */
    private static final String CURRENT = "pg_catalog.current_setting(name, true)::interval";

    private static final String IS_LOOSER = CURRENT + " not between '1 ms' and value::interval";

    private static final String SAVED = "'nemcon.saved_' || name";

    /** What the server and the way to it allow. */
    private enum Support {
        /** The server also notices the loss of a client while its statement runs or waits for a lock. */
        FULL,
        /** Servers on Windows refuse {@code client_connection_check_interval}. */
        BETWEEN_STATEMENTS,
        /** A session's settings would reach other clients, so {@link LocalTimeouts} sets them for each transaction. */
        POOLER,
        /** Whether there is a pooler is not known, or nothing is set behind it, or the server refuses the settings. */
        NONE,
        /** The same, but the sessions have a limit of their own. */
        NOT_NEEDED
    }

    private final Support support;

    /** Whether {@code tcp_user_timeout} takes effect. A server on Windows accepts it, and goes on showing 0. */
    private final boolean hasUserTimeout;

    private PostgresTimeouts(Support support) {
        this(support, false);
    }

    private PostgresTimeouts(Support support, boolean hasUserTimeout) {
        this.support = support;
        this.hasUserTimeout = hasUserTimeout;
    }

    /** @param setsBehindPooler whether the branches are begun by {@link PostgresDatabase} */
    static PostgresTimeouts of(Connection connection, boolean setsBehindPooler) throws SQLException {
        if (!showsDriver(connection)) {
            return unsupported(connection);
        }
        if (Pooler.detect(connection)) {
            return setsBehindPooler ? new PostgresTimeouts(Support.POOLER) : unsupported(connection);
        }
        for (Support tried : new Support[] {Support.FULL, Support.BETWEEN_STATEMENTS}) {
            PostgresTimeouts timeouts = new PostgresTimeouts(tried, true).tryOut(connection);
            if (timeouts != null) {
                return timeouts;
            }
        }
        return unsupported(connection);
    }

    private static PostgresTimeouts unsupported(Connection connection) throws SQLException {
        String isLimited = "select 1 where pg_catalog.current_setting('idle_in_transaction_session_timeout')::interval"
                + " between '1 ms' and '" + ACCEPTABLE_SECONDS + " s'";
        try {
            return new PostgresTimeouts(Queries.finds(connection, isLimited) ? Support.NOT_NEEDED : Support.NONE);
        } catch (SQLException refused) {
            if (connection.isClosed()) {
                throw refused;
            }
            return new PostgresTimeouts(Support.NONE);
        }
    }

    private static boolean showsDriver(Connection connection) {
        try {
            return connection.isWrapperFor(PGConnection.class);
        } catch (SQLException | NoClassDefFoundError otherDriver) {
            return false;
        }
    }

    /** Tries the settings for the length of one statement. Returns null if the server refuses them. */
    private @Nullable PostgresTimeouts tryOut(Connection connection) throws SQLException {
        String query = "select name, case when " + IS_LOOSER + " then pg_catalog.set_config(name, value, true) else "
                + "pg_catalog.current_setting(name, true) end from "
                + settings(TimeoutPolicy.limitSeconds(0), Reach.STATEMENTS);
        try (Statement statement = connection.createStatement();
                ResultSet shown = statement.executeQuery(query)) {
            boolean takesEffect = false;
            while (shown.next()) {
                takesEffect |= shown.getString(1).equals("tcp_user_timeout")
                        && !Objects.toString(shown.getString(2), "0").equals("0");
            }
            return new PostgresTimeouts(support, takesEffect);
        } catch (SQLException refused) {
            if (connection.isClosed()) {
                throw refused;
            }
            return null;
        }
    }

    /** The process id is compared each time, because the URL may have come to lead to a pooler. */
    @Override
    public @Nullable Statements statements(Connection connection, int limitSeconds, Reach reach) throws SQLException {
        if (!isSettable()) {
            return null;
        }
        String rows = " from " + settings(limitSeconds, reach) + " where " + Pooler.PID + " = "
                + connection.unwrap(PGConnection.class).getBackendPID() + " and ";
        return new Statements(
                "select pg_catalog.set_config(" + SAVED + ", pg_catalog.current_setting(name), false),"
                        + " pg_catalog.set_config(name, value, false)" + rows + IS_LOOSER,
                "select pg_catalog.set_config(name, pg_catalog.current_setting(" + SAVED + "), false)" + rows + CURRENT
                        + " = value::interval and pg_catalog.current_setting(" + SAVED + ", true) <> ''",
                true);
    }

    @Override
    public boolean limitsStatements() {
        return isSettable();
    }

    private boolean isSettable() {
        return support == Support.FULL || support == Support.BETWEEN_STATEMENTS;
    }

    /**
     * The driver's {@code autosave} is off meanwhile. In an aborted transaction it would answer the error by a rollback
     * to the savepoint of an earlier statement, whose work would then be missing from the commit.
     */
    @Override
    public void setForTransaction(Connection connection, int limitSeconds) throws SQLException {
        if (!isSettable()) {
            return;
        }
        PGConnection driver = connection.unwrap(PGConnection.class);
        AutoSave ofApplication = driver.getAutosave();
        driver.setAutosave(AutoSave.NEVER);
        try {
            LocalTimeouts.setInOpenTransaction(
                    connection, limitSeconds, hasUserTimeout ? unreachableMs(limitSeconds) : 0, isReadOnly(connection));
        } finally {
            driver.setAutosave(ofApplication);
        }
    }

    /** The driver passes the read-only mode on unless its {@code readOnlyMode} is {@code ignore}. */
    @Override
    public boolean isReadOnly(Connection connection) {
        try {
            return isSettable()
                    && DriverConnections.unwrapFully(connection)
                            .unwrap(BaseConnection.class)
                            .hintReadOnly();
        } catch (SQLException closedOrHidden) {
            return false;
        }
    }

    @Override
    public String pausedReaderHint() {
        return hasUserTimeout ? PAUSED_READER : "";
    }

    private static long unreachableMs(int limitSeconds) {
        int part = TimeoutPolicy.timeoutSeconds(limitSeconds) / UNREACHABLE_PARTS_OF_TIMEOUT;
        return Math.max(UNREACHABLE_SECONDS_MIN, part) * 1000L;
    }

    /** Each value is written as the server shows that setting: with a unit, or for TCP without one. */
    private String settings(int limitSeconds, Reach reach) {
        return "(values ('tcp_keepalives_idle', '" + (UNREACHABLE_SECONDS_MIN - PROBES * PROBE_INTERVAL_SECONDS)
                + "'), ('tcp_keepalives_interval', '" + PROBE_INTERVAL_SECONDS
                + "'), ('tcp_keepalives_count', '" + PROBES + "')"
                + (hasUserTimeout && reach != Reach.UNREACHABLE_CLIENTS
                        ? ", ('tcp_user_timeout', '" + unreachableMs(limitSeconds) + "')"
                        : "")
                + (support == Support.FULL
                        ? ", ('client_connection_check_interval', '" + PROBE_INTERVAL_SECONDS + "s')"
                        : "")
                + (reach != Reach.UNREACHABLE_CLIENTS
                        ? ", ('idle_in_transaction_session_timeout', '" + limitSeconds + "s')"
                        : "")
                + (reach == Reach.STATEMENTS ? ", ('statement_timeout', '" + limitSeconds + "s')" : "")
                + ") wanted (name, value)";
    }

    @Override
    public boolean closesIdleConnections() {
        return false;
    }

    @Override
    public Finding describe() {
        return switch (support) {
            case FULL, BETWEEN_STATEMENTS ->
                Finding.ok(
                        CHECK,
                        "the server releases the rows of a vanished machine "
                                + (hasUserTimeout ? "within 45 seconds" : "after the transaction's timeout")
                                + "; those of a transaction with this database alone, on a pool of the application,"
                                + " may take longer");
            case POOLER ->
                Finding.ok(
                        CHECK,
                        "the server sees only the pooler, so it releases the rows of a vanished machine after the"
                                + " transaction's timeout");
            case NOT_NEEDED ->
                Finding.ok(
                        CHECK,
                        "the server releases the rows of a vanished machine after its idle_in_transaction_session_timeout");
            case NONE -> Finding.note(CHECK, NOT_SET, REMEDY);
        };
    }

    @Override
    public Optional<String> gap() {
        return support == Support.NONE ? Optional.of(NOT_SET + "; " + REMEDY + ".") : Optional.empty();
    }
}
