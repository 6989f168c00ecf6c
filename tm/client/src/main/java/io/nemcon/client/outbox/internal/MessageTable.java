package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.outbox.Inbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table that transactions write when they send or receive messages, in one kind of database. Immutable. */
public record MessageTable(OutboxTable dialect, Kind kind) {

    /** What a table keeps. */
    public enum Kind {
        OUTBOX("nemcon_outbox", "send messages"),
        /** The ids of the messages that each receiver has processed. */
        INBOX("nemcon_inbox", "record received messages"),
        /** How far each consumer group has processed each partition of a Kafka topic. */
        OFFSETS("nemcon_consumed", "store Kafka's offsets");

        final String table;
        private final String purpose;

        Kind(String table, String purpose) {
            this.table = table;
            this.purpose = purpose;
        }
    }

    /** SQLSTATE for what a user may not do. */
    private static final String FORBIDDEN = "42501";

    /** SQLSTATE for something that is not in the state for it. */
    private static final String UNFIT = "55000";

    /** The table's name, with its schema where sessions may have different ones. */
    public String name() {
        return dialect.qualified(kind.table);
    }

    /** MariaDB's collations may ignore case and trailing blanks, so names are compared as bytes there. */
    private List<String> create() {
        boolean innoDb = dialect == OutboxTable.MARIADB;
        String name = innoDb ? "VARBINARY(" + 3 * Inbox.NAME_MAX + ")" : "VARCHAR(" + Inbox.NAME_MAX + ")";
        String table = "CREATE TABLE IF NOT EXISTS " + name();
        String inbox = table + " (receiver " + name + " NOT NULL, id " + name
                + " NOT NULL, arrivals INT NOT NULL, expires_at BIGINT NOT NULL, PRIMARY KEY (receiver, id)";
        return dialect.withSchema(
                switch (kind) {
                    case OUTBOX -> dialect.createOutbox();
                    case INBOX ->
                        innoDb
                                ? List.of(inbox + ", KEY nemcon_inbox_expiry (expires_at)) ENGINE=InnoDB")
                                : List.of(
                                        inbox + ")",
                                        "CREATE INDEX IF NOT EXISTS nemcon_inbox_expiry ON " + name()
                                                + " (expires_at)");
                    case OFFSETS ->
                        List.of(table + " (consumer_group " + name + " NOT NULL, topic_id " + name
                                + " NOT NULL, partition_number INT NOT NULL, topic VARCHAR(249) NOT NULL,"
                                + " next_offset BIGINT NOT NULL, leader_epoch INT NOT NULL,"
                                + " PRIMARY KEY (consumer_group, topic_id, partition_number))"
                                + (innoDb ? " ENGINE=InnoDB" : ""));
                });
    }

    /** Whether the table exists. */
    public boolean exists(Connection connection) throws SQLException {
        return OutboxTable.text(connection, dialect.state(kind.table)) != null;
    }

    /**
     * Whether the table exists. Leaves the connection's transaction as it was.
     *
     * @throws SQLException if it can't be written; the message has the remedy
     */
    boolean isThere(Connection connection) throws SQLException {
        if (dialect.isKnownToBeMissing(connection, kind.table)) {
            return false;
        }
        String state = OutboxTable.text(connection, dialect.state(kind.table));
        if ("forbidden".equals(state)) {
            throw new SQLException(
                    "can't " + kind.purpose + ": this user may not write " + name() + "; an administrator has to run "
                            + grant(),
                    FORBIDDEN);
        }
        if ("unguarded".equals(state)) {
            throw new SQLException(
                    "can't " + kind.purpose + " in undo mode: " + name()
                            + " is not guarded by undo triggers, so its rows"
                            + " would stay even if the transaction rolls back; run nemcon undo install --tables "
                            + name(),
                    UNFIT);
        }
        return state != null;
    }

    /**
     * Creates the table if there is none.
     *
     * @param connection in auto-commit mode, and in no transaction
     * @throws SQLException if that is not possible; the message has the SQL for an administrator
     */
    void make(Connection connection) throws SQLException {
        if (exists(connection)) {
            return;
        }
        String why = dialect.hindrance().isEmpty() ? null : OutboxTable.text(connection, dialect.hindrance());
        if (why == null) {
            why = tryToMake(connection);
        }
        if (why != null) {
            throw new SQLException(
                    "there is no table " + name() + " for messages, and it can't be created (" + why
                            + "); an administrator has to run " + String.join("; ", create()) + "; " + grant(),
                    FORBIDDEN);
        }
    }

    private @Nullable String tryToMake(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            OwnTransaction.run(connection, () -> {
                if (!dialect.alone().isEmpty()) {
                    statement.execute(dialect.alone());
                }
                for (String sql : create()) {
                    statement.execute(sql);
                }
            });
            return null;
        } catch (SQLException e) {
            return exists(connection) // somebody else did so at the same time
                    ? null
                    : String.valueOf(e.getMessage()).replace('\n', ' ');
        }
    }

    private String grant() {
        return "GRANT SELECT, INSERT, UPDATE, DELETE ON " + name() + " TO the application's user";
    }
}
