package io.nemcon.benchmarks.writers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The kinds of writes that are measured. Each changes the rows with the ids of one range. */
enum Write {
    SINGLE_INSERT("single INSERT", false, "insert into %s (id, parent, name, price) values (?, 1, 'item', 0)"),
    BULK_INSERT("bulk INSERT", true, "insert into %s select id + ? - 1, parent, name, price from source where id <= ?"),
    SINGLE_UPDATE("single UPDATE", false, "update %s set price = price + 1 where id = ?"),
    BULK_UPDATE("bulk UPDATE", true, "update %s set price = price + 1 where id >= ? and id < ?"),
    SINGLE_DELETE("single DELETE", false, "delete from %s where id = ?"),
    BULK_DELETE("bulk DELETE", true, "delete from %s where id >= ? and id < ?");

    private final String label;
    private final boolean bulk;
    private final String sql;

    Write(String label, boolean bulk, String sql) {
        this.label = label;
        this.bulk = bulk;
        this.sql = sql;
    }

    String label() {
        return label;
    }

    boolean isBulk() {
        return bulk;
    }

    /** Changes so many rows, with one statement for all of them or with one for each. */
    void run(Connection connection, String table, int first, int rows) throws SQLException {
        long changed = 0;
        try (PreparedStatement statement = connection.prepareStatement(sql.formatted(table))) {
            if (bulk) {
                statement.setInt(1, first);
                statement.setInt(2, this == BULK_INSERT ? rows : first + rows);
                changed = statement.executeUpdate();
            } else {
                for (int id = first; id < first + rows; id++) {
                    statement.setInt(1, id);
                    changed += statement.executeUpdate();
                }
            }
        }
        if (changed != rows) {
            throw new IllegalStateException(label + " changed " + changed + " rows of " + table + ", not " + rows);
        }
    }
}
