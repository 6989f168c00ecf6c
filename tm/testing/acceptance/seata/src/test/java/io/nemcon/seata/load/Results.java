package io.nemcon.seata.load;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.harness.OneLineJson;
import io.nemcon.seata.systems.SystemName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Collects the measured turns of one workload, and formats them as a table. Not thread-safe. */
final class Results {

    private record Cell(SystemName system, int threads) {}

    private final Options options;
    private final Workload workload;
    private final Map<Cell, List<Double>> rates = new HashMap<>();
    private final Map<SystemName, Long> failed = new HashMap<>();

    Results(Options options, Workload workload) {
        this.workload = workload;
        this.options = options;
    }

    void add(SystemName system, int threads, Turn turn) {
        rates.computeIfAbsent(new Cell(system, threads), cell -> new ArrayList<>())
                .add(turn.commitsPerSecond());
        failed.merge(system, turn.failed(), Long::sum);
    }

    String table() {
        StringBuilder table = new StringBuilder(format(
                "Transactions a second, with %s in the called services: median (lowest-highest) of %d rounds%n%-30s",
                workload, options.rounds(), "system"));
        options.threads()
                .forEach(threads -> table.append(format("%20s", threads + (threads == 1 ? " thread" : " threads"))));
        table.append(format("%18s%n", "failed requests"));
        options.systems().forEach(system -> table.append(row(system)));
        options.systems().stream()
                .filter(SystemName::isNemcon)
                .forEach(ours -> options.systems().stream()
                        .filter(other -> !other.isNemcon())
                        .forEach(other -> table.append(ratios(ours, other))));
        return table.toString();
    }

    private String row(SystemName system) {
        StringBuilder row = new StringBuilder(format("%-30s", system));
        for (int threads : options.threads()) {
            List<Double> all = sorted(system, threads);
            row.append(format("%20s", format("%.0f (%.0f-%.0f)", median(all), all.get(0), all.get(all.size() - 1))));
        }
        return row + format("%18d%n", failed.get(system));
    }

    /** Divides within each round, so that a change in the speed of the machine cancels out. */
    private String ratios(SystemName system, SystemName other) {
        StringBuilder row = new StringBuilder(format("%-30s", system + " / " + other));
        for (int threads : options.threads()) {
            List<Double> ours = rates.get(new Cell(system, threads));
            List<Double> theirs = rates.get(new Cell(other, threads));
            List<Double> paired = IntStream.range(0, ours.size())
                    .mapToObj(round -> ours.get(round) / theirs.get(round))
                    .sorted()
                    .toList();
            row.append(format(
                    "%20s", format("%.2f (%.2f-%.2f)", median(paired), paired.get(0), paired.get(paired.size() - 1))));
        }
        return row + format("%n");
    }

    /**
     * Returns the turns of all workloads in the form that {@code nemcon bench report} reads.
     *
     * @param warmUpSeconds the longest warm-up of a system
     */
    static String json(Options options, List<Results> all, long warmUpSeconds) {
        return OneLineJson.of(json -> {
            json.writeArrayFieldStart("rounds");
            for (Results results : all) {
                for (SystemName system : options.systems()) {
                    for (int threads : options.threads()) {
                        results.writeTurns(json, new Cell(system, threads));
                    }
                }
            }
            json.writeEndArray();
            json.writeObjectFieldStart("settings");
            json.writeStringField("rounds", Integer.toString(options.rounds()));
            json.writeStringField("warmupSeconds", Long.toString(warmUpSeconds));
            json.writeStringField("seconds", Long.toString(options.measured().toSeconds()));
            json.writeEndObject();
        });
    }

    private void writeTurns(JsonGenerator json, Cell cell) throws IOException {
        for (double rate : rates.get(cell)) {
            json.writeStartObject();
            json.writeStringField("workload", workload.reportName());
            json.writeStringField("system", cell.system().toString());
            json.writeNumberField("threads", cell.threads());
            json.writeNumberField("tps", rate);
            json.writeEndObject();
        }
    }

    private List<Double> sorted(SystemName system, int threads) {
        return rates.get(new Cell(system, threads)).stream().sorted().toList();
    }

    private static double median(List<Double> sorted) {
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
