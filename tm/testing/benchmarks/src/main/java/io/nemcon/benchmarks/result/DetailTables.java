package io.nemcon.benchmarks.result;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The figures of transactions behind the summary. Each kind of figure has one table for all results. */
final class DetailTables {

    /**
     * One system in one workload.
     *
     * @param first whether it is the workload's first line, which also shows what its lines share
     * @param rows one for each number of threads
     */
    private record Line(boolean first, Map<String, String> settings, List<Row> rows) {
        Row any() {
            return rows.get(0);
        }

        String shared(String text) {
            return first ? text : "";
        }

        String join(Function<Row, String> cell) {
            return rows.stream().map(cell).collect(Collectors.joining(" / "));
        }
    }

    /** @param keyColumns the number of columns, from the first on, that identify what was measured */
    record Section(String title, int keyColumns, PageTable table) {}

    /** The system, what became of its disk, and its timers. */
    private static final int CRASH_KEY_COLUMNS = 3;

    private final List<BenchResult> results;
    private final Summary summary;

    DetailTables(List<BenchResult> results, Summary summary) {
        this.results = results;
        this.summary = summary;
    }

    /** Returns all sections, also those for which the results have no figures. */
    List<Section> sections() {
        return List.of(
                section(
                        "Throughput",
                        columns(figure("transactions a second", Figure.tps), rounds()),
                        lines(row -> !row.hasFixedRate() && !summary.comparesWith(row))),
                section(
                        "Latency and processor time under full load",
                        columns(
                                figure("99th percentile in ms", Figure.p99Ms),
                                microseconds("application", Figure.applicationCpuMsPerTx),
                                microseconds("log servers", Figure.logCpuMsPerTx),
                                microseconds("databases", Figure.databasesCpuMsPerTx),
                                microseconds("included late clean-up", Figure.cleanUpCpuMsPerTx)),
                        lines(row -> !row.hasFixedRate()
                                && (row.figures().containsKey(Figure.p99Ms)
                                        || row.figures().containsKey(Figure.applicationCpuMsPerTx)))),
                section(
                        "Latency at a fixed rate",
                        columns(
                                column("median in ms", Figure.p50Ms, ms -> String.format(Locale.ROOT, "%.1f", ms)),
                                figure("99th percentile in ms", Figure.p99Ms),
                                figure("transactions a second", Figure.tps),
                                rounds()),
                        lines(Row::hasFixedRate)),
                new Section(
                        "After kill -9 of the application",
                        CRASH_KEY_COLUMNS,
                        PageTable.of(new FigureTable<>(CrashRow.COLUMNS, ofAll(BenchResult::crashes)))),
                section("After kill -9 of the leader", FailoverRow.COLUMNS, ofAll(BenchResult::failovers)));
    }

    private <R> List<R> ofAll(Function<BenchResult, List<R>> rows) {
        return results.stream().map(rows).flatMap(List::stream).toList();
    }

    private static <R> Section section(String title, List<FigureTable.Column<R>> columns, List<R> rows) {
        return new Section(title, 1, PageTable.of(new FigureTable<>(columns, rows)));
    }

    private List<Line> lines(Predicate<Row> wanted) {
        List<Line> lines = new ArrayList<>();
        for (BenchResult result : results) {
            for (List<Row> ofWork : result.byWorkload().values()) {
                int start = lines.size();
                Map<String, List<Row>> bySystem = ofWork.stream()
                        .filter(row -> row.isOfTransactions() && !row.isOfSpring())
                        .filter(wanted)
                        .collect(Collectors.groupingBy(Row::system, LinkedHashMap::new, Collectors.toList()));
                bySystem.values().forEach(rows -> lines.add(new Line(lines.size() == start, result.settings(), rows)));
            }
        }
        return lines;
    }

    @SafeVarargs
    private static List<FigureTable.Column<Line>> columns(FigureTable.Column<Line>... figures) {
        List<FigureTable.Column<Line>> columns = new ArrayList<>();
        columns.add(FigureTable.text("workload", line -> line.shared(line.any().describeWork())));
        columns.add(FigureTable.text(
                "threads", line -> line.shared(line.join(row -> Integer.toString(row.threads())))));
        columns.add(FigureTable.text("system", line -> line.any().system()));
        for (FigureTable.Column<Line> figure : figures) {
            columns.add(figure);
        }
        return columns;
    }

    private static FigureTable.Column<Line> figure(String heading, Figure figure) {
        return column(heading, figure, FigureTable::twoDigits);
    }

    private static FigureTable.Column<Line> microseconds(String heading, Figure figure) {
        return column(heading + " in µs", figure, ms -> String.format(Locale.ROOT, "%,.0f", 1_000 * ms));
    }

    /** A figure that does not depend on the number of threads is shown once. */
    private static FigureTable.Column<Line> column(String heading, Figure figure, Function<Double, String> format) {
        return FigureTable.number(heading, line -> {
            double first = line.any().value(figure);
            if (Double.isNaN(first)) {
                return null;
            }
            return line.rows().stream().allMatch(row -> row.value(figure) == first)
                    ? format.apply(first)
                    : line.join(row -> format.apply(row.value(figure)));
        });
    }

    private static FigureTable.Column<Line> rounds() {
        return FigureTable.text("rounds, warm-up", line -> {
            Map<String, String> settings = line.settings();
            return settings.containsKey("seconds")
                    ? line.shared(settings.get("rounds") + " of " + settings.get("seconds") + " s, "
                            + settings.get("warmupSeconds") + " s")
                    : null;
        });
    }
}
