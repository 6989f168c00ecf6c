package io.nemcon.client.jta;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.jta.PhaseExecutor.Phase;
import io.nemcon.client.session.Sessions;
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
 * Looks at how the branches of one transaction ended. Opens an incident for a branch that ended against the decision:
 * its resource need not have an agent that would. An agent that finds the same opens the same incident. Thread-safe.
 */
record BranchIncidents(Sessions sessions, Gtrid gtrid, List<Enlistment> branches) {

    private static final Logger LOG = LoggerFactory.getLogger(BranchIncidents.class);

    /** Opens an incident for the end of a branch, or writes a log line, if it needs one. */
    void note(Enlistment branch, Phase phase, BranchEnd end) {
        IncidentKind against = against(phase == Phase.COMMIT, end.ended());
        if (against != null) {
            String decided =
                    phase == Phase.COMMIT ? "the decision was COMMIT, but " : "the decision was to roll back, but ";
            callAPerson(against, branch, decided + description(branch, end));
        } else if (!end.why().isEmpty()) {
            LOG.warn(
                    "tx {}: {} of {} ended with the status {} ({})",
                    gtrid,
                    phase,
                    branch.describe(),
                    end.ended(),
                    end.why());
        }
    }

    private static @Nullable IncidentKind against(boolean commits, Ended end) {
        return switch (end) {
            case COMMITTED -> commits ? null : IncidentKind.HEURISTIC_COMMIT;
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> commits ? IncidentKind.HEURISTIC_ROLLBACK : null;
            case LOST -> commits ? IncidentKind.LOST_BRANCH : null;
            case MIXED -> IncidentKind.HEURISTIC_MIXED;
            case UNSETTLED -> null;
        };
    }

    /** Describes the end, for messages; empty if there is nothing to say. */
    static String description(Enlistment branch, BranchEnd end) {
        return end.why().isEmpty() ? "" : branch.describe() + " is " + end.ended() + " (" + end.why() + ")";
    }

    /** Describes the end of a commit in one phase, for all but a plain COMMITTED. */
    static String description(Enlistment branch, OnePhaseEnd end) {
        return end.ended() == Ended.COMMITTED ? "" : branch.describe() + ": " + end.why();
    }

    /**
     * Opens an incident for the only branch of a transaction: it was to commit in one phase, and its resource ended it
     * partly each way, or can't say how.
     */
    void mixedInOnePhase(Enlistment branch, String why) {
        callAPerson(IncidentKind.HEURISTIC_MIXED, branch, "the outcome of its one-phase commit may be mixed: " + why);
    }

    /**
     * Opens an incident if a statement had committed part of a branch that is now rolled back. Returns the part in
     * words; empty if there is none.
     */
    String partCommitted(Enlistment branch) {
        String part = branch.partCommitted();
        if (!part.isEmpty()) {
            callAPerson(
                    IncidentKind.HEURISTIC_MIXED,
                    branch,
                    "the transaction was rolled back, but the rollback may not cover all the work of " + part);
        }
        return part;
    }

    private void callAPerson(IncidentKind kind, Enlistment branch, String evidence) {
        LOG.error("tx {}: {}", gtrid, evidence);
        BranchId id = BranchId.of(gtrid, branch.resource(), branch.number());
        sessions.report(
                SessionCommand.OpenIncident.of(kind, branch.resource(), id.toString(), evidence), gtrid, databases());
    }

    /** Returns the databases of the transaction in this process. */
    List<ResourceName> databases() {
        return branches.stream().map(Enlistment::resource).toList();
    }
}
