package io.nemcon.admin;

import io.nemcon.admin.rules.NodeRules;
import io.nemcon.node.health.Area;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.health.Severity;
import io.nemcon.wire.WireEndpoint;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link HealthCheck}. Immutable.
 *
 * @param problems the worst first
 * @param areas those that were checked, each with a few words about its size
 * @param refusingWork the databases in which applications cannot begin work, by name
 * @param incidentsIn the severity of the worst incident about a transaction, and of the worst that suspends a database
 */
public record HealthReport(
        List<Problem> problems, Map<Area, String> areas, List<String> refusingWork, Map<Area, Severity> incidentsIn) {

    public HealthReport(List<Problem> problems, Map<Area, String> areas) {
        this(problems, areas, List.of(), Map.of());
    }

    public HealthReport {
        problems = problems.stream().sorted(Problem.WORST_FIRST).toList();
        areas = Collections.unmodifiableMap(new TreeMap<>(areas));
        refusingWork = refusingWork.stream().distinct().sorted().toList();
        incidentsIn = Map.copyOf(incidentsIn);
    }

    /** Returns the report of a node that is still reading its log. */
    public static HealthReport ofStartingNode(WireEndpoint node) {
        return new HealthReport(
                List.of(NodeRules.starting(node.toString())), Map.of(Area.CLUSTER, "this node is starting"));
    }

    /** Returns this report with those of these problems that it does not have yet. */
    public HealthReport with(List<Problem> more) {
        return new HealthReport(
                Stream.concat(problems.stream(), more.stream().filter(one -> !problems.contains(one)))
                        .toList(),
                areas,
                refusingWork,
                incidentsIn);
    }

    /** Returns the severity of the worst problem in this area, or of a worse incident about it; null if there is none. */
    public @Nullable Severity severityOf(Area area) {
        Stream<Severity> own =
                problems.stream().filter(one -> one.rule().area() == area).map(Problem::severity);
        return Stream.concat(own, Stream.ofNullable(incidentsIn.get(area)))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    public boolean isHealthy() {
        return problems.isEmpty();
    }

    /** Whether this rule was applied. Without a leader, only the problems that were found are certain. */
    public boolean hasChecked(Rule rule) {
        return areas.containsKey(rule.area())
                && problems.stream().noneMatch(one -> one.rule() == Rule.NO_LEADER || one.rule() == Rule.NODE_STARTING);
    }

    public HealthJson.GroupHealth json() {
        return HealthJson.GroupHealth.of(this);
    }
}
