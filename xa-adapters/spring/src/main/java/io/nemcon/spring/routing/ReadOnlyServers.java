package io.nemcon.spring.routing;

import io.nemcon.xa.DatabaseResourceAdapter;
import java.sql.Connection;
import java.sql.SQLException;

/** Recognizes read replicas. */
public final class ReadOnlyServers {

    private ReadOnlyServers() {}

    /** Whether the connection, or the server behind it, is read-only. */
    public static boolean refusesWrites(Connection connection) throws SQLException {
        return connection.isReadOnly() || DatabaseResourceAdapter.isReadOnlyServer(connection);
    }
}
