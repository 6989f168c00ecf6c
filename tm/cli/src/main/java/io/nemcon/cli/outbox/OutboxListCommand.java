package io.nemcon.cli.outbox;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.cli.login.CommandAnswer;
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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon outbox list}: lists messages that were refused or are scheduled, and counts the messages of each owner. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description =
                "Lists the refused and the scheduled messages, up to 1,000 of each, and counts the undelivered messages of each owner.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "1:the messages could not be read", "2:wrong usage", "3:the database does not answer"
        })
final class OutboxListCommand implements Callable<Integer> {

    private static final int LISTED_MAX = 1_000;

    @Mixin
    private OutboxOptions options = new OutboxOptions();

    @Option(names = "--owner", paramLabel = "OWNER", description = "Only the messages of this owner (default: all).")
    private @Nullable String owner;

    /** @param owner null if the message has none */
    private record Row(
            long number,
            String id,
            @Nullable String owner,
            String topic,
            @Nullable String key,
            int failures,
            String failure,
            Instant retryAt) {

        String describe() {
            return number + " to " + topic + (key == null ? "" : " with key " + key);
        }
    }

    /** @param byOwner the number of messages of each owner; the empty name stands for none */
    private record Listing(List<Row> refused, List<Row> scheduled, Map<String, Long> byOwner) {

        long waiting() {
            return byOwner.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    @Override
    public Integer call() throws IOException {
        return options.run(this::list);
    }

    private void list(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException {
        String from = " FROM " + table.table() + " WHERE " + OwnerRows.of(owner);
        long nowMs = table.currentTimeMillis(connection);
        Listing listing;
        try (Statement statement = connection.createStatement()) {
            listing = new Listing(
                    read(statement, from + " AND failures > 0"),
                    read(statement, from + " AND failures = 0 AND retry_at > " + nowMs),
                    countByOwner(statement, from));
        }
        if (options.isJson()) {
            out.println(toJson(listing));
        } else {
            print(listing, out);
        }
    }

    private static List<Row> read(Statement statement, String from) throws SQLException {
        List<Row> found = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery("SELECT seq, id, " + OwnerTag.sql("headers")
                + ", topic, message_key, failures, failure, retry_at" + from + " ORDER BY seq LIMIT " + LISTED_MAX)) {
            while (rows.next()) {
                String name = OwnerTag.parse(rows.getString(3)).name();
                found.add(new Row(
                        rows.getLong(1),
                        rows.getString(2),
                        name.isEmpty() ? null : name,
                        rows.getString(4),
                        rows.getString(5),
                        rows.getInt(6),
                        String.valueOf(rows.getString(7)).replace('\n', ' '),
                        Instant.ofEpochMilli(rows.getLong(8))));
            }
        }
        return found;
    }

    private static Map<String, Long> countByOwner(Statement statement, String from) throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        try (ResultSet rows = statement.executeQuery("SELECT n.tag, COUNT(*) FROM (SELECT " + OwnerTag.sql("headers")
                + " AS tag" + from + ") n GROUP BY n.tag")) {
            while (rows.next()) {
                counts.merge(OwnerTag.parse(rows.getString(1)).name(), rows.getLong(2), Long::sum);
            }
        }
        return counts;
    }

    private static String toJson(Listing listing) throws IOException {
        return CommandAnswer.json(json -> {
            json.writeNumberField("waiting", listing.waiting());
            json.writeArrayFieldStart("refused");
            for (Row one : listing.refused()) {
                startMessage(json, one);
                json.writeNumberField("failures", one.failures());
                json.writeStringField("failure", one.failure());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeArrayFieldStart("scheduled");
            for (Row one : listing.scheduled()) {
                startMessage(json, one);
                json.writeStringField("notBefore", one.retryAt().toString());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeArrayFieldStart("owners");
            for (Map.Entry<String, Long> one : listing.byOwner().entrySet()) {
                json.writeStartObject();
                json.writeStringField("owner", one.getKey().isEmpty() ? null : one.getKey());
                json.writeNumberField("waiting", one.getValue());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void startMessage(JsonGenerator json, Row message) throws IOException {
        json.writeStartObject();
        json.writeNumberField("message", message.number());
        json.writeStringField("id", message.id());
        json.writeStringField("owner", message.owner());
        json.writeStringField("topic", message.topic());
        json.writeStringField("key", message.key());
    }

    private void print(Listing listing, PrintWriter out) {
        for (Row one : listing.refused()) {
            out.printf("%s, refused %s: %s%n", one.describe(), Plurals.count(one.failures(), "time"), one.failure());
        }
        for (Row one : listing.scheduled()) {
            out.printf("%s, scheduled for %s%n", one.describe(), one.retryAt());
        }
        options.say(Plurals.count(listing.waiting(), "message is", "messages are") + " waiting for delivery, "
                + Plurals.count(listing.refused().size(), "of them was", "of them were") + " refused");
        listing.byOwner()
                .forEach((name, count) -> options.say(
                        Plurals.count(count, "message") + (name.isEmpty() ? " without an owner" : " of " + name)));
    }
}
