package io.nemcon.xa.timeouts;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.timeouts.TimeoutDialect.Reach;
import io.nemcon.xa.timeouts.TimeoutDialect.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts that are set in the session of one physical connection. They belong to the connection and not to a data
 * source, because several of those may borrow from one pool. Thread-safe.
 */
final class SessionTimeouts {

    private static final ConnectionMap<SessionTimeouts> OF_CONNECTIONS = new ConnectionMap<>();

    /** @param answerTimeoutMs how long the server may take to set or reset them */
    record Timeouts(int limitSeconds, Reach reach, Statements statements, int answerTimeoutMs) {}

    /** Not a monitor, which would pin a virtual thread while the server answers. */
    private final ReentrantLock lock = new ReentrantLock();

    private final IdleWatch idleWatch = new IdleWatch(lock, this::reset);

    private volatile @Nullable Timeouts applied;
    private volatile boolean servesStatementsAlone;

    private SessionTimeouts() {}

    static SessionTimeouts of(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        SessionTimeouts session = OF_CONNECTIONS.get(physical);
        if (session == null) {
            session = new SessionTimeouts();
            OF_CONNECTIONS.put(physical, session);
        }
        return session;
    }

    IdleWatch idleWatch() {
        return idleWatch;
    }

    /** Whether the application has used the connection outside of transactions since its last coordinated one. */
    boolean servesStatementsAlone() {
        return servesStatementsAlone;
    }

    void setServesStatementsAlone(boolean alone) {
        servesStatementsAlone = alone;
    }

    /** Whether more is set than what the other users of a pool do not notice. */
    boolean limitsTransactions() {
        Timeouts now = applied;
        return now != null && now.reach() != Reach.UNREACHABLE_CLIENTS;
    }

    /** Returns null if none are set. */
    @Nullable
    Timeouts applied() {
        return applied;
    }

    /**
     * Replaces the timeouts of the connection, which has no transaction if they are transactional. After an exception
     * it has to be discarded.
     */
    void set(Connection pooled, Timeouts wanted) throws SQLException {
        lock.lock();
        try {
            Timeouts before = applied;
            Statements statements = wanted.statements;
            if (before == null || !before.statements.equals(statements)) {
                String sql = statements.set();
                if (before != null && statements.transactional()) {
                    sql = before.statements.reset() + "; " + sql;
                } else {
                    reset(pooled);
                }
                execute(pooled, sql, statements.transactional(), wanted.answerTimeoutMs);
            }
            applied = wanted;
        } finally {
            lock.unlock();
        }
    }

    /** Sends nothing unless timeouts are set. After an exception the connection has to be discarded. */
    void reset(Connection pooled) throws SQLException {
        lock.lock();
        try {
            Timeouts before = applied;
            if (before != null) {
                execute(pooled, before.statements.reset(), before.statements.transactional(), before.answerTimeoutMs);
                applied = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Restores the session's own settings for a user of the connection who is not watched. */
    static void remove(Connection pooled) throws SQLException {
        SessionTimeouts session = of(pooled);
        session.idleWatch.stop();
        session.reset(pooled);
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
            try {
                Queries.execute(driver, sql);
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
