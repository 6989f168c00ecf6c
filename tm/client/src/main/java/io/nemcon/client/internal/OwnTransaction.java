package io.nemcon.client.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a local transaction on Nemcon's own tables. Its client never pauses, so the server is told to end it after a
 * short silence. Otherwise a machine that vanishes would keep rows locked that all other processes need. The
 * connection has its former settings afterwards, so it may belong to any pool.
 */
public final class OwnTransaction {

    /** SQL statements that run in one transaction. */
    public interface Statements {
        void run() throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(OwnTransaction.class);

    /** How long the client of such a transaction may be silent. */
    public static final int SILENCE_SECONDS_MAX = 20;

    /**
     * How long a statement waits for a lock in PostgreSQL, which has no such limit by default. A server does not notice
     * that a waiting client has given up, so each new attempt would take another connection.
     */
    private static final int LOCK_WAIT_SECONDS_MAX = 30;

    /** Keeps stricter settings, and skips those that the server lacks. They all end with the transaction. */
    private static final String IN_POSTGRES = "select pg_catalog.set_config(name, value, true) from (values"
            + " ('idle_in_transaction_session_timeout', '" + SILENCE_SECONDS_MAX + "s'), ('lock_timeout', '"
            + LOCK_WAIT_SECONDS_MAX + "s'), ('tcp_keepalives_idle', '" + SILENCE_SECONDS_MAX / 2
            + "'), ('tcp_keepalives_interval', '" + SILENCE_SECONDS_MAX / 4 + "'), ('tcp_user_timeout', '"
            + SILENCE_SECONDS_MAX * 1000 + "')) wanted (name, value)"
            + " where pg_catalog.current_setting(name, true)::interval not between '1 ms' and value::interval";

    private static final String IN_MYSQL = "SET @nemcon_wait_timeout = @@session.wait_timeout,"
            + " SESSION wait_timeout = CAST(LEAST(@@session.wait_timeout, " + SILENCE_SECONDS_MAX + ") AS SIGNED)";

    private static final String AFTER_IN_MYSQL = "SET SESSION wait_timeout = @nemcon_wait_timeout";

    private OwnTransaction() {}

    /**
     * Commits the statements together, or rolls them back.
     *
     * @param connection in auto-commit mode, and left so unless it is broken
     */
    public static void run(Connection connection, Statements statements) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        boolean setInSession = ("MySQL".equals(product) || "MariaDB".equals(product)) && trySet(connection, IN_MYSQL);
        try {
            connection.setAutoCommit(false);
            if ("PostgreSQL".equals(product) && !trySet(connection, IN_POSTGRES)) {
                connection.rollback();
            }
            statements.run();
            connection.commit();
        } catch (SQLException | RuntimeException e) {
            try {
                connection.rollback();
                restore(connection, setInSession);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        restore(connection, setInSession);
    }

    /** A server that only speaks the protocol may refuse. The doctor reports that. */
    private static boolean trySet(Connection connection, String sql) throws SQLException {
        try {
            execute(connection, sql);
            return true;
        } catch (SQLException refused) {
            if (connection.isClosed()) {
                throw refused;
            }
            LOG.debug("the server refuses the timeouts for lost clients", refused);
            return false;
        }
    }

    private static void restore(Connection connection, boolean setInSession) throws SQLException {
        connection.setAutoCommit(true);
        if (setInSession) {
            execute(connection, AFTER_IN_MYSQL);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
