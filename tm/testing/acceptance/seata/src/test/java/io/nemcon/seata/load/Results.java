package io.nemcon.seata.load;

import io.nemcon.seata.systems.SystemName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the measured turns, and formats them as a table. Not thread-safe. */
final class Results {

    private record Cell(SystemName system, int threads) {}

    private final Options options;
    private final Map<Cell, List<Double>> rates = new HashMap<>();
    private final Map<SystemName, Long> failed = new HashMap<>();

    Results(Options options) {
        this.options = options;
    }

    void add(SystemName system, int threads, Turn turn) {
        rates.computeIfAbsent(new Cell(system, threads), cell -> new ArrayList<>())
                .add(turn.commitsPerSecond());
        failed.merge(system, turn.failed(), Long::sum);
    }

    String table() {
        StringBuilder table = new StringBuilder(format(
                "Transactions a second: median (lowest-highest) of %d rounds%n%-26s", options.rounds(), "system"));
        options.threads()
                .forEach(threads -> table.append(format("%20s", threads + (threads == 1 ? " thread" : " threads"))));
        table.append(format("%18s%n", "failed requests"));
        options.systems().forEach(system -> table.append(row(system)));
        if (options.systems().contains(SystemName.NEMCON_3NODES)) {
            options.systems().stream()
                    .filter(system -> system != SystemName.NEMCON_3NODES)
                    .forEach(system -> table.append(ratios(system)));
        }
        return table.toString();
    }

    private String row(SystemName system) {
        StringBuilder row = new StringBuilder(format("%-26s", system));
        for (int threads : options.threads()) {
            List<Double> all = sorted(system, threads);
            row.append(format("%20s", format("%.0f (%.0f-%.0f)", median(all), all.get(0), all.get(all.size() - 1))));
        }
        return row + format("%18d%n", failed.get(system));
    }

    private String ratios(SystemName other) {
        StringBuilder row = new StringBuilder(format("%-26s", SystemName.NEMCON_3NODES + " / " + other));
        for (int threads : options.threads()) {
            double nemcon = median(sorted(SystemName.NEMCON_3NODES, threads));
            row.append(format("%20.2f", nemcon / median(sorted(other, threads))));
        }
        return row + format("%n");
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
