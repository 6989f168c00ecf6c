package io.nemcon.xa.innodb.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Runs queries whose result is a single value. */
public final class Queries {

    private Queries() {}

    /** Returns the first column of the first row; null if there is no row. */
    public static @Nullable String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : null;
        }
    }

    /** Whether the query finds a row, committed or not. The connection has to be in auto-commit mode. */
    public static boolean findsUncommitted(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // The driver refuses a plain SET on a connection that it takes for read-only.
            int isolation = connection.getTransactionIsolation();
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            try (ResultSet row = statement.executeQuery(query)) {
                return row.next();
            } finally {
                connection.setTransactionIsolation(isolation);
            }
        }
    }
}
