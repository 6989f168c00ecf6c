package io.nemcon.cli.outbox;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon outbox drop}: removes a refused or scheduled message. */
@Command(
        name = "drop",
        mixinStandardHelpOptions = true,
        description = {
            "Deletes a refused or scheduled message, so that later messages with its key are delivered.",
            "If it is being retried at that moment, it may still arrive."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:no refused or scheduled message has this number",
            "2:wrong usage",
            "3:the database does not" + " answer"
        })
final class OutboxDropCommand implements Callable<Integer> {

    @Mixin
    private OutboxOptions options = new OutboxOptions();

    @Option(
            names = "--message",
            required = true,
            paramLabel = "NUMBER",
            description = "The message's number in 'nemcon outbox list'.")
    private @Nullable Long message;

    @Override
    public Integer call() throws IOException {
        return options.run((connection, table, out) -> options.change(
                connection,
                "DELETE FROM " + table.table() + " WHERE (failures > 0 OR retry_at IS NOT NULL)",
                message,
                out,
                "dropped"));
    }
}
