package io.nemcon.cli.setup;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon certificate}: issues certificates with the authority in the setup folder. */
@Command(
        name = "certificate",
        mixinStandardHelpOptions = true,
        description = "Renews and issues the nodes' certificates, in the folder that 'nemcon init' wrote.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CertificateRenewCommand.class, CertificateIssueCommand.class, HelpCommand.class})
public final class CertificateCommand {}
