package io.nemcon.xa.generated;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the application has seen of one transaction.
 *
 * @param errors the exceptions of its work and its ending, in order
 */
record Outcome(Plan plan, Answer answer, Writes tested, Writes other, boolean lostConnection, List<Exception> errors) {

    boolean matches(Set<Integer> testedRows, Set<Integer> otherRows) {
        boolean all = tested.areCommittedIn(testedRows) && other.areCommittedIn(otherRows);
        boolean none = tested.areAbsentFrom(testedRows) && other.areAbsentFrom(otherRows);
        return switch (answer) {
            case COMMITTED -> all;
            case ROLLED_BACK -> none;
            case UNKNOWN, UNDOCUMENTED -> all || none;
            case MIXED -> true;
        };
    }

    /** Without this check, a product that refuses everything or never knows the outcome would pass. */
    boolean hasCause(Setup setup) {
        boolean disturbed = lostConnection || !plan.hasOrdinaryWork(setup);
        return switch (answer) {
            case COMMITTED -> disturbed || errors.isEmpty();
            case ROLLED_BACK ->
                disturbed || plan.ending() == Plan.Ending.VETOED || plan.ending() == Plan.Ending.ROLLBACK;
            case UNKNOWN -> lostConnection;
            case MIXED -> Limits.allowsMixedOutcome(setup, plan, lostConnection);
            case UNDOCUMENTED -> false;
        };
    }

    @Override
    public String toString() {
        return plan + (lostConnection ? ", connection lost" : "") + ", told " + answer
                + errors.stream()
                        .map(error -> "\n      " + Report.describe(error))
                        .collect(Collectors.joining());
    }
}
