package io.nemcon.benchmarks;

import io.nemcon.benchmarks.recovery.RecoveryRun;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.RecoveryRow;
import io.nemcon.harness.Teardown;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon bench recovery}. */
@Command(
        name = "recovery",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long a standalone agent takes to resolve the in-doubt branches of a killed application.",
            "",
            "The application has its branches in two PostgreSQL servers, half of them decided to commit, and stays"
                    + " dead. The group has three nodes. Takes about two minutes with the defaults."
        })
final class RecoveryBenchmark extends Benchmark {

    private static final int NODES = 3;
    private static final int BRANCHES_MAX = 20_000;

    @Option(
            names = "--branches",
            split = ",",
            paramLabel = "N",
            defaultValue = "1,100,5000",
            description = "Numbers of branches in doubt, one row each: 1, or even numbers (default ${DEFAULT-VALUE}).")
    private List<Integer> branches = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often each number is measured; results are medians (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--max-wait",
            paramLabel = "N",
            defaultValue = "120",
            description = "Seconds to wait until all branches are resolved (default ${DEFAULT-VALUE}).")
    private int maxWait;

    @Override
    void check() {
        require(
                !branches.isEmpty()
                        && branches.stream()
                                .allMatch(count -> count == 1 || count >= 2 && count <= BRANCHES_MAX && count % 2 == 0),
                "--branches are 1, or even numbers up to " + BRANCHES_MAX);
        require(rounds >= 1 && maxWait >= 0, "--rounds is at least 1, --max-wait not negative");
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        List<Integer> numbers = isShort() ? List.of(1, 20) : branches;
        RecoveryRun run = new RecoveryRun(
                Collections.max(numbers),
                isShort() ? 1 : NODES,
                Duration.ofSeconds(maxWait),
                scratch,
                teardown,
                this::say);
        List<RecoveryRow> rows = new ArrayList<>();
        for (int number : numbers) {
            List<RecoveryRow> ofNumber = new ArrayList<>();
            for (int round = 1; round <= (isShort() ? 1 : rounds); round++) {
                ofNumber.add(run.run(number, round));
                say(ofNumber.get(round - 1).toString());
            }
            rows.add(RecoveryRow.median(ofNumber));
        }
        return BenchResult.ofRecoveries(rows, MachineFacts.of(scratch, MachineFacts.TRANSACTIONS));
    }
}
