package io.nemcon.cli.outbox;

import io.nemcon.client.outbox.internal.OutboxTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon outbox drop}: removes a refused or scheduled message. */
@Command(
        name = "drop",
        description = {
            "Deletes a refused or scheduled message, so that later messages with its key are delivered.",
            "If it is being retried at that moment, it may still arrive."
        },
        exitCodeList = {
            "0:done",
            "1:no refused or scheduled message has this number",
            "2:wrong usage",
            "3:the database does not" + " answer"
        })
final class OutboxDropCommand extends OutboxTask {

    @Option(
            names = "--message",
            required = true,
            paramLabel = "NUMBER",
            description = "The message's number in 'nemcon outbox list'.")
    private @Nullable Long message;

    @Override
    void run(Connection connection, OutboxTable table, PrintWriter out) throws SQLException, IOException {
        change(
                connection,
                "DELETE FROM " + table.table() + " WHERE (failures > 0 OR retry_at IS NOT NULL)",
                message,
                "dropped");
    }
}
