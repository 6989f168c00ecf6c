package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.outbox.Inbox;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/**
 * Records ids in the inbox's table. A repeated id is written too, and not only read: in undo mode a row is visible before
 * its transaction is decided, and only a write waits for that. Immutable.
 */
record TableInbox(Outboxes client, DataSource dataSource, String receiver, Duration retention) implements Inbox {

    private static final String NO_TRANSACTION = "25000";
    private static final String DUPLICATE_KEY = "23505";
    private static final String ROW = " WHERE receiver = ? AND id = ?";
    private static final Duration RETENTION_MAX = Duration.ofDays(36_600);

    @Override
    public boolean isNew(String id) throws SQLException {
        requireName("the id of a message", id);
        requireName("the name of a receiver", receiver);
        if (!client.transactions().enlister().inTransaction()) {
            throw new SQLException(
                    "an id must be recorded in the transaction that processes its message, and this thread has none",
                    NO_TRANSACTION);
        }
        boolean isNew;
        MessageTable table;
        try (Connection connection = OwnStatements.connect(dataSource)) {
            if (connection.getAutoCommit()) {
                throw takesNoPart();
            }
            table = client.tableOf(MessageTable.Kind.INBOX, dataSource, connection);
            countArrival(connection, table, id);
            isNew = arrivals(connection, table, id) == 1;
        } catch (SQLException e) {
            client.forget(dataSource);
            throw e;
        }
        if (isNew && !client.participants().contains(dataSource)) {
            requirePart(table, id);
        }
        client.purge().startIfDue(dataSource, table);
        return isNew;
    }

    private void countArrival(Connection connection, MessageTable table, String id) throws SQLException {
        String counted = " arrivals = " + table.name() + ".arrivals + 1";
        String sql = "INSERT INTO " + table.name() + " (receiver, id, arrivals, expires_at) VALUES (?, ?, 1, ?)"
                + switch (table.dialect()) {
                    case POSTGRESQL -> " ON CONFLICT (receiver, id) DO UPDATE SET" + counted;
                    case MARIADB -> " ON DUPLICATE KEY UPDATE" + counted;
                    case H2 -> "";
                };
        try (PreparedStatement insert = prepare(connection, sql, id)) {
            insert.setLong(3, client.host().currentTimeMillis() + retention.toMillis());
            insert.executeUpdate();
        } catch (SQLException e) {
            if (table.dialect() != OutboxTable.H2 || !DUPLICATE_KEY.equals(e.getSQLState())) {
                throw e;
            }
            try (PreparedStatement update =
                    prepare(connection, "UPDATE " + table.name() + " SET" + counted + ROW, id)) {
                if (update.executeUpdate() == 0) {
                    throw new SQLException("the id was removed at this moment: repeat the transaction", "40001", e);
                }
            }
        }
    }

    private int arrivals(Connection connection, MessageTable table, String id) throws SQLException {
        try (PreparedStatement select = prepare(connection, "SELECT arrivals FROM " + table.name() + ROW, id);
                ResultSet row = select.executeQuery()) {
            return row.next() ? row.getInt(1) : 0;
        }
    }

    private PreparedStatement prepare(Connection connection, String sql, String id) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        statement.setString(1, receiver);
        statement.setString(2, id);
        return statement;
    }

    /** A pool that does not commit by itself, and takes no part in the transaction, has rolled the row back by now. */
    private void requirePart(MessageTable table, String id) throws SQLException {
        try (Connection connection = OwnStatements.connect(dataSource)) {
            if (arrivals(connection, table, id) == 0) {
                throw takesNoPart();
            }
        }
        client.participants().add(dataSource);
    }

    private SQLException takesNoPart() {
        return new SQLException(
                "an id would not be recorded together with its work, because this data source takes no part in the"
                        + " transaction; use a NemconDataSource: " + dataSource,
                NO_TRANSACTION);
    }

    private static void requireName(String what, String name) {
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw new IllegalArgumentException(
                    what + " must have 1 to " + NAME_MAX + " characters (NAME_MAX), but has " + name.length());
        }
    }

    @Override
    public Inbox receiver(String name) {
        return new TableInbox(client, dataSource, name, retention);
    }

    @Override
    public Inbox retention(Duration time) {
        if (!time.isPositive() || time.compareTo(RETENTION_MAX) > 0) {
            throw new IllegalArgumentException("an inbox's retention must be positive, and at most "
                    + RETENTION_MAX.toDays() + " days, but is " + time);
        }
        return new TableInbox(client, dataSource, receiver, time);
    }

    @Override
    public String toString() {
        return "Inbox[" + receiver + ", " + dataSource + "]";
    }
}
