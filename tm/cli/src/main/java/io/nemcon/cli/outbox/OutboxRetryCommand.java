package io.nemcon.cli.outbox;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon outbox retry}: has refused messages tried again soon. */
@Command(
        name = "retry",
        mixinStandardHelpOptions = true,
        description =
                "Sends outbox messages that their receiver has refused again now, without waiting for the next attempt.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:no refused message has this number",
            "2:wrong usage",
            "3:the database does not" + " answer"
        })
final class OutboxRetryCommand implements Callable<Integer> {

    @Mixin
    private OutboxOptions options = new OutboxOptions();

    @Option(
            names = "--message",
            paramLabel = "NUMBER",
            description = "The message's number in 'nemcon outbox list' (default: all).")
    private @Nullable Long message;

    @Option(names = "--owner", paramLabel = "OWNER", description = "Only the messages of this owner (default: all).")
    private @Nullable String owner;

    @Override
    public Integer call() throws IOException {
        return options.run((connection, table, out) -> options.change(
                connection,
                "UPDATE " + table.table() + " SET failures = 0, retry_at = NULL WHERE failures > 0 AND "
                        + OwnerRows.of(owner),
                message,
                out,
                "retried"));
    }
}
