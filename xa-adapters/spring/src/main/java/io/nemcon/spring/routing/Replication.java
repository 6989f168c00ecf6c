package io.nemcon.spring.routing;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;

/**
 * Finds out, without privileges, whether a database applies the changes of another one. A replica that accepts writes
 * looks like any other database. The connections that it is given are not part of a transaction.
 */
enum Replication {
    NONE,

    /** The database subscribes to another one, which may have any name. */
    OF_DATABASE,

    /** The server replicates another one, whose databases keep their names. */
    OF_SERVER;

    private static final String POSTGRESQL = "SELECT 1 FROM pg_catalog.pg_subscription WHERE subenabled AND subdbid ="
            + " (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database())";
    private static final String MARIADB = "SHOW GLOBAL STATUS WHERE Variable_name = 'Slave_running' AND Value = 'ON'";
    private static final String MYSQL = "SELECT 1 FROM performance_schema.replication_connection_configuration";

    /** The function returns NULL unless the server applies a binary log of this name. */
    private static final String MYSQL_APPLIES_LOG =
            "SELECT 1 FROM DUAL WHERE SOURCE_POS_WAIT(CONCAT(?, '.000001'), 4, 0.001) IS NOT NULL";

    private static final int MYSQL_TABLE_ACCESS_DENIED = 1142;

    /** @param binaryLogs the {@linkplain #binaryLogOf names of the binary logs} that it may be applying */
    static Replication of(Connection connection, Collection<String> binaryLogs) throws SQLException {
        DatabaseMetaData server = connection.getMetaData();
        if (server.getDatabaseProductName().equals("PostgreSQL")) {
            return hasRow(connection, POSTGRESQL) ? OF_DATABASE : NONE;
        }
        boolean replicates = isMariaDb(server)
                ? hasRow(connection, MARIADB)
                : isMySql(server) && mySqlReplicates(connection, binaryLogs);
        return replicates ? OF_SERVER : NONE;
    }

    /** Returns the name of a MySQL server's binary log; empty if it has none, and for other servers. */
    static String binaryLogOf(Connection connection) throws SQLException {
        if (!isMySql(connection.getMetaData())) {
            return "";
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@log_bin_basename")) {
            String path = row.next() ? row.getString(1) : null;
            return path == null ? "" : path.replaceFirst(".*[/\\\\]", "");
        }
    }

    private static boolean mySqlReplicates(Connection connection, Collection<String> binaryLogs) throws SQLException {
        try {
            return hasRow(connection, MYSQL);
        } catch (SQLException refused) {
            if (refused.getErrorCode() != MYSQL_TABLE_ACCESS_DENIED) {
                throw refused;
            }
        }
        for (String log : binaryLogs) {
            if (hasRow(connection, MYSQL_APPLIES_LOG, log)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMariaDb(DatabaseMetaData server) throws SQLException {
        return server.getDatabaseProductName().equals("MariaDB")
                || server.getDatabaseProductVersion().contains("MariaDB");
    }

    private static boolean isMySql(DatabaseMetaData server) throws SQLException {
        return server.getDatabaseProductName().equals("MySQL") && !isMariaDb(server);
    }

    private static boolean hasRow(Connection connection, String query, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }
}
