package io.nemcon.agent.outbox;

import io.nemcon.client.outbox.internal.HeaderText;
import io.nemcon.client.outbox.internal.OutboxTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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
                throw new SQLException(
                        "the URL names no database: add the one that has " + table.table() + ", as applications do");
            }
            return table.exists(connection) ? table : null;
        }
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    /**
     * Reads the first messages in their order, in one statement: a message that was sent after another one had been
     * committed is never seen without it. Leaves out those that wait after a failure, and all others of their topics
     * and keys.
     *
     * @param paused topics whose messages are left out
     */
    List<WaitingMessage> read(OutboxTable table, boolean guarded, PausedTopics paused, long nowMs) throws SQLException {
        List<WaitingMessage> found = new ArrayList<>();
        List<String> topics = paused.at(nowMs, true);
        List<String> tried = paused.at(nowMs, false);
        try (LimitedConnection limited = new LimitedConnection(database);
                PreparedStatement select =
                        limited.get().prepareStatement(select(table, guarded, topics.size(), tried.size()))) {
            select.setLong(1, nowMs);
            select.setLong(2, nowMs);
            int place = 2;
            for (List<String> some : List.of(topics, tried, tried)) {
                for (String topic : some) {
                    select.setString(++place, topic);
                }
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(messageOf(rows, guarded));
                }
            }
        }
        return found;
    }

    /** Leaves out messages that have failed and are of these topics, and the later ones of their keys. */
    private static String withoutTried(OutboxTable table, int topics) {
        return topics == 0
                ? ""
                : " AND (w.retry_at IS NULL OR w.topic NOT IN " + places(topics) + ") AND NOT EXISTS (SELECT 1 FROM "
                        + table.table() + " g WHERE g.retry_at IS NOT NULL AND g.topic IN " + places(topics)
                        + " AND g.topic = w.topic AND g.message_key = w.message_key)";
    }

    private static String places(int count) {
        return "(" + "?, ".repeat(count - 1) + "?)";
    }

    private static String select(OutboxTable table, boolean guarded, int paused, int tried) {
        return "SELECT o.seq, o.id, o.topic, o.message_key, o.headers, o.body, o.written_at, o.failures"
                + (guarded ? ", s.seq" : "") + " FROM (SELECT n.seq, SUM(n.bytes) OVER (ORDER BY n.seq) - n.bytes AS"
                + " bytes_before FROM (SELECT w.seq, COALESCE(OCTET_LENGTH(w.body), 0) AS bytes FROM " + table.table()
                + " w WHERE (w.retry_at IS NULL OR w.retry_at <= ?) AND NOT EXISTS (SELECT 1 FROM " + table.table()
                + " f WHERE f.retry_at > ? AND f.topic = w.topic AND f.message_key = w.message_key)"
                + (paused == 0 ? "" : " AND w.topic NOT IN " + places(paused))
                + withoutTried(table, tried) + " ORDER BY w.seq LIMIT " + BATCH_MAX + ") n) b JOIN " + table.table()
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
