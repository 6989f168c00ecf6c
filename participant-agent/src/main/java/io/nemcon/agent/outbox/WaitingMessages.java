package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessage.OrderingKey;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.outbox.internal.HeaderText;
import io.nemcon.client.outbox.internal.MessageId;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.client.outbox.internal.OwnerTag;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Reads and updates the rows of one outbox table. Delivery thread only. */
final class WaitingMessages {

    /** Maximum number of messages that are read at a time. */
    static final int BATCH_MAX = 500;

    /** The total size of message bodies after which no further message is read into a batch. */
    static final long BATCH_BYTES_MAX = 16_000_000;

    /** Number of rows that are counted at most. */
    static final int COUNTED_ROWS_MAX = 100_000;

    private static final int FAILURE_TEXT_LENGTH_MAX = 1_000;

    /** Matches the id too, because a table that was dropped and recreated reuses sequence numbers. */
    private static final String WHERE_SEQ_AND_ID = " WHERE seq = ? AND id = ?";

    private static final long RETRY_DELAY_MIN_MS = 500;
    private static final long RETRY_DELAY_MAX_MS = 30_000;
    private static final int RETRY_DELAY_DOUBLINGS_MAX = 10;

    private final DataSource database;

    WaitingMessages(DataSource database) {
        this.database = database;
    }

