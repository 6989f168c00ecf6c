package io.nemcon.client.jta;

import io.nemcon.core.protocol.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a transaction can only roll back.
 *
 * @param why the reason as text, to follow "because" or a colon
 * @param exception what was thrown; null if nothing was
 */
record RollbackCause(Reason reason, String why, @Nullable Throwable exception) {

    /** The SQLSTATE for the victim of a deadlock, on which frameworks retry a transaction. */
    static final String DEADLOCK_STATE = "40001";

    private static final String WAITS_FOR_ITSELF = "; it spans several services, which do not share their row locks:"
            + " if two of them write the same row, the transaction waits for itself, and more time does not help."
            + " Let only one service, and one instance of it, write that row";

    RollbackCause(Reason reason, String why) {
        this(reason, why, null);
    }

    /** The timeout of a transaction that other processes may work in. */
    static RollbackCause timeoutAcrossServices(TransactionDeadline deadline) {
        return new RollbackCause(Reason.TIMEOUT, deadline.describe() + WAITS_FOR_ITSELF);
    }

    /** Returns the reason as text, with what to do about it where that is known. */
    String describe() {
        return why + wayOut(reason, why);
    }

    /** Returns what to do about it, to follow the description; empty if nothing is known. */
    static String wayOut(Reason reason, String why) {
        return reason == Reason.TIMEOUT && !why.contains(WAITS_FOR_ITSELF)
                ? "; for more time call setTransactionTimeout before begin"
                : "";
    }

    /**
     * Adds an exception that came later to a cause without one. Persistence providers mark a transaction first and then
     * throw the reason, which is what the application should see.
     */
    RollbackCause explainedBy(RollbackCause later) {
        if (exception != null || later.exception == null) {
            return this;
        }
        return reason == Reason.APPLICATION ? later : new RollbackCause(reason, why, later.exception);
    }
}
