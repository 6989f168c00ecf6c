package io.nemcon.cli.setup;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon credential}: changes the credentials in the setup folder. */
@Command(
        name = "credential",
        mixinStandardHelpOptions = true,
        description = "Adds credentials to the folder that 'nemcon init' wrote.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CredentialAddCommand.class, HelpCommand.class})
public final class CredentialCommand {}
