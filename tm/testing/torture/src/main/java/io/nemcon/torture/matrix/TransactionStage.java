package io.nemcon.torture.matrix;

import io.nemcon.torture.point.CrashPoint;

/** The progress of a transaction when a process passes a crash point for it. */
enum TransactionStage {
    /** The transaction works or prepares; nothing was sent to the group. */
    WORKING,
    /**
     * Before any work the transaction claims a lock or waits for it, registers an instance or watches others; or the
     * group is told, before anything is prepared, which changes others may see early, or which database decides.
     */
    BEGINNING,
    /** Everything is prepared. DECIDE is about to be sent, or the vote of a process that has joined. */
    ASKING,
    /** The decision is in the log. */
    DECIDED,
    /** It is being rolled back. */
    GIVING_UP,
    /** Its read-only branches are being ended, and one branch that has written is left. */
    CHECKING,
    BEFORE_ONE_PHASE,
    AFTER_ONE_PHASE,
    /** The leader needs votes. If it does not get them, it or the next leader asks again. */
    VOTING,
    /** The point belongs to no transaction, or to any step of one. */
    BESIDE;

    static TransactionStage of(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_JOIN,
                    CLIENT_JOINED,
                    CLIENT_BEFORE_INSTANCES_ASKED,
                    CLIENT_BEFORE_BRANCH_OPENED,
                    CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED -> WORKING;
            case CLIENT_BEFORE_LOCK_CLAIMED,
                    CLIENT_LOCK_CLAIMED,
                    CLIENT_BEFORE_CLAIMS_ASKED,
                    CLIENT_BEFORE_ANNOUNCED,
                    CLIENT_ANNOUNCED,
                    CLIENT_BEFORE_DECIDER_TOLD,
                    CLIENT_DECIDER_TOLD,
                    CLIENT_BEFORE_INSTANCE_TOLD,
                    CLIENT_INSTANCE_TOLD,
                    CLIENT_BEFORE_WATCH -> BEGINNING;
            case CLIENT_BEFORE_DECIDE, CLIENT_BEFORE_VOTE -> ASKING;
            case NODE_BEFORE_VOTES_ASKED -> VOTING;
            case NODE_BEFORE_OUTCOME_TOLD,
                    CLIENT_VOTED,
                    CLIENT_BEFORE_JOINED_OUTCOMES_ASKED,
                    CLIENT_DECIDED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED,
                    CLIENT_BEFORE_LATE_COMMIT,
                    CLIENT_LATE_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED,
                    CLIENT_FINISHED_REPORTED,
                    CLIENT_BEFORE_LOCK_RELEASED -> DECIDED;
            case CLIENT_BEFORE_ROLLBACK, CLIENT_ROLLED_BACK -> GIVING_UP;
            case CLIENT_BEFORE_READ_ONLY_END, CLIENT_READ_ONLY_ENDED -> CHECKING;
            case CLIENT_BEFORE_ONE_PHASE -> BEFORE_ONE_PHASE;
            case CLIENT_ONE_PHASE_COMMITTED -> AFTER_ONE_PHASE;
            default -> BESIDE;
        };
    }
}
