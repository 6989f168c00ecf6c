package io.nemcon.benchmarks;

import io.nemcon.benchmarks.metrics.MetricsCost;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon bench metrics}. */
@Command(
        name = "metrics",
        mixinStandardHelpOptions = true,
        description = {
            "Measures what metrics cost the leader of a group.",
            "",
            "Three nodes decide transactions without databases, at a steady rate. The leader's metrics are on and read"
                    + " each second, then off, in turns. Takes about four minutes. Run nothing else meanwhile."
        })
final class MetricsBenchmark implements Callable<Integer> {

    @Option(names = "--rate", defaultValue = "1000", description = "Transactions a second (default ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", defaultValue = "8", description = "Length of a turn (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--pairs",
            defaultValue = "10",
            description = "Turns with metrics, and as many without (default ${DEFAULT-VALUE}).")
    private int pairs;

    @Option(
            names = "--warmup",
            defaultValue = "60",
            description = "Seconds of the same work before the first turn (default ${DEFAULT-VALUE}).")
    private int warmup;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        if (rate < 1 || seconds < 1 || pairs < 1 || warmup < 1) {
            throw new ParameterException(command, "all numbers are at least 1");
        }
        try (Teardown teardown = new Teardown()) {
            RunFolder folder = teardown.add(RunFolder.create("nemcon-bench-", any -> {}));
            new MetricsCost(warmup, pairs, seconds, rate)
                    .measure(folder.path(), teardown, new Screen(command.getErr()))
                    .forEach(command.getOut()::println);
            command.getOut().flush();
        }
        return 0;
    }
}
