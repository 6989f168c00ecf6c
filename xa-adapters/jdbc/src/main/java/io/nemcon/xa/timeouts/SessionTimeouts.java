package io.nemcon.xa.timeouts;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.timeouts.TimeoutDialect.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts that are set in the session of one physical connection. They belong to the connection and not to a data
 * source, because several of those may borrow from one pool. Used by the thread that has borrowed the connection.
 */
final class SessionTimeouts {

    private static final ConnectionMap<SessionTimeouts> OF_CONNECTIONS = new ConnectionMap<>();

    private record Applied(int limitSeconds, boolean evenIfReachable, Statements statements, int answerTimeoutMs) {}

    private volatile @Nullable Applied applied;

    private SessionTimeouts() {}

    static boolean areSet(Connection pooled, int limitSeconds, boolean evenIfReachable) throws SQLException {
        SessionTimeouts session = OF_CONNECTIONS.get(keyOf(pooled));
        Applied now = session == null ? null : session.applied;
        return now != null && now.limitSeconds == limitSeconds && now.evenIfReachable == evenIfReachable;
    }

    /** Whether timeouts are set that end a session although its client can be reached. */
    static boolean endSilentClient(Connection pooled) throws SQLException {
        SessionTimeouts session = OF_CONNECTIONS.get(keyOf(pooled));
        Applied now = session == null ? null : session.applied;
        return now != null && now.evenIfReachable;
    }

    /** Replaces the timeouts of a connection, which has no transaction if they are transactional. After an exception it has to be discarded. */
    static void set(
            Connection pooled, Statements statements, int limitSeconds, boolean evenIfReachable, int answerTimeoutMs)
            throws SQLException {
        reset(pooled);
        Connection key = keyOf(pooled);
        SessionTimeouts session = OF_CONNECTIONS.get(key);
        if (session == null) {
            session = new SessionTimeouts();
            OF_CONNECTIONS.put(key, session);
        }
        execute(pooled, statements.set(), statements.transactional(), answerTimeoutMs);
        session.applied = new Applied(limitSeconds, evenIfReachable, statements, answerTimeoutMs);
    }

    /** Sends nothing unless timeouts are set. After an exception the connection has to be discarded. */
    static void reset(Connection pooled) throws SQLException {
        SessionTimeouts session = OF_CONNECTIONS.get(keyOf(pooled));
        Applied before = session == null ? null : session.applied;
        if (session != null && before != null) {
            execute(pooled, before.statements.reset(), before.statements.transactional(), before.answerTimeoutMs);
            session.applied = null;
        }
    }

    private static Connection keyOf(Connection pooled) throws SQLException {
        return pooled.unwrap(Connection.class);
    }

    private static void execute(Connection pooled, String sql, boolean transactional, int answerTimeoutMs)
            throws SQLException {
        Connection driver = DriverConnections.unwrapFully(pooled);
        DriverCalls.run(() -> {
            int timeoutBeforeMs = driver.getNetworkTimeout();
            boolean switched = transactional && !driver.getAutoCommit();
            driver.setNetworkTimeout(Runnable::run, answerTimeoutMs);
            if (switched) {
                driver.setAutoCommit(true);
            }
            try (Statement statement = driver.createStatement()) {
                statement.execute(sql);
            } catch (SQLException e) { // A server that ends a session gives its own reason as the SQLSTATE.
                throw driver.isClosed() ? new SQLNonTransientConnectionException(e.getMessage(), "08006", e) : e;
            }
            if (switched) {
                driver.setAutoCommit(false);
            }
            driver.setNetworkTimeout(Runnable::run, timeoutBeforeMs);
        });
    }
}
