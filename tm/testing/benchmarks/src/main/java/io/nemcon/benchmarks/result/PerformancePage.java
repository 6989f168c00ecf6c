package io.nemcon.benchmarks.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the figures that readers compare into {@code performance.md}, between its markers, and the chart beside it.
 * Forced writes and memory stay in the results.
 *
 * @param docs the folder in which that page is
 */
public record PerformancePage(Path docs) {

    static final String BEGIN = "<!-- figures: written by nemcon bench report -->";
    static final String END = "<!-- end of figures -->";
    static final String COORDINATION_BEGIN =
            "<!-- figures of locks and the registry: written by nemcon bench report -->";
    static final String COORDINATION_END = "<!-- end of figures of locks and the registry -->";

    /** A page without these markers gets the summary at the top of its other figures. */
    static final String SUMMARY_BEGIN = "<!-- summary: written by nemcon bench report -->";

    static final String SUMMARY_END = "<!-- end of summary -->";

    /**
     * Figures of which there are no results stay as they are.
     *
     * @throws IOException if there is nothing to write, or the page or a marker is not there
     */
    public void write(List<BenchResult> results) throws IOException {
        Summary summary = new Summary(results);
        List<String> transactions = new ArrayList<>(new DetailTables(results, summary).inMarkdown());
        List<String> coordination = new ArrayList<>();
        for (BenchResult result : results) {
            if (!result.rows().isEmpty() && !result.rows().get(0).isOfTransactions()) {
                coordination.addAll(sideBySide(result.rows()));
                coordination.addAll(List.of("", describe(List.of(result.settings())), ""));
            }
        }
        if (transactions.isEmpty() && coordination.isEmpty()) {
            throw new IOException("there are no figures for " + docs.resolve("performance.md") + " in these results");
        }
        String machine = "Measured with: "
                + describe(results.stream().map(BenchResult::machine).toList());
        (transactions.isEmpty() ? coordination : transactions).add(machine);
        List<String> overview = summary.inMarkdown();
        if (Files.readString(docs.resolve("performance.md")).contains(SUMMARY_BEGIN)) {
            write(SUMMARY_BEGIN, overview, SUMMARY_END);
        } else {
            transactions.addAll(0, overview);
        }
        write(BEGIN, transactions, END);
        write(COORDINATION_BEGIN, coordination, COORDINATION_END);
        if (!overview.isEmpty()) {
            Files.createDirectories(docs.resolve("img"));
            Files.writeString(docs.resolve(Summary.IMAGE), summary.chart().svg());
        }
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

    /** Returns a table of median latencies with a column for each system, so that a line compares them. */
    private static List<String> sideBySide(List<Row> rows) {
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
            boolean names = named.add(first.workload());
            labels.put(first, (names ? first.describeWork() + "; " : "") + first.describeThreads());
        });
        columns.add(FigureTable.text("median in ms", line -> labels.get(line.get(0))));
        rows.stream()
                .map(Row::system)
                .distinct()
                .forEach(system -> columns.add(FigureTable.number(system, line -> line.stream()
                        .filter(row -> row.system().equals(system))
                        .map(row -> FigureTable.twoDigits(row.figures().get(Figure.p50Ms)))
                        .findFirst()
                        .orElse(null))));
        return new FigureTable<>(columns, List.copyOf(lines.values())).inMarkdown();
    }

    /** Returns one line for the facts of several results. Where they differ, it has all values. */
    private static String describe(List<Map<String, String>> ofResults) {
        Map<String, Set<String>> values = new LinkedHashMap<>();
        for (Map<String, String> facts : ofResults) {
            facts.forEach((name, value) ->
                    values.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(value));
        }
        return values.entrySet().stream()
                .map(fact -> fact.getKey() + " " + String.join(" or ", fact.getValue()))
                .collect(Collectors.joining(", ", "", "."));
    }
}
