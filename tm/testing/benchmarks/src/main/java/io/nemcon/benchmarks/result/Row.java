package io.nemcon.benchmarks.result;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.nemcon.core.text.Plurals;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one system with one number of threads: of one round, or the medians of all. Immutable.
 *
 * @param workload what was done, by the name that results have
 * @param figures null where one could not be measured
 */
public record Row(
        String workload,
        String system,
        int threads,
        @JsonAnyGetter Map<Figure, @Nullable Double> figures) {

    private static final String BY_HAND = "by-hand";
    private static final String LOCAL = "local-commits";

    public Row {
        figures = Collections.unmodifiableMap(new EnumMap<>(figures));
    }

    @JsonCreator
    static Row read(
            @JsonProperty("workload") String workload,
            @JsonProperty("system") String system,
            @JsonProperty("threads") int threads,
            @JsonAnySetter Map<String, @Nullable Double> fields) {
        Map<Figure, @Nullable Double> figures = new EnumMap<>(Figure.class);
        for (Figure figure : Figure.values()) {
            if (fields.containsKey(figure.name())) {
                figures.put(figure, fields.get(figure.name()));
            }
        }
        return new Row(workload, system, threads, figures);
    }

    /** One row for each work, number of threads and system. */
    static List<Row> medians(List<Row> rounds) {
        Map<String, Map<Integer, Map<String, List<Row>>>> groups = rounds.stream()
                .collect(Collectors.groupingBy(
                        Row::workload,
                        LinkedHashMap::new,
                        Collectors.groupingBy(
                                Row::threads,
                                TreeMap::new,
                                Collectors.groupingBy(Row::system, LinkedHashMap::new, Collectors.toList()))));
        return groups.values().stream()
                .flatMap(ofWork -> ofWork.values().stream())
                .flatMap(ofThreads -> ofThreads.values().stream())
                .map(Row::median)
                .toList();
    }

    private static Row median(List<Row> rounds) {
        Map<Figure, @Nullable Double> medians = new EnumMap<>(Figure.class);
        for (Row round : rounds) {
            for (Figure figure : round.figures.keySet()) {
                medians.put(figure, median(rounds, figure));
            }
        }
        return new Row(rounds.get(0).workload, rounds.get(0).system, rounds.get(0).threads, medians);
    }

    /** The middle one; of an even number, the mean of the two in the middle. */
    private static @Nullable Double median(List<Row> rounds, Figure figure) {
        double[] sorted = rounds.stream()
                .map(round -> round.figures.get(figure))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
        return sorted.length == 0 ? null : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Throughput beside others in the same work; null where there is no such other. */
    Map<Figure, @Nullable Double> ratios(List<Row> rows) {
        Map<Figure, @Nullable Double> ratios = new EnumMap<>(Figure.class);
        ratios.put(Figure.toFastestPeer, toFastest(rows, Row::isOfPeer));
        if (isOfTransactions()) {
            ratios.put(Figure.toByHand, toFastest(rows, other -> other.system.equals(BY_HAND)));
        }
        Double toLocal = toFastest(rows, other -> other.system.equals(LOCAL));
        if (toLocal != null) {
            ratios.put(Figure.toLocal, toLocal);
        }
        return ratios;
    }

    private @Nullable Double toFastest(List<Row> rows, Predicate<Row> which) {
        double fastest = rows.stream()
                .filter(other -> other.workload.equals(workload) && other.threads == threads)
                .filter(which)
                .mapToDouble(Row::perSecond)
                .max()
                .orElse(0);
        return fastest == 0 ? null : perSecond() / fastest;
    }

    /** Neither ours nor the work without a manager: what ours is compared with. */
    private boolean isOfPeer() {
        return !system.startsWith("nemcon") && !system.startsWith(BY_HAND) && !system.equals(LOCAL);
    }

    boolean isOfTransactions() {
        return figures.containsKey(Figure.tps);
    }

    boolean isOfSpring() {
        return workload.startsWith(SpringWork.PREFIX);
    }

    /** Whether transactions arrived at a fixed rate, so that systems are compared by latency. */
    boolean hasFixedRate() {
        return workload.startsWith("latency-");
    }

    /** Returns the figure, or NaN if it was not measured. */
    double value(Figure figure) {
        Double value = figures.get(figure);
        return value == null ? Double.NaN : value;
    }

    /** Describes the rate and the delay, which are in the name of a workload with a fixed rate. */
    String describeArrivals() {
        return workload.replaceFirst("latency-(\\d+)-(\\d+)(.*)", "$1 a second, $2 $3 on every link");
    }

    double perSecond() {
        Double perSecond = figures.get(isOfTransactions() ? Figure.tps : Figure.opsPerSec);
        return perSecond == null ? Double.NaN : perSecond;
    }

    /** By which its ratios are found. */
    String key() {
        return workload + "/" + threads + "/" + system;
    }

    String describeThreads() {
        return Plurals.count(threads, "thread");
    }

    String describeWork() {
        if (hasFixedRate()) {
            return "Two PostgreSQL databases with synchronous standbys, " + describeArrivals();
        }
        return switch (workload) {
            case "services-read" -> "Three services, of which two only read";
            case "services" -> "Three services, each with a PostgreSQL database";
            case "tm" -> "Two resources that do nothing";
            case "guarded" -> "Two PostgreSQL databases, under a lock and without";
            case "mysql" -> "Two MySQL databases";
            case "contended" -> "Two PostgreSQL databases, with transfers that deadlock";
            case "undo-postgresql" -> "Undo mode on two PostgreSQL databases";
            case "undo-postgresql-hot" -> "Undo mode on two PostgreSQL databases, ten rows in each";
            case "undo-mariadb" -> "Undo mode on two MariaDB databases";
            case "undo-mariadb-hot" -> "Undo mode on two MariaDB databases, ten rows in each";
            case "lock-uncontended" -> "A free lock is taken and released, each thread its own";
            case "lock-handover" -> "One lock that all wait for: from its release to the next grant";
            case "lock-session-closed" -> "The holder's session is closed, to the next grant";
            case "lock-holder-killed" -> "The holder's process is killed with SIGKILL, to the next grant";
            case "registry-register" -> "An instance is registered, and taken out again";
            case "registry-read" -> "All instances of a large service are read from an observer";
            case "registry-watch" -> "An instance is registered, to the moment when a watcher knows it";
            case "tree-create" -> "A node with 100 bytes is created";
            case "tree-set" -> "The 100 bytes of a node are replaced";
            case "tree-get" -> "The 100 bytes of a node are read";
            case "tree-children" -> "The names of 100 children are read";
            case "flood-none" -> "Two PostgreSQL databases, without a flood";
            case "flood-reads" -> "Two PostgreSQL databases, beside a flood of reads from the tree";
            case "flood-writes" -> "Two PostgreSQL databases, beside a flood of small and large writes to the tree";
            default -> workload.startsWith("pg") ? describeTransfers() : "Workload " + workload;
        };
    }

    private String describeTransfers() {
        int delay = workload.indexOf("-delay-");
        return "Two PostgreSQL databases"
                + (workload.contains("-standbys") ? " with synchronous standbys" : "")
                + (workload.contains("-read-only-second") ? ", one only read" : "")
                + (delay < 0 ? "" : ", " + workload.substring(delay + "-delay-".length()) + " farther away");
    }

    /** For people who watch. */
    @Override
    public String toString() {
        return workload + ", " + system + ", " + describeThreads() + ": "
                + figures.entrySet().stream()
                        .filter(figure -> figure.getValue() != null)
                        .map(figure -> figure.getKey().heading() + " "
                                + figure.getKey().shown(figure.getValue()))
                        .collect(Collectors.joining(", "));
    }
}
