package io.nemcon.xa.decision;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection beside the application's pool, on which several threads take turns. It is
 * opened when it is needed, and again after it broke. Every wait and every answer has a time limit. Thread-safe.
 */
public final class SharedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(SharedConnection.class);

    /** Shortest time for one answer: statements that wait have timeouts of a second, which have to strike first. */
    private static final long ANSWER_MIN_MS = 3_000;

    private final Door connectionFactory;
    private final Duration timeout;
    private final boolean reserved;
    private final ReentrantLock turn = new ReentrantLock(true);

    /** Written while holding {@link #turn}. */
    private volatile @Nullable Connection connection;

    private volatile boolean closed;

    /** @param reserved whether the connection is kept while it is idle, because another one may not be available */
    public SharedConnection(Door connectionFactory, Duration timeout, boolean reserved) {
        this.connectionFactory = connectionFactory;
        this.timeout = timeout;
        this.reserved = reserved;
    }

    /** Runs a task on the connection, which is in auto-commit mode. */
    public <T> T run(AgentsDecisions.Task<T> task) throws SQLException {
        awaitTurn();
        try {
            Connection open = valid();
            return DriverCalls.answer(() -> task.run(open));
        } catch (SQLException e) {
            if (isReadOnlyServer(e)) {
                disconnect(); // After a switchover a new connection reaches the new primary.
            }
            throw e;
        } finally {
            if (closed) {
                disconnect();
            }
            turn.unlock();
        }
    }

    /** PostgreSQL reports that by the standard's SQLState, and MySQL and MariaDB by an error code. */
    private static boolean isReadOnlyServer(SQLException error) {
        return "25006".equals(error.getSQLState())
                || ("HY000".equals(error.getSQLState()) && error.getErrorCode() == 1290);
    }

    /** An interrupt does not end the wait, because the caller may be finding out an outcome. The flag stays set. */
    private void awaitTurn() throws SQLException {
        long untilNanos = System.nanoTime() + Math.max(timeout.toNanos(), TimeUnit.MILLISECONDS.toNanos(ANSWER_MIN_MS));
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    if (turn.tryLock(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                        return;
                    }
                    throw new SQLTimeoutException(
                            "timed out waiting for the shared connection to the decision table,"
                                    + " which another thread is using",
                            "08001");
                } catch (InterruptedException later) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Connection valid() throws SQLException {
        Connection open = connection;
        if (open != null && isUsable(open)) {
            return open;
        }
        disconnect();
        open = connectionFactory.open(timeout.toMillis());
        connection = open;
        try {
            DriverConnections.behind(open).setNetworkTimeout(Runnable::run, (int)
                    Math.min(Math.max(timeout.toMillis(), ANSWER_MIN_MS), Integer.MAX_VALUE));
        } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
            LOG.trace("the driver does not support setNetworkTimeout", unsupported);
        }
        return open;
    }

    private boolean isUsable(Connection open) {
        try {
            return open.isValid((int) Math.max(1, timeout.toSeconds())) && open.getAutoCommit();
        } catch (SQLException broken) {
            return false;
        }
    }

    /** Closes the connection if nobody uses it, unless it is reserved. The next task opens another one. */
    public void release() {
        if (!reserved) {
            disconnectIfIdle();
        }
    }

    /** Closes the connection, at the latest when the running task ends. A later task gets one for itself alone. */
    public void close() {
        closed = true;
        disconnectIfIdle();
    }

    private void disconnectIfIdle() {
        if (turn.tryLock()) {
            try {
                disconnect();
            } finally {
                turn.unlock();
            }
        }
    }

    private void disconnect() {
        Connection open = connection;
        connection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (SQLException e) {
            LOG.debug("could not close a connection beside the pool", e);
        }
    }
}
