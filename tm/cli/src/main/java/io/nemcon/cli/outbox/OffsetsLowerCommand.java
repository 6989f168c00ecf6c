package io.nemcon.cli.outbox;

import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.OutboxTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon offsets lower}. */
@Command(
        name = "lower",
        description = {
            "Lowers the stored offset of a partition, so that its later records are processed again.",
            "Stop the group's listeners first, and also reset the group's offset in Kafka, with kafka-consumer-groups.sh."
        },
        exitCodeList = {
            "0:done",
            "1:the stored offset is not that of --from",
            "2:wrong usage",
            "3:the database does not answer"
        })
final class OffsetsLowerCommand extends OutboxTask {

    @Option(names = "--consumer-group", required = true, paramLabel = "GROUP", description = "The listener's group.")
    private String group = "";

    @Option(names = "--topic", required = true, paramLabel = "TOPIC", description = "The name of the topic.")
    private String topic = "";

    @Option(names = "--partition", required = true, paramLabel = "NUMBER", description = "The number of the partition.")
    private int partition;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "OFFSET",
            description = "The offset in 'nemcon offsets list'.")
    private long from;

    @Option(names = "--to", required = true, paramLabel = "OFFSET", description = "The first record to process again.")
    private long to;

    OffsetsLowerCommand() {
        super(MessageTable.Kind.OFFSETS);
    }

    @Override
    void run(Connection connection, OutboxTable dialect, PrintWriter out) throws SQLException, IOException {
        if (to < 0 || to >= from) {
            throw new IllegalArgumentException("--to must be at least 0, and below --from");
        }
        String table = new MessageTable(dialect, MessageTable.Kind.OFFSETS).name();
        try (PreparedStatement update = connection.prepareStatement("UPDATE " + table + " SET next_offset = ?"
                + " WHERE consumer_group = ? AND topic = ? AND partition_number = ? AND next_offset = ?")) {
            update.setLong(1, to);
            update.setString(2, group);
            update.setString(3, topic);
            update.setInt(4, partition);
            update.setLong(5, from);
            if (update.executeUpdate() == 0) {
                throw new SQLException("group " + group + " has not stored the offset " + from + " for partition "
                        + partition + " of " + topic + ": see nemcon offsets list");
            }
        }
        if (isJson()) {
            printJson(Map.of("nextOffset", to));
        }
        say("the stored offset is " + to + "; now reset the group's offset in Kafka, and start its listeners");
    }
}
