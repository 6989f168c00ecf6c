package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark really runs. What its figures say is not tested. */
class WritersBenchmarkIT {

    private final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    @Test
    @Tag("release")
    void eachKindOfWriteIsMeasuredWithGuardsAndWithoutThem() {
        int exitCode = bench.run("undo", "writers", "--db=mariadb", "--singles=5", "--bulk=20", "--turns=2");

        assertThat(exitCode).as(bench.err()).isZero();
        assertThat(bench.out()).contains("ratio", "single INSERT", "bulk DELETE", "deletes 20 rows");
    }

    @Test
    void zeroTurnsIsUsageError() {
        assertThat(bench.run("undo", "writers", "--turns=0")).isEqualTo(2);
        assertThat(bench.err()).contains("--turns 1 to");
    }
}
