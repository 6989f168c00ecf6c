package io.nemcon.torture.beside;

import io.nemcon.fixtures.database.PlainSql;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** The numbers in tables of one column, read and written without Nemcon. */
final class Rows {

    private Rows() {}

    static void create(DataSource database) throws SQLException {
        for (String table : List.of(BesideApp.ORDERED, BesideApp.SHIPPED)) {
            PlainSql.execute(database, "CREATE TABLE " + table + " (number INT PRIMARY KEY)");
        }
    }

    static List<Integer> of(DataSource database, String table) throws SQLException {
        return numbers(database, "SELECT number FROM " + table + " ORDER BY number");
    }

    static List<Integer> numbers(DataSource database, String query) throws SQLException {
        return PlainSql.texts(database, query).stream().map(Integer::valueOf).toList();
    }
}
