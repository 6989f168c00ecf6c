package io.nemcon.admin.rules;

import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;

/** The rule for an incident that keeps applications out of its database. A database has at most one that is open. */
public final class RefusalRules {

    private RefusalRules() {}

    /** Whether applications cannot begin work in the incident's database while it is open. */
    public static boolean refusesWork(IncidentInfo incident) {
        return incident.suspends();
    }

    /** Returns the problem of such an incident. Its headline is the effect, and the cause follows. */
    public static Problem of(IncidentInfo incident, String meaning) {
        return new Problem(
                IncidentRules.ruleOf(incident),
                String.valueOf(incident.incident()),
                incident.resource().value(),
                "Database " + incident.resource() + " refuses new work",
                Phrases.sentence(meaning) + " Applications cannot use it until this incident is closed.",
                incident.openedMs(),
                "database " + incident.resource(),
                "See the evidence and resolve incident " + incident.incident());
    }
}
