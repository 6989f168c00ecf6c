package io.nemcon.client.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Locks, semaphores and elections of the whole group. Waiting requests are served in their order, and each grant has a
 * fencing token higher than the one before. Thread-safe.
 *
 * <p>Locks are held for as long as this process's session lives. A transaction relies on the locks that the committing
 * thread holds, and is rolled back if one of them was lost.
 *
 * <p>A name has 1 to 200 characters. Names that begin with {@code election/} are reserved for {@link #election}. Up to
 * 64 locks are taken together, 100,000 requests wait for one lock, and 2,000,000 are held or waited for in a group. A
 * transaction has 1,000 locks at most.
 *
 * <pre>{@code
 * DistributedLock lock = nemcon.locks().lock("report/2026-12");
 * lock.lock();
 * try {
 *     ... // no other process of the group is here
 * } finally {
 *     lock.unlock();
 * }
 * }</pre>
 */
public interface Locks {

    /**
     * Returns the exclusive lock of this name. It is reentrant. Nothing is locked yet.
     *
     * @throws IllegalArgumentException if the name is not valid
     */
    DistributedLock lock(String name);

    /**
     * Like {@link #lock(String)}, with a delay: if the holder's process dies, nobody gets the lock for this long. For
     * work that no transaction guards, such as a call to a service that may still be running then.
     *
     * @param note what others are shown of the holder, up to 1,000 characters
     */
    DistributedLock lock(String name, Duration delayAfterDeath, String note);

    /**
     * Takes the exclusive lock of this name if it is free now, for a job that several processes start at about the same
     * time. It is not reentrant. Every commit of the calling thread depends on it until it is closed.
     *
     * @param atLeast the lock stays taken for this long even if it is closed earlier. If the client is closed or the
     *     process dies, the group keeps it for the rest of that time, up to 31 days after the grant; that needs ledger
     *     version 14. After a death nobody gets the lock for this long again, but for an hour at most
     * @param atMost after this time the lock is lost
     * @return null if the lock is taken, or if the group does not answer within 10 seconds
     * @throws LockException if the group refuses the lock, or if there is no session with the group
     */
    default @Nullable TimedLock tryLockFor(String name, Duration atLeast, Duration atMost) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement tryLockFor");
    }

    /**
     * Returns several exclusive locks as one. All are granted at once or none, so that nobody holds one while waiting
     * for another.
     */
    DistributedLock all(String... names);

    /**
     * Returns a lock that readers share and a writer has alone. A reader may take the write lock too; if two readers
     * try, one of them gets a {@link LockException}.
     */
    ReadWriteLock readWriteLock(String name);

    /** Returns the read lock of {@link #readWriteLock}. */
    DistributedLock shared(String name);

    /**
     * Returns the semaphore of this name.
     *
     * @param permits how many there are in the whole group; all who use it at the same time must give the same number
     */
    DistributedSemaphore semaphore(String name, int permits);

    /** Returns the election of this name. */
    Election election(String name);

    /**
     * Adds a listener for caches that have to forget what they read before a lock. It runs on the thread that has just
     * been granted a lock for itself or for its transaction, before the lock call returns. It does not run for a lock
     * that was held already, for permits or for elections. If it throws an exception, the lock is released and the lock
     * call fails. It must not take locks.
     */
    default void addGrantListener(Runnable listener) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement addGrantListener");
    }

    /**
     * Asks the holder to give up the lock soon, by the listener of {@link DistributedLock#onNews}. Completes with
     * whether anybody holds it.
     */
    CompletableFuture<Boolean> askBack(String name);
}
