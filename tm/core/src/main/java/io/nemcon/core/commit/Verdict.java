package io.nemcon.core.commit;

import io.nemcon.core.commit.BranchState.State;
import io.nemcon.core.protocol.Reason;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The answer that the application gets at the end of one transaction, once, with the cause of a failure: the first
 * cause counts. Not thread-safe.
 */
final class Verdict {

    private final BranchStates branches;
    private Reason reason = Reason.NONE;
    private String why = "";
    private @Nullable String timeUp;
    private boolean told;

    Verdict(BranchStates branches) {
        this.branches = branches;
    }

    /** Returns the cause of the failure; NONE while nothing has failed. */
    Reason reason() {
        return reason;
    }

    String why() {
        return why;
    }

    boolean hasFailed() {
        return reason != Reason.NONE;
    }

    boolean isTimeUp() {
        return timeUp != null;
    }

    /** Says that the deadline has passed: a branch that fails from now on fails because of the timeout. */
    void timeUp(String description) {
        timeUp = description;
    }

    /** Notes that a branch did not agree. */
    void noteNo(Reason cause, String description) {
        if (timeUp == null) {
            noteFailure(cause, description);
        } else {
            noteFailure(Reason.TIMEOUT, timeUp + ": " + description);
        }
    }

    void noteFailure(Reason cause, String description) {
        if (reason == Reason.NONE) {
            reason = cause;
            why = description;
        }
    }

    /** Notes that a database refused to decide, because the transaction had lost a lock. */
    void noteLockLost() {
        if (reason == Reason.VOTED_NO) {
            reason = Reason.LOCK_LOST;
        }
    }

    /** Returns the answer for a rollback, or for what it came to if a branch ended otherwise. */
    Told rolledBack() {
        return seen(new Told(Told.Kind.ROLLED_BACK, reason, why));
    }

    /**
     * Returns what the application is answered, which differs if a branch did not end as decided.
     *
     * @param asDecided COMMITTED or ROLLED_BACK: the answer if every branch ended as decided
     */
    Told seen(Told asDecided) {
        boolean committed = asDecided.kind() == Told.Kind.COMMITTED;
        int against = branches.count(State.AGAINST_DECISION);
        if (against + branches.count(State.MIXED) == 0) {
            return committed ? asDecided : unlessInPartCommitted(asDecided);
        }
        String message =
                " ended contrary to the transaction's outcome " + asDecided.kind() + all(branch -> branch.against);
        if (against + branches.count(State.READ_ONLY) == branches.size()) {
            return new Told(
                    committed ? Told.Kind.HEURISTIC_ROLLBACK : Told.Kind.HEURISTIC_COMMIT,
                    asDecided.reason(),
                    "every branch" + message);
        }
        return new Told(Told.Kind.MIXED, asDecided.reason(), "a branch" + message);
    }

    private Told unlessInPartCommitted(Told rolledBack) {
        String parts = all(branch -> branch.partCommitted);
        if (parts.isEmpty()) {
            return rolledBack;
        }
        String cause =
                parts.contains(rolledBack.why()) ? "" : " (" + rolledBack.why() + ")"; // usually that very statement
        return new Told(
                Told.Kind.MIXED,
                rolledBack.reason(),
                "it was rolled back" + cause + ", except for work that a statement had already committed"
                        + " implicitly" + parts);
    }

    /** Joins the words of all branches after a colon; empty if there are none. */
    private String all(Function<BranchState, String> words) {
        StringBuilder all = new StringBuilder();
        for (BranchState branch : branches.all()) {
            String ofOne = words.apply(branch);
            if (!ofOne.isEmpty()) {
                all.append(all.isEmpty() ? ": " : "; ").append(ofOne);
            }
        }
        return all.toString();
    }

    void tell(List<Step> steps, Told verdict) {
        if (!told) {
            told = true;
            steps.add(new Step.Tell(verdict));
        }
    }
}
