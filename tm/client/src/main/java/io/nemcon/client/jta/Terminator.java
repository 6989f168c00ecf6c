package io.nemcon.client.jta;

import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.LockWant;
import java.sql.SQLException;
import java.util.List;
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
     * Cancels its statements and rolls it back, on other threads. Returns false, and does nothing, if its end has begun.
     * Never blocks.
     */
    boolean rollBackSoon(RollbackCause why);

    /** Takes locks for the transaction. Waits at most this long; false if they are not granted. */
    boolean lock(List<LockWant> wants, long nanos) throws InterruptedException;

    /**
     * Makes the transaction rely on a claim of this process.
     *
     * @throws LockException if another process began the transaction
     */
    void dependOn(HeldClaim held);

    /** @throws SQLException if the enlisted branches could not commit under the locks that the transaction depends on */
    default void checkLocksBeforeWork() throws SQLException {}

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
