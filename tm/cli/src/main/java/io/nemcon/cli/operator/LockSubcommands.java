package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon lock}: lists and shows locks, and takes one away from its holder. */
@Command(
        name = "lock",
        mixinStandardHelpOptions = true,
        description = "Lists and shows locks; forcibly releases one.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {LockListCommand.class, LockShowCommand.class, LockReleaseCommand.class, HelpCommand.class})
public final class LockSubcommands {}
