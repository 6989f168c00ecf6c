package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.FailoverRow;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.RecoveryRow;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.system.SystemName;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every system really commits something, and the result has the form that was promised. What figures say is not tested.
 */
@Tag("release")
class BenchShortIT extends ShortBench {

    private static List<String> names(List<SystemName> systems) {
        return systems.stream().map(SystemName::toString).toList();
    }

    @Test
    void everyTransactionManagerIsMeasuredWithNoOpResources() throws Exception {
        BenchResult result = runShort("tm");

        assertThat(result.rows()).extracting(Row::system).isEqualTo(names(SystemName.managers()));
        assertThat(result.rows()).extracting(Row::workload).containsOnly("tm");
        assertThat(result.machine()).containsKeys("narayana", "artemis", "atomikos");
    }

    @Test
    void everySystemMovesMoneyBetweenTwoDatabasesAndLosesNone() throws Exception {
        BenchResult result = runShort("pg");

        assertThat(result.rows()).extracting(Row::system).isEqualTo(names(SystemName.twoPhase()));
        assertThat(result.rows()).extracting(Row::workload).containsOnly("pg");
    }

    @Test
    void everyKindOfWorkIsMeasuredWithTheStarterAndWithoutIt() throws Exception {
        BenchResult result = runShort("spring");

        assertThat(result.rows()).extracting(Row::system).containsOnly("plain", "nemcon-one", "nemcon-two");
        assertThat(result.rows()).extracting(Row::workload).contains("spring-postgresql-jpa-change");
        assertThat(bench.err()).containsPattern("plain is process \\d+, with JpaTransactionManager");
    }

    @Test
    void transfersAreMeasuredWithSynchronousStandbys() throws Exception {
        BenchResult result = runShort("pg", "--standbys", "--systems", "nemcon-embedded,narayana-artemis");

        assertThat(result.rows()).extracting(Row::workload).containsExactly("pg-standbys", "pg-standbys");
    }

    @Test
    void latencyIsMeasuredWithADelayOnTheLinksToTheLogs() throws Exception {
        BenchResult result = runShort("latency", "--systems", "nemcon-3nodes-group,narayana-ha");

        assertThat(result.rows()).extracting(Row::workload).containsExactly("latency-100-1ms", "latency-100-1ms");
    }

    @Test
    void transfersAreMeasuredUnderNemconAndZooKeeperLocks() throws Exception {
        BenchResult result = runShort("guarded");

        assertThat(result.rows()).extracting(Row::system).isEqualTo(names(SystemName.guardedAndNot()));
        assertThat(result.machine()).containsKeys("narayana", "zookeeper");
    }

    @Test
    void contendedBenchmarkReportsEachSystemDespiteDeadlocks() throws Exception {
        BenchResult result = runShort("contended", "--systems", "nemcon-embedded,atomikos");

        assertThat(result.rows()).extracting(Row::system).containsExactly("nemcon-embedded", "atomikos");
    }

    @Test
    void undoModeIsComparedWithLocalCommits() throws Exception {
        BenchResult result = runShort("undo", "--db", "mariadb", "--rows", "hot");

        assertThat(result.rows()).extracting(Row::workload).containsOnly("undo-mariadb-hot");
        assertThat(result.rows()).extracting(Row::system).contains("nemcon-undo", "local-commits");
        assertThat(result.ratios().values())
                .allSatisfy(ratios -> assertThat(ratios).containsKey(Figure.toLocal));
    }

    @Test
    void inDoubtBranchesOfKilledAppAreResolvedAsDecided() throws Exception {
        BenchResult result = runShort("recovery");

        assertThat(result.recoveries()).extracting(RecoveryRow::branches).containsExactly(1, 20);
        assertThat(result.recoveries()).allMatch(RecoveryRow::asDecided);
        assertThat(bench.err()).contains("20 branches, round 1: being prepared");
    }

    @Test
    void commitsGoOnAfterTheLeaderIsKilledWhoeverDecides() throws Exception {
        BenchResult result = runShort("failover");

        assertThat(result.failovers())
                .extracting(FailoverRow::system)
                .containsExactly("nemcon-3nodes-group", "nemcon-3nodes");
        assertThat(result.failovers()).extracting(FailoverRow::kills).containsOnly(1);
    }

    @ParameterizedTest
    @CsvSource({
        "tm --systems bitronix, bitronix",
        "tm --systems by-hand, by-hand has nothing to measure in this workload",
        "tm --threads 0, 1 to 256",
        "pg --delay 1h, such as 500us or 1ms",
        "latency --rate 0, at least 10",
        "spring --threads 33, 1 to 32",
        "spring --work sleep, sleep",
        "locks --systems chubby, chubby",
        "recovery --branches 1;7, even numbers",
        "failover --kills 0, at least 1",
    })
    void invalidOptionsAreUsageErrorsAndStartNothing(String command, String said) {
        assertThat(run(command.replace(';', ',').split(" ", -1))).isEqualTo(2);
        assertThat(bench.err()).contains(said);
        assertThat(folder.toFile().list()).isEmpty();
    }
}
