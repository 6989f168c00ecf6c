package io.nemcon.cli.outbox;

import io.nemcon.client.outbox.internal.OutboxTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon outbox retry}: has refused messages tried again soon. */
@Command(
        name = "retry",
        description =
                "Sends outbox messages that their receiver has refused again now, without waiting for the next attempt.",
        exitCodeList = {
            "0:done",
            "1:no refused message has this number",
            "2:wrong usage",
            "3:the database does not" + " answer"
        })
final class OutboxRetryCommand extends OutboxTask {

    @Option(
            names = "--message",
            paramLabel = "NUMBER",
            description = "The message's number in 'nemcon outbox list' (default: all).")
    private @Nullable Long message;

    @Option(names = "--owner", paramLabel = "OWNER", description = "Only the messages of this owner (default: all).")
    private @Nullable String owner;

    @Override
    void run(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException {
        change(
                connection,
                "UPDATE " + table.table() + " SET failures = 0, retry_at = NULL WHERE failures > 0 AND "
                        + OwnerRows.of(owner),
                message,
                "retried");
    }
}
