package io.nemcon.benchmarks.local;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/** The kinds of transactions that are measured. */
enum LocalWork {
    ONE_READ("one read"),
    TEN_READS("ten reads"),
    MANY_ROWS("1,000 rows"),
    ONE_WRITE("one write");

    static final int ITEMS = 10_000;

    private static final int ROWS = 1_000;

    /** A statement of its own: with a shared one, the server would choose plans by what each connection ran before. */
    private static final String ONE_ROW = "select id, name, price from item where id = ?";

    private static final String RANGE = "select id, name, price from item where id between ? and ?";

    private final String label;

    LocalWork(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    static String[] tables() {
        return new String[] {
            "create table item (id int primary key, name text not null, price bigint not null)",
            "insert into item select n, 'item ' || n, n from generate_series(1, " + ITEMS + ") n",
            "analyze item"
        };
    }

    /** Runs the statements of one transaction. Returns a sum of what was read, so that the reads are not left out. */
    long run(Connection connection) throws SQLException {
        return switch (this) {
            case ONE_READ -> read(connection, 1, 1);
            case TEN_READS -> read(connection, 10, 1);
            case MANY_ROWS -> read(connection, 1, ROWS);
            case ONE_WRITE -> write(connection);
        };
    }

    private static long read(Connection connection, int queries, int rowsEach) throws SQLException {
        long sum = 0;
        for (int i = 0; i < queries; i++) {
            try (PreparedStatement query = connection.prepareStatement(rowsEach == 1 ? ONE_ROW : RANGE)) {
                int first = ThreadLocalRandom.current().nextInt(1, ITEMS - rowsEach);
                query.setInt(1, first);
                if (rowsEach > 1) {
                    query.setInt(2, first + rowsEach - 1);
                }
                try (ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                        sum += rows.getInt(1) + rows.getString(2).length() + rows.getLong(3);
                    }
                }
            }
        }
        return sum;
    }

    private static long write(Connection connection) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("update item set price = price + 1 where id = ?")) {
            update.setInt(1, ThreadLocalRandom.current().nextInt(1, ITEMS));
            return update.executeUpdate();
        }
    }
}
