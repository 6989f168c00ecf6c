package io.nemcon.kafka;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.client.outbox.internal.Outboxes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.apache.kafka.common.TopicPartition;

/** Reads and writes the rows of one consumer group in the table of offsets. Immutable. */
record OffsetRows(Outboxes client, DataSource database, String group) {

    /**
     * How far a partition has been processed.
     *
     * @param topicId tells the topic from an earlier one of the same name
     * @param next the offset after the last processed record; 0 if there is no row
     * @param epoch the leader epoch of that record
     */
    record Position(String topicId, TopicPartition partition, boolean hasRow, long next, int epoch) {}

    private static final String ROW = " WHERE consumer_group = ? AND topic_id = ? AND partition_number = ?";

    /** The class of SQLSTATEs that includes a duplicate key. */
    private static final String CONSTRAINT_VIOLATION = "23";

    /**
     * Reads a position that is decided. The row is written first: that waits for a prepared branch, and is refused in undo
     * mode while the row may still be undone.
     */
    Position read(String topicId, TopicPartition partition) throws SQLException {
        AtomicReference<Position> found = new AtomicReference<>(new Position(topicId, partition, false, 0, 0));
        try (Connection connection = OwnStatements.connect(database)) {
            String table = tableOn(connection);
            OwnTransaction.run(connection, () -> {
                try (PreparedStatement lock = connection.prepareStatement(
                                "UPDATE " + table + " SET next_offset = next_offset" + ROW);
                        PreparedStatement select = connection.prepareStatement(
                                "SELECT next_offset, leader_epoch FROM " + table + ROW + " FOR UPDATE")) {
                    if (bindRow(lock, 1, topicId, partition).executeUpdate() == 0 && !mayCountOnlyChanges(connection)) {
                        return;
                    }
                    try (ResultSet row = bindRow(select, 1, topicId, partition).executeQuery()) {
                        if (row.next()) {
                            found.set(new Position(topicId, partition, true, row.getLong(1), row.getInt(2)));
                        }
                    }
                }
            });
        } catch (SQLException e) {
            client.forget(database);
            throw e;
        }
        return Objects.requireNonNull(found.get());
    }

    /** A MySQL driver can be set to count no row that keeps its values. There the update has locked the row's gap too. */
    private static boolean mayCountOnlyChanges(Connection connection) throws SQLException {
        return OutboxTable.of(connection) == OutboxTable.MARIADB;
    }

    /** Replaces a position in the thread's transaction. Returns false if the row is no longer as it was read. */
    boolean replace(Position before, Position after) throws SQLException {
        try (Connection connection = OwnStatements.connect(database)) {
            if (connection.getAutoCommit()) {
                throw new SQLException(
                        "an offset would be stored even if its transaction rolls back, because this data source takes no"
                                + " part in it; use a NemconDataSource: " + database,
                        "25000");
            }
            String sql = before.hasRow()
                    ? "UPDATE " + tableOn(connection) + " SET next_offset = ?, leader_epoch = ?" + ROW
                            + " AND next_offset = ?"
                    : "INSERT INTO " + tableOn(connection) + " (next_offset, leader_epoch, consumer_group, topic_id,"
                            + " partition_number, topic) VALUES (?, ?, ?, ?, ?, ?)";
            try (PreparedStatement write = connection.prepareStatement(sql)) {
                write.setLong(1, after.next());
                write.setInt(2, after.epoch());
                write.setObject(
                        6, before.hasRow() ? before.next() : after.partition().topic());
                return bindRow(write, 3, after.topicId(), after.partition()).executeUpdate() == 1;
            }
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(CONSTRAINT_VIOLATION)) {
                return false;
            }
            throw e;
        }
    }

    private String tableOn(Connection connection) throws SQLException {
        return client.tableOf(MessageTable.Kind.OFFSETS, database, connection).name();
    }

    private PreparedStatement bindRow(PreparedStatement statement, int first, String topicId, TopicPartition partition)
            throws SQLException {
        statement.setString(first, group);
        statement.setString(first + 1, topicId);
        statement.setInt(first + 2, partition.partition());
        return statement;
    }
}
