package io.nemcon.calls;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** The work of the stock service, in its own database. */
record TakenPieces(DataSource stock) implements CalledStock {

    static final String TABLE = "CREATE TABLE taken (id INT PRIMARY KEY)";

    @Override
    public String take(int order) {
        try (Connection connection = stock.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO taken VALUES (" + Math.abs(order) + ")");
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
        if (order < 0) {
            throw new IllegalStateException("nothing is left");
        }
        return "taken";
    }
}
