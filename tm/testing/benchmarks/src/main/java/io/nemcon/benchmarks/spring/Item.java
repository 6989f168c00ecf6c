package io.nemcon.benchmarks.spring;

import io.nemcon.fixtures.database.PlainSql;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** A row of the application's only table. */
@Entity(name = "item")
public class Item {

    /** The number of rows. Their ids begin at 0. */
    static final int COUNT = 10_000;

    @Id
    int id;

    long stock;

    String label = "";

    /** Creates the table and its rows. */
    public static void createTable(DataSource database) throws SQLException {
        String rows = IntStream.range(0, COUNT)
                .mapToObj(id -> "(" + id + ", 0, 'item " + id + "')")
                .collect(Collectors.joining(", "));
        PlainSql.execute(
                database,
                "create table item (id int primary key, stock bigint not null, label varchar(40) not null)",
                "insert into item values " + rows);
    }
}
