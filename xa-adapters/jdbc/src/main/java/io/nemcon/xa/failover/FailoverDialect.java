package io.nemcon.xa.failover;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The questions that {@link FailoverMonitor} asks one database. They are asked over a connection of the pool that is in
 * no transaction, and leave it so. Thread-safe.
 */
public interface FailoverDialect {

    /** Implemented by the adapter of a database that has such a dialect. */
    interface Provider {
        /** Returns null if the connected server is of a version that cannot answer the questions. */
        @Nullable
        FailoverDialect failoverDialect(Connection pooled) throws SQLException;
    }

    /** @param run identifies the server from one start to the next */
    record Server(String run, boolean readOnly) {}

    /** Sends one query. */
    Server server(Connection pooled) throws SQLException;

    boolean isReadOnly(Connection pooled) throws SQLException;
}
