package io.nemcon.client.outbox.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Inserts messages into one database's outbox table, as a batch. The statement is prepared at once, so that it stays with
 * that database even if the data source is a router. Not thread-safe.
 */
final class MessageRows implements AutoCloseable {

    /** @param dueMs null unless the message is scheduled */
    record Row(
            String id,
            String topic,
            @Nullable String key,
            String headers,
            byte @Nullable [] body,
            long sentAtMs,
            @Nullable Long dueMs) {}

    private interface Attempt<T> {
        T run() throws SQLException;
    }

    private final Outboxes client;
    private final DataSource dataSource;
    private final Connection connection;
    private final boolean mayHold;
    private final MessageTable table;
    private final PreparedStatement insert;
    private final List<Row> rows = new ArrayList<>();

    /**
     * @param connection is closed with this object
     * @param mayHold whether {@link #insert} may be asked to hold messages back
     */
    MessageRows(Outboxes client, DataSource dataSource, Connection connection, boolean mayHold) throws SQLException {
        this.client = client;
        this.dataSource = dataSource;
        this.connection = connection;
        this.mayHold = mayHold;
        try {
            this.table = client.tableOf(MessageTable.Kind.OUTBOX, dataSource, connection);
            String sql = table.dialect().insert();
            this.insert = withTable(() -> mayHold
                    ? connection.prepareStatement(sql, new String[] {"seq"})
                    : connection.prepareStatement(sql));
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    MessageTable table() {
        return table;
    }

    DataSource dataSource() {
        return dataSource;
    }

    boolean mayHold() {
        return mayHold;
    }

    void add(Row row) {
        rows.add(row);
    }

    /**
     * Inserts the messages that were added since the last call.
     *
     * @param heldUntilMs when the messages become due unless they are released earlier; null to hold none back
     * @return the numbers of the rows that are held back
     */
    List<Long> insert(@Nullable Long heldUntilMs) throws SQLException {
        List<Long> held = new ArrayList<>();
        if (rows.isEmpty()) {
            return held;
        }
        withTable(() -> {
            for (Row row : rows) {
                bind(row, heldUntilMs);
                insert.addBatch();
            }
            return insert.executeBatch();
        });
        rows.clear();
        if (heldUntilMs != null) {
            try (ResultSet numbers = insert.getGeneratedKeys()) {
                while (numbers.next()) {
                    held.add(numbers.getLong(1));
                }
            }
        }
        return held;
    }

    /** A scheduled message's age counts from its time, so that the wait is no backlog. Its id tells when it was sent. */
    private void bind(Row row, @Nullable Long heldUntilMs) throws SQLException {
        Long dueMs = row.dueMs();
        insert.setString(1, row.id());
        insert.setString(2, row.topic());
        insert.setString(3, row.key());
        insert.setString(4, row.headers());
        insert.setBytes(5, row.body());
        insert.setLong(6, dueMs == null ? row.sentAtMs() : Math.max(row.sentAtMs(), dueMs));
        insert.setObject(7, dueMs == null ? heldUntilMs : dueMs, Types.BIGINT);
    }

    /** Creates the table again if it has been dropped. */
    private <T> T withTable(Attempt<T> attempt) throws SQLException {
        try {
            return attempt.run();
        } catch (SQLException e) {
            if (!OutboxTable.isMissing(e)) {
                throw e;
            }
            client.forget(dataSource);
            if (!connection.getAutoCommit() && !table.dialect().goesOnAfterErrors()) {
                throw new SQLException(
                        table.name()
                                + " has been dropped, and the next message creates it again: repeat the transaction",
                        "40001",
                        e);
            }
            client.tableOf(MessageTable.Kind.OUTBOX, dataSource, connection);
            return attempt.run();
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            insert.close();
        }
    }
}
