package io.nemcon.cli.operator;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon incident}: lists, shows and closes incidents. */
@Command(
        name = "incident",
        mixinStandardHelpOptions = true,
        description = "Lists, shows and closes incidents: problems that need an operator.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            IncidentListCommand.class,
            IncidentShowCommand.class,
            IncidentResumeCommand.class,
            IncidentRestoredCommand.class,
            IncidentCloseCommand.class,
            HelpCommand.class
        })
public final class IncidentCommand {}
