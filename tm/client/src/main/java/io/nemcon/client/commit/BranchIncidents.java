package io.nemcon.client.commit;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.PhaseExecutor.Phase;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the results of a transaction's branches, and opens an incident for each heuristic outcome, because the
 * resource may have no recovery agent to do so. An agent that finds the same problem opens the same incident.
 * Thread-safe.
 */
public record BranchIncidents(Sessions sessions, Gtrid gtrid, List<Enlistment> branches) {

    private static final Logger LOG = LoggerFactory.getLogger(BranchIncidents.class);

    /** Opens an incident if the branch's result contradicts the decision, and logs any other unusual result. */
    void reportIfAbnormal(Enlistment branch, Phase phase, BranchEnd result) {
        IncidentKind kind = incidentKindFor(phase == Phase.COMMIT, result.ended());
        if (kind != null) {
            String decided =
                    phase == Phase.COMMIT ? "the decision was COMMIT, but " : "the decision was to roll back, but ";
            openIncident(kind, branch, decided + describeResult(branch, result));
        } else if (!result.why().isEmpty()) {
            LOG.warn(
                    "tx {}: {} of {} ended with the status {} ({})",
                    gtrid,
                    phase,
                    branch.describe(),
                    result.ended(),
                    result.why());
        }
    }

    private static @Nullable IncidentKind incidentKindFor(boolean commits, Ended result) {
        return switch (result) {
            case COMMITTED -> commits ? null : IncidentKind.HEURISTIC_COMMIT;
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> commits ? IncidentKind.HEURISTIC_ROLLBACK : null;
            case LOST -> commits ? IncidentKind.LOST_BRANCH : null;
            case MIXED -> IncidentKind.HEURISTIC_MIXED;
            case UNSETTLED -> null;
        };
    }

    /** Describes the result of a commit or rollback for messages; empty for an ordinary result. */
    static String describeResult(Enlistment branch, BranchEnd result) {
        return result.why().isEmpty() ? "" : branch.describe() + " is " + result.ended() + " (" + result.why() + ")";
    }

    /** Describes the result of a one-phase commit for messages; empty for COMMITTED. */
    static String describeResult(Enlistment branch, OnePhaseEnd result) {
        return result.ended() == Ended.COMMITTED ? "" : branch.describe() + ": " + result.why();
    }

    /**
     * Opens an incident for a one-phase commit that the resource completed with a mixed or unknown heuristic outcome.
     */
    void reportMixedOnePhaseOutcome(Enlistment branch, String description) {
        openIncident(
                IncidentKind.HEURISTIC_MIXED,
                branch,
                "the outcome of its one-phase commit may be mixed: " + description);
    }

    /**
     * Opens an incident if a statement had implicitly committed part of a branch that is now rolled back. Returns a
     * description of that statement; empty if there was none.
     */
    String reportImplicitCommit(Enlistment branch) {
        String implicitCommit = branch.describeImplicitCommit();
        if (!implicitCommit.isEmpty()) {
            openIncident(
                    IncidentKind.HEURISTIC_MIXED,
                    branch,
                    "the transaction was rolled back, but the rollback may not cover all the work of "
                            + implicitCommit);
        }
        return implicitCommit;
    }

    /** Opens an incident for each branch that a joined process has rolled back in a transaction that was committed. */
    public void reportCommitWithoutVote() {
        for (Enlistment branch : branches) {
            openIncident(
                    IncidentKind.HEURISTIC_ROLLBACK,
                    branch,
                    "the transaction was committed without the consent of a service, which has rolled back "
                            + branch.describe());
        }
    }

    private void openIncident(IncidentKind kind, Enlistment branch, String evidence) {
        LOG.error("tx {}: {}", gtrid, evidence);
        BranchId id = BranchId.of(gtrid, branch.resource(), branch.number());
        sessions.report(
                SessionCommand.OpenIncident.of(kind, branch.resource(), id.toString(), evidence),
                gtrid,
                resourceNames());
    }

    /** Returns the resources of the transaction's branches in this process. */
    List<ResourceName> resourceNames() {
        return branches.stream().map(Enlistment::resource).toList();
    }
}
