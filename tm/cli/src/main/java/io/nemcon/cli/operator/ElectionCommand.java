package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon election}: lists elections and who leads. */
@Command(
        name = "election",
        mixinStandardHelpOptions = true,
        description = "Lists elections and their leaders.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ElectionListCommand.class, HelpCommand.class})
public final class ElectionCommand {}
