package io.nemcon.benchmarks.result;

import io.nemcon.benchmarks.chart.BarChart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the figures that readers compare into {@code performance.md}, between its markers, and the charts beside it.
 * Most percentiles, processor time, forced writes and memory stay in the results.
 *
 * @param docs the folder in which that page is
 */
public record PerformancePage(Path docs) {

    static final String BEGIN = "<!-- figures: written by nemcon bench report -->";
    static final String END = "<!-- end of figures -->";
    static final String COORDINATION_BEGIN =
            "<!-- figures of locks and the registry: written by nemcon bench report -->";
    static final String COORDINATION_END = "<!-- end of figures of locks and the registry -->";

    /** The one workload whose slow transactions are shown, too. */
    private static final String WITH_PERCENTILES = "pg";

    /**
     * Figures of which there are no results stay as they are.
     *
     * @throws IOException if there is nothing to write, or the page or a marker is not there
     */
    public void write(List<BenchResult> results) throws IOException {
        List<String> transactions = new ArrayList<>();
        List<String> coordination = new ArrayList<>();
        for (BenchResult result : results) {
            for (List<Row> ofWork : result.byWorkload().values()) {
                if (ofWork.get(0).isOfTransactions()) {
                    addTransactions(result, ofWork, transactions);
                }
            }
            if (!result.crashes().isEmpty()) {
                transactions.addAll(List.of("### After kill -9 of the application", ""));
                transactions.addAll(new FigureTable<>(CrashRow.COLUMNS, result.crashes()).inMarkdown());
                addOrigin(result, transactions);
            }
            if (!result.failovers().isEmpty()) {
                transactions.addAll(List.of("### After kill -9 of the leader", ""));
                transactions.addAll(new FigureTable<>(FailoverRow.COLUMNS, result.failovers()).inMarkdown());
                addOrigin(result, transactions);
            }
            if (!result.rows().isEmpty() && !result.rows().get(0).isOfTransactions()) {
                coordination.addAll(sideBySide("median in ms", result.rows(), true, Figure.p50Ms));
                addOrigin(result, coordination);
            }
        }
        if (transactions.isEmpty() && coordination.isEmpty()) {
            throw new IOException("there are no figures for " + docs.resolve("performance.md") + " in these results");
        }
        write(BEGIN, transactions, END);
        write(COORDINATION_BEGIN, coordination, COORDINATION_END);
    }

    private void write(String beginning, List<String> lines, String ending) throws IOException {
        if (lines.isEmpty()) {
            return;
        }
        Path page = docs.resolve("performance.md");
        String text = Files.readString(page);
        int begin = text.indexOf(beginning);
        int end = text.indexOf(ending);
        if (begin < 0 || end < begin) {
            throw new IOException(page + " has no place for figures: the lines " + beginning + " and " + ending);
        }
        String figures = String.join("\n", lines).strip();
        Files.writeString(
                page, text.substring(0, begin + beginning.length()) + "\n\n" + figures + "\n\n" + text.substring(end));
    }

    private void addTransactions(BenchResult result, List<Row> rows, List<String> lines) throws IOException {
        String title = rows.get(0).describeWork();
        String image = "img/bench-" + rows.get(0).workload() + ".svg";
        Files.createDirectories(docs.resolve("img"));
        Files.writeString(docs.resolve(image), chart(title, rows).svg());
        lines.addAll(List.of("### " + title, "", "![" + title + "](" + image + ")", ""));
        lines.addAll(sideBySide("transactions a second", rows, false, Figure.tps));
        if (rows.get(0).workload().equals(WITH_PERCENTILES)) {
            lines.add("");
            lines.addAll(sideBySide("99th percentile in ms", rows, false, Figure.p99Ms));
        }
        addOrigin(result, lines);
    }

    /**
     * A table with a column for each system, so that a line compares them.
     *
     * @param corner heading of the first column; it says what the figure is
     * @param namesWork whether the first line of each work names it
     */
    private static List<String> sideBySide(String corner, List<Row> rows, boolean namesWork, Figure figure) {
        Map<String, List<Row>> lines = new LinkedHashMap<>();
        Set<String> named = new HashSet<>();
        for (Row row : rows) {
            lines.computeIfAbsent(row.workload() + row.threads(), key -> new ArrayList<>())
                    .add(row);
        }
        List<FigureTable.Column<List<Row>>> columns = new ArrayList<>();
        Map<Row, String> labels = new HashMap<>();
        lines.values().forEach(line -> {
            Row first = line.get(0);
            boolean names = namesWork && named.add(first.workload());
            labels.put(first, (names ? first.describeWork() + "; " : "") + first.describeThreads());
        });
        columns.add(FigureTable.text(corner, line -> labels.get(line.get(0))));
        rows.stream()
                .map(Row::system)
                .distinct()
                .forEach(system -> columns.add(FigureTable.number(system, line -> line.stream()
                        .filter(row -> row.system().equals(system))
                        .map(row -> FigureTable.twoDigits(row.figures().get(figure)))
                        .findFirst()
                        .orElse(null))));
        return new FigureTable<>(columns, List.copyOf(lines.values())).inMarkdown();
    }

    private static BarChart chart(String title, List<Row> rows) {
        List<String> systems = rows.stream().map(Row::system).distinct().toList();
        Map<String, List<Row>> groups = rows.stream()
                .collect(Collectors.groupingBy(Row::describeThreads, LinkedHashMap::new, Collectors.toList()));
        return new BarChart(
                title,
                "transactions a second, median of the rounds; higher is better",
                systems,
                groups.entrySet().stream()
                        .map(group -> new BarChart.Group(
                                group.getKey(),
                                systems.stream()
                                        .map(system -> group.getValue().stream()
                                                .filter(row -> row.system().equals(system))
                                                .map(Row::perSecond)
                                                .findFirst()
                                                .orElse(Double.NaN))
                                        .toList()))
                        .toList());
    }

    /** Settings and machine. What consecutive results share is described once, below the last of their tables. */
    private static void addOrigin(BenchResult result, List<String> lines) {
        lines.add("");
        for (Map<String, String> facts : List.of(result.settings(), result.machine())) {
            if (!facts.isEmpty()) {
                String message = describe(facts);
                String start = facts.keySet().iterator().next() + " ";
                int before = lines.size() - 1;
                while (before >= 0 && !lines.get(before).startsWith(start)) {
                    before--;
                }
                if (before >= 0 && lines.get(before).equals(message)) {
                    lines.subList(before, before + 2).clear();
                }
                lines.addAll(List.of(message, ""));
            }
        }
    }

    private static String describe(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> fact.getKey() + " " + fact.getValue())
                .collect(Collectors.joining(", ", "", "."));
    }
}
