package io.nemcon.spring.boot.routing;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Whether a server applies the changes of another one. A replica that accepts writes looks like any other database.
 *
 * @param reason why the state is not known; otherwise empty
 */
record Replication(State state, String reason) {
    enum State {
        REPLICA,
        NONE,
        UNKNOWN
    }

    static final Replication NONE = new Replication(State.NONE, "");

    private static final String POSTGRESQL = "SELECT 1 FROM pg_catalog.pg_subscription WHERE subenabled AND subdbid ="
            + " (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database())";
    private static final String MARIADB = "SHOW GLOBAL STATUS WHERE Variable_name = 'Slave_running' AND Value = 'ON'";
    private static final String MYSQL = "SELECT 1 FROM performance_schema.replication_connection_configuration";

    /** Asks the server, on a connection that is not part of a transaction. */
    static Replication of(Connection connection) throws SQLException {
        DatabaseMetaData server = connection.getMetaData();
        String product = server.getDatabaseProductName();
        String query;
        if (product.equals("PostgreSQL")) {
            query = POSTGRESQL;
        } else if (product.equals("MariaDB")
                || server.getDatabaseProductVersion().contains("MariaDB")) {
            query = MARIADB;
        } else if (product.equals("MySQL")) {
            query = MYSQL;
        } else {
            return product.equals("H2")
                    ? NONE
                    : new Replication(State.UNKNOWN, "Nemcon cannot ask " + product + " whether it is a replica");
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return new Replication(rows.next() ? State.REPLICA : State.NONE, "");
        } catch (SQLException refused) {
            return unknown(refused);
        }
    }

    static Replication unknown(SQLException failure) {
        return new Replication(
                State.UNKNOWN, "the server did not tell whether it is a replica: " + failure.getMessage());
    }
}
