package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The benchmark really runs, at a size that both systems have to manage. */
class WatchesBenchmarkIT {

    private final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    @ParameterizedTest
    @ValueSource(strings = {"nemcon", "zookeeper"})
    @Tag("release")
    void watchingInstancesLoseNothingInRollingRestart(String system) {
        int exitCode = bench.run("watches", "--instances=200", "--systems=" + system);

        assertThat(exitCode).as(bench.out() + bench.err()).isZero();
        assertThat(bench.out())
                .contains("the clients have 44,200", "live heap", " 0 lost sessions, 0 lost events")
                .contains("server 1 serves again", "server 2 serves again", "server 3 serves again")
                .doesNotContain(" 0 disconnects", " 0 events");
    }

    @Test
    void zeroInstancesIsUsageError() {
        assertThat(bench.run("watches", "--instances=0")).isEqualTo(2);
        assertThat(bench.err()).contains("--instances must be between");
    }
}
