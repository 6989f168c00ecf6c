package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon group}. */
@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        description = "Founds a new group.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {GroupFoundCommand.class, HelpCommand.class})
public final class GroupCommand {}
