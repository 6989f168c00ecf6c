package io.nemcon.benchmarks;

import io.nemcon.benchmarks.idle.IdleClients;
import io.nemcon.benchmarks.idle.IdleDataSources;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code nemcon bench idle}. */
@Command(
        name = "idle",
        mixinStandardHelpOptions = true,
        description = {
            "Measures what idle clients cost a group, or idle data sources an application.",
            "",
            "For clients it prints the processor time of the nodes and the log entries written. For data sources it"
                    + " prints threads, connections and statements. Takes about three minutes."
        })
final class IdleBenchmark implements Callable<Integer> {

    private static final int CLIENTS = 5_000;
    private static final int SOURCES = 500;

    private enum Subject {
        CLIENTS,
        SOURCES
    }

    @Parameters(paramLabel = "clients|sources", description = "What to measure.")
    private Subject subject = Subject.CLIENTS;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "How many of them (default " + CLIENTS + " clients, or " + SOURCES + " data sources).")
    private @Nullable Integer count;

    @Option(
            names = "--minimum-idle",
            paramLabel = "N",
            defaultValue = "0",
            description = "Connections that each data source's pool keeps open (default ${DEFAULT-VALUE}).")
    private int minimumIdle;

    @Option(names = "--leader-only", description = "Connect the clients to the leader only, for a small machine.")
    private boolean leaderOnly;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            defaultValue = "50",
            description = "Seconds before the measurement (default ${DEFAULT-VALUE}).")
    private int warmup;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "Length of the measurement (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        int many = Objects.requireNonNullElse(count, subject == Subject.CLIENTS ? CLIENTS : SOURCES);
        if (many < 1 || seconds < 1 || warmup < 0 || minimumIdle < 0) {
            throw new ParameterException(
                    command, "--count and --seconds must be at least 1, and the other numbers at least 0");
        }
        Duration before = Duration.ofSeconds(warmup);
        Duration measured = Duration.ofSeconds(seconds);
        try (Teardown teardown = new Teardown()) {
            Path folder =
                    teardown.add(RunFolder.create("nemcon-bench-", any -> {})).path();
            Screen progress = new Screen(command.getErr());
            List<String> lines = subject == Subject.CLIENTS
                    ? new IdleClients(many, leaderOnly, before, measured).measure(folder, teardown, progress)
                    : new IdleDataSources(many, minimumIdle, before, measured).measure(folder, teardown, progress);
            lines.forEach(command.getOut()::println);
            command.getOut().flush();
        }
        return 0;
    }
}
