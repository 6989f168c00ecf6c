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

    /** The result type for adapters written against the first release. New adapters use {@link Ended}. */
    public enum Kind {
        COMMITTED(Ended.COMMITTED),
        ROLLED_BACK(Ended.ROLLED_BACK),
        MIXED(Ended.MIXED),
        UNSETTLED(Ended.UNSETTLED),
        LOST(Ended.LOST);

        private final Ended ended;

        Kind(Ended ended) {
            this.ended = ended;
        }
    }

    public static final BranchEnd COMMITTED = new BranchEnd(Ended.COMMITTED, "");
    public static final BranchEnd ROLLED_BACK = new BranchEnd(Ended.ROLLED_BACK, "");

    /** The branch is committed, but only the recovery agent that keeps the redo log may report it as finished. */
    public static final BranchEnd AWAITING_REDO_COPY = new BranchEnd(Ended.UNSETTLED, "", true);

    /** Creates the result of a branch that does not wait for a redo log. */
    public BranchEnd(Ended ended, String why) {
        this(ended, why, false);
    }

    /** Creates a result from the older {@link Kind}, for compatibility with existing adapters. */
    public BranchEnd(Kind kind, String why) {
        this(kind.ended, why);
    }

    public static BranchEnd unsettled(String why) {
        return new BranchEnd(Ended.UNSETTLED, why);
    }

    /** Returns the result as the older {@link Kind}. New code uses {@link #ended}. */
    public Kind kind() {
        return ended == Ended.HEURISTIC_ROLLBACK ? Kind.ROLLED_BACK : Kind.valueOf(ended.name());
    }
}
