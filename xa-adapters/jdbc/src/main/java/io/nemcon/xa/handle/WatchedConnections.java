package io.nemcon.xa.handle;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.core.id.ResourceName;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Wraps connections that belong to no transaction, so that the risks of each write are checked before it runs. All
 * else stays as it is: a wrapper has the public interfaces of its connection, and unwraps to whatever that does.
 * Thread-safe.
 */
public final class WatchedConnections {

    private final Check check;
    private volatile boolean wraps;
    private volatile boolean listedAsNotChecked;

    /**
     * HikariCP ignores the eviction of a connection that is not of its own class. The connections of an application's
     * HikariCP pool are therefore left as they are, unless risks are refused or {@link #evictionsAreUnwrapped} is called.
     *
     * @param applicationPool the application's pool that the connections come from; otherwise null
     * @param schemaChanges gets each statement that has changed the schema
     */
    public WatchedConnections(
            ResourceName resource,
            Enlister enlister,
            @Nullable DataSource applicationPool,
            Consumer<String> schemaChanges) {
        this.check = new Check(resource.value(), enlister, schemaChanges);
        this.wraps = !(applicationPool instanceof HikariDataSource)
                || enlister.risks().policy() == RiskPolicy.REFUSE;
    }

    /** Declares that the application reaches its pool through a proxy, which evicts {@link #unwatched} connections. */
    public void evictionsAreUnwrapped() {
        wraps = true;
    }

    /** Returns the connection for the application. */
    public Connection watch(Connection connection) {
        if (wraps) {
            return WatchedObject.connection(connection, check);
        }
        if (!listedAsNotChecked) {
            RiskRegistry.of(check.enlister().risks())
                    .notChecked(
                            RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                            check.resource(),
                            "the connections that the application's HikariCP pool gives out outside transactions are"
                                    + " watched only with RiskPolicy.REFUSE. Until then, no other risk of their writes is"
                                    + " found either");
            listedAsNotChecked = true;
        }
        return connection;
    }

    /**
     * Returns a wrapper that calls {@link Enlister#beforeUnenlistedWrite} before each statement that changes rows.
     *
     * @param resource the subject of the risks
     */
    public static Connection watch(Connection connection, String resource, Enlister enlister) {
        return WatchedObject.connection(connection, new Check(resource, enlister, sql -> {}));
    }

    /** Returns the connection behind a wrapper, as its pool knows it; any other connection as it is. */
    public static Connection unwatched(Connection connection) {
        return connection != null
                        && Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof WatchedObject watched
                ? (Connection) watched.target()
                : connection;
    }

    /** What is told of a connection's statements. */
    record Check(String resource, Enlister enlister, Consumer<String> schemaChanges) {

        void beforeWrite() throws SQLException {
            enlister.beforeUnenlistedWrite(resource);
        }
    }
}
