package io.nemcon.client.lock;

import jakarta.transaction.UserTransaction;
import java.time.Duration;

/**
 * A {@link UserTransaction} that takes locks. They are held until each branch has ended as decided, in every database,
 * so the next holder reads what this transaction wrote. If one of them is lost before, {@code commit()} rolls back with
 * reason LOCK_LOST.
 *
 * <p>The transaction also relies on each {@link DistributedLock} that the committing thread holds.
 *
 * <p>A process that has joined another one's transaction can take locks for it too. Only one process of a transaction
 * may take a lock, unless all take it shared: the others get a {@link LockException} of the kind {@code REFUSED}.
 *
 * <pre>{@code
 * LockingTransaction tx = nemcon.userTransaction();
 * tx.begin();
 * tx.lock("account:42"); // before the first statement
 * ...
 * tx.commit(); // rolls back if the lock was lost
 * }</pre>
 */
public interface LockingTransaction extends UserTransaction {

    /**
     * Locks these names for the thread's transaction, all or none. Waits until the transaction times out. Names that it
     * has locked before are skipped.
     *
     * @throws LockException if they are not granted; the transaction can go on without them
     * @throws IllegalStateException if the thread has no transaction
     */
    void lock(String... names) throws InterruptedException;

    /** Like {@link #lock}, but shared with others that lock these names shared. */
    void lockShared(String... names) throws InterruptedException;

    /**
     * Like {@link #lock}, waiting at most for the given time; with zero it locks only what is free now.
     *
     * @return false if the locks were not free in time
     */
    boolean tryLock(Duration atMost, String... names) throws InterruptedException;

    /**
     * Makes the thread's transaction rely on permits or a leadership too: it is rolled back if they are lost.
     *
     * @throws IllegalArgumentException if they are not of this client
     * @throws IllegalStateException if the thread has no transaction
     */
    void dependOn(Held held);

    /**
     * Runs the guard in every transaction that the calling thread begins from now on, before {@code begin()} returns. For
     * lock libraries, which take the transaction's locks there. If the guard fails, the transaction can only roll back.
     *
     * @return what ends this, on the same thread
     */
    default Runnable guardLaterTransactions(Guard guard) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement guardLaterTransactions");
    }

    /** Makes the calling thread's transaction depend on a lock that the thread holds. */
    @FunctionalInterface
    interface Guard {
        void apply() throws Exception;
    }
}
