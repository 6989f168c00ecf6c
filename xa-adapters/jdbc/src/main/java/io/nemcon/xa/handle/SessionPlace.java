package io.nemcon.xa.handle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Changes schema and catalog of a branch's connection, and restores them afterwards: a pool does that only if it was
 * configured with them. Also counts the changes of the session that the application has to restore. Thread-safe.
 */
final class SessionPlace {

    private final Connection connection;
    private final AtomicInteger unrestoredChanges = new AtomicInteger();
    private @Nullable Before schema;
    private @Nullable Before catalog;

    private record Before(@Nullable String name) {}

    SessionPlace(Connection connection) {
        this.connection = connection;
    }

    synchronized void setSchema(String to) throws SQLException {
        if (schema == null) {
            schema = new Before(connection.getSchema());
        }
        connection.setSchema(to);
    }

    synchronized void setCatalog(String to) throws SQLException {
        if (catalog == null) {
            catalog = new Before(connection.getCatalog());
        }
        connection.setCatalog(to);
    }

    /** Counts a change that the application makes. It runs the result once it has restored the session. */
    Runnable beginChange() {
        unrestoredChanges.incrementAndGet();
        return unrestoredChanges::decrementAndGet;
    }

    /**
     * Restores schema and catalog.
     *
     * @throws SQLException if that fails: the connection must not be used again then
     */
    synchronized void putBack() throws SQLException {
        if (unrestoredChanges.get() > 0) {
            throw new SQLException("the application has not restored the state of its session", "25000");
        }
        if (catalog != null && !Objects.equals(catalog.name(), connection.getCatalog())) {
            connection.setCatalog(known(catalog));
        }
        if (schema != null && !Objects.equals(schema.name(), connection.getSchema())) {
            connection.setSchema(known(schema));
        }
        catalog = null;
        schema = null;
    }

    private static String known(Before before) throws SQLException {
        if (before.name() == null) {
            throw new SQLException("the connection's schema or catalog cannot be reset, because it had none before the"
                    + " application set one");
        }
        return before.name();
    }
}
