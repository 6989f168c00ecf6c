package io.nemcon.benchmarks.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.benchmarks.result.PageText.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerformancePageTest {

    private static final Map<String, String> MACHINE = Map.of("cores", "2");

    @TempDir
    Path docs;

    private static Row row(String system, double tps, double cpuMs, double forces) {
        return new Row(
                "tm",
                system,
                1,
                Map.of(
                        Figure.tps,
                        tps,
                        Figure.p50Ms,
                        0.8,
                        Figure.p99Ms,
                        2.5,
                        Figure.cpuMsPerTx,
                        cpuMs,
                        Figure.forcesPerTx,
                        forces));
    }

    private Path pageWith(String transactions) throws IOException {
        String emptyParts = Stream.of(
                        PerformancePage.SUMMARY,
                        PerformancePage.STARTER_THROUGHPUT,
                        PerformancePage.STARTER_COSTS,
                        PerformancePage.COORDINATION)
                .map(part -> part.begin() + part.end())
                .collect(Collectors.joining("\n"));
        Part part = PerformancePage.TRANSACTIONS;
        return Files.writeString(
                docs.resolve("performance.md"),
                String.join("\n", "Before", emptyParts, part.begin(), transactions, part.end(), "After\n"));
    }

    private List<String> report(Map<String, String> machine, Row... rounds) throws IOException {
        return new PerformancePage(docs).write(List.of(BenchResult.ofRounds(List.of(rounds), null, machine, Map.of())));
    }

    private static Row turn(String workload, String system, double tps) {
        return new Row(workload, system, 1, Map.of(Figure.tps, tps));
    }

    @Test
    void figuresWithoutANewResultStayInTheTablesAndInTheChart() throws IOException {
        Path page = pageWith("");
        report(
                MACHINE,
                turn("tm", "nemcon-embedded", 120),
                turn("tm", "narayana-artemis", 100),
                turn("mysql", "nemcon-embedded", 77),
                turn("mysql", "narayana-artemis", 100),
                turn("mysql", "atomikos", 55));

        List<String> kept =
                report(Map.of("cores", "4"), turn("tm", "nemcon-embedded", 150), turn("tm", "narayana-artemis", 100));

        assertThat(kept).containsExactly("MySQL, embedded ledger decides; Narayana, local journal");
        assertThat(page)
                .content()
                .contains("*0.77*", "1.50", " 77 |", " 55 |", " 150 |", "cores 2 or 4.")
                .doesNotContain("1.20", " 120 |");
        assertThat(docs.resolve(Summary.IMAGE)).content().contains(">0.77<", ">1.50<");
    }

    @Test
    void theStarterIsMeasuredOnOneDatabaseAtATimeAndShownInOneTable() throws IOException {
        Path page = pageWith("");

        report(
                MACHINE,
                turn("spring-postgresql-jpa-load", "plain", 100),
                turn("spring-postgresql-jpa-load", "nemcon-one", 90),
                turn("spring-postgresql-jpa-load", "nemcon-two", 80));
        report(MACHINE, turn("spring-mysql-jpa-load", "plain", 100), turn("spring-mysql-jpa-load", "nemcon-one", 110));

        assertThat(page).content().containsPattern("JPA loads an entity \\| +0.90 / 0.80 \\| +1.10 / - \\|");
    }

    @Test
    void theManualsPageTakesASingleResultButNotHalfOfTheLocksAndTheRegistry() throws IOException {
        Path page = Files.copy(Path.of("../../../docs/reference/performance.md"), docs.resolve("performance.md"));
        List<String> aboutSeata = Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("| Three services") && line.contains("Seata"))
                .map(line -> line.replaceAll(" +", " "))
                .toList();

        report(MACHINE, turn("spring-mysql-query", "plain", 100), turn("spring-mysql-query", "nemcon-one", 110));

        assertThat(Files.readString(page).replaceAll(" +", " ")).contains(aboutSeata);
        assertThatThrownBy(() -> report(MACHINE, new Row("lock-handover", "etcd", 1, Map.of(Figure.p50Ms, 1.0))))
                .hasMessageContaining("can only be replaced together");
    }

    @Test
    void reportWritesFiguresAndChartAndKeepsSurroundingText() throws IOException {
        Path page = pageWith("old");

        new PerformancePage(docs)
                .write(List.of(
                        BenchResult.ofRounds(
                                List.of(
                                        row("nemcon-embedded", 1_200, 0.125, 1),
                                        row("narayana-artemis", 1_000, 0.25, 0)),
                                null,
                                MACHINE,
                                Map.of()),
                        BenchResult.ofCrashes(
                                List.of(new CrashRow("narayana", "log's disk lost", 36, null, 36, -12, "default")),
                                MACHINE)));

        assertThat(page)
                .content()
                .startsWith("Before\n")
                .endsWith(PerformancePage.TRANSACTIONS.end() + "\nAfter\n")
                .doesNotContain("old")
                .containsPattern("nemcon-embedded +\\| +1,200 \\|")
                .containsOnlyOnce("cores 2.")
                .containsPattern(
                        "\\| narayana \\| log's disk lost +\\| default +\\| +36 \\| +not while watched \\| +36 \\| undecided \\|");
        assertThat(docs.resolve("img/bench-summary.svg")).content().contains(">1.20<");
    }

    @Test
    void theSummaryPairsTheRoundsAndMarksALoss() throws IOException {
        Path page = pageWith("");
        List<Row> rounds = List.of(
                row("nemcon-embedded", 90, 0, 0),
                row("narayana-artemis", 100, 0, 0),
                row("narayana-artemis", 200, 0, 0),
                row("nemcon-embedded", 300, 0, 0),
                row("nemcon-embedded", 320, 0, 0),
                row("narayana-artemis", 400, 0, 0),
                new Row("latency-100-1ms", "nemcon-3nodes-group", 8, Map.of(Figure.tps, 99.0, Figure.p50Ms, 15.0)),
                new Row("latency-100-1ms", "narayana-ha", 8, Map.of(Figure.tps, 99.0, Figure.p50Ms, 30.0)));

        new PerformancePage(docs).write(List.of(BenchResult.ofRounds(rounds, null, MACHINE, Map.of())));

        assertThat(page)
                .content()
                .containsSubsequence(
                        "| 0.50, lower is better", "*0.90 (0.80-1.50)*", PerformancePage.SUMMARY.end(), "### Latency");
    }

    @Test
    void aThroughputThatTheSummaryGivesAsARatioIsNotRepeated() throws IOException {
        Path page = pageWith("");
        List<Row> rounds = List.of(
                row("nemcon-embedded", 1_200, 0, 0), row("narayana-artemis", 1_000, 0, 0), row("atomikos", 700, 0, 0));

        new PerformancePage(docs).write(List.of(BenchResult.ofRounds(rounds, null, MACHINE, Map.of())));

        assertThat(page)
                .content()
                .doesNotContain("1,000")
                .containsPattern("atomikos +\\| +700 \\|")
                .containsPattern("narayana-artemis \\| +2.5 \\|");
    }

    @Test
    void aResultWithoutRoundsAndTimersIsStillReported() throws IOException {
        Path page = pageWith("");
        String json = "{'rows':[{'workload':'tm','system':'nemcon-embedded','threads':1,'tps':300},"
                + "{'workload':'tm','system':'narayana-artemis','threads':1,'tps':200}],"
                + "'crashes':[{'system':'atomikos','disk':'log kept','inDoubt':1,'emptyMs':5,'left':0,'surplus':0}]}";

        new PerformancePage(docs).write(List.of(Json.read(json.replace('\'', '"'), BenchResult.class)));

        assertThat(page).content().contains("| 1.50  ", "| default ");
    }

    @Test
    void reportIncludes99thPercentileAndFailoverTable() throws IOException {
        Path page = pageWith("");
        Row transfers = new Row("pg", "narayana", 8, Map.of(Figure.tps, 1_000.0, Figure.p99Ms, 12.3));
        FailoverRow kills = FailoverRow.of(
                "nemcon-3nodes",
                List.of(new FailoverRow.Kill(9, 20), new FailoverRow.Kill(3, 40), new FailoverRow.Kill(5, 30)));

        new PerformancePage(docs)
                .write(List.of(
                        BenchResult.ofRounds(List.of(transfers), null, MACHINE, Map.of()),
                        BenchResult.ofFailovers(List.of(kills), MACHINE)));

        assertThat(page)
                .content()
                .containsPattern("transactions a second.*\n.*\n.*\\| narayana \\| +1,000 \\|")
                .containsPattern("99th percentile in ms.*\n.*\n.*\\| narayana \\| +12 \\|")
                .containsPattern("\\| nemcon-3nodes \\| +3 \\| +5 ms \\| +9 ms \\| +40 ms \\|");
    }

    @Test
    void lockFiguresAreWrittenToTheirOwnSectionOnly() throws IOException {
        BenchResult locks = BenchResult.ofRounds(
                List.of(new Row(
                        "lock-handover",
                        "zookeeper",
                        16,
                        Map.of(Figure.opsPerSec, 1_500.0, Figure.p50Ms, 0.5, Figure.p99Ms, 2.0))),
                List.of(new MemoryRow("locks", 100_000, "zookeeper", 64.25)),
                Map.of(),
                Map.of());
        Path page = pageWith("older figures");

        new PerformancePage(docs).write(List.of(locks));

        assertThat(page)
                .content()
                .contains("older figures")
                .containsPattern("to the next grant; 16 threads \\| +0.50 \\|");
    }

    @Test
    void pageIsUnchangedWithoutMarkersOrFigures() throws IOException {
        Path page = Files.writeString(docs.resolve("performance.md"), "Before\n");
        BenchResult crashes =
                BenchResult.ofCrashes(List.of(new CrashRow("atomikos", "log kept", 1, 5L, 0, 0, "default")), MACHINE);
        BenchResult recoveries = BenchResult.ofRecoveries(List.of(new RecoveryRow(1, 1, 1, 1, 1, 1, true)), MACHINE);

        assertThatThrownBy(() -> new PerformancePage(docs).write(List.of(crashes)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("has no place for figures");
        assertThatThrownBy(() -> new PerformancePage(docs).write(List.of(recoveries)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("there are no figures for");
        assertThat(page).content().isEqualTo("Before\n");
    }
}
