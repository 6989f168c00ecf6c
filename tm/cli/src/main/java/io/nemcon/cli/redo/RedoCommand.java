package io.nemcon.cli.redo;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon redo}: shows and puts back committed work that a database lost. */
@Command(
        name = "redo",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the redo log of a database, and replays committed transactions that the database lost.",
            "A database loses commits if a backup is restored, or if a lagging replica takes over. An"
                    + " agent writes the redo log if resource.NAME.redo.folder is set."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {RedoListCommand.class, RedoShowCommand.class, RedoApplyCommand.class, HelpCommand.class},
        footer = {
            "",
            "The password comes from --password-file, from the variable NEMCON_PASSWORD, or from a prompt"
                    + " (--password).",
            "",
            "Example:",
            "  nemcon redo apply --resource orders --from /var/lib/nemcon/redo \\",
            "      --url jdbc:postgresql://db1/orders --user owner --dry-run"
        })
public final class RedoCommand {}
