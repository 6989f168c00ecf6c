package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon service}: lists, shows and watches services, and removes instances. */
@Command(
        name = "service",
        mixinStandardHelpOptions = true,
        description = "Lists, shows and watches the registered services, and removes instances.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ServiceListCommand.class,
            ServiceShowCommand.class,
            ServiceWatchCommand.class,
            ServiceRemoveCommand.class,
            HelpCommand.class
        })
public final class ServiceCommand {}
