package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon tx}: lists and shows transactions that are not over, and decides one that nobody else can decide. */
@Command(
        name = "tx",
        mixinStandardHelpOptions = true,
        description = "Lists and shows unfinished transactions; decides one that needs an operator.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {TxListCommand.class, TxShowCommand.class, TxResolveCommand.class, HelpCommand.class})
public final class TxCommand {}
