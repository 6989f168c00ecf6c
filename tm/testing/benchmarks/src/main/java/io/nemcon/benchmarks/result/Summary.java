package io.nemcon.benchmarks.result;

import io.nemcon.benchmarks.chart.RatioChart;
import io.nemcon.core.text.Plurals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The table and the chart for a reader who has to choose. The comparisons are fixed, whether Nemcon wins or loses. */
final class Summary {

    static final String IMAGE = "img/bench-summary.svg";

    /** A line is identified by the two systems that it compares. */
    static final int KEY_COLUMNS = 2;

    static final Comparator<Map<String, String>> ORDER = Comparator.comparingInt(Summary::position);

    private static final String OURS = "Nemcon";
    private static final String PEER = "compared with";
    private static final String LOAD = "load";
    private static final String RATIO = "ratio (spread)";
    private static final String LOWER_IS_BETTER = ", lower is better";
    private static final Pattern FIGURE = Pattern.compile("\\d+\\.\\d+");

    private static final String TITLE = "Nemcon compared with the alternatives";
    private static final String EMBEDDED = "nemcon-embedded";
    private static final String EMBEDDED_DECIDES = "nemcon-embedded-group";
    private static final String NODES = "nemcon-3nodes";
    private static final String NODES_DECIDE = "nemcon-3nodes-group";
    private static final String STARTER = SpringSetup.ONE_DATABASE.toString();

    private record Peer(String system, String name) {}

    private static final Peer JOURNAL = new Peer("narayana-artemis", "Narayana, local journal");
    private static final Peer REPLICATED = new Peer("narayana-ha", "Narayana, replicated JDBC store");
    private static final Peer MARKABLE = new Peer("narayana-cmr", "Narayana, commit markable resource");
    private static final Peer PLAIN = new Peer(SpringSetup.PLAIN.toString(), "the same without the starter");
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
            new Comparison("With standbys, three nodes decide", "pg-standbys", NODES_DECIDE, REPLICATED),
            new Comparison("Latency, three nodes decide", "latency-.*", NODES_DECIDE, REPLICATED),
            new Comparison("Latency, three nodes decide", "latency-.*", NODES_DECIDE, JOURNAL),
            new Comparison("PostgreSQL, embedded ledger decides", "pg", EMBEDDED_DECIDES, JOURNAL),
            new Comparison("PostgreSQL, last resource commit", "pg", EMBEDDED, JOURNAL),
            new Comparison("PostgreSQL, last resource commit", "pg", EMBEDDED, MARKABLE),
            new Comparison("MySQL, embedded ledger decides", "mysql", EMBEDDED, JOURNAL),
            new Comparison("The manager alone, embedded", "tm", EMBEDDED, JOURNAL),
            new Comparison(
                    "Undo mode, embedded ledger decides",
                    "undo-postgresql",
                    "nemcon-undo-group",
                    new Peer("local-commits", "two local commits, not atomic")),
            new Comparison("Spring Boot, one query in PostgreSQL", "spring-postgresql-query", STARTER, PLAIN),
            new Comparison("Spring Boot, one update in PostgreSQL", "spring-postgresql-update", STARTER, PLAIN),
            new Comparison("Spring Boot, one query in MySQL", "spring-mysql-query", STARTER, PLAIN),
            new Comparison("Spring Boot, one update in MySQL", "spring-mysql-update", STARTER, PLAIN),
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

    /** Returns the comparisons that the results have. */
    PageTable table() {
        List<FigureTable.Column<Line>> columns = List.of(
                FigureTable.text(OURS, line -> line.comparison().name()),
                FigureTable.text(PEER, line -> line.comparison().peer().name()),
                FigureTable.text(LOAD, Line::load),
                FigureTable.text(RATIO, line -> line.join(Summary::cell)));
        return PageTable.of(new FigureTable<>(columns, lines));
    }

    private static int position(Map<String, String> line) {
        return (int) COMPARISONS.stream()
                .takeWhile(comparison -> !(comparison.name().equals(line.get(OURS))
                        && comparison.peer().name().equals(line.get(PEER))))
                .count();
    }

    static List<String> inMarkdown(PageTable table) {
        List<String> text = new ArrayList<>(table.inMarkdown());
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
                + (ratio.ours().hasFixedRate() ? LOWER_IS_BETTER : "");
    }

    /** Draws the table and not the results, because the table may also have earlier figures. */
    static RatioChart chart(PageTable table) {
        return new RatioChart(
                TITLE,
                "Nemcon is faster to the right of 1, so latency is drawn inverted. Lines show the spread of the rounds.",
                table.lines().stream().map(Summary::bars).toList());
    }

    private static RatioChart.Group bars(Map<String, String> line) {
        String[] loads =
                line.getOrDefault(LOAD, "").replaceFirst(" threads?$", "").split(" / ");
        String[] cells = line.getOrDefault(RATIO, "").split(" / ");
        return new RatioChart.Group(
                line.getOrDefault(OURS, ""),
                "compared with " + line.get(PEER),
                IntStream.range(0, cells.length)
                        .mapToObj(i -> bar(loads[i], cells[i]))
                        .toList());
    }

    /** A cell has the median and the two ends of the spread, or only the ratio of a single round. */
    private static RatioChart.Bar bar(String load, String cell) {
        List<String> figures =
                FIGURE.matcher(cell).results().map(MatchResult::group).toList();
        DoubleSummaryStatistics spread =
                figures.stream().mapToDouble(Double::parseDouble).summaryStatistics();
        double median = Double.parseDouble(figures.get(0));
        return cell.endsWith(LOWER_IS_BETTER)
                ? new RatioChart.Bar(
                        "fixed rate", 1 / median, 1 / spread.getMax(), 1 / spread.getMin(), "latency " + figures.get(0))
                : new RatioChart.Bar(
                        Plurals.count(Integer.parseInt(load), "thread"),
                        median,
                        spread.getMin(),
                        spread.getMax(),
                        figures.get(0));
    }
}
