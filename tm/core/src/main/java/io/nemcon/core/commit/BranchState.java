package io.nemcon.core.commit;

import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;

/** State of one branch while its transaction ends. */
final class BranchState {

    /** Progress of the branch. */
    enum State {
        OPEN,
        READ_ONLY,
        PREPARED,
        UNANSWERED,
        ENDED,
        UNSETTLED,
        MIXED,
        AGAINST_DECISION
    }

    final Participant participant;
    State state = State.OPEN;
    Witness witness;

    /** Prepare was answered with YES, or not at all. */
    boolean wasPrepared;

    /** A step was handed out for the branch, and its answer is awaited. */
    boolean asked;

    /** Words for an end against the decision; empty if there was none. */
    String against = "";

    /** The group was told, before the prepare, that others see the branch's work before the decision. */
    boolean announced;

    /** Names a statement that the database committed by itself before the branch's end; empty if there was none. */
    String partCommitted = "";

    BranchState(Participant participant) {
        this.participant = participant;
        this.witness = participant.visibleOncePrepared() ? Witness.UNDO : Witness.NONE;
    }

    /** Returns the branch as a DECIDE names it. */
    DecidedBranch named() {
        return new DecidedBranch(participant.resource(), participant.number(), witness);
    }

    /** Takes the answer to phase two, or to a rollback. */
    void ended(Ended how, Decision decision, String description) {
        if (how.is(decision)) {
            state = State.ENDED;
        } else if (how == Ended.UNSETTLED) {
            // a branch that was never prepared dies with its connection, whatever the answer
            state = wasPrepared ? State.UNSETTLED : State.ENDED;
        } else {
            state = how == Ended.MIXED ? State.MIXED : State.AGAINST_DECISION;
            against = description;
        }
    }

    boolean mayBePrepared() {
        return switch (state) {
            case PREPARED, UNANSWERED, UNSETTLED -> true;
            case OPEN, READ_ONLY, ENDED, MIXED, AGAINST_DECISION -> false;
        };
    }

    /** Whether nothing is left to be done: the branch ended as decided, or only read. */
    boolean isOver() {
        return state == State.ENDED || state == State.READ_ONLY;
    }

    /**
     * Whether a DECIDE has to name the branch: an agent finishes it, or finds it ended against the decision and opens
     * an incident.
     */
    boolean isTheAgentsToo() {
        boolean heuristic = state == State.AGAINST_DECISION || state == State.MIXED;
        return mayBePrepared() || heuristic && wasPrepared;
    }
}
