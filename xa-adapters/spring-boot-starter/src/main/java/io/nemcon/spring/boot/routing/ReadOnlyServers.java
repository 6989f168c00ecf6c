package io.nemcon.spring.boot.routing;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Recognizes read replicas. */
public final class ReadOnlyServers {

    private ReadOnlyServers() {}

    /** Whether the connection, or the server behind it, is read-only. */
    public static boolean refusesWrites(Connection connection) throws SQLException {
        String question =
                switch (connection.getMetaData().getDatabaseProductName()) {
                    case "MySQL", "MariaDB" -> "SELECT CAST(@@read_only AS CHAR) NOT IN ('0', 'OFF')";
                    case "PostgreSQL" -> "select pg_is_in_recovery()";
                    default -> "";
                };
        if (question.isEmpty() || connection.isReadOnly()) {
            return connection.isReadOnly();
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            return row.next() && row.getBoolean(1);
        }
    }
}
