package io.nemcon.demo.sample.services;

import com.sun.net.httpserver.HttpExchange;
import io.nemcon.fixtures.database.PlainSql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Takes one piece of an item from stock, {@code /take?id=..&item=..}: always as part of the order's transaction. */
record StockService(DataSource stock) implements RequestHandler {

    static void createTables(DataSource plain, int items, int pieces) throws SQLException {
        PlainSql.execute(
                plain,
                "CREATE TABLE stock (item INT PRIMARY KEY, pieces INT NOT NULL)",
                "CREATE TABLE taken (id INT PRIMARY KEY, item INT NOT NULL)");
        PlainSql.insertEach(plain, "INSERT INTO stock (item, pieces) VALUES (?, " + pieces + ")", items);
    }

    @Override
    public String answer(HttpExchange request) throws SQLException, ServiceException {
        int id = Integer.parseInt(HttpService.parameter(request, "id"));
        int item = Integer.parseInt(HttpService.parameter(request, "item"));
        try (Connection connection = stock.getConnection()) {
            String take = "UPDATE stock SET pieces = pieces - 1 WHERE item = ? AND pieces > 0";
            if (HttpService.update(connection, take, item) == 0) {
                throw new ServiceException(409, "nothing is left of item " + item);
            }
            HttpService.update(connection, "INSERT INTO taken (id, item) VALUES (?, ?)", id, item);
        }
        return "taken";
    }
}
