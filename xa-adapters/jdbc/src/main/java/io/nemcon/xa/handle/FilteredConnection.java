package io.nemcon.xa.handle;

import java.sql.Connection;
import java.sql.SQLException;

/** A connection of an application's pool, whose statements pass that pool's filters. */
public final class FilteredConnection extends DelegatingConnection {

    private final Connection pooled;
    private final Connection unfiltered;

    /** @param unfiltered the same connection, with statements that go directly to the driver */
    public FilteredConnection(Connection pooled, Connection unfiltered) {
        this.pooled = pooled;
        this.unfiltered = unfiltered;
    }

    @Override
    public Connection delegate() {
        return pooled;
    }

    Connection unfiltered() {
        return unfiltered;
    }

    /** The pool does not know of a level that was set by SQL, and locks depend on the true one. */
    @Override
    public int getTransactionIsolation() throws SQLException {
        return unfiltered.getTransactionIsolation();
    }

    /** Not every pool gives the driver's connection away. */
    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return (type == Connection.class ? unfiltered : pooled).unwrap(type);
    }

    @Override
    public String toString() {
        return pooled.toString();
    }
}
