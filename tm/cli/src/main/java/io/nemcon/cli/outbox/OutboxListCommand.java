package io.nemcon.cli.outbox;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.admin.group.JsonText;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.client.outbox.internal.OwnerTag;
import io.nemcon.core.text.Plurals;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon outbox list}: lists messages that were refused or are scheduled, and counts the messages of each owner. */
@Command(
        name = "list",
        description =
                "Lists the refused and the scheduled messages, up to 1,000 of each, and counts the undelivered messages of each owner.",
        exitCodeList = {"0:done", "1:the messages could not be read", "2:wrong usage", "3:the database does not answer"
        })
final class OutboxListCommand extends OutboxTask {

    private static final int LISTED_MAX = 1_000;

    @Option(names = "--owner", paramLabel = "OWNER", description = "Only the messages of this owner (default: all).")
    private @Nullable String owner;

    /** @param owner null if the message has none */
    public record Message(
            long message,
            String id,
            @Nullable String owner,
            String topic,
            @Nullable String key) {
        String describe() {
            return message + " to " + topic + (key == null ? "" : " with key " + key);
        }
    }

    public record Refused(@JsonSchemas.Inline Message message, int failures, String failure) {}

    public record Scheduled(@JsonSchemas.Inline Message message, Instant notBefore) {}

    /** @param owner null for the messages that have none */
    public record Owner(@Nullable String owner, long waiting) {}

    public record Listing(long waiting, List<Refused> refused, List<Scheduled> scheduled, List<Owner> owners) {}

    private record Row(Message message, int failures, String failure, Instant retryAt) {}

    @Override
    void run(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException {
        String from = " FROM " + table.table() + " WHERE " + OwnerRows.of(owner);
        long nowMs = table.currentTimeMillis(connection);
        Listing listing;
        try (Statement statement = connection.createStatement()) {
            List<Refused> refused = read(statement, from + " AND failures > 0").stream()
                    .map(row -> new Refused(row.message, row.failures, row.failure))
                    .toList();
            List<Scheduled> scheduled = read(statement, from + " AND failures = 0 AND retry_at > " + nowMs).stream()
                    .map(row -> new Scheduled(row.message, row.retryAt))
                    .toList();
            List<Owner> owners = countByOwner(statement, from);
            listing = new Listing(owners.stream().mapToLong(Owner::waiting).sum(), refused, scheduled, owners);
        }
        if (isJson()) {
            printJson(listing);
        } else {
            print(listing, out);
        }
    }

    private static List<Row> read(Statement statement, String from) throws SQLException {
        List<Row> found = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery("SELECT seq, id, " + OwnerTag.sql("headers")
                + ", topic, message_key, failures, failure, retry_at" + from + " ORDER BY seq LIMIT " + LISTED_MAX)) {
            while (rows.next()) {
                String name =
                        JsonText.nullIfEmpty(OwnerTag.parse(rows.getString(3)).name());
                found.add(new Row(
                        new Message(rows.getLong(1), rows.getString(2), name, rows.getString(4), rows.getString(5)),
                        rows.getInt(6),
                        String.valueOf(rows.getString(7)).replace('\n', ' '),
                        Instant.ofEpochMilli(rows.getLong(8))));
            }
        }
        return found;
    }

    private static List<Owner> countByOwner(Statement statement, String from) throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        try (ResultSet rows = statement.executeQuery("SELECT n.tag, COUNT(*) FROM (SELECT " + OwnerTag.sql("headers")
                + " AS tag" + from + ") n GROUP BY n.tag")) {
            while (rows.next()) {
                counts.merge(OwnerTag.parse(rows.getString(1)).name(), rows.getLong(2), Long::sum);
            }
        }
        return counts.entrySet().stream()
                .map(count -> new Owner(JsonText.nullIfEmpty(count.getKey()), count.getValue()))
                .toList();
    }

    private void print(Listing listing, PrintWriter out) {
        for (Refused one : listing.refused()) {
            out.printf(
                    "%s, refused %s: %s%n",
                    one.message.describe(), Plurals.count(one.failures(), "time"), one.failure());
        }
        for (Scheduled one : listing.scheduled()) {
            out.printf("%s, scheduled for %s%n", one.message.describe(), one.notBefore());
        }
        say(Plurals.count(listing.waiting(), "message is", "messages are") + " waiting for delivery, "
                + Plurals.count(listing.refused().size(), "of them was", "of them were") + " refused");
        for (Owner one : listing.owners()) {
            say(Plurals.count(one.waiting, "message") + (one.owner == null ? " without an owner" : " of " + one.owner));
        }
    }
}
