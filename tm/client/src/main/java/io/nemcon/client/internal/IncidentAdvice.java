package io.nemcon.client.internal;

import io.nemcon.client.incident.Incidents.Resolution;
import io.nemcon.client.incident.Incidents.Restored;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains what an incident means and what to do about it. */
public final class IncidentAdvice {

    private IncidentAdvice() {}

    public static String meaning(IncidentInfo incident) {
        if (incident.isNotUndone()) {
            return "decided ABORT, but the branch could not be rolled back: somebody changed one of its rows,"
                    + " bypassing the triggers of undo mode";
        }
        if (incident.isHeld()) {
            return "the transaction had committed, but a restore has brought this branch back as prepared; it is held,"
                    + " with its locks, because the transaction's other databases may have been restored too";
        }
        if (incident.isUnanswered()) {
            return "the transaction's outcome is unknown: this database, its last resource, may have committed it and"
                    + " lost the record; its branches in other databases stay prepared";
        }
        return switch (incident.kind()) {
            case FORGOTTEN_BRANCH ->
                "the branch is prepared and holds its locks; the group no longer has the decision, because that is very"
                        + " old, or because the group was restored";
            case LOST_BRANCH ->
                "decided COMMIT, but the branch is no longer prepared in its resource, and nothing there proves that"
                        + " it committed";
            case HEURISTIC_COMMIT -> "decided ABORT, but somebody committed the branch by hand in its database";
            case HEURISTIC_ROLLBACK ->
                "decided COMMIT, but somebody rolled the branch back by hand in its database, or a failover or restore"
                        + " lost it";
            case HEURISTIC_MIXED ->
                "the resource completed the branch heuristically: it is partly committed and partly rolled back, or"
                        + " its outcome is unknown";
            case FOREIGN_BRANCH ->
                "the branch was prepared by another transaction manager or another group, and holds its locks";
            case RESOURCE_NOT_SCANNED ->
                "no recovery agent has scanned the resource for a long time, so the group has to keep old transaction"
                        + " outcomes";
            case RESOURCE_SET_BACK ->
                "the database was restored to an earlier state, for example from a backup or by a failover: later commits are"
                        + " missing" + (incident.suspends() ? "" : ". It is still in use, as an operator has chosen");
        };
    }

    /** Whether the incident leaves the data of Nemcon's transactions intact. */
    public static boolean isMinor(IncidentInfo incident) {
        return switch (incident.kind()) {
            case FOREIGN_BRANCH -> !incident.isOfOtherLedger();
            case RESOURCE_NOT_SCANNED -> true;
            case FORGOTTEN_BRANCH,
                    LOST_BRANCH,
                    HEURISTIC_COMMIT,
                    HEURISTIC_ROLLBACK,
                    HEURISTIC_MIXED,
                    RESOURCE_SET_BACK -> false;
        };
    }

