package io.nemcon.torture.app;

import io.nemcon.fixtures.database.PlainSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Numbers outside of any transaction that are protected by fencing tokens. A caller with a new token shuts out all
 * older ones before it reads; a caller with an old one is refused. Thread-safe.
 */
public final class FencedStore {

    /** Result of {@link #next} for an old token. */
    static final long REFUSED = 0;

    private final DataSource database;

    FencedStore(DataSource database) {
        this.database = database;
    }

    /** Creates the rows, numbered from 1. */
    public static void create(DataSource database, int count) throws SQLException {
        PlainSql.execute(
                database, "CREATE TABLE fenced (id INT PRIMARY KEY, token BIGINT NOT NULL, number BIGINT NOT NULL)");
        PlainSql.insertEach(database, "INSERT INTO fenced VALUES (?, 0, 0)", count);
    }

    /**
     * Adds 1 to a number by a read and a write, which only the lock keeps together. Returns what it wrote, or REFUSED.
     */
    long next(int id, long token) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement fence =
                        connection.prepareStatement("UPDATE fenced SET token = ? WHERE id = ? AND token < ?");
                PreparedStatement query = connection.prepareStatement("SELECT number FROM fenced WHERE id = ?");
                PreparedStatement store =
                        connection.prepareStatement("UPDATE fenced SET number = ? WHERE id = ? AND token = ?")) {
            fence.setLong(1, token);
            fence.setInt(2, id);
            fence.setLong(3, token);
            if (fence.executeUpdate() == 0) {
                return REFUSED;
            }
            query.setInt(1, id);
            long next;
            try (ResultSet row = query.executeQuery()) {
                row.next();
                next = row.getLong(1) + 1;
            }
            store.setLong(1, next);
            store.setInt(2, id);
            store.setLong(3, token);
            return store.executeUpdate() == 1 ? next : REFUSED;
        }
    }
}
