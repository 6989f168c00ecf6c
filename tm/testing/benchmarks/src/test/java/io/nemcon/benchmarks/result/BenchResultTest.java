package io.nemcon.benchmarks.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchResultTest {

    private static final Map<String, String> MACHINE = Map.of("cores", "2");

    @TempDir
    Path folder;

    private static Row transactions(String system, double tps) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.tps, tps);
        figures.put(Figure.forcesPerTx, null);
        return new Row("pg", system, 8, figures);
    }

    private static Row locks(String system, double opsPerSec) {
        return new Row("lock-handover", system, 16, Map.of(Figure.opsPerSec, opsPerSec, Figure.p50Ms, 0.5));
    }

    private static BenchResult of(Row... rounds) {
        return BenchResult.ofRounds(List.of(rounds), null, MACHINE, Map.of("rounds", "3"));
    }

    @Test
    void aRowIsTheMedianOfItsRoundsAndOneBadRoundDoesNotMoveIt() {
        BenchResult result = of(
                transactions("narayana", 100),
                transactions("narayana", 1),
                transactions("narayana", 110),
                new Row("pg", "narayana", 8, Map.of(Figure.forcesPerTx, 1.5)));

        assertThat(result.rows())
                .singleElement()
                .satisfies(row -> assertThat(row.figures())
                        .containsEntry(Figure.tps, 100.0)
                        .containsEntry(Figure.forcesPerTx, 1.5));
    }

    @Test
    void ratiosCompareWithFastestOtherProductAndWithByHandBaseline() {
        BenchResult result = of(
                transactions("nemcon-embedded", 300),
                transactions("nemcon-3nodes", 500),
                transactions("narayana", 100),
                transactions("atomikos", 200),
                transactions("by-hand", 400));

        assertThat(result.ratios().get("pg/8/nemcon-embedded"))
                .containsExactly(Map.entry(Figure.toFastestPeer, 1.5), Map.entry(Figure.toByHand, 0.75));
    }

    /** Programs read it. */
    @Test
    void theFieldsOfTheJsonStayAsTheyAre() throws IOException {
        BenchResult transactions = of(transactions("nemcon-undo", 1234.5678), transactions("local-commits", 2469.1356));
        BenchResult locks = BenchResult.ofRounds(
                List.of(locks("nemcon", 800), locks("etcd", 400)),
                List.of(new MemoryRow("locks", 100_000, "etcd", 64.25)),
                MACHINE,
                Map.of());
        BenchResult crashes = BenchResult.ofCrashes(
                List.of(
                        new CrashRow("nemcon-3nodes", "no log in the app", 30, 1_234L, 0, 0, "default"),
                        new CrashRow("narayana", "log's disk lost", 36, null, 36, -12, "default")),
                MACHINE);
        BenchResult recoveries =
                BenchResult.ofRecoveries(List.of(new RecoveryRow(100, 3, 99, 1_070, 1_010, 1_100, true)), MACHINE);

        assertThat(Json.of(transactions).replace('"', '\''))
                .isEqualTo(
                        "{'rows':[{'workload':'pg','system':'nemcon-undo','threads':8,'tps':1234.6,'forcesPerTx':null},"
                                + "{'workload':'pg','system':'local-commits','threads':8,'tps':2469.1,'forcesPerTx':null}],"
                                + "'ratios':{'pg/8/nemcon-undo':{'toFastestPeer':null,'toByHand':null,'toLocal':0.5},"
                                + "'pg/8/local-commits':{'toFastestPeer':null,'toByHand':null,'toLocal':1}},"
                                + "'machine':{'cores':'2'},'settings':{'rounds':'3'},"
                                + "'rounds':[{'workload':'pg','system':'nemcon-undo','threads':8,'tps':1234.6,'forcesPerTx':null},"
                                + "{'workload':'pg','system':'local-commits','threads':8,'tps':2469.1,'forcesPerTx':null}]}");
        for (BenchResult one : List.of(transactions, locks, crashes, recoveries)) {
            Path file = Files.writeString(folder.resolve("result.json"), Json.of(one));
            assertThat(Json.of(BenchResult.read(file))).isEqualTo(Json.of(one));
        }
    }

    @Test
    void aColumnWithoutAnyFigureIsLeftOut() {
        assertThat(of(transactions("nemcon-undo", 100)).inTerminal())
                .containsExactly("Two PostgreSQL databases", "system       threads  tps", "nemcon-undo        8  100");
    }

    @Test
    void terminalOutputDescribesWorkloadAndMemory() {
        BenchResult locks = BenchResult.ofRounds(
                List.of(locks("zookeeper", 400), locks("etcd", 200)),
                List.of(new MemoryRow("locks", 100_000, "zookeeper", 64.25)),
                MACHINE,
                Map.of());

        assertThat(locks.inTerminal())
                .containsExactly(
                        "One lock that all wait for: from its release to the next grant",
                        "system     threads  a second  x peer  p50 ms",
                        "zookeeper       16     400.0    1.00   0.500",
                        "etcd            16     200.0    0.50   0.500",
                        "",
                        "Live heap of a zookeeper server for 100,000 locks: 64 MiB");
    }

    @Test
    void readingInvalidResultFileFailsWithItsName() throws IOException {
        Path file = Files.writeString(folder.resolve("notes.txt"), "to do");

        assertThatThrownBy(() -> BenchResult.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("notes.txt holds no result of a benchmark");
    }
}
