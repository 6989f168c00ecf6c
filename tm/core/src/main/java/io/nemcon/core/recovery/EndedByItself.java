package io.nemcon.core.recovery;

import io.nemcon.core.protocol.Decision;

/**
 * A branch that its resource had ended by itself, as found when the decision was to be carried out. Not thread-safe.
 */
final class EndedByItself {

    /** Pause before a resource that did not forget the branch is asked again. */
    private static final long FORGET_REPEAT_MS = 60_000;

    private final Listed listed;
    private final Decision decision;
    private final Heuristic how;
    private final String message;
    private long forgetAskedMs = Long.MIN_VALUE;

    EndedByItself(Listed listed, Decision decision, Heuristic how, String message) {
        this.listed = listed;
        this.decision = decision;
        this.how = how;
        this.message = message;
    }

    Listed listed() {
        return listed;
    }

    Decision decision() {
        return decision;
    }

    Heuristic how() {
        return how;
    }

    boolean asDecided() {
        return how.agreesWith(decision);
    }

    String evidence() {
        return "the decision was " + decision + ", but the resource had already completed the branch"
                + " heuristically: " + message;
    }

    /** Whether the resource should be asked now to forget the branch, for the first time or again. */
    boolean isForgetDue(long nowMs) {
        if (forgetAskedMs != Long.MIN_VALUE && nowMs - forgetAskedMs < FORGET_REPEAT_MS) {
            return false;
        }
        forgetAskedMs = nowMs;
        return true;
    }
}
