package io.nemcon.cli.audit;

import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon audit}: shows what operators did. */
@Command(
        name = "audit",
        mixinStandardHelpOptions = true,
        description = "Shows the audit log: what operators did, and with what result.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {AuditListCommand.class, HelpCommand.class})
public final class AuditCommand {}