    /** Returns instructions, each followed by the commands to run; empty if the incident is closed. */
    public static List<String> whatToDo(IncidentInfo incident, OperatorCalls calls) {
        List<String> steps = new ArrayList<>();
        if (incident.closing() != null) {
            return steps;
        }
        if (incident.isNotUndone()) {
            steps.add("The evidence names the row. The command below rolls back everything else and leaves that row"
                    + " as it"
                    + " is; correct the row by hand. The incident closes by itself:");
            steps.add("nemcon undo settle --url ... --branch " + incident.branch());
            return steps;
        }
        String tx = String.valueOf(tx(incident));
        if (incident.isHeld()) {
            steps.add("First say what was restored, as the RESOURCE_SET_BACK incident of " + incident.resource()
                    + " describes. If it was several databases, commit the transaction if each of its other databases"
                    + " has its changes or holds its branch, and otherwise roll it back, unless one has its changes. The incident"
                    + " closes by itself:");
            steps.add(calls.resolve(tx, Resolution.COMMIT));
            steps.add(calls.resolve(tx, Resolution.ROLLBACK));
            return steps;
        }
        String close = calls.close(incident.incident());
        switch (incident.kind()) {
            case FORGOTTEN_BRANCH -> {
                String check = incident.isUnanswered()
                        ? "This database was restored or failed over, or its decision table was dropped. Check"
                                + " whether the transaction's changes are in this database, not in the others, where"
                                + " they are only prepared,"
                        : "This database was unreachable for a very long time, or it or the group was restored."
                                + " Check in the transaction's other"
                                + " databases"
                                + (calls.hasCommandLine() ? ", which 'nemcon tx show " + tx + "' names," : "")
                                + " whether it committed there,";
                steps.add(check
                        + " and commit or roll back accordingly. Agents apply the decision, and the incident closes by"
                        + " itself:");
                steps.add(calls.resolve(tx, Resolution.COMMIT));
                steps.add(calls.resolve(tx, Resolution.ROLLBACK));
            }
            case LOST_BRANCH -> {
                steps.add("Check whether the transaction's changes or messages have reached the resource; if they are"
                        + " missing, repeat them by hand, or with 'nemcon redo apply' if it is a database with a redo"
                        + " log. Then:");
                steps.add(close);
            }
            case HEURISTIC_COMMIT -> {
                steps.add("The other branches are rolled back: find out who did it, and undo this one's changes by"
                        + " hand. Then:");
                steps.add(close);
            }
            case HEURISTIC_ROLLBACK -> {
                steps.add("The other branches are committed: find out what happened, and repeat this one's changes by"
                        + " hand. Then:");
                steps.add(close);
            }
            case HEURISTIC_MIXED -> {
                steps.add("Check what the resource has committed, and correct the data to match the decision. Then:");
                steps.add(close);
            }
            case FOREIGN_BRANCH -> {
                steps.add("Nemcon never touches this branch. Let the transaction manager that prepared it finish it."
                        + " If that manager is gone, such as a ledger that lost its disk, finish the branch in SQL in"
                        + " the same way as the other branches of its transaction, which may have committed. For a"
                        + " branch of Nemcon, the evidence says what the databases prove, and gives the statement."
                        + " If no database has committed its part, go by what the application was told, and finish all"
                        + " branches of the transaction in the same way."
                        + " Then:");
                steps.add(close);
            }
            case RESOURCE_SET_BACK -> steps.addAll(afterLoss(incident, calls));
            case RESOURCE_NOT_SCANNED -> {
                steps.add("Start an agent for the resource, or check why its agent can't reach the database or finish"
                        + " its branches; if a privilege is missing, the evidence names it."
                        + (calls.hasCommandLine() ? " See nemcon resource show " + incident.resource() + "." : "")
                        + " The incident closes with the next scan. If the database is permanently gone:");
                steps.add(calls.removeResource(incident.resource().value()));
            }
        }
        return steps;
    }

    private static List<String> afterLoss(IncidentInfo loss, OperatorCalls calls) {
        long id = loss.incident();
        String repair = "Compare with the other databases, and repeat by hand what is missing.";
        if (!loss.suspends()) {
            return List.of(
                    repair + " Then close all incidents of this loss:",
                    calls.hasCommandLine() ? OperatorCalls.resume(id) : calls.close(id));
        }
        String suspended = "No transaction can commit in this database until this incident is closed. Was a backup"
                + " restored, or did a lagging replica take over? If there is a newer copy, restore it. ";
        return calls.hasCommandLine()
                ? List.of(suspended + repair + " To continue with the database as it is:", OperatorCalls.resume(id))
                : List.of(
                        suspended + "If branches are held here, say whether other databases were restored too:",
                        calls.declareRestored(id, Restored.ONLY_THIS_DATABASE),
                        calls.declareRestored(id, Restored.SEVERAL_DATABASES),
                        repair + " Then, to continue with the database as it is:",
                        calls.close(id));
    }

    /** Returns the id of the transaction that the incident is about; null if it is about none of ours. */
    public static @Nullable String tx(IncidentInfo incident) {
        if (incident.isUnanswered()) {
            return incident.branch();
        }
        BranchId branch = BranchId.parse(incident.branch());
        return branch == null ? null : branch.gtrid().toString();
    }

    /** Reads the id of a transaction or of a branch, or a branch's name in PostgreSQL; null if it is none of these. */
    public static @Nullable Gtrid parseTx(String pasted) {
        String text = pasted.strip().substring(pasted.strip().indexOf(':') + 1);
        BranchId branch = BranchId.parse(text);
        return branch == null ? Gtrid.parse(text) : branch.gtrid();
    }
}
