package io.nemcon.xa.engine;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.recovery.Testimony;

/**
 * What a database has shown about the outcome of a branch.
 *
 * @param detail what it was, for messages
 */
public record BranchStatus(Kind kind, String detail) {

    /** The kinds of status. */
    public enum Kind {
        COMMITTED,
        /** Committed, but only an agent may report that, after it has copied the changes to the redo log. */
        LEFT_TO_AGENT,
        ROLLED_BACK,
        /** The branch has not ended yet, so it is worth looking again. */
        PENDING,
        /** The database can't tell, and looking again will not help. */
        UNKNOWN
    }

    public static final BranchStatus COMMITTED = committed("");
    public static final BranchStatus ROLLED_BACK = rolledBack("");
    public static final BranchStatus LEFT_TO_AGENT = new BranchStatus(Kind.LEFT_TO_AGENT, "");
    public static final BranchStatus PENDING = new BranchStatus(Kind.PENDING, "");

    public static BranchStatus committed(String detail) {
        return new BranchStatus(Kind.COMMITTED, detail);
    }

    public static BranchStatus rolledBack(String detail) {
        return new BranchStatus(Kind.ROLLED_BACK, detail);
    }

    public static BranchStatus unknown(String detail) {
        return new BranchStatus(Kind.UNKNOWN, detail);
    }

    /** Returns the status after a command has carried this decision out. */
    public static BranchStatus of(Decision decision) {
        return decision == Decision.COMMIT ? COMMITTED : ROLLED_BACK;
    }

    /** Returns the status that a commit marker shows, with the detail that fits its answer. */
    public static BranchStatus of(Testimony marker, String ifCommitted, String ifRolledBack, String ifUnknown) {
        return switch (marker) {
            case COMMITTED -> committed(ifCommitted);
            case ROLLED_BACK -> rolledBack(ifRolledBack);
            case IN_PROGRESS -> PENDING;
            case UNKNOWN -> unknown(ifUnknown);
        };
    }

    public boolean isPending() {
        return kind == Kind.PENDING;
    }

    /** Returns the end of a branch that was to carry this decision out. Somebody may have ended it the other way. */
    public BranchEnd asEndOf(BranchId branch, Decision decision) {
        boolean commits = decision == Decision.COMMIT;
        return switch (kind) {
            case COMMITTED ->
                commits
                        ? BranchEnd.COMMITTED
                        : new BranchEnd(
                                Ended.COMMITTED,
                                branch + " should not have been committed, but another session committed it"
                                        + because());
            case ROLLED_BACK ->
                commits
                        ? new BranchEnd(
                                Ended.ROLLED_BACK,
                                branch
                                        + " should have been committed, but a failover or restore lost it, or"
                                        + " another session rolled it back"
                                        + because())
                        : BranchEnd.ROLLED_BACK;
            case LEFT_TO_AGENT -> BranchEnd.AWAITING_REDO_COPY;
            case PENDING, UNKNOWN -> BranchEnd.unsettled(detail);
        };
    }

    private String because() {
        return detail.isEmpty() ? "" : ": " + detail;
    }

    /** Returns the end of a commit without a vote. */
    public OnePhaseEnd asOnePhaseEnd() {
        return switch (kind) {
            case COMMITTED, LEFT_TO_AGENT -> OnePhaseEnd.COMMITTED;
            case ROLLED_BACK -> OnePhaseEnd.rolledBack(detail);
            case PENDING, UNKNOWN -> OnePhaseEnd.unknown(detail);
        };
    }
}
