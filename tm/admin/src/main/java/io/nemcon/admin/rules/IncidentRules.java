package io.nemcon.admin.rules;

import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rules for open incidents. */
public final class IncidentRules {

    /** More incidents of one kind in one database are one problem. */
    static final int SINGLE_MAX = 3;

    private record Similar(String summary, ResourceName resource) {}

    private IncidentRules() {}

    /** Returns the rule for an incident. Minor ones leave the data of Nemcon's transactions intact. */
    public static Rule ruleOf(IncidentInfo incident) {
        return IncidentAdvice.isMinor(incident) ? Rule.MINOR_INCIDENT : Rule.INCIDENT;
    }

    /** Returns the headline for an incident. */
    public static String summary(IncidentInfo incident) {
        return switch (incident.kind()) {
            case FORGOTTEN_BRANCH ->
                incident.isHeld()
                        ? "A prepared branch that is held after a restore"
                        : "A prepared branch whose outcome is unknown";
            case LOST_BRANCH -> "A commit that cannot be proved";
            case HEURISTIC_COMMIT -> "Committed by hand, against the decision";
            case HEURISTIC_ROLLBACK -> "Rolled back by hand or lost, against the decision";
            case HEURISTIC_MIXED -> "Mixed or unknown heuristic outcome";
            case FOREIGN_BRANCH ->
                incident.isOfOtherLedger()
                        ? "Left prepared by another group or ledger"
                        : "Prepared by another transaction manager";
            case RESOURCE_NOT_SCANNED -> "No agent has scanned the database";
            case RESOURCE_SET_BACK -> "A database that has lost commits";
        };
    }

    /**
     * Returns the problems of open incidents, which are given oldest first.
     *
     * @param meaning explains an incident
     * @param application returns the name of the application that began an incident's transaction; empty if unknown
     */
    public static List<Problem> of(
            List<IncidentInfo> open,
            Function<IncidentInfo, String> meaning,
            Function<IncidentInfo, String> application) {
        Map<Similar, List<IncidentInfo>> groups = open.stream()
                .collect(Collectors.groupingBy(
                        one -> new Similar(summary(one), one.resource()), LinkedHashMap::new, Collectors.toList()));
        List<Problem> found = new ArrayList<>();
        for (List<IncidentInfo> similar : groups.values()) {
            if (similar.size() > SINGLE_MAX) {
                found.add(many(similar, meaning.apply(similar.get(0))));
            } else {
                similar.forEach(one -> found.add(single(one, meaning.apply(one), application.apply(one))));
            }
        }
        return found;
    }

    /** Returns the problem of an incident that keeps applications out of its database. Its headline is that effect. */
    public static Problem ofSuspension(IncidentInfo incident, String meaning) {
        return new Problem(
                ruleOf(incident),
                String.valueOf(incident.incident()),
                incident.resource().value(),
                "Database " + incident.resource() + " refuses new work",
                Phrases.sentence(meaning) + " Applications cannot use it until this incident is closed.",
                incident.openedMs(),
                "database " + incident.resource(),
                "See the evidence and resolve incident " + incident.incident());
    }

    private static Problem single(IncidentInfo incident, String meaning, String application) {
        return new Problem(
                ruleOf(incident),
                String.valueOf(incident.incident()),
                incident.resource().value(),
                summary(incident),
                Phrases.sentence(meaning),
                incident.openedMs(),
                "database " + incident.resource() + (application.isEmpty() ? "" : ", application " + application),
                "See the evidence and resolve incident " + incident.incident());
    }

    private static Problem many(List<IncidentInfo> similar, String meaning) {
        IncidentInfo oldest = similar.get(0);
        return new Problem(
                ruleOf(oldest),
                "",
                oldest.resource().value(),
                summary(oldest) + ": " + Plurals.count(similar.size(), "incident", "incidents"),
                Phrases.sentence(meaning),
                oldest.openedMs(),
                "database " + oldest.resource(),
                "Resolve them, oldest first");
    }
}
