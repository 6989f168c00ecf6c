package io.nemcon.xa.spi;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.internal.DriverConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection taken from a pool, until it is given back or discarded. Only the first of the two calls has an effect.
 * Not thread-safe.
 */
public final class BorrowedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(BorrowedConnection.class);

    /** The head start of the driver's abort, which kills the server's session unless the socket has failed before. */
    private static final long ABORT_GRACE_PERIOD_MS = 500;

    private static final String SOCKET_STAYS_OPEN =
            "{}: the socket of an aborted connection could not be closed, so its"
                    + " statement may outlast the transaction's timeout; set socketTimeout for MariaDB's driver";

    private final ConnectionPool pool;
    private final Connection connection;
    private boolean filtered = true;
    private boolean settled;
    private Cleanup cleanup = connection -> {};
    private volatile Runnable beforeDiscarding = () -> {};

    /** Null unless {@link #keepOpen} was called. */
    private @Nullable CompletableFuture<Boolean> givenBack;

    /** Undoes a change of the session's settings. */
    public interface Cleanup {
        void run(Connection connection) throws SQLException;
    }

    public BorrowedConnection(HikariDataSource pool, Connection connection) {
        this(ConnectionPool.of(pool), connection);
    }

    public BorrowedConnection(ConnectionPool pool, Connection connection) {
        this.pool = pool;
        this.connection = connection;
    }

    /** Returns the connection for the adapter's own statements, which bypass the filters of an application's pool. */
    public Connection connection() {
        return connection;
    }

    /** Returns the same connection for the application's statements, which pass those filters. */
    public Connection forApplication() {
        Connection ofPool = pool.forBranch(connection);
        return filtered ? ofPool : connection;
    }

    /** Has all statements bypass those filters, for a branch that tries the database out. Returns this object. */
    public BorrowedConnection withoutFilters() {
        filtered = false;
        return this;
    }

    /** Sets what {@link #giveBack} does first. The connection is discarded if that fails. */
    public void beforeGivingBack(Cleanup action) {
        cleanup = action;
    }

    /** Sets what {@link #discard} does first. */
    public void beforeDiscarding(Runnable action) {
        beforeDiscarding = action;
    }

    public String poolName() {
        return pool.name();
    }

    /**
     * Has {@link #giveBack} leave the connection open, because the application still has it. The result completes with
     * true then, and with false if the connection is discarded.
     */
    public CompletableFuture<Boolean> keepOpen() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        givenBack = result;
        return result;
    }

    /**
     * Returns the connection to the pool, which closes its statements. Only for one that is known to be without a
     * transaction.
     */
    public void giveBack() {
        if (settled) {
            return;
        }
        try {
            cleanup.run(connection);
        } catch (SQLException broken) {
            LOG.debug(
                    "{}: the settings of a connection could not be restored, so it is discarded", pool.name(), broken);
            discard();
            return;
        }
        settled = true;
        if (givenBack != null) {
            givenBack.complete(true);
            return;
        }
        try {
            connection.close();
        } catch (SQLException broken) {
            LOG.warn(
                    "{}: a connection failed while it was being returned to the pool, and is discarded",
                    pool.name(),
                    broken);
        }
    }

    /** Whether the pool makes all its connections read-only. */
    public boolean hasReadOnlyPool() {
        return pool.isReadOnly();
    }

    /** Whether its thread can begin another call while it waits for the database. */
    public boolean overlaps() {
        return pool.overlaps();
    }

    /** Whether the driver knows that the connection is closed. Sends nothing. */
    public boolean isBroken() {
        try {
            return connection.unwrap(Connection.class).isClosed();
        } catch (SQLException broken) {
            return true;
        }
    }

    /**
     * Closes the physical connection under a call that does not return, for example because its answer was lost. An
     * ordinary close would wait for that call. To be followed by {@link #discard}.
     */
    public void abort() {
        if (settled) {
            return;
        }
        try {
            Connection physical = connection.unwrap(Connection.class);
            AutoCloseable socket = socketThatAbortLeavesOpen(physical);
            Connecting.inBackground(() -> abort(physical)); // Some drivers wait for the call even then.
            if (socket != null) {
                Connecting.inBackground(() -> closeAfterGracePeriod(socket));
            }
        } catch (SQLException closed) {
            LOG.debug("{}: a connection was closed before it could be aborted", pool.name(), closed);
        }
    }

    private void abort(Connection physical) {
        try {
            physical.abort(Runnable::run);
        } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
            LOG.debug("{}: a connection could not be aborted", pool.name(), unsupported);
        }
    }

    /** Returns null unless the driver needs this help. Has to be called before the connection is aborted or evicted. */
    private @Nullable AutoCloseable socketThatAbortLeavesOpen(Connection physical) {
        Connection driver = DriverConnections.unwrapFully(physical);
        if (!driver.getClass().getName().startsWith("org.mariadb.")) {
            return null;
        }
        try {
            return MariaDbSocket.of(driver);
        } catch (SQLException closed) {
            LOG.debug("{}: a connection was closed before its socket was found", pool.name(), closed);
            return null;
        } catch (RuntimeException | LinkageError otherDriver) {
            LOG.warn(SOCKET_STAYS_OPEN, pool.name(), otherDriver);
            return null;
        }
    }

    private void closeAfterGracePeriod(AutoCloseable socket) {
        try (socket) {
            Thread.sleep(ABORT_GRACE_PERIOD_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception | LinkageError broken) {
            LOG.warn(SOCKET_STAYS_OPEN, pool.name(), broken);
        }
    }

    /** Removes the connection from the pool. The physical connection is closed in the background. */
    public void discard() {
        if (settled) {
            return;
        }
        settled = true;
        beforeDiscarding.run();
        pool.evict(connection);
        if (givenBack != null) {
            givenBack.complete(false);
        }
    }
}
