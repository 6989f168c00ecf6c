package io.nemcon.xa.handle;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.Enlister;
import io.nemcon.core.id.ResourceName;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Wraps connections that belong to no transaction, so that the risks of each write are checked before it runs. All
 * else stays as it is: a wrapper has the public interfaces of its connection, and unwraps to whatever that does.
 * Thread-safe.
 */
public final class WatchedConnections {

    private final String resource;
    private final Enlister enlister;
    private volatile boolean wraps;

    /**
     * HikariCP ignores the eviction of a connection that is not of its own class. The connections of an application's
     * HikariCP pool are therefore left as they are, until {@link #evictionsAreUnwrapped} is called.
     *
     * @param applicationPool the application's pool that the connections come from; otherwise null
     */
    public WatchedConnections(
            ResourceName resource, Enlister enlister, @Nullable DataSource applicationPool) {
        this.resource = resource.value();
        this.enlister = enlister;
        this.wraps = !(applicationPool instanceof HikariDataSource);
    }

    /** Declares that the application reaches its pool through a proxy, which evicts {@link #unwatched} connections. */
    public void evictionsAreUnwrapped() {
        wraps = true;
    }

    /** Returns the connection for the application. */
    public Connection watch(Connection connection) {
        return wraps ? watch(connection, resource, enlister) : connection;
    }

    /**
     * Returns a wrapper that calls {@link Enlister#beforeUnenlistedWrite} before each statement that changes rows.
     *
     * @param resource the subject of the risks
     */
    public static Connection watch(Connection connection, String resource, Enlister enlister) {
        return WatchedObject.connection(connection, () -> enlister.beforeUnenlistedWrite(resource));
    }

    /** Returns the connection behind a wrapper, as its pool knows it; any other connection as it is. */
    public static Connection unwatched(Connection connection) {
        return connection != null
                        && Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof WatchedObject watched
                ? (Connection) watched.target()
                : connection;
    }

    /** Runs before a write, and throws to refuse it. */
    interface Check {
        void beforeWrite() throws SQLException;
    }
}
