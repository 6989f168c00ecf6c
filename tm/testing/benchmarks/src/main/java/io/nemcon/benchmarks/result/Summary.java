package io.nemcon.benchmarks.result;

import io.nemcon.benchmarks.chart.RatioChart;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The table and the chart for a reader who has to choose. The comparisons are fixed, whether Nemcon wins or loses. */
final class Summary {

    static final String IMAGE = "img/bench-summary.svg";

    private static final String TITLE = "Nemcon compared with the alternatives";
    private static final String EMBEDDED = "nemcon-embedded";
    private static final String EMBEDDED_DECIDES = "nemcon-embedded-group";
    private static final String NODES = "nemcon-3nodes";
    private static final String NODES_DECIDE = "nemcon-3nodes-group";

    private record Peer(String system, String name) {}

    private static final Peer JOURNAL = new Peer("narayana-artemis", "Narayana, local journal");
    private static final Peer REPLICATED = new Peer("narayana-ha", "Narayana, replicated JDBC store");
    private static final Peer SEATA_AT = new Peer("seata-at", "Seata AT, one server");
    private static final Peer SEATA_XA = new Peer("seata-xa", "Seata XA, one server");
    private static final Peer SEATA_AT_REPLICATED = new Peer("seata-at-ha", "Seata AT, replicated store");
    private static final Peer SEATA_XA_REPLICATED = new Peer("seata-xa-ha", "Seata XA, replicated store");

    /** @param workload a regular expression for its name */
    private record Comparison(String name, String workload, String system, Peer peer) {
        boolean matches(PairedRatio ratio) {
            return ratio.ours().workload().matches(workload)
                    && ratio.ours().system().equals(system)
                    && ratio.theirs().system().equals(peer.system());
        }
    }

    private static final List<Comparison> COMPARISONS = List.of(
            new Comparison("PostgreSQL, three nodes decide", "pg", NODES_DECIDE, REPLICATED),
            new Comparison("PostgreSQL, three nodes decide", "pg", NODES_DECIDE, JOURNAL),
            new Comparison("Latency, three nodes decide", "latency-.*", NODES_DECIDE, REPLICATED),
            new Comparison("Latency, three nodes decide", "latency-.*", NODES_DECIDE, JOURNAL),
            new Comparison("PostgreSQL, embedded ledger decides", "pg", EMBEDDED_DECIDES, JOURNAL),
            new Comparison("PostgreSQL, last resource commit", "pg", EMBEDDED, JOURNAL),
            new Comparison("MySQL, embedded ledger decides", "mysql", EMBEDDED, JOURNAL),
            new Comparison("The manager alone, embedded", "tm", EMBEDDED, JOURNAL),
            new Comparison(
                    "Undo mode, embedded ledger decides",
                    "undo-postgresql",
                    "nemcon-undo-group",
                    new Peer("local-commits", "two local commits, not atomic")),
            new Comparison(
                    "One read in one database",
                    "local-one-read",
                    EMBEDDED,
                    new Peer("local-commits", "plain HikariCP")),
            new Comparison("Three services, three nodes", "services", NODES, SEATA_XA_REPLICATED),
            new Comparison("Three services, three nodes", "services", NODES, SEATA_AT_REPLICATED),
            new Comparison("Three services, three nodes", "services", NODES, SEATA_XA),
            new Comparison("Three services, three nodes", "services", NODES, SEATA_AT),
            new Comparison("Three services, two only read", "services-read", NODES, SEATA_XA_REPLICATED),
            new Comparison("Three services, two only read", "services-read", NODES, SEATA_AT_REPLICATED),
            new Comparison("Three services, two only read", "services-read", NODES, SEATA_XA),
            new Comparison("Three services, two only read", "services-read", NODES, SEATA_AT),
            new Comparison("Three services in undo mode", "services", "nemcon-undo", SEATA_AT_REPLICATED),
            new Comparison("Three services in undo mode", "services", "nemcon-undo", SEATA_AT),
            new Comparison(
                    "Under a distributed lock, three nodes",
                    "guarded",
                    "nemcon-3nodes-locked",
                    new Peer("narayana-zookeeper", "Narayana with ZooKeeper")));

    private record Line(Comparison comparison, List<PairedRatio> ratios) {
        String load() {
            Row last = ratios.get(ratios.size() - 1).ours();
            return last.hasFixedRate()
                    ? join(ratio -> ratio.ours().describeArrivals())
                    : join(ratio -> Integer.toString(ratio.ours().threads()))
                            + (last.threads() == 1 ? " thread" : " threads");
        }

        String join(Function<PairedRatio, String> cell) {
            return ratios.stream().map(cell).collect(Collectors.joining(" / "));
        }
    }

    private final List<Line> lines;

    Summary(List<BenchResult> results) {
        List<PairedRatio> all = results.stream()
                .flatMap(result -> PairedRatio.allOf(result).stream())
                .toList();
        lines = COMPARISONS.stream()
                .map(comparison -> new Line(
                        comparison, all.stream().filter(comparison::matches).toList()))
                .filter(line -> !line.ratios().isEmpty())
                .toList();
    }

    /** Returns whether this row is of another system whose throughput the summary already gives as a ratio. */
    boolean comparesWith(Row row) {
        return lines.stream()
                .flatMap(line -> line.ratios().stream())
                .map(PairedRatio::theirs)
                .anyMatch(peer ->
                        peer.workload().equals(row.workload()) && peer.system().equals(row.system()));
    }

    /** Returns no lines if the results have none of the comparisons. */
    List<String> inMarkdown() {
        if (lines.isEmpty()) {
            return List.of();
        }
        List<FigureTable.Column<Line>> columns = List.of(
                FigureTable.text("Nemcon", line -> line.comparison().name()),
                FigureTable.text(
                        "compared with", line -> line.comparison().peer().name()),
                FigureTable.text("load", Line::load),
                FigureTable.text("ratio (spread)", line -> line.join(Summary::cell)));
        List<String> text = new ArrayList<>(new FigureTable<>(columns, lines).inMarkdown());
        text.addAll(List.of(
                "",
                "A ratio is Nemcon's throughput, or its median latency, divided by the other system's in the same round.",
                "The table has the median of the rounds, and in brackets the lowest and the highest, or the middle half",
                "if there are at least " + PairedRatio.MANY_ROUNDS
                        + " rounds. Nemcon is slower where a ratio is in italics.",
                "",
                "![" + TITLE + "](" + IMAGE + ")",
                ""));
        return text;
    }

    private static String cell(PairedRatio ratio) {
        return (ratio.isLoss() ? "*" + ratio + "*" : ratio.toString())
                + (ratio.ours().hasFixedRate() ? ", lower is better" : "");
    }

    RatioChart chart() {
        return new RatioChart(
                TITLE,
                "Nemcon is faster to the right of 1, so latency is drawn inverted. Lines show the spread of the rounds.",
                lines.stream()
                        .map(line -> new RatioChart.Group(
                                line.comparison().name(),
                                "compared with " + line.comparison().peer().name(),
                                line.ratios().stream().map(Summary::bar).toList()))
                        .toList());
    }

    private static RatioChart.Bar bar(PairedRatio ratio) {
        String median = String.format(Locale.ROOT, "%.2f", ratio.median());
        return ratio.ours().hasFixedRate()
                ? new RatioChart.Bar(
                        "fixed rate", 1 / ratio.median(), 1 / ratio.high(), 1 / ratio.low(), "latency " + median)
                : new RatioChart.Bar(ratio.ours().describeThreads(), ratio.median(), ratio.low(), ratio.high(), median);
    }
}
