package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark really runs. What its figures say is not tested. */
class LocalBenchmarkIT {

    private final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    @Test
    @Tag("release")
    void eachKindOfTransactionIsMeasuredWithNemconAndWithoutIt() {
        int exitCode = bench.run("local", "--warmup=1", "--pairs=2", "--millis=20");

        assertThat(exitCode).as(bench.err()).isZero();
        assertThat(bench.out()).contains("ratio", "one read", "ten reads", "1,000 rows", "one write");
    }

    @Test
    void zeroThreadsIsUsageError() {
        assertThat(bench.run("local", "--threads=0")).isEqualTo(2);
        assertThat(bench.err()).contains("at least 1");
    }
}
