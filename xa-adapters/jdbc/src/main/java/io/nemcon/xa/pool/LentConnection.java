package io.nemcon.xa.pool;

import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.handle.FilteredConnection;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.Connecting;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A connection of an application's pool, as an adapter uses it. Calls go directly to the driver, because a filter such
 * as Druid's firewall would refuse the commands of two-phase commit. Closing it restores its settings and gives it
 * back.
 *
 * <p>Pools remember the isolation level and the read-only mode, so those are set through the pool. Adapters switch
 * auto-commit on the driver's connection, so that is restored there. Used by one thread at a time.
 */
final class LentConnection extends DelegatingConnection {

    /** Stands for the network timeout of a driver that has none. */
    private static final int NO_TIMEOUTS = -1;

    private final Connection pooled;
    private final Connection pinned;
    private final Connection physical;
    private final Loan loan;
    private final boolean autoCommitBefore;
    private final int networkTimeoutBefore;
    private final AtomicBoolean ended = new AtomicBoolean();

    /** This and the next one are null unless the setting was changed. */
    private @Nullable Integer isolationBefore;

    private @Nullable Boolean readOnlyBefore;

    /** Null unless the connection has served a branch. */
    private @Nullable AdaptedDatabase branchOf;

    /** Owns the pooled connection, even if it throws. */
    LentConnection(DataSource pool, Connection pooled, DriverAccess driver) throws SQLException {
        this.pooled = pooled;
        try {
            this.physical = driver.physical(pooled);
            this.pinned = driver.pinned(pooled);
            this.loan = Loan.of(pool, pooled);
        } catch (SQLException | RuntimeException failed) {
            Connecting.close(pooled);
            throw failed;
        }
        try {
            this.autoCommitBefore = physical.getAutoCommit();
        } catch (SQLException broken) {
            loan.evict(physical);
            throw broken;
        }
        this.networkTimeoutBefore = networkTimeout();
    }

    int networkTimeout() {
        try {
            return physical.getNetworkTimeout();
        } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
            return NO_TIMEOUTS;
        }
    }

    /**
     * Sets the auto-commit mode. Ends the transaction that the pool's validation query may have left open.
     *
     * @param autoCommit null if either mode will do
     */
    void start(@Nullable Boolean autoCommit) throws SQLException {
        if (!autoCommitBefore && (autoCommit != null || loan.mayHaveOpenTransaction())) {
            physical.setAutoCommit(true);
        }
        if (Boolean.FALSE.equals(autoCommit)) {
            physical.setAutoCommit(false);
        }
    }

    /** Returns the pool's own connection, for the application's statements in a branch of this database. */
    Connection serveBranch(AdaptedDatabase database) {
        branchOf = database;
        return new FilteredConnection(pinned, this);
    }

    /** Returns the pool's own connection in auto-commit mode. Whoever closes that gives it back. */
    Connection handOver() throws SQLException {
        restore(true);
        if (!autoCommitBefore) {
            pooled.setAutoCommit(true);
        }
        ended.set(true);
        return pooled;
    }

    @Override
    public Connection delegate() throws SQLException {
        if (ended.get()) {
            throw new SQLException("the connection has gone back to its pool", "08003");
        }
        return physical;
    }

    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        if (isolationBefore == null) {
            isolationBefore = pooled.getTransactionIsolation();
        }
        pooled.setTransactionIsolation(level);
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        boolean before = readOnlyBefore == null ? loan.wasReadOnly(pooled) : readOnlyBefore;
        pinned.setReadOnly(readOnly);
        readOnlyBefore = before;
    }

    /** A pool that has taken the connection back has rolled the work back too, and another thread may have it now. */
    @Override
    public void commit() throws SQLException {
        if (pooled.isClosed()) {
            throw new SQLException("the pool has closed the connection, or has taken it back", "08003");
        }
        if (autoCommitBefore || branchOf == null) {
            delegate().commit();
        } else {
            loan.commitWithoutAutoCommit(delegate());
        }
    }

    @Override
    public boolean isClosed() throws SQLException {
        return ended.get() || physical.isClosed();
    }

    /** Whether it is still borrowed, although the driver has closed it. */
    boolean isBroken() {
        try {
            return !ended.get() && physical.isClosed();
        } catch (SQLException broken) {
            return true;
        }
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(physical) ? type.cast(physical) : physical.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(physical) || physical.isWrapperFor(type);
    }

    @Override
    public void close() throws SQLException {
        if (ended.get() || physical.isClosed()) {
            evict();
            return;
        }
        try {
            restore(autoCommitBefore);
            if (branchOf != null && !autoCommitBefore) {
                loan.beforeReturnWithoutAutoCommit();
            }
        } catch (SQLException broken) {
            evict();
            throw broken;
        }
        ended.set(true);
        pooled.close();
    }

    private void restore(boolean autoCommit) throws SQLException {
        if (branchOf != null) {
            branchOf.cleanSession(this);
        }
        if (physical.getAutoCommit() != autoCommit) {
            physical.setAutoCommit(autoCommit);
        }
        if (readOnlyBefore != null) {
            pinned.setReadOnly(readOnlyBefore);
        }
        if (isolationBefore != null) {
            pooled.setTransactionIsolation(isolationBefore);
        }
        if (networkTimeoutBefore != NO_TIMEOUTS && networkTimeout() != networkTimeoutBefore) {
            physical.setNetworkTimeout(Runnable::run, networkTimeoutBefore);
        }
        loan.end();
    }

    /** Removes the connection from the pool, unless it has been given back. */
    void evict() {
        if (ended.compareAndSet(false, true)) {
            loan.evict(physical);
        }
    }

    @Override
    public String toString() {
        return pooled.toString();
    }
}
