package io.nemcon.torture.matrix;

import io.nemcon.torture.point.CrashPoint;

/** How far a transaction has progressed when it reaches a crash point. */
enum TransactionStage {
    /** The transaction is doing its work or preparing its branches. No decision has been requested. */
    WORKING_OR_PREPARING,
    /**
     * The client makes a preliminary request to the coordinator. Before any work, it requests a lock, or registers or
     * watches a service instance. Before preparing, it registers undo-mode branches or its last resource.
     */
    REGISTERING_WITH_COORDINATOR,
    /** All branches are prepared. The DECIDE request, or the vote of a joined process, is about to be sent. */
    REQUESTING_DECISION,
    /** The decision to commit is durable. */
    DECIDED,
    ROLLING_BACK,
    /** The read-only branches are being ended, which leaves one writing branch for a one-phase commit. */
    ENDING_READ_ONLY_BRANCHES,
    BEFORE_ONE_PHASE,
    AFTER_ONE_PHASE,
    /** The leader requests the votes of joined processes. If they do not arrive, it or the next leader asks again. */
    COLLECTING_VOTES,
    /** The crash point is unrelated to transactions, or can be reached at any stage. */
    UNSPECIFIED;

    static TransactionStage of(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_JOIN,
                    CLIENT_JOINED,
                    CLIENT_BEFORE_INSTANCES_ASKED,
                    CLIENT_BEFORE_BRANCH_OPENED,
                    CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED -> WORKING_OR_PREPARING;
            case CLIENT_BEFORE_LOCK_CLAIMED,
                    CLIENT_LOCK_CLAIMED,
                    CLIENT_BEFORE_CLAIMS_ASKED,
                    CLIENT_BEFORE_ANNOUNCED,
                    CLIENT_ANNOUNCED,
                    CLIENT_BEFORE_DECIDER_TOLD,
                    CLIENT_DECIDER_TOLD,
                    CLIENT_BEFORE_INSTANCE_TOLD,
                    CLIENT_INSTANCE_TOLD,
                    CLIENT_BEFORE_WATCH -> REGISTERING_WITH_COORDINATOR;
            case CLIENT_BEFORE_DECIDE, CLIENT_BEFORE_VOTE -> REQUESTING_DECISION;
            case NODE_BEFORE_VOTES_ASKED -> COLLECTING_VOTES;
            case NODE_BEFORE_OUTCOME_TOLD,
                    CLIENT_BEFORE_JOINED_OUTCOMES_ASKED,
                    CLIENT_DECIDED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED,
                    CLIENT_BEFORE_LATE_COMMIT,
                    CLIENT_LATE_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED,
                    CLIENT_FINISHED_REPORTED,
                    CLIENT_BEFORE_LOCK_RELEASED -> DECIDED;
            case CLIENT_BEFORE_ROLLBACK, CLIENT_ROLLED_BACK -> ROLLING_BACK;
            case CLIENT_BEFORE_READ_ONLY_END, CLIENT_READ_ONLY_ENDED -> ENDING_READ_ONLY_BRANCHES;
            case CLIENT_BEFORE_ONE_PHASE -> BEFORE_ONE_PHASE;
            case CLIENT_ONE_PHASE_COMMITTED -> AFTER_ONE_PHASE;
            default -> UNSPECIFIED;
        };
    }
}
