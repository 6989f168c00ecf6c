package io.nemcon.xa.generated;

import io.nemcon.client.jta.OutcomeUnknownException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;

/** What {@code commit()} or {@code rollback()} has told the caller. */
enum Answer {
    COMMITTED,
    ROLLED_BACK,
    UNKNOWN,
    MIXED,
    /** An exception that the manual does not list for these calls. */
    UNDOCUMENTED;

    static Answer of(Exception thrown) {
        if (thrown instanceof RollbackException || thrown instanceof HeuristicRollbackException) {
            return ROLLED_BACK;
        }
        if (thrown instanceof HeuristicMixedException || thrown.getCause() instanceof HeuristicMixedException) {
            return MIXED;
        }
        return thrown instanceof OutcomeUnknownException ? UNKNOWN : UNDOCUMENTED;
    }
}
