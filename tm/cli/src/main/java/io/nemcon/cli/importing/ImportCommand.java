package io.nemcon.cli.importing;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon import}: copies the state of another coordination service into a group. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = "Copies the state of another coordination service into the group.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ImportZooKeeperCommand.class, HelpCommand.class})
public final class ImportCommand {}
