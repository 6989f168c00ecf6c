package io.nemcon.admin.rules;

import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Answer.SessionInfo;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.AgentRules;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.recent.AgentReport;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules for one database or queue, from what the ledger has and what the active agent reports. */
public final class DatabaseRules {

    /** Time within which a working agent reports to the leader. */
    public static final long REPORT_AGE_MAX_MS = 30_000;

    /** Faults that follow from an unreachable database, and would only repeat it. */
    private static final Set<Rule> EFFECTS_OF_OUTAGE =
            Set.of(Rule.BRANCHES_UNFINISHED, Rule.PREPARED_TOO_LONG, Rule.SCAN_OVERDUE, Rule.REDO_LOG_BEHIND);

    private final ResourceRow row;
    private final String name;

    private DatabaseRules(ResourceRow row) {
        this.row = row;
        this.name = row.resource().value();
    }

    /**
     * Returns the problems of a database, except for its incidents.
     *
     * @param report null if the leader has no recent one
     * @param listeningMs for how long this leader has been taking reports; 0 if it takes none
     */
    public static List<Problem> of(ResourceRow row, @Nullable AgentReport report, long listeningMs, long nowMs) {
        DatabaseRules rules = new DatabaseRules(row);
        if (row.agents().isEmpty()) {
            return List.of(rules.withoutAgent());
        }
        Map<Rule, Problem> found = new EnumMap<>(Rule.class);
        if (row.oldestDecidedMs() != 0 && nowMs - row.oldestDecidedMs() > Rule.WAIT_MAX_MS) {
            found.put(Rule.BRANCHES_UNFINISHED, rules.unfinished());
        }
        if (report != null) {
            report.faults()
                    .forEach(fault ->
                            found.computeIfAbsent(AgentRules.ruleOf(fault), rule -> rules.reported(rule, fault)));
        } else if (Math.min(listeningMs, nowMs - rules.agent().openedMs()) > REPORT_AGE_MAX_MS) {
            found.put(Rule.AGENT_SILENT, rules.silent());
        }
        if (found.containsKey(Rule.DATABASE_UNREACHABLE)) {
            found.keySet().removeAll(EFFECTS_OF_OUTAGE);
        } else if (found.containsKey(Rule.BRANCHES_UNFINISHED)) {
            found.remove(Rule.PREPARED_TOO_LONG);
        }
        return List.copyOf(found.values());
    }

    /** Returns the problem of a database that its standalone agent knows by another name. */
    public static Problem otherName(PrimaryAnswer.Alias alias) {
        String name = alias.other().value();
        return new Problem(
                Rule.AGENT_NAME_DIFFERS,
                name,
                name,
                "A standalone agent knows " + name + " as " + alias.recovered(),
                "Both names lead to the same database, but an agent finishes only the branches of its own name.",
                0,
                "database " + name,
                "Correct the name in the agent's configuration, or add " + name + " to it");
    }

    private SessionInfo agent() {
        return row.agents().get(0);
    }

    private Problem withoutAgent() {
        boolean waiting = row.unfinished() > 0;
        return problem(
                waiting ? Rule.RECOVERY_STOPPED : Rule.NO_AGENT,
                "No recovery agent is running for " + name,
                waiting
                        ? waitingBranches()
                        : "If an application dies now, its rows there stay locked until an agent is back.",
                row.oldestDecidedMs(),
                "Start an application that uses the database, or a standalone agent. If they are running, their logs"
                        + " say why they do not accept it. If the database is gone for good, remove it");
    }

    private Problem silent() {
        return problem(
                Rule.AGENT_SILENT,
                "Branches in " + name + " may stay prepared unnoticed",
                "Its agent does not report to the leader, so it hangs or is of an old release. An old agent does not"
                        + " finish the branches of transactions that a last resource has decided.",
                0,
                "Upgrade or restart the agent, or start a current standalone agent");
    }

    private Problem unfinished() {
        return problem(
                Rule.BRANCHES_UNFINISHED,
                "Transactions can't be finished in " + name,
                waitingBranches(),
                row.oldestDecidedMs(),
                "Read the cause in the agent's log");
    }

    private Problem reported(Rule rule, String fault) {
        String detail = Phrases.sentence(AgentRules.forDisplay(fault));
        return switch (rule) {
            case DATABASE_UNREACHABLE ->
                problem(
                        rule,
                        "Database " + name + " is unreachable",
                        row.unfinished() == 0 ? detail : waitingBranches() + " " + detail,
                        row.oldestDecidedMs(),
                        "Start the database, or repair the agent's connection to it");
            case UNDO_LOG_DAMAGED ->
                problem(
                        rule,
                        "Database " + name + " refuses new work, because its undo log is damaged",
                        detail,
                        0,
                        "Repair the undo log");
            case PREPARED_TOO_LONG ->
                problem(
                        rule,
                        "A prepared branch keeps its locks in " + name,
                        detail,
                        0,
                        "See what its transaction waits for");
            case PREPARED_NEAR_LIMIT ->
                problem(
                        rule,
                        "Database " + name + " is near its limit of prepared transactions",
                        detail,
                        0,
                        "See what is prepared, then raise the limit");
            case REDO_LOG_BEHIND ->
                problem(rule, "The redo log of " + name + " is behind", detail, 0, "Read the cause in the agent's log");
            default -> problem(rule, "Recovery is late in " + name, detail, 0, "Read the cause in the agent's log");
        };
    }

    private String waitingBranches() {
        return Plurals.count(
                row.unfinished(),
                "branch there is unfinished and may keep its locks.",
                "branches there are unfinished and may keep their locks.");
    }

    private Problem problem(Rule rule, String summary, String detail, long sinceMs, String advice) {
        String affects = "database " + name + (row.agents().isEmpty() ? "" : ", agent " + agent().name());
        return new Problem(rule, name, name, summary, detail, sinceMs, affects, advice);
    }
}
