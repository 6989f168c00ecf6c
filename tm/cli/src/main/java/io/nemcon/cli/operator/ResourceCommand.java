package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon resource}: lists, shows and removes databases and queues that the group knows. */
@Command(
        name = "resource",
        mixinStandardHelpOptions = true,
        description = {"Lists and shows databases and queues with their agents; removes one that is permanently gone."},
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ResourceListCommand.class,
            ResourceShowCommand.class,
            ResourceServersCommand.class,
            ResourceBindCommand.class,
            ResourceOnLossCommand.class,
            ResourceRemoveCommand.class,
            HelpCommand.class
        })
public final class ResourceCommand {}
