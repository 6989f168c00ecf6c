package io.nemcon.xa.decision;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.ServerLists;
import io.nemcon.xa.spi.SharedSession;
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
 * A single side connection, which several threads use one at a time. It is opened on demand,
 * and reopened after a failure. The wait for the connection and each response have a timeout. Thread-safe.
 */
public final class SharedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(SharedConnection.class);

    /**
     * The lower bound of the network timeout. Blocking statements have a query timeout of one second, which must expire
     * first.
     */
    private static final long RESPONSE_TIMEOUT_MIN_MS = 3_000;

    private final Door connectionFactory;
    private final Duration timeout;

    private final ReentrantLock lock = new ReentrantLock(true);

    /** Written while holding {@link #lock}. */
    private volatile @Nullable Connection connection;

    private volatile boolean closed;

    public SharedConnection(Door connectionFactory, Duration timeout) {
        this.connectionFactory = connectionFactory;
        this.timeout = timeout;
    }

    /** Runs a task on the connection, which is in auto-commit mode. */
    public <T> T run(AgentsDecisions.Task<T> task) throws SQLException {
        lockUninterruptibly();
        try {
            Connection open = getOrReconnect();
            return DriverCalls.answer(() -> task.run(open));
        } catch (SQLException e) {
            if (isReadOnlyServer(e)) {
                discard(); // After a switchover a new connection reaches the new primary.
            }
            throw e;
        } finally {
            Connection open = connection;
            if (closed) {
                disconnect();
            } else if (open != null) {
                SharedSession.of(open).pause();
            }
            lock.unlock();
        }
    }

    /** A server that does not use the standard SQLState for that is asked by its adapter. */
    private boolean isReadOnlyServer(SQLException error) {
        Connection open = connection;
        try {
            return "25006".equals(error.getSQLState())
                    || (open != null
                            && Adapters.forUrl(String.valueOf(open.getMetaData().getURL()))
                                    instanceof ServerLists servers
                            && servers.isReadOnly(open));
        } catch (SQLException broken) {
            return false; // The next task finds that out.
        }
    }

    /**
     * An interrupt does not end the wait, because the caller may be looking up a transaction's outcome. The interrupt
     * flag stays set.
     */
    private void lockUninterruptibly() throws SQLException {
        long untilNanos =
                System.nanoTime() + Math.max(timeout.toNanos(), TimeUnit.MILLISECONDS.toNanos(RESPONSE_TIMEOUT_MIN_MS));
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    if (lock.tryLock(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                        return;
                    }
                    throw new SQLTimeoutException(
                            "timed out waiting for the shared connection to the decision table,"
                                    + " which another thread is using",
                            "08001");
                } catch (InterruptedException deferred) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Connection getOrReconnect() throws SQLException {
        Connection open = connection;
        if (open != null && SharedSession.of(open).resume() && isUsable(open)) {
            return open;
        }
        discard();
        open = connectionFactory.open(timeout.toMillis());
        connection = open;
        try {
            DriverConnections.unwrapFully(open).setNetworkTimeout(Runnable::run, (int)
                    Math.min(Math.max(timeout.toMillis(), RESPONSE_TIMEOUT_MIN_MS), Integer.MAX_VALUE));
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

    /**
     * Closes the connection, at the latest when the running task ends. Any later task opens and closes its own
     * connection.
     */
    public void close() {
        closed = true;
        release();
    }

    /** Closes the connection if it is not in use. The next task opens a new one. */
    public void release() {
        if (lock.tryLock()) {
            try {
                disconnect();
            } finally {
                lock.unlock();
            }
        }
    }

    private void discard() {
        Connection open = connection;
        if (open != null) {
            SharedSession.of(open).discard();
        }
        disconnect();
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
            LOG.debug("could not close an unpooled connection", e);
        }
    }
}
