package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Clearance;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.text.Plurals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for branches of committed transactions that a restore has brought back as prepared. To commit one is right
 * only if the other databases have their parts. The ledger cannot tell, because they may be restored next, so it holds
 * the branch and an operator decides. Each held branch is an incident. The model is {@code restore.pml}.
 *
 * <pre>
 * restore incident                         a prepared branch of a committed transaction
 * open                                     is held
 * open, only this database was restored    is committed
 * open, several were restored              is held until an operator resolves its transaction
 * none, the branch is unfinished           is committed, unless it is older than an incident that was closed without
 *                                          a release: then it opens another one
 * none, the branch is finished             opens one, unless a crash can undo a commit in its database
 * </pre>
 *
 * <p>An agent of an earlier release commits whatever it finds committed, and its question about outcomes names no
 * resource. So the question with which it begins each round is refused instead, and so is the closing of the incident.
 * To withhold outcomes would stall the recovery of every other database, because the ledger does not know where a
 * finished transaction had its branches.
 */
record HeldBranches(Ledger ledger) {

    private boolean isInForce() {
        return ledger.version >= LedgerVersions.WITH_HELD_BRANCHES;
    }

    private RestoreReview reviewOf(ResourceName name) {
        Resources.Resource resource = ledger.resources.find(name);
        return resource == null ? RestoreReview.NONE : resource.review;
    }

    /** Returns the open restore incident that holds the resource's branches; null if there is none. */
    private @Nullable IncidentInfo holding(ResourceName resource) {
        IncidentInfo restore = isInForce() ? ledger.incidents.setBack(resource) : null;
        return restore == null || reviewOf(resource).onlyThisIncident() == restore.incident() ? null : restore;
    }

    private boolean isOfSeveral(IncidentInfo restore) {
        return reviewOf(restore.resource()).severalIncident() == restore.incident();
    }

    /** Returns why an agent that cannot hold branches gets no work in this resource; empty if it does. */
    String refusalOfOlderAgent(ResourceName resource) {
        IncidentInfo restore = holding(resource);
        return restore == null
                ? ""
                : "resource " + resource + " was restored to an earlier state (incident " + restore.incident()
                        + "), and this agent is too old to hold its committed branches; upgrade it, or run: nemcon"
                        + " incident restored " + restore.incident() + " --only-this-database";
    }

    Clearance clearance(ResourceName resource, BranchId branch) {
        if (!isInForce()) {
            return Clearance.COMMIT;
        }
        if (ledger.outcome(branch.gtrid()) != Outcome.COMMITTED) {
            return Clearance.HOLD; // it was rolled back or forgotten since the agent asked for the outcome
        }
        if (ledger.incidents.setBack(resource) == null) {
            return clearanceWithoutIncident(resource, branch);
        }
        IncidentInfo restore = holding(resource);
        if (restore == null || isResolvedSince(branch.gtrid(), restore)) {
            return Clearance.COMMIT;
        }
        if (ledger.incidents.held(branch) == 0) {
            return Clearance.HOLD_AND_REPORT;
        }
        return isOfSeveral(restore) ? Clearance.HOLD_AND_EXAMINE : Clearance.HOLD;
    }

    private Clearance clearanceWithoutIncident(ResourceName name, BranchId branch) {
        Resources.Resource resource = ledger.resources.find(name);
        Gtrid gtrid = branch.gtrid();
        if (resource == null || resource.isReleaseUnderWay() || ledger.resolutions.find(gtrid) != null) {
            return Clearance.COMMIT;
        }
        Transactions.Transaction unfinished = ledger.transactions.find(gtrid);
        if (unfinished != null
                && unfinished.branches.stream().anyMatch(one -> one.id(gtrid).equals(branch))) {
            return unfinished.place / Ledger.IDS_PER_ENTRY < resource.review.closedIndex()
                    ? Clearance.UNREVIEWED
                    : Clearance.COMMIT;
        }
        if (resource.review.closedIndex() > resource.scannedThrough) {
            return Clearance.UNREVIEWED;
        }
        return branch.mayBeDecidedElsewhere() && ledger.unlistedCommits.mayInclude(gtrid)
                ? Clearance.COMMIT
                : Clearance.FINISHED_BEFORE;
    }

    private boolean isResolvedSince(Gtrid gtrid, IncidentInfo restore) {
        Resolutions.Resolved resolved = ledger.resolutions.find(gtrid);
        return resolved != null && resolved.atIndex() > restore.incident() / Ledger.IDS_PER_ENTRY;
    }

