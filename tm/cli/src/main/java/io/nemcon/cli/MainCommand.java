package io.nemcon.cli;

import io.nemcon.cli.audit.AuditCommand;
import io.nemcon.cli.backup.BackupCommand;
import io.nemcon.cli.config.ConfigCommand;
import io.nemcon.cli.context.ContextCommand;
import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.database.DatabaseCommand;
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
import io.nemcon.cli.outbox.OffsetsCommand;
import io.nemcon.cli.outbox.OutboxCommand;
import io.nemcon.cli.redo.RedoCommand;
import io.nemcon.cli.setup.CertificateCommand;
import io.nemcon.cli.setup.CredentialCommand;
import io.nemcon.cli.setup.InitCommand;
import io.nemcon.cli.undo.UndoCommand;
import io.nemcon.daemon.agent.AgentCommand;
import io.nemcon.daemon.server.ServerCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code nemcon} command. Without a subcommand it prints its usage and exits with 2.
 *
 * <p>Exit codes of every subcommand: 0 done, 1 failed, 2 wrong usage, 3 no node or database answered or no node leads,
 * 4 may have been done, 5 unhealthy. Results go to standard output, messages to standard error.
 */
@Command(
        name = "nemcon",
        description = "A highly available distributed transaction coordinator for JDBC.",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        preprocessor = SubcommandVersions.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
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
            DatabaseCommand.class,
            UndoCommand.class,
            RedoCommand.class,
            OutboxCommand.class,
            OffsetsCommand.class,
            LogLevelCommand.class,
            InitCommand.class,
            CertificateCommand.class,
            CredentialCommand.class,
            ConfigCommand.class,
            ContextCommand.class,
            CompletionCommand.class,
            NestedHelpCommand.class
        },
        footer = {"", "Options of a command: nemcon help COMMAND", "A demonstration on this machine: nemcon demo"})
public class MainCommand implements UserSettings.Heeded {

    private final UserSettings userSettings;

    /** Creates a command that takes no connection settings from the environment or from saved contexts. */
    public MainCommand() {
        this(UserSettings.none());
    }

    /** Creates a command that takes its default connection settings from {@code userSettings}. */
    protected MainCommand(UserSettings userSettings) {
        this.userSettings = userSettings;
    }

    /** Runs the subcommand and exits with its code. A server or an agent returns only when it was stopped. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MainCommand(UserSettings.ofProcess())).execute(arguments));
    }

    @Override
    public UserSettings userSettings() {
        return userSettings;
    }
}
