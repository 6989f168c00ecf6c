package io.nemcon.benchmarks.result;

import io.nemcon.core.text.Plurals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The figures of {@code nemcon bench spring}. A cell has the figures of all set-ups, so that it compares them. */
final class SpringTables {

    private static final List<String> DATABASES = List.of("PostgreSQL", "MySQL", "MariaDB");

    private record Load(String database, SpringWork work, int threads) {
        boolean matches(Row row) {
            return row.workload().equals(work.workloadOn(database)) && row.threads() == threads;
        }
    }

    private final List<Row> rows;
    private final List<PairedRatio> ratios;
    private final List<Integer> threads;

    SpringTables(List<BenchResult> results) {
        rows = results.stream()
                .flatMap(result -> result.rows().stream())
                .filter(Row::isOfSpring)
                .toList();
        ratios = results.stream()
                .flatMap(result -> PairedRatio.allOf(result).stream())
                .toList();
        threads = rows.stream().map(Row::threads).distinct().sorted().toList();
    }

    /** Returns all figures, with a line for each load. */
    List<String> inTerminal() {
        List<Load> loads = DATABASES.stream()
                .flatMap(database -> threads.stream()
                        .flatMap(count ->
                                Arrays.stream(SpringWork.values()).map(work -> new Load(database, work, count))))
                .filter(load -> rows.stream().anyMatch(load::matches))
                .toList();
        List<FigureTable.Column<Load>> columns = List.of(
                FigureTable.text("database", Load::database),
                FigureTable.number("threads", Load::threads),
                FigureTable.text("work", Load::work),
                FigureTable.number("a second", load -> figures(load, Figure.tps, SpringTables::whole)),
                FigureTable.number("x plain (spread)", load -> ratios(load, PairedRatio::toString)),
                FigureTable.number(
                        "app cpu us", load -> figures(load, Figure.applicationCpuMsPerTx, ms -> whole(1_000 * ms))),
                FigureTable.number("round trips", load -> figures(load, Figure.roundTripsPerTx, SpringTables::tenths)),
                FigureTable.number("kB", load -> figures(load, Figure.allocatedKbPerTx, FigureTable::twoDigits)));
        return new FigureTable<>(columns, loads).inTerminal();
    }

    /** Returns the ratios of throughput, with a column for each database and number of threads. */
    FigureTable<SpringWork> throughput() {
        List<FigureTable.Column<SpringWork>> columns = new ArrayList<>();
        for (String database : DATABASES) {
            for (int count : threads) {
                columns.add(FigureTable.number(
                        database + ", " + Plurals.count(count, "thread"),
                        work -> ratios(
                                new Load(database, work, count),
                                ratio -> String.format(Locale.ROOT, "%.2f", ratio.median()))));
            }
        }
        return byWork(columns);
    }

    /** Returns the round trips and the allocation of one thread, with columns for each database. */
    FigureTable<SpringWork> costs() {
        List<FigureTable.Column<SpringWork>> columns = new ArrayList<>();
        for (String database : DATABASES) {
            columns.add(FigureTable.number(
                    database + ", round trips",
                    work -> figures(new Load(database, work, 1), Figure.roundTripsPerTx, SpringTables::whole)));
            columns.add(FigureTable.number(
                    database + ", kB",
                    work -> figures(new Load(database, work, 1), Figure.allocatedKbPerTx, FigureTable::twoDigits)));
        }
        return byWork(columns);
    }

    private static FigureTable<SpringWork> byWork(List<FigureTable.Column<SpringWork>> figures) {
        List<SpringWork> measured = Arrays.stream(SpringWork.values())
                .filter(work ->
                        figures.stream().anyMatch(column -> column.cell().apply(work) != null))
                .toList();
        List<FigureTable.Column<SpringWork>> columns = new ArrayList<>(figures);
        columns.add(0, FigureTable.text("work", SpringWork::description));
        return new FigureTable<>(columns, measured);
    }

    private @Nullable String figures(Load load, Figure figure, DoubleFunction<String> format) {
        return cell(
                List.of(SpringSetup.values()),
                setup -> rows.stream()
                        .filter(row -> load.matches(row) && row.system().equals(setup.toString()))
                        .map(row -> row.value(figure))
                        .filter(Double::isFinite)
                        .map(format::apply)
                        .findFirst());
    }

    private @Nullable String ratios(Load load, Function<PairedRatio, String> format) {
        return cell(
                List.of(SpringSetup.ONE_DATABASE, SpringSetup.TWO_DATABASES),
                setup -> ratios.stream()
                        .filter(ratio -> load.matches(ratio.ours())
                                && ratio.ours().system().equals(setup.toString()))
                        .map(format)
                        .findFirst());
    }

    /** Returns null if none of these set-ups has the figure. */
    private static @Nullable String cell(List<SpringSetup> setups, Function<SpringSetup, Optional<String>> figure) {
        List<Optional<String>> figures = setups.stream().map(figure).toList();
        return figures.stream().allMatch(Optional::isEmpty)
                ? null
                : figures.stream().map(one -> one.orElse(FigureTable.NONE)).collect(Collectors.joining(" / "));
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }

    private static String tenths(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
