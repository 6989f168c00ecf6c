package io.nemcon.benchmarks.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a benchmark. Its components are the fields of its JSON, which are a promise: more may come, none goes
 * or changes. Immutable.
 *
 * @param memory null if memory is no subject of the benchmark
 * @param ratios of each row to others, by its key
 * @param machine what figures mean nothing without
 * @param settings how the figures came about
 * @param rounds every turn of a benchmark of transactions, in the order of the rounds
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BenchResult(
        List<Row> rows,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<MemoryRow> memory,
        Map<String, Map<Figure, @Nullable Double>> ratios,
        List<CrashRow> crashes,
        List<RecoveryRow> recoveries,
        List<FailoverRow> failovers,
        Map<String, String> machine,
        Map<String, String> settings,
        List<Row> rounds) {

    /** What a file does not have is null here. */
    public BenchResult {
        rounds = rounds == null ? List.of() : List.copyOf(rounds);
        rows = rows == null ? Row.medians(rounds) : List.copyOf(rows);
        ratios = ratios == null ? Map.of() : ratios;
        crashes = crashes == null ? List.of() : List.copyOf(crashes);
        recoveries = recoveries == null ? List.of() : List.copyOf(recoveries);
        failovers = failovers == null ? List.of() : List.copyOf(failovers);
        machine = machine == null ? Map.of() : machine;
        settings = settings == null ? Map.of() : settings;
    }

    /** @param rounds what each system did in each round */
    public static BenchResult ofRounds(
            List<Row> rounds,
            @Nullable List<MemoryRow> memory,
            Map<String, String> machine,
            Map<String, String> settings) {
        List<Row> rows = Row.medians(rounds);
        Map<String, Map<Figure, @Nullable Double>> ratios = new LinkedHashMap<>();
        rows.forEach(row -> ratios.put(row.key(), row.ratios(rows)));
        return new BenchResult(
                rows,
                memory,
                ratios,
                List.of(),
                List.of(),
                List.of(),
                machine,
                settings,
                rounds.stream().filter(Row::isOfTransactions).toList());
    }

    public static BenchResult ofCrashes(List<CrashRow> crashes, Map<String, String> machine) {
        return new BenchResult(List.of(), null, Map.of(), crashes, List.of(), List.of(), machine, Map.of(), List.of());
    }

    public static BenchResult ofRecoveries(List<RecoveryRow> recoveries, Map<String, String> machine) {
        return new BenchResult(
                List.of(), null, Map.of(), List.of(), recoveries, List.of(), machine, Map.of(), List.of());
    }

    public static BenchResult ofFailovers(List<FailoverRow> failovers, Map<String, String> machine) {
        return new BenchResult(
                List.of(), null, Map.of(), List.of(), List.of(), failovers, machine, Map.of(), List.of());
    }

    /** Reads what {@code --out} wrote. */
    public static BenchResult read(Path file) throws IOException {
        try {
            return Json.read(Files.readString(file), BenchResult.class);
        } catch (JsonProcessingException e) {
            throw new IOException(file + " holds no result of a benchmark: " + e.getOriginalMessage(), e);
        }
    }

    /** The rows of each work. */
    Map<String, List<Row>> byWorkload() {
        return rows.stream().collect(Collectors.groupingBy(Row::workload, LinkedHashMap::new, Collectors.toList()));
    }

    /** Whether it has figures for the page's tables of transactions. */
    boolean isOfTransactions() {
        return rows.stream().anyMatch(Row::isOfTransactions) || !crashes.isEmpty() || !failovers.isEmpty();
    }

    List<MemoryRow> held() {
        return memory == null ? List.of() : memory;
    }

    /** Returns lines for a terminal. */
    public List<String> inTerminal() {
        if (rows.stream().anyMatch(Row::isOfSpring)) {
            return new SpringTables(List.of(this)).inTerminal();
        }
        List<String> lines = new ArrayList<>();
        byWorkload().values().forEach(ofWork -> {
            lines.add(ofWork.get(0).describeWork());
            lines.addAll(new FigureTable<>(columns(), ofWork).inTerminal());
            lines.add("");
        });
        lines.addAll(new FigureTable<>(PairedRatio.COLUMNS, PairedRatio.allOf(this)).inTerminal());
        held().forEach(row -> lines.add(row.toString()));
        lines.addAll(new FigureTable<>(CrashRow.COLUMNS, crashes).inTerminal());
        lines.addAll(new FigureTable<>(RecoveryRow.COLUMNS, recoveries).inTerminal());
        lines.addAll(new FigureTable<>(FailoverRow.COLUMNS, failovers).inTerminal());
        return String.join("\n", lines).strip().lines().toList();
    }

    private List<FigureTable.Column<Row>> columns() {
        List<FigureTable.Column<Row>> columns = new ArrayList<>();
        columns.add(FigureTable.text("system", Row::system));
        columns.add(FigureTable.number("threads", Row::threads));
        for (Figure figure : Figure.values()) {
            columns.add(FigureTable.number(figure.heading(), row -> {
                Double value = row.figures()
                        .getOrDefault(
                                figure, ratios.getOrDefault(row.key(), Map.of()).get(figure));
                return value == null ? null : figure.shown(value);
            }));
        }
        return columns;
    }
}
