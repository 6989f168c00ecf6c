package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.simulation.check.Fates.Fate;
import io.nemcon.simulation.check.Fates.Known;
import io.nemcon.simulation.check.Fates.Transaction;
import io.nemcon.simulation.database.Gids;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.network.TraceFormat;
import java.util.List;
import java.util.Set;

/** Finds what is left to be done in a world, and incidents without a reason. */
final class Unrest {

    private final LoggedDecisions decisions;
    private final Fates fates;

    Unrest(LoggedDecisions decisions, Fates fates) {
        this.decisions = decisions;
        this.fates = fates;
    }

    /** Describes what keeps the world from being quiet (P15); empty if it is quiet. */
    String of(List<SimDatabase> databases, Ledger ledger, Set<SimDatabase> withoutWitness) {
        for (SimDatabase database : databases) {
            for (BranchId branch : database.preparedBranches()) {
                if (!isForAPerson(ledger, branch) && !hasLostItsDecision(databases, ledger, branch.gtrid())) {
                    return Gids.message(branch) + " is prepared in " + database + ", the log says "
                            + decisions.outcome(branch.gtrid());
                }
            }
            if (database.locked() > database.preparedBranches().size() * 3) {
                return database.locked() + " accounts of " + database + " are locked";
            }
            Answer answer = ledger.answer(new Query.Unfinished(database.name()));
            if (answer instanceof Answer.Unfinished unfinished) {
                for (Answer.UnfinishedBranch one : unfinished.branches()) {
                    if (!isForAPerson(ledger, one.branch())) {
                        return Gids.message(one.branch()) + " of " + database + ", decided " + one.decision()
                                + ", is not reported finished";
                    }
                }
            }
        }
        for (Transaction transaction : fates.all()) {
            if (!transaction.disturbed && transaction.has(Fate.WORKING)) {
                return TraceFormat.of(transaction.gtrid) + " is still at work";
            }
        }
        String held = heldLock(ledger);
        return held.isEmpty() ? incidentWithoutReason(databases, ledger, withoutWitness) : held;
    }

    /**
     * Describes a lock that is still held; empty if there is none. Nobody works any more, so only what waits for a
     * person may hold one.
     */
    private static String heldLock(Ledger ledger) {
        LockAnswer.Locks left = (LockAnswer.Locks) ledger.answer(new LockQuery.Locks("", "", Query.PAGE_ROWS_MAX));
        for (LockAnswer.LockInfo lock : left.locks()) {
            boolean waitsForAPerson =
                    lock.holders().stream().allMatch(holder -> holder.state() == LockAnswer.ClaimState.COMMITTING)
                            && !incidents(ledger).isEmpty();
            if (!waitsForAPerson) {
                return lock.lock() + " is left: held by " + lock.holders() + ", wanted by " + lock.waiters();
            }
        }
        return "";
    }

    /** Whether there is an open incident about the branch. */
    static boolean isForAPerson(Ledger ledger, BranchId branch) {
        return incidents(ledger).stream().anyMatch(one -> one.branch().equals(branch.toString()));
    }

    /**
     * Whether the group asks a database about the transaction that no longer knows its session: an older state of it
     * was restored. Operators see what such a transaction waits for, and decide it.
     */
    private static boolean hasLostItsDecision(List<SimDatabase> databases, Ledger ledger, Gtrid gtrid) {
        return databases.stream()
                .filter(database -> !database.canTellOf(gtrid))
                .map(database -> ledger.answer(new DeciderQuery.ToSettle(database.name())))
                .anyMatch(asked -> asked instanceof Answer.Outcomes open
                        && open.outcomes().stream().anyMatch(one -> one.gtrid().equals(gtrid)));
    }

    /** Whether an open incident says that the last resource cannot tell the outcome of the transaction. */
    static boolean awaitsOperatorDecision(Ledger ledger, Gtrid gtrid) {
        return incidents(ledger).stream()
                .anyMatch(one -> one.isUnanswered() && one.branch().equals(gtrid.toString()));
    }

    /** Whether there is an incident about the branch, open or closed. */
    static boolean wasForAPerson(Ledger ledger, BranchId branch) {
        Query.Incidents closed = new Query.Incidents(0, Query.PAGE_ROWS_MAX, true);
        return isForAPerson(ledger, branch)
                || incidents(ledger, closed).stream()
                        .anyMatch(one -> one.branch().equals(branch.toString()));
    }

    private static List<Answer.IncidentInfo> incidents(Ledger ledger) {
        return incidents(ledger, Query.Incidents.open());
    }

    private static List<Answer.IncidentInfo> incidents(Ledger ledger, Query.Incidents which) {
        return ((Answer.Incidents) ledger.answer(which)).incidents();
    }

    /**
     * Describes an incident without a reason; empty if there is none. Reasons are interference, a restore, a resource
     * without witnesses, and a branch past the horizon.
     */
    private String incidentWithoutReason(List<SimDatabase> databases, Ledger ledger, Set<SimDatabase> withoutWitness) {
        for (Answer.IncidentInfo incident : incidents(ledger)) {
            if (incident.kind() == IncidentKind.RESOURCE_SET_BACK || incident.isHeld()) {
                if (databases.stream().anyMatch(one -> one.name().equals(incident.resource()) && one.wasRestored())) {
                    continue;
                }
                return "incident " + incident.kind() + " of " + incident.resource() + ", which was not restored: "
                        + incident.evidence();
            }
            BranchId branch = BranchId.parse(incident.branch());
            if (branch != null && !fates.of(branch.gtrid()).disturbed && !hasReason(incident, branch, withoutWitness)) {
                return "incident " + incident.kind() + " of " + incident.resource() + " about " + Gids.message(branch)
                        + ", and nobody interfered: " + incident.evidence();
            }
        }
        return "";
    }

    private boolean hasReason(Answer.IncidentInfo incident, BranchId branch, Set<SimDatabase> withoutWitness) {
        if (incident.kind() == IncidentKind.FORGOTTEN_BRANCH) {
            Known known = fates.of(branch.gtrid()).branches.get(branch);
            return known != null && decisions.isBeforePurgeWatermark(branch, incident.resource(), known.preparedNs);
        }
        return withoutWitness.stream().anyMatch(one -> one.name().equals(incident.resource()));
    }
}
