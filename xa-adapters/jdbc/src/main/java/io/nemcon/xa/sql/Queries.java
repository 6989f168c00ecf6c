package io.nemcon.xa.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs one SQL statement and closes it. A query with parameters is sent as a prepared statement, and any other as plain
 * text, which leaves nothing in the session.
 */
public final class Queries {

    private Queries() {}

    /** Converts the current row of a result. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Consumes the current row of a result. */
    public interface RowAction {
        void accept(ResultSet row) throws SQLException;
    }

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public static void executeEach(Connection connection, List<String> statements) throws SQLException {
        for (String sql : statements) {
            execute(connection, sql);
        }
    }

    /** Executes a text of several statements and skips all their results, among which a later error may be. */
    public static void executeCompound(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            while (statement.getMoreResults() || statement.getUpdateCount() >= 0) {
                // an error of a later statement shows here
            }
        }
    }

    /** Whether the query finds a row. */
    public static boolean finds(Connection connection, String query, Object... parameters) throws SQLException {
        return withResult(connection, query, parameters, ResultSet::next);
    }

    /** Whether the query finds a row whose first column is true. */
    public static boolean isTrue(Connection connection, String query) throws SQLException {
        return matches(connection, query, row -> row.getBoolean(1));
    }

    /** Whether the query finds a row, and the first one meets the condition. */
    public static boolean matches(
            Connection connection, String query, RowReader<Boolean> condition, Object... parameters)
            throws SQLException {
        return first(connection, query, condition, parameters).orElse(false);
    }

    /** Returns the first column of the first row; null if there is no row. */
    public static @Nullable String text(Connection connection, String query) throws SQLException {
        return first(connection, query, row -> row.getString(1)).orElse(null);
    }

    /** Reads the first row; empty if there is none, or if the reader returns null. */
    public static <T> Optional<T> first(Connection connection, String query, RowReader<T> reader, Object... parameters)
            throws SQLException {
        return withResult(
                connection,
                query,
                parameters,
                rows -> rows.next() ? Optional.ofNullable(reader.read(rows)) : Optional.empty());
    }

    /** Reads the row of a query that always has one. Otherwise the driver fails when a column is read. */
    public static <T> T single(Connection connection, String query, RowReader<T> reader, Object... parameters)
            throws SQLException {
        return withResult(connection, query, parameters, rows -> {
            rows.next();
            return reader.read(rows);
        });
    }

    /** Returns the first column of each row. */
    public static List<String> texts(Connection connection, String query, Object... parameters) throws SQLException {
        return list(connection, query, row -> row.getString(1), parameters);
    }

    /** Reads all rows into a new list, which the caller may change. */
    public static <T> List<T> list(Connection connection, String query, RowReader<T> reader, Object... parameters)
            throws SQLException {
        List<T> found = new ArrayList<>();
        forEach(connection, query, row -> found.add(reader.read(row)), parameters);
        return found;
    }

    public static void forEach(Connection connection, String query, RowAction action, Object... parameters)
            throws SQLException {
        withResult(connection, query, parameters, rows -> {
            while (rows.next()) {
                action.accept(rows);
            }
            return true;
        });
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

    /** @param reader gets the result before its first row */
    private static <T> T withResult(Connection connection, String query, Object[] parameters, RowReader<T> reader)
            throws SQLException {
        if (parameters.length == 0) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(query)) {
                return reader.read(rows);
            }
        }
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                return reader.read(rows);
            }
        }
    }

    /** Sets all parameters, each by the setter of its type: with {@code setObject} a driver may choose another type. */
    public static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            switch (parameters[i]) {
                case String text -> statement.setString(i + 1, text);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                case Long number -> statement.setLong(i + 1, number);
                case Integer number -> statement.setInt(i + 1, number);
                case Boolean flag -> statement.setBoolean(i + 1, flag);
                case Array array -> statement.setArray(i + 1, array);
                default -> throw new IllegalArgumentException("no setter for " + parameters[i].getClass());
            }
        }
    }
}
