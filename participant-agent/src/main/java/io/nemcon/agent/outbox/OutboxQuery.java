package io.nemcon.agent.outbox;

import io.nemcon.client.outbox.internal.OutboxTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Builds and runs a query in which w stands for the outbox table. Keeps SQL and parameters together. Used once. */
final class OutboxQuery {

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final OutboxTable table;
    private final StringBuilder sql = new StringBuilder();
    private final List<Object> values = new ArrayList<>();

    OutboxQuery(OutboxTable table) {
        this.table = table;
    }

    /** Appends SQL, with a value for each of its question marks. */
    OutboxQuery add(String text, Object... parameters) {
        sql.append(text);
        values.addAll(List.of(parameters));
        return this;
    }

    /** Appends a list of values in parentheses. It must not be empty. */
    OutboxQuery addList(Collection<?> items) {
        return add("(" + "?, ".repeat(items.size() - 1) + "?)", items.toArray());
    }

    /** Appends the conditions that w is not scheduled for later, and does not follow such a message of its key. */
    OutboxQuery andDue(String blockersOwned, long nowMs) {
        return add(" AND (w.retry_at IS NULL OR w.failures > 0 OR w.retry_at <= ?)", nowMs)
                .andNotBlocked(nowMs, "f.failures = 0 AND f.seq < w.seq AND " + blockersOwned);
    }

    /**
     * Appends the condition that no row f of w's topic and key has a retry_at after the given time and meets another
     * condition. On MariaDB and MySQL no index has the key, so finding f means reading all rows that wait. A subquery
     * that runs only once therefore rules out most keys first.
     */
    OutboxQuery andNotBlocked(long afterMs, String blocks, Object... parameters) {
        add(" AND (");
        if (table == OutboxTable.MARIADB) { // A whole key is too long for the index of the subquery's result.
            add(
                    "w.message_key IS NULL OR CRC32(w.message_key) NOT IN (SELECT CRC32(k.message_key) FROM "
                            + table.table() + " k WHERE k.retry_at > ? AND k.message_key IS NOT NULL) OR ",
                    afterMs);
        }
        return add(
                        "NOT EXISTS (SELECT 1 FROM " + table.table()
                                + " f WHERE f.retry_at > ? AND f.topic = w.topic AND f.message_key = w.message_key AND ",
                        afterMs)
                .add(blocks + "))", parameters);
    }

    <T> List<T> run(Connection connection, RowReader<T> reader) throws SQLException {
        List<T> found = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(sql.toString())) {
            for (int i = 0; i < values.size(); i++) {
                select.setObject(i + 1, values.get(i));
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(reader.read(rows));
                }
            }
        }
        return found;
    }
}
