package io.nemcon.harness.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * Runs single statements, each on a connection of its own. With a data source of Nemcon they are part of the thread's
 * transaction.
 */
public final class PlainSql {

    private PlainSql() {}

    /** Runs these statements on one connection. */
    public static void execute(DataSource database, String... statements) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Runs an insert for each number from 1 on, which is its only parameter, in one transaction. */
    public static void insertEach(DataSource database, String insert, int count) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement rows = connection.prepareStatement(insert)) {
            connection.setAutoCommit(false);
            for (int number = 1; number <= count; number++) {
                rows.setInt(1, number);
                rows.addBatch();
            }
            rows.executeBatch();
            connection.commit();
        }
    }

    /** Returns the number in the first column of the first row. */
    public static int number(DataSource database, String query, String... parameters) throws SQLException {
        return Integer.parseInt(text(database, query, parameters));
    }

    /** Returns the first column of the first row. */
    public static String text(DataSource database, String query, String... parameters) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return text(connection, query, parameters);
        }
    }

    static String text(Connection connection, String query, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    /** Returns the first column of all rows. */
    public static List<String> texts(DataSource database, String query) throws SQLException {
        return texts(database, query, 1);
    }

    /** Returns one column of all rows. */
    static List<String> texts(DataSource database, String query, int column) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                found.add(rows.getString(column));
            }
        }
        return found;
    }
}
