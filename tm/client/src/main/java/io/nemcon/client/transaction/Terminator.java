package io.nemcon.client.transaction;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.LockWant;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commits or rolls back a {@link GlobalTransaction}. The implementation is {@code LocalTerminator} if the transaction
 * began in this process, and {@code JoinedCommitDriver} if this process joined it.
 */
public interface Terminator {

    /** Commits the transaction. Called once, by the thread that {@link Lifecycle} has chosen. */
    Told commit();

    /**
     * Rolls back the transaction. Called once, by the thread that {@link Lifecycle} has chosen.
     *
     * @param cause the reason, unless the transaction was already marked rollback-only for another one
     */
    Told rollback(RollbackCause cause);

    /** Handles the transaction's timeout. Called again every second until the transaction completes. Never blocks. */
    void onTimeout();

    /**
     * Cancels the transaction's statements and rolls it back, on background threads. Returns false and does nothing if
     * its commit or rollback has begun. Never blocks.
     */
    boolean rollBackAsynchronously(RollbackCause cause);

    /** Acquires distributed locks for the transaction. Returns false if they are not granted within the timeout. */
    boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException;

    /**
     * Makes the commit depend on a lock, permit or leadership that this process holds.
     *
     * @throws LockException if another process began the transaction
     */
    void dependOn(HeldClaim held);

    /**
     * Throws {@link SQLException} if the enlisted branches could not commit under the locks that the transaction
     * depends on.
     */
    default void checkLocksBeforeWork() throws SQLException {}

    /**
     * Gives back the connections that hold no write, lock or snapshot, if this process has joined the transaction and
     * the calling thread is the only one in it.
     */
    default void releaseIdleConnections() {}

    /** Returns the join key and the start index that all calls of the transaction carry. Its time left means nothing. */
    TransactionContext callContext();

    /** Whether a commit on the calling thread would depend on a lock, or on another process. */
    default boolean dependsOnOthers() {
        return true;
    }

    /** Whether the commit has begun and depends on distributed locks. */
    default boolean reliesOnLocks() {
        return false;
    }

    /**
     * Returns the exception of a synchronization, a driver or this client that made the transaction fail, or null. May
     * be called by any thread.
     */
    @Nullable
    Throwable failureCause();
}
