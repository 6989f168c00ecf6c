package io.nemcon.xa.inventory;

import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.sql.Queries.RowReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Runs the statements of an inventory on one connection. Not thread-safe. */
public record Catalog(Connection connection) {

    public <T> List<T> query(String sql, RowReader<T> reader) throws SQLException {
        return Queries.list(connection, sql, reader);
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
        Queries.execute(connection, sql);
    }
}
