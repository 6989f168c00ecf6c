package io.nemcon.benchmarks;

import io.nemcon.harness.QuietLogs;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** {@code nemcon bench}: without a subcommand it prints its usage and exits with 2. */
@Command(
        name = "nemcon bench",
        description = "Compares Nemcon's speed with other products on this machine.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TmBenchmark.class,
            PgBenchmark.class,
            LatencyBenchmark.class,
            MySqlBenchmark.class,
            SpringBenchmark.class,
            GuardedBenchmark.class,
            ContendedBenchmark.class,
            UndoBenchmark.class,
            CrashBenchmark.class,
            RecoveryBenchmark.class,
            FailoverBenchmark.class,
            LocksBenchmark.class,
            RegistryBenchmark.class,
            ZooKeeperBenchmark.class,
            WatchesBenchmark.class,
            MetricsBenchmark.class,
            IdleBenchmark.class,
            OutboxBenchmark.class,
            ReportCommand.class,
            HelpCommand.class
        },
        footer = {"", "Options of a command: nemcon bench help COMMAND"})
public final class BenchCommand {

    /** Exits with the subcommand's code. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        QuietLogs.ofLostConnections();
        return new CommandLine(new BenchCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failed, command, parsed) -> {
                    command.getErr().println("nemcon bench: " + failed.getMessage());
                    command.getErr().flush();
                    return 1;
                });
    }
}
