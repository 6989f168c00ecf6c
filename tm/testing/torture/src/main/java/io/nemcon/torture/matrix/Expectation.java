package io.nemcon.torture.matrix;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import java.util.EnumSet;
import java.util.Set;

/**
 * The required result of the transaction that a cell is about.
 *
 * @param there final content of its databases
 * @param told outcomes that its app may be told, if it lives
 */
record Expectation(There there, Set<ObservedOutcome> told) {

    /** Effects of the transaction in the databases that it wrote to. */
    enum There {
        ALL,
        NOTHING,
        /** All or nothing, but the same in each database. */
        EITHER
    }

    private static final Set<ObservedOutcome> COMMITTED = EnumSet.of(ObservedOutcome.COMMITTED);
    private static final Set<ObservedOutcome> ROLLED_BACK = EnumSet.of(ObservedOutcome.ROLLED_BACK);
    private static final Set<ObservedOutcome> DEFINITE =
            EnumSet.of(ObservedOutcome.COMMITTED, ObservedOutcome.ROLLED_BACK);
    private static final Set<ObservedOutcome> UNKNOWN = EnumSet.of(ObservedOutcome.UNKNOWN);

    /**
     * Returns the expectation for a transaction's stage at the point, and the action there. An app that is dead is told
     * nothing.
     */
    static Expectation of(Cell cell) {
        Action action = cell.action();
        if (cell.role() == MatrixRole.DECIDER && action == Action.PAUSE) {
            return ofPausedDecider(cell.point());
        }
        if (cell.point() == CrashPoint.CLIENT_BEFORE_JOIN && action == Action.PAUSE) {
            // The session that ends has no part in the transaction yet, and the process can join with its next one.
            return new Expectation(There.EITHER, DEFINITE);
        }
        return switch (TransactionStage.of(cell.point())) {
            // A pause is longer than the lease: the group ends the session and aborts its undecided transactions.
            case WORKING -> new Expectation(There.NOTHING, ROLLED_BACK);
            case BEGINNING, ASKING ->
                action == Action.ERROR // it asks again
                        ? new Expectation(There.ALL, COMMITTED)
                        : new Expectation(There.NOTHING, ROLLED_BACK);
            case VOTING, DECIDED -> new Expectation(There.ALL, COMMITTED);
            case GIVING_UP -> new Expectation(There.NOTHING, ROLLED_BACK);
            // A one-phase commit does not involve the group, so the lease does not matter.
            case CHECKING ->
                action == Action.PAUSE
                        ? new Expectation(There.ALL, COMMITTED)
                        : new Expectation(There.NOTHING, ROLLED_BACK);
            case BEFORE_ONE_PHASE ->
                action == Action.PAUSE
                        ? new Expectation(There.ALL, COMMITTED)
                        : new Expectation(There.NOTHING, UNKNOWN);
            case AFTER_ONE_PHASE -> new Expectation(There.ALL, action == Action.PAUSE ? COMMITTED : UNKNOWN);
            case BESIDE -> new Expectation(There.EITHER, DEFINITE);
        };
    }

    /**
     * The lease does not matter to it, but agents do: for branches that they find prepared after the session's end,
     * they have the decider refuse the commit.
     */
    private static Expectation ofPausedDecider(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_DECIDER_TOLD, CLIENT_DECIDER_TOLD, CLIENT_BEFORE_PREPARE ->
                new Expectation(There.EITHER, DEFINITE);
            case CLIENT_PREPARED, CLIENT_BEFORE_ONE_PHASE, CLIENT_BEFORE_ROLLBACK ->
                new Expectation(There.NOTHING, ROLLED_BACK);
            default -> new Expectation(There.ALL, COMMITTED);
        };
    }

    /** For transactions that only happened to be under way. */
    static Expectation ofAnyOther() {
        return new Expectation(There.EITHER, DEFINITE);
    }

    /**
     * For transactions that a dead app has left: nothing may stay if it died before the decision, and everything has to
     * be there if it died after it.
     */
    static Expectation ofOrphans(Way way) {
        return new Expectation(way == Way.ORPHANS_PREPARED ? There.NOTHING : There.ALL, DEFINITE);
    }
}
