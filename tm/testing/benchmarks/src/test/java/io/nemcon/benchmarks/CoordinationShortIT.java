package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.benchmarks.coordination.CoordinationSystem;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Row;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every system really hands out locks and knows services. A class of its own, because it runs beside the others. */
@Tag("release")
class CoordinationShortIT extends ShortBench {

    @ParameterizedTest
    @CsvSource({
        "locks, lock-uncontended;lock-handover;lock-session-closed;lock-holder-killed",
        "registry, registry-register;registry-read;registry-watch"
    })
    void lockAndRegistryBenchmarksMeasureEveryInstalledSystem(String command, String workloads) throws Exception {
        BenchResult result = runShort(command);

        for (CoordinationSystem system : CoordinationSystem.values()) {
            if (system.missing().isPresent()) {
                assertThat(bench.err()).contains(system.missing().get());
            } else {
                assertThat(result.rows())
                        .filteredOn(row -> row.system().equals(system.toString()))
                        .extracting(Row::workload)
                        .containsExactly(workloads.split(";", -1));
            }
        }
        assertThat(result.memory()).isNotEmpty();
    }

    @Test
    void theSameCuratorClientsRunAgainstZooKeeperAndNemcon() throws Exception {
        BenchResult result = runShort("zookeeper");

        for (String system : List.of("nemcon", "zookeeper")) {
            assertThat(result.rows())
                    .filteredOn(row -> row.system().equals(system))
                    .extracting(Row::workload)
                    .containsExactly(
                            "tree-set", "tree-get", "tree-children", "lock-handover", "registry-watch", "tree-create");
        }
        assertThat(result.memory()).hasSize(2);
    }

    @Test
    void transfersAreMeasuredBesideFloodsOfTheTreeAndWithoutThem() throws Exception {
        BenchResult result = runShort("zookeeper", "--flood");

        assertThat(result.rows()).extracting(Row::workload).containsOnly("flood-none", "flood-reads", "flood-writes");
        assertThat(result.rows())
                .filteredOn(row -> !row.workload().equals("flood-none"))
                .hasSize(4)
                .allSatisfy(
                        row -> assertThat(row.figures().get(Figure.toNoFlood)).isPositive());
    }
}
