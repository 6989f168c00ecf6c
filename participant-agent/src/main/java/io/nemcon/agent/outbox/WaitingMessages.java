package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessage.Line;
import io.nemcon.client.outbox.internal.HeaderText;
import io.nemcon.client.outbox.internal.OutboxTable;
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

/** The rows of one outbox's table, for the thread that delivers them. */
final class WaitingMessages {

    /** Maximum number of messages that are read at a time. */
    static final int BATCH_MAX = 500;

    /** Number of bytes of bodies after which no further message is read. */
    static final long BATCH_BYTES_MAX = 16_000_000;

    /** Number of rows that are counted at most. */
    static final int COUNTED_MAX = 100_000;

    private static final int FAILURE_MAX = 1_000;

    /** Names the id too, because a table that was dropped and created again gives out the same numbers. */
    private static final String ONE_MESSAGE = " WHERE seq = ? AND id = ?";

    private static final long PAUSE_MIN_MS = 500;
    private static final long PAUSE_MAX_MS = 30_000;
    private static final int PAUSE_DOUBLINGS = 10;

    private final DataSource database;

    WaitingMessages(DataSource database) {
        this.database = database;
    }

    /** Returns the table; null if nobody has sent a message yet. */
    @Nullable
    OutboxTable find() throws SQLException {
        try (LimitedConnection limited = new LimitedConnection(database)) {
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
     * Says which messages are read.
     *
     * @param only whether those of the topics are read, or those of all other topics
     * @param retries whether refused messages are read when their time has come; else their keys are left out
     * @param busy messages that are left out, with all others of their topics and keys
     */
    record Selection(boolean only, Collection<String> topics, boolean retries, Collection<WaitingMessage> busy) {}

    /**
     * Reads the first messages in their order, in one statement: a message that was sent after another one had been
     * committed is never seen without it. Leaves out those that wait after a failure, and all others of their topics
     * and keys.
     */
    List<WaitingMessage> read(OutboxTable table, boolean guarded, Selection wanted, long nowMs) throws SQLException {
        List<WaitingMessage> found = new ArrayList<>();
        long dueMs = wanted.retries() ? nowMs : Long.MIN_VALUE;
        List<Object> values = new ArrayList<>(List.of(dueMs, dueMs));
        String sql = select(table, guarded, conditions(wanted, values));
        try (LimitedConnection limited = new LimitedConnection(database);
                PreparedStatement select = limited.get().prepareStatement(sql)) {
            for (int i = 0; i < values.size(); i++) {
                select.setObject(i + 1, values.get(i));
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(messageOf(rows, guarded));
                }
            }
        }
        return found;
    }

    /** Returns the SQL of a selection, and adds the values of its parameters. */
    private static String conditions(Selection wanted, List<Object> values) {
        StringBuilder sql = new StringBuilder();
        if (!wanted.topics().isEmpty()) {
            sql.append(wanted.only() ? " AND w.topic IN " : " AND w.topic NOT IN ");
            sql.append(places(wanted.topics(), values));
        }
        List<Long> withoutKey = new ArrayList<>();
        Map<String, List<String>> keys = new TreeMap<>();
        for (WaitingMessage one : wanted.busy()) {
            Line line = one.line();
            if (wanted.only() != wanted.topics().contains(one.message().topic())) {
                continue; // its topic is not read
            }
            if (line == null) {
                withoutKey.add(one.seq());
            } else {
                keys.computeIfAbsent(line.topic(), topic -> new ArrayList<>()).add(line.key());
            }
        }
        if (!withoutKey.isEmpty()) {
            sql.append(" AND w.seq NOT IN ").append(places(withoutKey, values));
        }
        keys.forEach((topic, some) -> {
            values.add(topic);
            sql.append(" AND (w.topic <> ? OR w.message_key IS NULL OR w.message_key NOT IN ");
            sql.append(places(some, values)).append(')');
        });
        return sql.toString();
    }

    private static String places(Collection<?> some, List<Object> values) {
        values.addAll(some);
        return "(" + "?, ".repeat(some.size() - 1) + "?)";
    }

    private static String select(OutboxTable table, boolean guarded, String conditions) {
        return "SELECT o.seq, o.id, o.topic, o.message_key, o.headers, o.body, o.written_at, o.failures"
                + (guarded ? ", s.seq" : "") + " FROM (SELECT n.seq, SUM(n.bytes) OVER (ORDER BY n.seq) - n.bytes AS"
                + " bytes_before FROM (SELECT w.seq, COALESCE(OCTET_LENGTH(w.body), 0) AS bytes FROM " + table.table()
                + " w WHERE (w.retry_at IS NULL OR w.retry_at <= ?) AND NOT EXISTS (SELECT 1 FROM " + table.table()
                + " f WHERE f.retry_at > ? AND f.topic = w.topic AND f.message_key = w.message_key)"
                + conditions + " ORDER BY w.seq LIMIT " + BATCH_MAX + ") n) b JOIN " + table.table()
                + " o ON o.seq = b.seq"
                + (guarded ? " LEFT JOIN " + table.settledView() + " s ON s.seq = o.seq" : "")
                + " WHERE b.bytes_before < " + BATCH_BYTES_MAX + " ORDER BY o.seq";
    }

    private static WaitingMessage messageOf(ResultSet row, boolean guarded) throws SQLException {
        OutboxMessage message = new OutboxMessage(
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBytes(6),
                HeaderText.parse(row.getString(5)),
                Instant.ofEpochMilli(row.getLong(7)));
        return new WaitingMessage(row.getLong(1), message, row.getInt(8), !guarded || row.getObject(9) != null);
    }

    /** Removes delivered messages. */
    void remove(OutboxTable table, Collection<WaitingMessage> delivered) throws SQLException {
        change("DELETE FROM " + table.table() + ONE_MESSAGE, delivered, (delete, one) -> {
            delete.setLong(1, one.seq());
            delete.setString(2, one.message().id());
        });
    }

    /** A message that was not accepted. */
    record Failed(WaitingMessage message, String why) {}

    /**
     * Notes why messages were not delivered, and when they are tried again: later with each failure.
     *
     * @param paused a message waits for longer than its topic, so that another one is tried first
     */
    void failed(OutboxTable table, Collection<Failed> failures, PausedTopics paused, long nowMs) throws SQLException {
        change(
                "UPDATE " + table.table() + " SET failures = ?, failure = ?, retry_at = ?" + ONE_MESSAGE,
                failures,
                (update, one) -> {
                    update.setInt(1, one.message().failures() + 1);
                    update.setString(
                            2, one.why().substring(0, Math.min(one.why().length(), FAILURE_MAX)));
                    update.setLong(
                            3,
                            nowMs
                                    + Math.max(
                                            pauseMs(one.message().failures()),
                                            2
                                                    * paused.lengthMs(one.message()
                                                            .message()
                                                            .topic())));
                    update.setLong(4, one.message().seq());
                    update.setString(5, one.message().message().id());
                });
    }

    static long pauseMs(int failuresBefore) {
        return Math.min(PAUSE_MAX_MS, PAUSE_MIN_MS << Math.min(failuresBefore, PAUSE_DOUBLINGS));
    }

    private interface Binding<T> {
        void bind(PreparedStatement statement, T one) throws SQLException;
    }

    /** Changes row by row in one transaction: MariaDB locks all rows that it passes on its way to several. */
    private <T> void change(String sql, Collection<T> each, Binding<T> binding) throws SQLException {
        if (each.isEmpty()) {
            return;
        }
        try (LimitedConnection limited = new LimitedConnection(database)) {
            Connection connection = limited.get();
            connection.setAutoCommit(false);
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (T one : each) {
                    binding.bind(statement, one);
                    statement.addBatch();
                }
                statement.executeBatch();
                connection.commit();
            } catch (SQLException e) {
                takeBack(connection, e);
                throw e;
            }
            connection.setAutoCommit(true);
        }
    }

    private static void takeBack(Connection connection, SQLException because) {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException broken) {
            because.addSuppressed(broken);
        }
    }

    /** Numbers of waiting messages. Times are by the senders' clocks. */
    record Count(long waiting, long failing, long oldestMs) {}

    Count count(OutboxTable table) throws SQLException {
        try (LimitedConnection limited = new LimitedConnection(database);
                PreparedStatement select = limited.get()
                        .prepareStatement(
                                "SELECT COUNT(*), COUNT(n.retry_at), MIN(n.written_at) FROM (SELECT retry_at, written_at FROM "
                                        + table.table() + " ORDER BY seq LIMIT " + COUNTED_MAX + ") n");
                ResultSet row = select.executeQuery()) {
            row.next();
            return new Count(row.getLong(1), row.getLong(2), row.getLong(3));
        }
    }

    /** Whether some rows may belong to undecided transactions. */
    boolean isGuarded(OutboxTable table) throws SQLException {
        try (LimitedConnection limited = new LimitedConnection(database)) {
            return table.isGuarded(limited.get());
        }
    }
}
