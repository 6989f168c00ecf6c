package io.nemcon.client.context;

import org.jspecify.annotations.Nullable;

/**
 * A thread's work in a transaction that another process began. The thread that joined has to close it; use
 * {@code try}-with-resources. After that nothing of the transaction is left on the thread.
 */
public interface JoinedScope extends AutoCloseable {

    /** Returns the transaction; null in a scope without one, see {@link Propagation#joinIfPresent}. */
    @Nullable
    TransactionContext context();

    /**
     * Marks the whole transaction for rollback, for instance because the work failed.
     *
     * @throws IllegalStateException if the transaction's end has begun
     */
    void setRollbackOnly();

    /**
     * Like {@link #setRollbackOnly()}, with a reason that the caller's exception shows if it tries to commit.
     *
     * @param call names what has failed
     */
    default void setRollbackOnly(String call, Throwable failure) {
        setRollbackOnly();
    }

    /**
     * Returns the receipt for the reply to the call that this scope serves; null if that has no number. Ask for it when
     * the work is done, because it says what was written and which services were called.
     */
    default @Nullable Receipt receipt() {
        return null;
    }

    /**
     * Takes the transaction off the thread. The work done in it is committed or rolled back with the transaction, not
     * here. Idempotent.
     */
    @Override
    void close();
}
