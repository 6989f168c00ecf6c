package io.nemcon.cli.outbox;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon offsets}: the offsets of Kafka's consumers that a database keeps. */
@Command(
        name = "offsets",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the Kafka offsets that a database keeps, and lowers them for a replay.",
            "A listener skips the records before its stored offset, also if Kafka delivers them again."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {OffsetsListCommand.class, OffsetsLowerCommand.class, HelpCommand.class},
        footer = {"", "Example:", "  nemcon offsets list --url jdbc:postgresql://db1/orders --user app"})
public final class OffsetsCommand {}
