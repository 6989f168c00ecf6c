package io.nemcon.agent.internal;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Finds the driver's connection behind a pool's. Calls that a driver may not support go there, because HikariCP closes
 * a connection on which it sees that error.
 */
public final class DriverConnections {

    private static final int WRAPPERS_MAX = 8;

    private DriverConnections() {}

    /** Returns the innermost connection that the wrappers give away. */
    public static Connection behind(Connection pooled) {
        Connection connection = pooled;
        for (int i = 0; i < WRAPPERS_MAX; i++) {
            Connection inner = unwrap(connection);
            if (inner == connection) {
                break;
            }
            connection = inner;
        }
        return connection;
    }

    private static Connection unwrap(Connection connection) {
        try {
            return connection.isWrapperFor(Connection.class) ? connection.unwrap(Connection.class) : connection;
        } catch (SQLException | RuntimeException doesNotTell) {
            return connection;
        }
    }
}
