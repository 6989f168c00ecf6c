package io.nemcon.xa.pool;

import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executor;

/**
 * A connection of a pool or a wrapping driver that has to stay in one database session. Some wrappers replace the
 * driver's connection, after a failover or to read from a replica. The application would then work in another session
 * than the one that the adapter commits. Used by one thread at a time.
 */
final class PinnedConnection extends DelegatingConnection {

    private final DriverAccess driver;
    private final Connection wrapper;
    private final Connection physical;
    private final DriverCalls.Command closing;

    /** Whether the wrapper was seen to take another connection for reading. */
    private boolean switchesForReading;

    PinnedConnection(DriverAccess driver, Connection wrapper, Connection physical, DriverCalls.Command closing) {
        this.closing = closing;
        this.driver = driver;
        this.wrapper = wrapper;
        this.physical = physical;
    }

    @Override
    public Connection delegate() throws SQLException {
        if (!driver.leadsTo(wrapper, physical)) {
            throw new SQLException(
                    "the wrapping driver has moved this connection to another database session", "08003");
        }
        return wrapper;
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        if (!switchesForReading) {
            delegate().setReadOnly(readOnly);
            if (driver.leadsTo(wrapper, physical)) {
                return;
            }
            switchesForReading = true;
            driver.logSwitchForReading();
            wrapper.setReadOnly(!readOnly);
        }
        physical.setReadOnly(readOnly);
    }

    @Override
    public boolean isValid(int timeout) throws SQLException {
        return !isClosed() && wrapper.isValid(timeout) && !isClosed();
    }

    @Override
    public boolean isClosed() throws SQLException {
        return physical.isClosed() || wrapper.isClosed() || !driver.leadsTo(wrapper, physical);
    }

    @Override
    public void close() throws SQLException {
        closing.run();
    }

    @Override
    public void abort(Executor executor) throws SQLException {
        physical.abort(executor);
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(physical) ? type.cast(physical) : wrapper.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(physical) || wrapper.isWrapperFor(type);
    }

    @Override
    public String toString() {
        return wrapper.toString();
    }
}
