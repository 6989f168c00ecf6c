package io.nemcon.xa.innodb.connection;

import io.nemcon.xa.handle.ConnectionMap;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Identifies the pool's connections as the server does. Each is asked once, then remembered. Thread-safe. */
public final class ConnectionOwners {

    /**
     * SQL expression for the start time of the server. It is the same in every query until the next start: both terms
     * are of the moment at which the statement began, so their difference does not move when the clock is set.
     */
    public static final String SERVER_STARTED = "(SELECT UNIX_TIMESTAMP() - CAST(VARIABLE_VALUE AS SIGNED)"
            + " FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'UPTIME')";

    /** The same in MySQL. */
    private static final String MYSQL_STARTED = "(SELECT UNIX_TIMESTAMP() - CAST(VARIABLE_VALUE AS SIGNED)"
            + " FROM performance_schema.global_status WHERE VARIABLE_NAME = 'Uptime')";

    private record Known(Owner owner, boolean binaryLog) {}

    private final ConnectionMap<Known> known = new ConnectionMap<>();

    /** {@link #SERVER_STARTED} in the words of the connected server. */
    public static String serverStarted(Connection connection) throws SQLException {
        return ServerKind.isMySql(connection) ? MYSQL_STARTED : SERVER_STARTED;
    }

    public Owner of(Connection connection) throws SQLException {
        return ask(connection).owner();
    }

    /** Whether the server of this connection has a binary log. That changes only when the server is started. */
    public boolean hasBinaryLog(Connection connection) throws SQLException {
        return ask(connection).binaryLog();
    }

    private Known ask(Connection connection) throws SQLException {
        Known before = known.get(connection);
        if (before != null && !hasReconnected(connection, before.owner())) {
            return before;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT CONNECTION_ID(), " + serverStarted(connection) + ", @@log_bin + 0")) {
            row.next();
            Known now = new Known(new Owner(row.getLong(1), row.getLong(2)), row.getInt(3) != 0);
            known.put(connection, now);
            return now;
        }
    }

    /** Returns false if the driver was given another id than the server has, as it is behind a proxy. */
    public static boolean isDirect(Connection connection, Owner owner) {
        return Drivers.connectionIdTold(connection).orElse(owner.connectionId()) == owner.connectionId();
    }

    /** Connector/J is never allowed to reconnect. */
    private static boolean hasReconnected(Connection connection, Owner before) {
        return Drivers.isMariaDb(connection)
                && ((org.mariadb.jdbc.Connection) connection).getThreadId() != before.connectionId();
    }
}