    /** Notes a last resource commit of which branches may be prepared that are not unfinished. */
    void committedUnlisted(Gtrid gtrid) {
        if (isInForce()) {
            ledger.unlistedCommits.add(gtrid);
        }
    }

    /** Called before the version is raised. Earlier versions have not noted which commits were unlisted. */
    void beforeVersion(int version) {
        if (!isInForce() && version >= LedgerVersions.WITH_HELD_BRANCHES) {
            ledger.sessions.all().stream()
                    .filter(session -> session.committed.count() > 0)
                    .forEach(session -> ledger.unlistedCommits.includeAllThrough(session.id.index()));
        }
    }

    /**
     * Takes an agent's report of a held branch, whose evidence replaces the earlier one. Returns null if an incident
     * has to be opened as usual.
     */
    @Nullable
    Result reported(SessionCommand.OpenIncident report) {
        BranchId branch = BranchId.parse(report.branch());
        if (!isInForce()
                || branch == null
                || report.kind() != IncidentKind.FORGOTTEN_BRANCH
                || !report.evidence().startsWith(IncidentInfo.HELD)) {
            return null;
        }
        if (!isWaiting(report.resource(), branch.gtrid())) {
            return new Result.NotApplicable(); // an operator was faster
        }
        ledger.incidents.replaceEvidence(ledger.incidents.held(branch), report.evidence());
        return null;
    }

    private boolean isWaiting(ResourceName resource, Gtrid gtrid) {
        IncidentInfo restore = holding(resource);
        return restore != null && ledger.outcome(gtrid) == Outcome.COMMITTED && !isResolvedSince(gtrid, restore);
    }

    /** Closes the incident of a held branch that somebody has finished. */
    void finished(BranchId branch) {
        long incident = isInForce() ? ledger.incidents.held(branch) : 0;
        if (incident != 0) {
            ledger.closeIncident(incident, new Closing(Closing.BY_ITSELF, "the branch is finished", ledger.timeMs));
        }
    }

    /** Whether a full scan would end a step of the review, by showing that no branch is left. */
    boolean awaitsScan(Resources.Resource resource) {
        return Math.max(resource.review.releasedIndex(), resource.review.closedIndex()) > resource.scannedThrough
                || (holding(resource.name) != null && !heldIn(resource.name).isEmpty());
    }

    /**
     * Closes the incidents of held branches that a full scan has not found any more, as after the restore of a newer
     * state. An agent reports no full scan while it holds a branch.
     */
    void scanned(Resources.Resource resource) {
        if (holding(resource.name) == null) {
            return;
        }
        for (IncidentInfo held : heldIn(resource.name)) {
            if (held.incident() / Ledger.IDS_PER_ENTRY <= resource.scannedThrough) {
                ledger.closeIncident(
                        held.incident(),
                        new Closing(Closing.BY_ITSELF, "the branch is no longer prepared", ledger.timeMs));
            }
        }
    }

    private List<IncidentInfo> heldIn(ResourceName resource) {
        return ledger.incidents.all().stream()
                .filter(incident -> incident.isHeld() && incident.resource().equals(resource))
                .toList();
    }

    /** Returns the restore incidents whose databases hold a branch of this transaction for an operator. */
    private List<IncidentInfo> restoresHolding(Gtrid gtrid) {
        return ledger.incidents.openAbout(gtrid).stream()
                .filter(incident -> incident.isHeld() && isWaiting(incident.resource(), gtrid))
                .map(incident -> ledger.incidents.setBack(incident.resource()))
                .toList();
    }

    /** Whether a branch of this committed transaction is held, so that an operator may decide it again. */
    boolean awaitsOperator(Gtrid gtrid) {
        return isInForce() && !restoresHolding(gtrid).isEmpty();
    }

    /** For a transaction that {@link #awaitsOperator}. */
    String refusalOfResolve(OperatorCommand.Resolve resolve) {
        Gtrid gtrid = resolve.gtrid();
        for (IncidentInfo restore : restoresHolding(gtrid)) {
            if (!isOfSeveral(restore)) {
                return "tx " + gtrid + " is committed, and its branch in " + restore.resource()
                        + " is held after a restore. " + howToDeclare(restore);
            }
        }
        boolean committedElsewhere =
                ledger.incidents.all().stream().anyMatch(open -> open.suspends() && isResolvedSince(gtrid, open));
        if (committedElsewhere && resolve.decision() == Decision.ABORT) {
            return "an operator has already committed tx " + gtrid
                    + " in another restored database, so it can only be committed here too";
        }
        return ledger.resolutions.size() >= Limits.RESOLUTIONS_MAX
                ? "limit resolutionsMax of " + Limits.RESOLUTIONS_MAX + " reached"
                : "";
    }

