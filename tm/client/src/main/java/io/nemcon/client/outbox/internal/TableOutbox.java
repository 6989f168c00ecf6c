package io.nemcon.client.outbox.internal;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.ResourceInUse;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages into the outbox's table. Immutable.
 *
 * @param afterAllCommits see {@link Outboxes#afterAllCommits}
 * @param owner null if the client determines the owner
 * @param notBefore null if the messages are due at once
 * @param chosenId null if each message gets a new id
 */
record TableOutbox(
        Outboxes client,
        DataSource dataSource,
        boolean afterAllCommits,
        boolean alone,
        int bodyMax,
        @Nullable OwnerTag owner,
        @Nullable Instant notBefore,
        @Nullable String chosenId)
        implements Outbox {

    private static final String NO_TRANSACTION = "25000";

    /** Names of headers that the delivery sets. */
    private static final String RESERVED = "nemcon-";

    TableOutbox(Outboxes client, DataSource dataSource, boolean afterAllCommits) {
        this(client, dataSource, afterAllCommits, false, BODY_MAX, null, null, null);
    }

    @Override
    public String send(String topic, @Nullable String key, String body) throws SQLException {
        return send(topic, key, body.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String send(String topic, @Nullable String key, byte[] body) throws SQLException {
        return send(topic, key, body, Map.of());
    }

    @Override
    public String send(String topic, @Nullable String key, byte @Nullable [] body, Map<String, String> headers)
            throws SQLException {
        String encoded = HeaderText.of(headers);
        check(topic, key, body, headers, encoded);
        boolean inTransaction = client.transactions().enlister().inTransaction();
        if (!inTransaction && !alone) {
            throw new SQLException(
                    "a message to " + topic + " must be sent in a transaction, and this thread has none: begin one, or"
                            + " use outbox.alsoWithoutTransaction()",
                    NO_TRANSACTION);
        }
        Host host = client.host();
        long nowMs = host.currentTimeMillis();
        String id = chosenId == null ? MessageId.next(nowMs, host.randomLong(), host.randomLong()) : chosenId;
        Long dueMs = notBefore == null
                ? null
                : notBefore.plusNanos(Duration.ofMillis(1).toNanos() - 1).toEpochMilli(); // rounded up
        MessageRows rows;
        ResourceName resource;
        try (ResourceInUse inUse = ResourceInUse.watch()) {
            rows = new MessageRows(client, dataSource, connect(topic, inTransaction), afterAllCommits);
            resource = inUse.latest();
        }
        OwnerTag tag = owner == null ? client.owners().of(dataSource, resource) : owner;
        MessageRows.Row row = new MessageRows.Row(
                id, topic, key, tag.prefix() + encoded, body == null ? null : body.clone(), nowMs, dueMs);
        PendingMessages pending = inTransaction ? PendingMessages.ofThread(client) : null;
        if (pending != null && resource != null) {
            pending.add(resource, rows, row);
            return id;
        }
        try (rows) {
            if (pending != null) {
                pending.insert(true);
            }
            rows.add(row);
            rows.insert(null);
        }
        if (inTransaction && !client.participants().contains(dataSource)) {
            requirePart(rows.table().dialect(), topic, id);
            client.participants().add(dataSource);
        }
        return id;
    }

    private Connection connect(String topic, boolean inTransaction) throws SQLException {
        Connection connection = OwnStatements.connect(dataSource);
        try {
            requireCommit(connection, topic, inTransaction);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Looks for the message over another connection. It is seen there only if both belong to the transaction: a pool
     * that does not commit by itself has rolled it back by now.
     */
    private void requirePart(OutboxTable table, String topic, String id) throws SQLException {
        try (Connection connection = OwnStatements.connect(dataSource);
                PreparedStatement select = connection.prepareStatement(table.find())) {
            select.setString(1, id);
            try (ResultSet row = select.executeQuery()) {
                if (!row.next()) {
                    throw takesNoPart("would never be sent", topic);
                }
            }
        }
    }

    private SQLException takesNoPart(String so, String topic) {
        return new SQLException(
                "a message to " + topic + " " + so
                        + ", because this data source takes no part in the transaction; use a" + " NemconDataSource: "
                        + dataSource,
                NO_TRANSACTION);
    }

    /** Refuses a connection on which the message would not be committed exactly when it should be. */
    private void requireCommit(Connection connection, String topic, boolean inTransaction) throws SQLException {
        if (inTransaction && connection.getAutoCommit()) {
            throw takesNoPart("would be sent even if the transaction rolls back", topic);
        }
        if (!inTransaction && !connection.getAutoCommit()) {
            throw new SQLException(
                    "a message to " + topic + " would never be committed: this thread has no transaction, and the data"
                            + " source's connections are not in auto-commit mode",
                    NO_TRANSACTION);
        }
    }

    private void check(
            String topic, @Nullable String key, byte @Nullable [] body, Map<String, String> headers, String encoded) {
        if (topic.isBlank() || topic.length() > TOPIC_MAX) {
            throw new IllegalArgumentException("a topic must not be blank, and must have 1 to " + TOPIC_MAX
                    + " characters (TOPIC_MAX), but has " + topic.length());
        }
        limit("the key of a message to " + topic, key == null ? 0 : key.length(), KEY_MAX, "characters (KEY_MAX)");
        limit("the headers of a message to " + topic, encoded.length(), HEADERS_MAX, "characters (HEADERS_MAX)");
        limit("the body of a message to " + topic, body == null ? 0 : body.length, bodyMax, "bytes (bodyMax)");
        limit(
                "a message to " + topic + " with its key and headers",
                (body == null ? 0L : body.length)
                        + (key == null ? 0 : key.getBytes(StandardCharsets.UTF_8).length)
                        + encoded.length(),
                (long) Math.max(bodyMax, BODY_MAX) + OVERHEAD_MAX,
                "bytes (bodyMax and OVERHEAD_MAX)");
        for (String name : headers.keySet()) {
            if (name.isEmpty() || name.startsWith(RESERVED)) {
                throw new IllegalArgumentException("a header of a message to " + topic + " is named '" + name
                        + "': names must not be empty, and those that begin with " + RESERVED + " are reserved");
            }
        }
    }

    private static void limit(String what, long length, long max, String unit) {
        if (length > max) {
            throw new IllegalArgumentException(
                    "the size of " + what + " is " + length + ", but the limit is " + max + " " + unit);
        }
    }

    @Override
    public Outbox alsoWithoutTransaction() {
        return new TableOutbox(client, dataSource, afterAllCommits, true, bodyMax, owner, notBefore, chosenId);
    }

    @Override
    public Outbox bodyMax(int bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("bodyMax must be at least 1 byte, but is " + bytes);
        }
        return new TableOutbox(client, dataSource, afterAllCommits, alone, bytes, owner, notBefore, chosenId);
    }

    @Override
    public Outbox owner(String name) {
        return new TableOutbox(
                client, dataSource, afterAllCommits, alone, bodyMax, new OwnerTag(name, true), notBefore, chosenId);
    }

    @Override
    public Outbox notBefore(Instant time) {
        if (time.isAfter(
                Instant.ofEpochMilli(client.host().currentTimeMillis()).plus(Duration.ofDays(DELAY_DAYS_MAX)))) {
            throw new IllegalArgumentException("a message can wait for at most " + DELAY_DAYS_MAX
                    + " days (DELAY_DAYS_MAX), but notBefore is " + time);
        }
        return new TableOutbox(
                client,
                dataSource,
                afterAllCommits,
                alone,
                bodyMax,
                owner,
                time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time,
                chosenId);
    }

    @Override
    public Outbox id(String id) {
        if (id.isEmpty() || id.length() > ID_MAX || !id.chars().allMatch(one -> one > ' ' && one <= '~')) {
            throw new IllegalArgumentException("the id of a message must have 1 to " + ID_MAX
                    + " characters (ID_MAX) of printable ASCII, without blanks");
        }
        return new TableOutbox(client, dataSource, afterAllCommits, alone, bodyMax, owner, notBefore, id);
    }

    @Override
    public String toString() {
        return "Outbox[" + dataSource + "]";
    }
}
