package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark really runs. What its figures say is not tested. */
class OutboxBenchmarkIT {

    private final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    @Test
    @Tag("release")
    void theRateIsComparedWithTheIdealOne() {
        int exitCode = bench.run("outbox", "--threads=4", "--keys=3", "--call-ms=10", "--rounds=5");

        assertThat(exitCode).as(bench.err()).isZero();
        assertThat(bench.out()).containsPattern("ideal rate +300.0").contains("ratio");
    }

    @Test
    void zeroThreadsIsUsageError() {
        assertThat(bench.run("outbox", "--threads=0")).isEqualTo(2);
        assertThat(bench.err()).contains("--threads takes 1 to 128");
    }
}
