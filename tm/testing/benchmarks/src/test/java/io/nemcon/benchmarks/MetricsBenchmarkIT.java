package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark really runs. What its figures say is not tested. */
class MetricsBenchmarkIT {

    private final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    @Test
    @Tag("release")
    void aLeaderIsMeasuredWithMetricsAndWithoutThem() {
        int exitCode = bench.run("metrics", "--rate=20", "--warmup=1", "--pairs=1", "--seconds=1");

        assertThat(exitCode).as(bench.err()).isZero();
        assertThat(bench.out()).contains("without metrics", "with metrics, read each second", "more with them");
    }

    @Test
    void zeroRateIsUsageError() {
        assertThat(bench.run("metrics", "--rate=0")).isEqualTo(2);
        assertThat(bench.err()).contains("at least 1");
    }
}
