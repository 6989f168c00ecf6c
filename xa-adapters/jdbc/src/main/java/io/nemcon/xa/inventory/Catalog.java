package io.nemcon.xa.inventory;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs the statements of an inventory on one connection. Not thread-safe. */
public record Catalog(Connection connection) {

    /** Converts the current row of a result. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    public <T> List<T> query(String sql, RowReader<T> reader) throws SQLException {
        List<T> found = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                found.add(reader.read(rows));
            }
        }
        return found;
    }

    /** Returns the first column of each row. */
    public List<String> texts(String sql) throws SQLException {
        return query(sql, row -> row.getString(1));
    }

    /** Runs a query that has one number as its result. */
    public long number(String sql) throws SQLException {
        return query(sql, row -> row.getLong(1)).get(0);
    }

    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
