package io.nemcon.xa.generated;

import io.nemcon.xa.spi.Mode;

/** The limits that the manual states. The test makes no other exceptions to its checks. */
final class Limits {
    private Limits() {}

    /** H2 cannot roll back the prepared branch of a closed connection completely. */
    static boolean survivesLostConnections(Setup setup) {
        return setup.product() != Product.H2 || setup.mode() != Mode.TWO_PHASE;
    }

    /** Local mode misses a procedure's commit if the connection is lost or the server rolls back afterwards. */
    static boolean excludes(Setup setup, Plan plan) {
        return proceduresCanCommit(setup)
                && plan.hasAny(Step.COMMITTING_PROCEDURE)
                && (plan.cut().isPresent()
                        || plan.hasAny(Step.KILL_SESSION, Step.LOCK_TIMEOUT, Step.LOCK_TIMEOUT_IN_BATCH));
    }

    /** Local mode reports a heuristic outcome if a procedure has ended the transaction. */
    static boolean allowsMixedOutcome(Setup setup, Plan plan) {
        return proceduresCanCommit(setup) && plan.hasAny(Step.COMMITTING_PROCEDURE, Step.DISCARDING_PROCEDURE);
    }

    private static boolean proceduresCanCommit(Setup setup) {
        return setup.mode() == Mode.LOCAL && setup.product().isInnoDb();
    }
}
