package io.nemcon.demo.sample.services;

import com.sun.net.httpserver.HttpExchange;
import io.nemcon.fixtures.database.PlainSql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Charges a customer for an order, {@code /pay?id=..&customer=..}: always as part of the order's transaction. */
record PaymentService(DataSource accounts) implements RequestHandler {

    private static final int CENTS = 500;

    static void createTables(DataSource plain, int customers, int cents) throws SQLException {
        PlainSql.execute(
                plain,
                "CREATE TABLE customer (id INT PRIMARY KEY, cents INT NOT NULL)",
                "CREATE TABLE paid (id INT PRIMARY KEY, customer INT NOT NULL, cents INT NOT NULL)");
        PlainSql.insertEach(plain, "INSERT INTO customer (id, cents) VALUES (?, " + cents + ")", customers);
    }

    @Override
    public String answer(HttpExchange request) throws SQLException, ServiceException {
        int id = Integer.parseInt(HttpService.parameter(request, "id"));
        int customer = Integer.parseInt(HttpService.parameter(request, "customer"));
        try (Connection connection = accounts.getConnection()) {
            String pay = "UPDATE customer SET cents = cents - ? WHERE id = ? AND cents >= ?";
            if (HttpService.update(connection, pay, CENTS, customer, CENTS) == 0) {
                throw new ServiceException(409, "customer " + customer + " does not have enough money");
            }
            HttpService.update(
                    connection, "INSERT INTO paid (id, customer, cents) VALUES (?, ?, ?)", id, customer, CENTS);
        }
        return "paid";
    }
}
