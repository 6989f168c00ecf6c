package io.nemcon.cli.outbox;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.cli.operator.Table;
import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.OutboxTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nemcon offsets list}. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "Lists the next offset of each consumer group in each partition.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "1:the offsets could not be read", "2:wrong usage", "3:the database does not answer"})
final class OffsetsListCommand implements Callable<Integer> {

    private record Row(String group, String topic, String topicId, int partition, long next) {}

    @Mixin
    private OutboxOptions options = new OutboxOptions();

    @Override
    public Integer call() throws IOException {
        return options.runOnOffsets(this::list);
    }

    private void list(Connection connection, OutboxTable dialect, PrintWriter out) throws SQLException, IOException {
        List<Row> all = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT consumer_group, topic, topic_id, partition_number, next_offset FROM "
                                + new MessageTable(dialect, MessageTable.Kind.OFFSETS).name()
                                + " ORDER BY 1, 2, 3, 4")) {
            while (rows.next()) {
                all.add(new Row(
                        rows.getString(1), rows.getString(2), rows.getString(3), rows.getInt(4), rows.getLong(5)));
            }
        }
        if (options.isJson()) {
            out.println(CommandAnswer.json(json -> write(all, json)));
            return;
        }
        Table table = new Table("GROUP", "TOPIC", "PARTITION", "NEXT OFFSET", "TOPIC ID");
        all.forEach(row ->
                table.row(row.group, row.topic, String.valueOf(row.partition), String.valueOf(row.next), row.topicId));
        table.print(out);
    }

    private static void write(List<Row> all, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("offsets");
        for (Row row : all) {
            json.writeStartObject();
            json.writeStringField("group", row.group);
            json.writeStringField("topic", row.topic);
            json.writeStringField("topicId", row.topicId);
            json.writeNumberField("partition", row.partition);
            json.writeNumberField("nextOffset", row.next);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
