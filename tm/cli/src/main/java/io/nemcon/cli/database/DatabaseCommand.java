package io.nemcon.cli.database;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon database}: manages all that Nemcon has created in one database. */
@Command(
        name = "database",
        mixinStandardHelpOptions = true,
        description = "Lists or removes what Nemcon has created in a database; prepares a copy for staging.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            DatabaseListCommand.class,
            DatabaseUninstallCommand.class,
            DatabasePrepareCopyCommand.class,
            HelpCommand.class
        },
        footer = {
            "",
            "The password comes from --password-file, from the variable NEMCON_PASSWORD, or from a prompt"
                    + " (--password).",
            "",
            "Example:",
            "  nemcon database list --url jdbc:postgresql://db1/orders --user admin"
        })
public final class DatabaseCommand {}
