package io.nemcon.xa.generated;

import io.nemcon.xa.spi.Mode;

/** The limits that the manual states. The test makes no other exceptions to its checks. */
final class Limits {
    private Limits() {}

    /** H2 cannot roll back the prepared branch of a closed connection completely. */
    static boolean survivesLostConnections(Setup setup) {
        return setup.product() != Product.H2 || setup.mode() != Mode.TWO_PHASE;
    }

    /** Returns whether Nemcon does not promise a true answer for this plan. */
    static boolean excludes(Setup setup, Plan plan) {
        return hidesCommit(setup, plan) || hidesRollback(setup, plan);
    }

    /** Local mode may miss a procedure's commit if the server rolls the transaction back afterwards. */
    private static boolean hidesCommit(Setup setup, Plan plan) {
        return proceduresCanCommit(setup)
                && plan.hasAny(Step.COMMITTING_PROCEDURE)
                && plan.hasAny(Step.LOCK_TIMEOUT, Step.LOCK_TIMEOUT_IN_BATCH);
    }

    /** After an error whose effect cannot be checked, a transaction in one database has only the driver's guarantee. */
    private static boolean hidesRollback(Setup setup, Plan plan) {
        return plan.ending() == Plan.Ending.ALONE
                && setup.product() == Product.UNKNOWN
                && plan.hasAny(Step.DUPLICATE_KEY, Step.ERROR_IN_SAVEPOINT, Step.FAILING_BATCH);
    }

    /** Local mode reports a heuristic outcome if a procedure has ended the transaction, or can no longer be checked. */
    static boolean allowsMixedOutcome(Setup setup, Plan plan, boolean lostConnection) {
        return proceduresCanCommit(setup)
                && (plan.hasAny(Step.COMMITTING_PROCEDURE, Step.DISCARDING_PROCEDURE)
                        || (lostConnection && plan.hasAny(Step.PROCEDURE)));
    }

    private static boolean proceduresCanCommit(Setup setup) {
        return setup.mode() == Mode.LOCAL && setup.product().isInnoDb();
    }
}
