package io.nemcon.client.jta;

import io.nemcon.client.lock.LockException;
import io.nemcon.core.commit.Told;
import org.jspecify.annotations.Nullable;

/**
 * The operations by which {@link NemconTransaction} ends: {@link LocalTerminator} if it began in this process, {@link JoinedCommitDriver}
 * if this process joined it.
 */
interface Terminator {

    /** Commits. Called once, by the thread that {@link Lifecycle} gave the end to. */
    Told commit();

    /**
     * Rolls back. Called once, by the thread that {@link Lifecycle} gave the end to.
     *
     * @param why the reason, unless the transaction was marked before: then the first reason counts
     */
    Told rollback(RollbackCause why);

    /** The transaction has timed out. Called again every second until its end. Never blocks. */
    void timeUp();

    /**
     * Returns the locks that the transaction relies on.
     *
     * @throws LockException if another process began it: only that one locks for it
     */
    TransactionLocks locks();

    /** Whether the end has begun and relies on locks. */
    default boolean reliesOnLocks() {
        return false;
    }

    /**
     * Returns what a synchronization, a driver or this client threw to bring about this end, or null. May be called by
     * any thread.
     */
    @Nullable
    Throwable thrown();
}
