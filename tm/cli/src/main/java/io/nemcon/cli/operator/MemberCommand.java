package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon member}: lists, adds, promotes and removes the nodes of a running group. */
@Command(
        name = "member",
        mixinStandardHelpOptions = true,
        description = "Lists, adds, promotes, removes and replaces the nodes of a running group.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            MemberListCommand.class,
            MemberAddCommand.class,
            MemberPromoteCommand.class,
            MemberRemoveCommand.class,
            MemberReplaceCommand.class,
            HelpCommand.class
        })
public final class MemberCommand {}
