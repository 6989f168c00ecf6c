package io.nemcon.client.branch;

import io.nemcon.core.commit.Ended;

/**
 * The result of a branch's phase two or rollback.
 *
 * @param ended the result, as verified in the database
 * @param why a message with details; empty for an ordinary COMMITTED or ROLLED_BACK
 * @param awaitsRedoCopy whether the branch is known to be committed, and is UNSETTLED only because a recovery agent has
 *     yet to copy its changes to the redo log
 */
public record BranchEnd(Ended ended, String why, boolean awaitsRedoCopy) {

    public static final BranchEnd COMMITTED = new BranchEnd(Ended.COMMITTED, "");
    public static final BranchEnd ROLLED_BACK = new BranchEnd(Ended.ROLLED_BACK, "");

    /** The branch is committed, but only the recovery agent that keeps the redo log may report it as finished. */
    public static final BranchEnd AWAITING_REDO_COPY = new BranchEnd(Ended.UNSETTLED, "", true);

    /** Creates the result of a branch that does not wait for a redo log. */
    public BranchEnd(Ended ended, String why) {
        this(ended, why, false);
    }

    public static BranchEnd unsettled(String why) {
        return new BranchEnd(Ended.UNSETTLED, why);
    }
}
