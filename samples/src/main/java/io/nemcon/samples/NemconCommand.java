package io.nemcon.samples;

import io.nemcon.agent.cli.AgentCommand;
import io.nemcon.cli.BuildVersion;
import io.nemcon.cli.audit.AuditCommand;
import io.nemcon.cli.backup.BackupCommand;
import io.nemcon.cli.config.ConfigCommand;
import io.nemcon.cli.context.ContextCommand;
import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.doctor.DoctorCommand;
import io.nemcon.cli.importing.ImportCommand;
import io.nemcon.cli.manual.CompletionCommand;
import io.nemcon.cli.manual.NestedHelpCommand;
import io.nemcon.cli.node.StatusCommand;
import io.nemcon.cli.operator.ElectionCommand;
import io.nemcon.cli.operator.GroupCommand;
import io.nemcon.cli.operator.IncidentCommand;
import io.nemcon.cli.operator.LockSubcommands;
import io.nemcon.cli.operator.LogLevelCommand;
import io.nemcon.cli.operator.MemberCommand;
import io.nemcon.cli.operator.ResourceCommand;
import io.nemcon.cli.operator.ServiceCommand;
import io.nemcon.cli.operator.TransferLeaderCommand;
import io.nemcon.cli.operator.TxCommand;
import io.nemcon.cli.outbox.OutboxCommand;
import io.nemcon.cli.redo.RedoCommand;
import io.nemcon.cli.server.ServerCommand;
import io.nemcon.cli.setup.CertificateCommand;
import io.nemcon.cli.setup.CredentialCommand;
import io.nemcon.cli.setup.InitCommand;
import io.nemcon.cli.undo.UndoCommand;
import io.nemcon.samples.demo.DemoCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The root of the command line. It does nothing by itself: without a subcommand it prints its usage and exits with 2.
 *
 * <p>Exit codes of every subcommand: 0 done, 1 failed, 2 wrong usage, 3 no node or database answered or no node leads,
 * 4 unknown whether it was done, 5 unhealthy. Data goes to standard output, messages to standard error.
 */
@Command(
        name = "nemcon",
        description = "A highly available distributed transaction coordinator for JDBC.",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            DemoCommand.class,
            SampleCommand.class,
            ServerCommand.class,
            AgentCommand.class,
            StatusCommand.class,
            GroupCommand.class,
            MemberCommand.class,
            TransferLeaderCommand.class,
            TxCommand.class,
            IncidentCommand.class,
            ResourceCommand.class,
            LockSubcommands.class,
            ElectionCommand.class,
            ServiceCommand.class,
            BackupCommand.class,
            ImportCommand.class,
            AuditCommand.class,
            DoctorCommand.class,
            UndoCommand.class,
            RedoCommand.class,
            OutboxCommand.class,
            LogLevelCommand.class,
            InitCommand.class,
            CertificateCommand.class,
            CredentialCommand.class,
            ConfigCommand.class,
            ContextCommand.class,
            CompletionCommand.class,
            NestedHelpCommand.class
        },
        footer = {
            "",
            "Options of a command: nemcon help COMMAND",
            "",
            "Only in a checkout:",
            "  nemcon bench --help      compares Nemcon's speed with other products",
            "  nemcon torture --help    tests it with killed processes and a faulty network",
            "  nemcon simulate --help   tests it in a deterministic simulation"
        })
public final class NemconCommand implements UserSettings.Heeded {

    private final UserSettings userSettings;

    private NemconCommand(UserSettings userSettings) {
        this.userSettings = userSettings;
    }

    /** Exits with the subcommand's code. A subcommand that runs a server returns only when that is stopped. */
    public static void main(String[] arguments) {
        System.exit(commandLine(UserSettings.ofProcess()).execute(arguments));
    }

    /**
     * Creates the whole command line, which tests run in their own process. It heeds neither variables nor contexts for
     * the way to a group.
     */
    public static CommandLine commandLine() {
        return commandLine(UserSettings.none());
    }

    private static CommandLine commandLine(UserSettings userSettings) {
        CommandLine nemcon = new CommandLine(new NemconCommand(userSettings));
        DemoWithoutServers.prepare(nemcon);
        return nemcon;
    }

    @Override
    public UserSettings userSettings() {
        return userSettings;
    }
}