    private static String howToDeclare(IncidentInfo restore) {
        return "First say what was restored: nemcon incident restored " + restore.incident()
                + " --only-this-database, or --several-databases";
    }

    String refusalOfClose(IncidentInfo incident) {
        if (!incident.suspends() || holding(incident.resource()) == null) {
            return "";
        }
        boolean awaitsAgents = ledger.version < LedgerVersions.WITH_QUICK_RESUMPTION;
        long held = heldIn(incident.resource()).stream()
                .filter(one -> awaitsAgents || isUndecided(one))
                .count();
        if (held == 0) {
            return refusalForOlderAgent(incident);
        }
        return "resource " + incident.resource() + " holds "
                + Plurals.count(held, "prepared branch", "prepared branches")
                + " of committed transactions, which 'nemcon incident list' shows. "
                + (isOfSeveral(incident)
                        ? "Decide each with 'nemcon tx resolve'"
                                + (awaitsAgents ? ", and wait until an agent has finished it" : "")
                        : howToDeclare(incident));
    }

    private boolean isUndecided(IncidentInfo held) {
        BranchId branch = BranchId.parse(held.branch());
        return branch == null || isWaiting(held.resource(), branch.gtrid());
    }

    /** An older agent reports no held branch, and would commit them all as soon as the incident is closed. */
    private String refusalForOlderAgent(IncidentInfo restore) {
        Resources.Resource resource = ledger.resources.find(restore.resource());
        for (SessionId agent : resource == null ? List.<SessionId>of() : resource.agents) {
            Session session = ledger.sessions.find(agent);
            if (resource != null && session != null && !resource.holdsBranches(agent)) {
                return "'" + session.name + "' is an agent of " + resource.name + " that is too old to hold the"
                        + " branches which a restore has brought back, and would commit them. Upgrade or stop it. If no"
                        + " other database was restored, run instead: nemcon incident restored " + restore.incident()
                        + " --only-this-database";
            }
        }
        return "";
    }

    /** Notes that an operator has closed a restore incident. Its agent may not have reported every branch yet. */
    void closed(IncidentInfo restore) {
        Resources.Resource resource = ledger.resources.find(restore.resource());
        if (isInForce() && resource != null && resource.review.onlyThisIncident() != restore.incident()) {
            resource.review = new RestoreReview(0, 0, 0, ledger.index);
        }
    }

    String refusalOf(OperatorCommand.DeclareRestore declare) {
        IncidentInfo incident = ledger.incidents.find(declare.incident());
        if (incident == null || incident.kind() != IncidentKind.RESOURCE_SET_BACK) {
            return "there is no RESOURCE_SET_BACK incident with number " + declare.incident()
                    + "; 'nemcon incident list' shows the open ones";
        }
        Closing closing = incident.closing();
        if (closing != null) {
            return "incident " + declare.incident() + " was closed before, by " + closing.who() + ": " + closing.why();
        }
        if (!incident.suspends()) {
            return "resource " + incident.resource() + " was not suspended by incident " + declare.incident()
                    + ", and holds no branches: close the incident when you have corrected the data";
        }
        return ledger.resources.find(incident.resource()) == null
                ? "resource " + incident.resource() + " has never had an agent: start one"
                : "";
    }

    /** {@link #refusalOf} has to be empty. */
    void declare(OperatorCommand.DeclareRestore declare, Closing by) {
        IncidentInfo restore = ledger.incidents.find(declare.incident());
        Resources.Resource resource = restore == null ? null : ledger.resources.find(restore.resource());
        if (resource == null) {
            return;
        }
        if (declare.scope() == RestoreScope.ONLY_THIS_DATABASE) {
            resource.review = new RestoreReview(declare.incident(), 0, ledger.index, 0);
            heldIn(resource.name).forEach(held -> ledger.closeIncident(held.incident(), by));
        } else {
            resource.review = new RestoreReview(0, declare.incident(), 0, 0);
        }
        ledger.wantAgentsOf(List.of(resource));
    }
}
