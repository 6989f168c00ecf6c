package io.nemcon.core.commit;

import io.nemcon.core.protocol.Reason;

/**
 * The answer that the application gets to a commit or rollback.
 *
 * @param why as text, for all but COMMITTED
 */
public record Told(Kind kind, Reason reason, String why) {

    public static final Told COMMITTED = new Told(Kind.COMMITTED, Reason.NONE, "");

    /** The outcome, as far as it is known to the caller. */
    public enum Kind {
        COMMITTED,
        ROLLED_BACK,
        /** The transaction is committed or aborted, or will be: agents find out which. */
        UNKNOWN,
        /** Some branches ended against the decision, or may have. */
        MIXED,
        /**
         * Commit was wanted, and every branch that wrote was rolled back by its own resource (JTA 2.0, heuristic
         * rollback).
         */
        HEURISTIC_ROLLBACK,
        /** Rollback was wanted, and every branch was committed by its own resource (JTA 2.0, heuristic commit). */
        HEURISTIC_COMMIT
    }
}
