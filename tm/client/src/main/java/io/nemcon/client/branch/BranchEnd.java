package io.nemcon.client.branch;

import io.nemcon.core.commit.Ended;

/**
 * Result of phase two of a branch.
 *
 * @param ended the known result, verified in the database
 * @param why details as text, for all but a plain COMMITTED or ROLLED_BACK
 */
public record BranchEnd(Ended ended, String why) {

    /** The result, as adapters of the first release name it. New ones use {@link Ended}. */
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

    /** For adapters of the first release. */
    public BranchEnd(Kind kind, String why) {
        this(kind.ended, why);
    }

    public static BranchEnd unsettled(String why) {
        return new BranchEnd(Ended.UNSETTLED, why);
    }

    /** For adapters of the first release; others ask {@link #ended}. */
    public Kind kind() {
        return ended == Ended.HEURISTIC_ROLLBACK ? Kind.ROLLED_BACK : Kind.valueOf(ended.name());
    }
}
