package io.nemcon.cli.outbox;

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
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code nemcon offsets list}. */
@Command(
        name = "list",
        description = "Lists the next offset of each consumer group in each partition.",
        exitCodeList = {"0:done", "1:the offsets could not be read", "2:wrong usage", "3:the database does not answer"})
final class OffsetsListCommand extends OutboxTask {

    public record Row(String group, String topic, String topicId, int partition, long nextOffset) {}

    OffsetsListCommand() {
        super(MessageTable.Kind.OFFSETS);
    }

    @Override
    void run(Connection connection, OutboxTable dialect, PrintWriter out) throws SQLException, IOException {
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
        if (isJson()) {
            printJson(Map.of("offsets", all));
            return;
        }
        Table table = new Table("GROUP", "TOPIC", "PARTITION", "NEXT OFFSET", "TOPIC ID");
        all.forEach(row -> table.row(
                row.group, row.topic, String.valueOf(row.partition), String.valueOf(row.nextOffset), row.topicId));
        table.print(out);
    }
}
