package io.nemcon.cli.outbox;

import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.client.outbox.internal.OwnerTag;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon outbox move}: hands messages to another owner. */
@Command(
        name = "move",
        description = {
            "Hands the messages of one owner to another, for example after an application was renamed.",
            "They keep their order, but messages that the new owner has already delivered have overtaken them."
        },
        exitCodeList = {"0:done", "1:there is no such message", "2:wrong usage", "3:the database does not answer"})
final class OutboxMoveCommand extends OutboxTask {

    private static final class Source {

        @Option(names = "--from", paramLabel = "OWNER", description = "The present owner, as in 'nemcon outbox list'.")
        private @Nullable String owner;

        @Option(names = "--unowned", description = "Move the messages that have no owner.")
        private boolean unowned;
    }

    @ArgGroup(multiplicity = "1")
    private Source source = new Source();

    @Option(names = "--to", required = true, paramLabel = "OWNER", description = "The new owner.")
    private String to = "";

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Move only the messages to this topic.")
    private @Nullable String topic;

    /** Uses one statement, so that the new owner never sees a message without the earlier ones of its key. */
    @Override
    void run(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException {
        String owner = source.owner;
        if (owner == null && !source.unowned) {
            throw new IllegalArgumentException("give either --from or --unowned");
        }
        List<OwnerTag> from = owner == null ? List.of(OwnerTag.NONE) : OwnerRows.tags(owner);
        String untagged = owner == null ? "headers" : OwnerTag.withoutTagSql("headers");
        try (PreparedStatement update = connection.prepareStatement("UPDATE " + table.table() + " SET headers = CONCAT("
                + new OwnerTag(to, true).literal() + ", " + untagged + ") WHERE " + OwnerRows.with(from)
                + (topic == null ? "" : " AND topic = ?"))) {
            if (topic != null) {
                update.setString(1, topic);
            }
            int moved = update.executeUpdate();
            if (moved == 0) {
                throw new SQLException("there is no message " + (owner == null ? "without an owner" : "of " + owner)
                        + (topic == null ? "" : " to " + topic) + ": see nemcon outbox list");
            }
            report(moved, "moved");
        }
    }
}
