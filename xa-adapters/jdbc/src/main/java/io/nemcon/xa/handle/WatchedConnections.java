package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Wraps connections that belong to no transaction, so that each write is checked for risks before it runs, and is
 * guarded by the distributed locks of its thread. All else stays as it is: a wrapper has the public interfaces of its
 * connection, and unwraps to whatever that does. Thread-safe.
 */
public final class WatchedConnections {

    /** Runs work as a transaction of its own, whose only branch is on the given connection in auto-commit mode. */
    public interface Guard {
        @Nullable
        Object run(Connection connection, BranchWork work) throws SQLException;
    }

    /** The work of such a transaction. */
    public interface BranchWork {
        @Nullable
        Object run(Connection handle) throws SQLException;
    }

    final ResourceName resource;
    final Enlister enlister;
    final Guard guard;
    final Consumer<SqlText> schemaChanges;

    /** Null until the first statement runs. */
    private volatile @Nullable SqlDialect dialect;

    /** @param schemaChanges gets each statement that has changed the schema */
    public WatchedConnections(ResourceName resource, Enlister enlister, Guard guard, Consumer<SqlText> schemaChanges) {
        this.resource = resource;
        this.enlister = enlister;
        this.guard = guard;
        this.schemaChanges = schemaChanges;
    }

    /** Returns the connection for the application. */
    public Connection watch(Connection connection, KeptTimeouts timeouts) {
        return WatchedObject.connection(connection, new WatchedSession(this, connection, timeouts));
    }

    /** See {@link SqlDialect#read}. */
    SqlText read(String sql, Connection connection) throws SQLException {
        SqlDialect known = dialect;
        if (known == null) {
            known = SqlDialect.of(connection);
            dialect = known;
        }
        return known.read(sql, connection);
    }

    /** Returns the connection behind a wrapper, as its pool knows it; any other connection as it is. */
    public static Connection unwatched(Connection connection) {
        return connection != null
                        && Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof WatchedObject watched
                ? (Connection) watched.target()
                : connection;
    }
}
