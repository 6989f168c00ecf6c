package io.nemcon.client.transaction;

import io.nemcon.core.protocol.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a transaction can only roll back.
 *
 * @param message the reason, worded to follow "because" or a colon
 * @param exception the exception that caused it; null if there was none
 */
public record RollbackCause(
        Reason reason, String message, @Nullable Throwable exception) {

    /** The SQLSTATE for the victim of a deadlock, on which frameworks retry a transaction. */
    static final String DEADLOCK_SQL_STATE = "40001";

    private static final String SELF_DEADLOCK_HINT = "; it spans several services, which do not share their row locks:"
            + " if two of them write the same row, the transaction waits for itself, and more time does not help."
            + " Let only one service, and one instance of it, write that row";

    public static final RollbackCause MARKED_BY_APPLICATION =
            new RollbackCause(Reason.APPLICATION, "it was marked for rollback by the application");

    public RollbackCause(Reason reason, String message) {
        this(reason, message, null);
    }

    /** Returns the cause for the timeout of a transaction that other processes may have joined. */
    public static RollbackCause timeoutAcrossServices(TransactionDeadline deadline) {
        return new RollbackCause(Reason.TIMEOUT, deadline.describe() + SELF_DEADLOCK_HINT);
    }

    /** Returns the message, followed by advice if there is any. */
    public String describe() {
        return message + remedyHint(reason, message);
    }

    /** Returns advice to append to the message; empty if there is none. */
    public static String remedyHint(Reason reason, String message) {
        return reason == Reason.TIMEOUT && !message.contains(SELF_DEADLOCK_HINT)
                ? "; for more time call setTransactionTimeout before begin"
                : "";
    }

    /**
     * Adds an exception that came later to a cause without one. Persistence providers mark a transaction first and then
     * throw the reason, which is what the application should see.
     */
    public RollbackCause withExceptionFrom(RollbackCause later) {
        if (exception != null || later.exception == null) {
            return this;
        }
        return reason == Reason.APPLICATION ? later : new RollbackCause(reason, message, later.exception);
    }
}
