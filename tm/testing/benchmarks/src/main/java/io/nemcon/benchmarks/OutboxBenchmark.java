package io.nemcon.benchmarks;

import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.benchmarks.outbox.DeliveryRate;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon bench outbox}. */
@Command(
        name = "outbox",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how fast an outbox delivers to a slow target.",
            "",
            "Prints the rate, and its ratio to the rate of threads that are always in a call. Takes about half a minute."
        })
final class OutboxBenchmark implements Callable<Integer> {

    private static final int ROUNDS_MAX = 1_000;

    @Option(
            names = "--db",
            defaultValue = "postgresql",
            description = "Database: postgresql or mariadb (default ${DEFAULT-VALUE}).")
    private DatabaseKind db = DatabaseKind.POSTGRESQL;

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "32",
            description = "The outbox's concurrency (default ${DEFAULT-VALUE}).")
    private int threads;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Keys that the messages have in turn (default ${DEFAULT-VALUE}).")
    private int keys;

    @Option(
            names = "--call-ms",
            paramLabel = "N",
            defaultValue = "200",
            description = "Milliseconds that the target takes for a message (default ${DEFAULT-VALUE}).")
    private int callMs;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "100",
            description = "Messages for each thread (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        if (threads < 1
                || threads > OutboxSettings.CONCURRENCY_MAX
                || rounds < 1
                || rounds > ROUNDS_MAX
                || keys < 1
                || callMs < 1) {
            throw new ParameterException(
                    command,
                    "--threads takes 1 to " + OutboxSettings.CONCURRENCY_MAX + ", --rounds 1 to " + ROUNDS_MAX
                            + ", and --keys and --call-ms at least 1");
        }
        try (Teardown teardown = new Teardown()) {
            RunFolder folder = teardown.add(RunFolder.create("nemcon-bench-", any -> {}));
            new DeliveryRate(db, threads, keys, Duration.ofMillis(callMs), rounds)
                    .measure(folder.path(), teardown, new Screen(command.getErr()))
                    .forEach(command.getOut()::println);
            command.getOut().flush();
        }
        return 0;
    }
}
