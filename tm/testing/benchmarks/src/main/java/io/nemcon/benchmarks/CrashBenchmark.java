package io.nemcon.benchmarks;

import io.nemcon.benchmarks.crash.CrashCase;
import io.nemcon.benchmarks.crash.CrashRun;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.CrashRow;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Teardown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon bench crash}. */
@Command(
        name = "crash",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long rows stay locked after an application is killed with SIGKILL.",
            "",
            "The application moves money between two PostgreSQL servers. With Nemcon it stays dead, and the agent of"
                    + " another one cleans up. With the other products it is restarted at once with recovery on, once"
                    + " with its log and once without.",
            "",
            "Takes up to 26 minutes with the defaults."
        })
final class CrashBenchmark extends Benchmark {

    private static final int SHORT_THREADS = 4;
    private static final int SHORT_WAIT = 10;

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "32",
            description = "Threads of the application that is killed (default ${DEFAULT-VALUE}).")
    private int threads;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "5",
            description = "How long it works before it is killed (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--max-wait",
            paramLabel = "N",
            defaultValue = "360",
            description = "Seconds to wait until no branch is left (default ${DEFAULT-VALUE}).")
    private int maxWait;

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Systems to measure, comma-separated: nemcon-3nodes, narayana, atomikos (default: all).")
    private @Nullable List<SystemName> systems;

    @Override
    void check() {
        requireThreads(List.of(threads));
        require(seconds >= 1 && maxWait >= 0, "--seconds is at least 1, --max-wait not negative");
        require(!cases().isEmpty(), "none of these systems is among those that are killed: " + systems);
    }

    private List<CrashCase> cases() {
        return CrashCase.all().stream()
                .filter(crash -> systems == null || systems.contains(crash.system()))
                .toList();
    }

    @Override
    BenchResult measure(Path scratch, Teardown all) throws Exception {
        List<CrashRow> rows = new ArrayList<>();
        for (CrashCase crash : cases()) {
            Path own = Files.createDirectory(scratch.resolve("case"));
            try (Teardown teardown = new Teardown()) {
                teardown.addEnding(() -> RunFolder.delete(own));
                CrashRow row = new CrashRun(
                                crash,
                                isShort() ? SHORT_THREADS : threads,
                                isShort() ? 1 : seconds,
                                Duration.ofSeconds(isShort() ? SHORT_WAIT : maxWait),
                                own,
                                teardown,
                                this::say)
                        .run();
                rows.add(row);
                say(row.toString());
            }
        }
        return BenchResult.ofCrashes(rows, MachineFacts.of(scratch, MachineFacts.TRANSACTIONS));
    }
}