    /** Returns the table; null if nobody has sent a message yet. */
    @Nullable
    OutboxTable findTable() throws SQLException {
        try (TimeLimitedConnection limited = new TimeLimitedConnection(database)) {
            Connection connection = limited.get();
            OutboxTable table = OutboxTable.of(connection);
            if (table == OutboxTable.MARIADB && isEmpty(connection.getCatalog())) {
                throw new SQLException("the URL names no database: add the database that contains " + table.table()
                        + ", as in the applications' URL");
            }
            if (!table.exists(connection)) {
                return null;
            }
            try (Statement statement = connection.createStatement()) {
                // Fails on a standby, whose messages would be delivered a second time and could never be removed.
                statement.executeUpdate("DELETE FROM " + table.table() + " WHERE 1 = 0");
            }
            return table;
        }
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    /**
     * Specifies which messages are read.
     *
     * @param onlyListedTopics true to read only {@code topics}, false to read all other topics
     * @param includeRetries whether failed messages are read when their retry is due; otherwise their keys are skipped
     * @param inFlight messages that are skipped, together with all others that have the same topic and key
     */
    record Selection(
            boolean onlyListedTopics,
            Collection<String> topics,
            boolean includeRetries,
            Collection<WaitingMessage> inFlight) {}

    /**
     * Reads the oldest messages in order. It uses a single statement, so that a message is never seen without those
     * that were committed before it was written. Skips messages that wait for a retry, and all others with the same
     * topic and key. Also skips messages that are scheduled for later, and those that follow them with the same topic
     * and key.
     *
     * @param nowMs by the database's clock
     */
    List<WaitingMessage> readBatch(
            OutboxTable table, OwnedRows owned, boolean mayHaveUndecidedRows, Selection selection, long nowMs)
            throws SQLException {
        long retryDueMs = selection.includeRetries() ? nowMs : Long.MIN_VALUE;
        OutboxQuery query = new OutboxQuery(table)
                .add("SELECT o.seq, o.id, o.topic, o.message_key, o.headers, o.body, o.written_at, o.failures"
                        + (mayHaveUndecidedRows ? ", s.seq" : "")
                        + " FROM (SELECT n.seq, SUM(n.bytes) OVER (ORDER BY n.seq) - n.bytes AS bytes_before"
                        + " FROM (SELECT w.seq, COALESCE(OCTET_LENGTH(w.body), 0) AS bytes FROM " + table.table()
                        + " w")
                .add(
                        " WHERE (w.retry_at IS NULL OR w.retry_at <= ? OR (w.failures = 0 AND w.retry_at <= ?))",
                        retryDueMs,
                        nowMs)
                .add(" AND " + owned.sql("w"))
                .andNotBlocked(
                        retryDueMs,
                        "(f.failures > 0 OR (f.retry_at > ? AND f.seq < w.seq)) AND " + owned.sql("f"),
                        nowMs);
        addConditions(query, selection);
        query.add(" ORDER BY w.seq LIMIT " + BATCH_MAX + ") n) b JOIN " + table.table() + " o ON o.seq = b.seq"
                + (mayHaveUndecidedRows ? " LEFT JOIN " + table.settledView() + " s ON s.seq = o.seq" : "")
                + " WHERE b.bytes_before < " + BATCH_BYTES_MAX + " ORDER BY o.seq");
        return run(query, row -> messageOf(row, mayHaveUndecidedRows));
    }

    private <T> List<T> run(OutboxQuery query, OutboxQuery.RowReader<T> reader) throws SQLException {
        try (TimeLimitedConnection limited = new TimeLimitedConnection(database)) {
            return query.run(limited.get(), reader);
        }
    }

    private static void addConditions(OutboxQuery query, Selection selection) {
        if (!selection.topics().isEmpty()) {
            query.add(selection.onlyListedTopics() ? " AND w.topic IN " : " AND w.topic NOT IN ")
                    .addList(selection.topics());
        }
        List<Long> withoutKey = new ArrayList<>();
        Map<String, List<String>> keys = new TreeMap<>();
        for (WaitingMessage one : selection.inFlight()) {
            OrderingKey orderingKey = one.orderingKey();
            if (selection.onlyListedTopics()
                    != selection.topics().contains(one.message().topic())) {
                continue; // This message's topic is not selected anyway.
            }
            if (orderingKey == null) {
                withoutKey.add(one.seq());
            } else {
                keys.computeIfAbsent(orderingKey.topic(), topic -> new ArrayList<>())
                        .add(orderingKey.key());
            }
        }
        if (!withoutKey.isEmpty()) {
            query.add(" AND w.seq NOT IN ").addList(withoutKey);
        }
        keys.forEach((topic, items) -> query.add(
                        " AND (w.topic <> ? OR w.message_key IS NULL OR w.message_key NOT IN ", topic)
                .addList(items)
                .add(")"));
    }

    private static WaitingMessage messageOf(ResultSet row, boolean mayHaveUndecidedRows) throws SQLException {
        OutboxMessage message = new OutboxMessage(
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBytes(6),
                HeaderText.parse(row.getString(5)),
                Instant.ofEpochMilli(MessageId.sentAtMs(row.getString(2), row.getLong(7))));
        return new WaitingMessage(
                row.getLong(1), message, row.getInt(8), !mayHaveUndecidedRows || row.getObject(9) != null);
    }

    /** Removes delivered messages. */
    void remove(OutboxTable table, Collection<WaitingMessage> delivered) throws SQLException {
        executeForEach("DELETE FROM " + table.table() + WHERE_SEQ_AND_ID, delivered, (delete, one) -> {
            delete.setLong(1, one.seq());
            delete.setString(2, one.message().id());
        });
    }

    /** Removes the rows that a {@link BatchMarker} names. */
    void removeMarked(OutboxTable table, Map<Long, String> hashes) throws SQLException {
        if (hashes.isEmpty()) {
            return;
        }
        OutboxQuery query = new OutboxQuery(table)
                .add("SELECT seq, id FROM " + table.table() + " WHERE seq IN ")
                .addList(hashes.keySet());
        List<Map.Entry<Long, String>> marked = run(query, row -> Map.entry(row.getLong(1), row.getString(2))).stream()
                .filter(row -> BatchMarker.hashOf(row.getValue()).equals(hashes.get(row.getKey())))
                .toList();
        executeForEach("DELETE FROM " + table.table() + WHERE_SEQ_AND_ID, marked, (delete, row) -> {
            delete.setLong(1, row.getKey());
            delete.setString(2, row.getValue());
        });
    }

    /** A message that was not accepted. */
    record FailedDelivery(WaitingMessage message, String reason) {}

    /**
     * Stores why the messages were not delivered and when to retry them. The delay grows with each failure.
     *
     * @param paused the pauses of the topics. A message waits longer than its topic, so that another message is tried
     *     first
     */
    void recordFailures(OutboxTable table, Collection<FailedDelivery> failures, PausedTopics paused, long nowMs)
            throws SQLException {
        executeForEach(
                "UPDATE " + table.table() + " SET failures = ?, failure = ?, retry_at = ?" + WHERE_SEQ_AND_ID,
                failures,
                (update, one) -> {
                    update.setInt(1, one.message().failures() + 1);
                    update.setString(
                            2, one.reason().substring(0, Math.min(one.reason().length(), FAILURE_TEXT_LENGTH_MAX)));
                    update.setLong(
                            3,
                            nowMs
                                    + Math.max(
                                            retryDelayMs(one.message().failures()),
                                            2
                                                    * paused.pauseLengthMs(one.message()
                                                            .message()
                                                            .topic())));
                    update.setLong(4, one.message().seq());
                    update.setString(5, one.message().message().id());
                });
    }

    static long retryDelayMs(int failuresBefore) {
        return Math.min(RETRY_DELAY_MAX_MS, RETRY_DELAY_MIN_MS << Math.min(failuresBefore, RETRY_DELAY_DOUBLINGS_MAX));
    }

    private interface ParameterBinder<T> {
        void bind(PreparedStatement statement, T one) throws SQLException;
    }

    /**
     * Runs one statement per row, in one transaction, because MariaDB locks every row that a multi-row statement scans.
     */
    private <T> void executeForEach(String sql, Collection<T> items, ParameterBinder<T> binder) throws SQLException {
        if (items.isEmpty()) {
            return;
        }
        try (TimeLimitedConnection limited = new TimeLimitedConnection(database)) {
            Connection connection = limited.get();
            OwnTransaction.run(connection, () -> {
                try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    for (T one : items) {
                        binder.bind(statement, one);
                        statement.addBatch();
                    }
                    statement.executeBatch();
                }
            });
        }
    }

