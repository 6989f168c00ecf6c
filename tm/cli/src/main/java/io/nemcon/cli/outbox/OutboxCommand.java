package io.nemcon.cli.outbox;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon outbox}: shows messages that wait for their receiver, and ends the wait. */
@Command(
        name = "outbox",
        mixinStandardHelpOptions = true,
        description = {
            "Lists, retries and drops outbox messages, and moves them to another owner.",
            "A refused message is retried automatically, at least once a minute. Later messages with the same topic"
                    + " and key wait for it."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            OutboxListCommand.class,
            OutboxRetryCommand.class,
            OutboxDropCommand.class,
            OutboxMoveCommand.class,
            HelpCommand.class
        },
        footer = {
            "",
            "The password comes from --password-file, from the variable NEMCON_PASSWORD, or from a prompt"
                    + " (--password).",
            "",
            "Example:",
            "  nemcon outbox list --url jdbc:postgresql://db1/orders --user app"
        })
public final class OutboxCommand {}
