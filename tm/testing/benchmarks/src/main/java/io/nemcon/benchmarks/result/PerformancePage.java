package io.nemcon.benchmarks.result;

import io.nemcon.benchmarks.result.PageText.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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
 * Figures without a new result are kept. Forced writes and memory stay in the results.
 *
 * @param docs the folder in which that page is
 */
public record PerformancePage(Path docs) {

    static final Part SUMMARY = new Part("summary");
    static final Part TRANSACTIONS = new Part("figures");
    static final Part STARTER_THROUGHPUT = new Part("throughput with the starter");
    static final Part STARTER_COSTS = new Part("costs of the starter");
    static final Part COORDINATION = new Part("figures of locks and the registry");

    private static final String MACHINE = "Measured with: ";
    private static final String OR = " or ";

    /**
     * Returns the names of the comparisons in the summary that have kept their figures.
     *
     * @throws IOException if there is nothing to write, or the page or a marker is not there; nothing has changed then
     */
    public List<String> write(List<BenchResult> results) throws IOException {
        List<BenchResult> ofTransactions =
                results.stream().filter(BenchResult::isOfTransactions).toList();
        List<BenchResult> ofCoordination = results.stream()
                .filter(result -> !result.isOfTransactions() && !result.rows().isEmpty())
                .toList();
        if (ofTransactions.isEmpty() && ofCoordination.isEmpty()) {
            throw new IOException("there are no figures for " + docs.resolve("performance.md") + " in these results");
        }
        PageText page = new PageText(docs.resolve("performance.md"));
        Summary summary = new Summary(ofTransactions);
        if (!ofCoordination.isEmpty()) {
            writeCoordination(page, ofCoordination);
        }
        if (!ofTransactions.isEmpty()) {
            writeTransactions(page, ofTransactions, summary);
            SpringTables spring = new SpringTables(ofTransactions);
            writeCells(page, STARTER_THROUGHPUT, PageTable.of(spring.throughput()));
            writeCells(page, STARTER_COSTS, PageTable.of(spring.costs()));
        }
        PageTable old = PageTable.parse(page.get(SUMMARY));
        PageTable measured = summary.table();
        if (!measured.lines().isEmpty()) {
            PageTable all = old.withEntriesOf(measured, Summary.KEY_COLUMNS).sorted(Summary.ORDER);
            page.set(SUMMARY, Summary.inMarkdown(all));
            Files.createDirectories(docs.resolve("img"));
            Files.writeString(docs.resolve(Summary.IMAGE), Summary.chart(all).svg());
        }
        page.save();
        return old.entriesMissingIn(measured, Summary.KEY_COLUMNS);
    }

    /** The earlier machine and releases stay on the page as long as any of their figures do. */
    private static void writeTransactions(PageText page, List<BenchResult> results, Summary summary)
            throws IOException {
        String earlier = page.get(TRANSACTIONS);
        List<String> text = new ArrayList<>();
        boolean keepsFigures = false;
        for (DetailTables.Section section : new DetailTables(results, summary).sections()) {
            String title = "### " + section.title() + "\n";
            PageTable old = PageTable.parse(earlier.contains(title) ? earlier.substring(earlier.indexOf(title)) : "");
            keepsFigures |=
                    !old.entriesMissingIn(section.table(), section.keyColumns()).isEmpty();
            List<String> table =
                    old.withEntriesOf(section.table(), section.keyColumns()).inMarkdown();
            if (!table.isEmpty()) {
                text.add(title);
                text.addAll(table);
                text.add("");
            }
        }
        List<Map<String, String>> machines = new ArrayList<>(keepsFigures ? List.of(machineIn(earlier)) : List.of());
        results.forEach(result -> machines.add(result.machine()));
        text.add(MACHINE + describe(machines));
        page.set(TRANSACTIONS, text);
    }

    private static void writeCells(PageText page, Part part, PageTable measured) throws IOException {
        if (!measured.lines().isEmpty()) {
            page.set(part, PageTable.parse(page.get(part)).withCellsOf(measured).inMarkdown());
        }
    }

    private static void writeCoordination(PageText page, List<BenchResult> results) throws IOException {
        long tables = page.get(COORDINATION)
                .lines()
                .filter(line -> line.startsWith("| --- "))
                .count();
        if (results.size() < tables) {
            throw new IOException("the " + tables + " tables of locks and the registry can only be replaced together:"
                    + " give the results of both nemcon bench locks and nemcon bench registry");
        }
        List<String> text = new ArrayList<>();
        for (BenchResult result : results) {
            text.addAll(sideBySide(result.rows()));
            text.addAll(List.of("", describe(List.of(result.settings())), ""));
        }
        text.add(MACHINE + describe(results.stream().map(BenchResult::machine).toList()));
        page.set(COORDINATION, text);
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
                .forEach(system -> columns.add(FigureTable.number(
                        system,
                        line -> line.stream()
                                .filter(row -> row.system().equals(system))
                                .map(row -> FigureTable.twoDigits(row.figures().get(Figure.p50Ms)))
                                .findFirst()
                                .orElse(null))));
        return new FigureTable<>(columns, List.copyOf(lines.values())).inMarkdown();
    }

    /** Reads the facts that {@link #describe} wrote about the machine. */
    private static Map<String, String> machineIn(String text) {
        Map<String, String> facts = new LinkedHashMap<>();
        text.lines()
                .filter(line -> line.startsWith(MACHINE))
                .flatMap(line -> Arrays.stream(
                        line.substring(MACHINE.length(), line.length() - 1).split(", ")))
                .map(fact -> fact.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> facts.put(words[0], words[1]));
        return facts;
    }

    /** Returns one line for the facts of several results. Where they differ, it has all values. */
    private static String describe(List<Map<String, String>> ofResults) {
        Map<String, Set<String>> values = new LinkedHashMap<>();
        for (Map<String, String> facts : ofResults) {
            facts.forEach((name, value) ->
                    values.computeIfAbsent(name, key -> new LinkedHashSet<>()).addAll(List.of(value.split(OR))));
        }
        return values.entrySet().stream()
                .map(fact -> fact.getKey() + " " + String.join(OR, fact.getValue()))
                .collect(Collectors.joining(", ", "", "."));
    }
}
