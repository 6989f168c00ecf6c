package io.nemcon.xa.pool;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the driver's connection behind that of a pool or a wrapping driver, and the adapter for it. Thread-safe. */
public final class DriverAccess {

    private static final Logger LOG = LoggerFactory.getLogger(DriverAccess.class);

    private final @Nullable DatabaseAdapter adapter;
    private final Class<? extends Connection> driverType;
    private final String url;
    private final ConnectionMap<Boolean> adopted = new ConnectionMap<>();
    private final AtomicBoolean switchLogged = new AtomicBoolean();

    private DriverAccess(@Nullable DatabaseAdapter adapter, Class<? extends Connection> driverType, Connection ofDriver)
            throws SQLException {
        this.adapter = adapter;
        this.driverType = driverType;
        this.url = String.valueOf(ofDriver.getMetaData().getURL());
    }

    /** Some pools answer {@code unwrap(Connection.class)} with their own wrapper, so the drivers' types are tried. */
    public static DriverAccess of(Connection sample) throws SQLException {
        for (DatabaseAdapter adapter : Adapters.all().toList()) {
            String name = adapter.connectionType();
            Class<?> type = name == null ? null : Reflection.find(name);
            if (type != null && unwrapsTo(sample, type)) {
                Class<? extends Connection> driverType = type.asSubclass(Connection.class);
                return new DriverAccess(adapter, driverType, sample.unwrap(driverType));
            }
        }
        return new DriverAccess(null, Connection.class, sample);
    }

    /** Not every pool asks the driver in {@code isWrapperFor}. */
    private static boolean unwrapsTo(Connection wrapper, Class<?> type) {
        try {
            return type.isInstance(wrapper.unwrap(type));
        } catch (SQLException | RuntimeException | AbstractMethodError otherDriver) {
            return false;
        }
    }

    /** Returns null if no adapter can work on these connections. */
    public @Nullable DatabaseAdapter adapter() {
        return adapter;
    }

    /** Returns the URL as the database's own driver reports it. It may lack the login. */
    public String url() {
        return url;
    }

    /** Returns the driver's connection, or the innermost one that the wrappers give away. */
    Connection physical(Connection wrapper) throws SQLException {
        if (adapter == null) {
            return DriverConnections.unwrapFully(wrapper);
        }
        Connection physical = wrapper.unwrap(driverType);
        if (adopted.get(physical) == null) {
            adapter.adopt(physical);
            adopted.put(physical, true);
        }
        return physical;
    }

    /** Whether the wrapper still leads to this connection. That is not known without the driver's type. */
    boolean leadsTo(Connection wrapper, Connection physical) throws SQLException {
        return adapter == null || wrapper.unwrap(driverType) == physical;
    }

    /** Returns a connection that fails if the wrapper replaces the driver's connection. It closes the wrapper. */
    Connection pinned(Connection wrapper) throws SQLException {
        return pinned(wrapper, wrapper::close);
    }

    /** @param closing closes a wrapper around a known driver */
    Connection pinned(Connection wrapper, DriverCalls.Command closing) throws SQLException {
        try {
            Connection physical = physical(wrapper);
            return adapter == null || physical == wrapper
                    ? wrapper
                    : new PinnedConnection(this, wrapper, physical, closing);
        } catch (SQLException | RuntimeException failed) {
            Connecting.close(wrapper);
            throw failed;
        }
    }

    void logSwitchForReading() {
        if (switchLogged.compareAndSet(false, true)) {
            LOG.warn(
                    "the wrapping driver of {} moves read-only connections to another server. Nemcon keeps them on the"
                            + " primary, because a branch has to stay in one session; use a separate data source for replicas",
                    JdbcPasswords.masked(url));
        }
    }
}