    /** Numbers of waiting messages. Times are by the senders' clocks. */
    record Count(long waiting, long failing, long oldestWrittenAtMs) {}

    /** Counts a delivery's messages, without those that wait for their time or behind such a message. */
    Count count(OutboxTable table, OwnedRows owned, long nowMs) throws SQLException {
        OutboxQuery query = new OutboxQuery(table)
                .add("SELECT COUNT(*), COUNT(NULLIF(n.failures, 0)), MIN(n.written_at) FROM (SELECT w.failures,"
                        + " w.written_at FROM " + table.table() + " w WHERE " + owned.sql("w"))
                .andDue(owned.sql("f"), nowMs)
                .add(" ORDER BY w.seq LIMIT " + COUNTED_ROWS_MAX + ") n");
        return run(query, row -> new Count(row.getLong(1), row.getLong(2), row.getLong(3)))
                .get(0);
    }

    /** The messages of another owner that are due. {@code latestRetryAtMs} is 0 if none has been refused. */
    record Backlog(OwnerTag owner, long waiting, long oldestWrittenAtMs, long latestRetryAtMs) {}

    /** Counts the messages that a delivery does not read, by owner, the oldest first. */
    List<Backlog> countOthers(OutboxTable table, OwnedRows owned, long nowMs) throws SQLException {
        OutboxQuery query = new OutboxQuery(table)
                .add(
                        "SELECT n.tag, COUNT(*), MIN(n.written_at), MAX(CASE WHEN n.failures > 0 THEN n.retry_at ELSE 0 END)"
                                + " FROM (SELECT " + OwnerTag.sql("w.headers")
                                + " AS tag, w.failures, w.written_at, w.retry_at"
                                + " FROM " + table.table() + " w WHERE NOT " + owned.sql("w"))
                .andDue("NOT " + owned.sql("f"), nowMs)
                .add(" ORDER BY w.seq LIMIT " + COUNTED_ROWS_MAX + ") n GROUP BY n.tag ORDER BY 3");
        return run(
                query,
                row -> new Backlog(OwnerTag.parse(row.getString(1)), row.getLong(2), row.getLong(3), row.getLong(4)));
    }

    long currentTimeMillis(OutboxTable table) throws SQLException {
        try (TimeLimitedConnection limited = new TimeLimitedConnection(database)) {
            return table.currentTimeMillis(limited.get());
        }
    }

    /** Whether some rows may belong to undecided transactions. */
    boolean mayHaveUndecidedRows(OutboxTable table) throws SQLException {
        try (TimeLimitedConnection limited = new TimeLimitedConnection(database)) {
            return table.isGuarded(limited.get());
        }
    }
}
