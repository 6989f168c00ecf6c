package io.nemcon.client.lock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A {@link Lock} that excludes threads of all processes of the group. It belongs to the thread that locked it. It is
 * reentrant, and has to be unlocked as often as it was locked.
 *
 * <p>Each method that locks may throw a {@link LockException}, whose {@link LockException#kind} says why. A holder can
 * lose the lock: if its process is cut off from the group or pauses for longer than its session lives, or if an
 * operator releases it. {@link #unlock} then throws a {@link LockLostException}; {@link #isValid} tells earlier.
 */
public interface DistributedLock extends Lock {

    /**
     * Waits until the lock is granted, however long that takes, also while the group can't be reached. An interrupt
     * does not end the wait, but costs the place in the queue.
     *
     * @throws LockException if the wait would be a deadlock, if the group refuses the lock, or if there is no session
     *     with the group and none can be opened
     */
    @Override
    void lock();

    /** Like {@link #lock}, but an interrupt ends the wait. */
    @Override
    void lockInterruptibly() throws InterruptedException;

    /**
     * Locks only if the lock is free now. Asks the group, which takes a round trip.
     *
     * @return false if it is taken, or if the group does not answer within 10 seconds
     */
    @Override
    boolean tryLock();

    /**
     * Like {@link #lockInterruptibly}, waiting at most for the given time; with zero or less it locks only if the lock
     * is free now.
     *
     * @return false if it was not granted in time; then nothing is left of the request
     */
    @Override
    boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

    /**
     * Undoes one {@link #lock}. What is unlocked inside a transaction becomes free when the transaction has ended. Does
     * not wait for the group, unless the session may have expired, as after a long pause: then it waits up to two
     * seconds for the group to confirm the session.
     *
     * @throws LockLostException if this was the thread's last hold, and the lock had been lost before, or the
     *     session may have expired and the group did not confirm it
     * @throws IllegalMonitorStateException if the thread does not hold the lock
     */
    @Override
    void unlock();

    /**
     * Not supported: a condition would need all its waiters in one process.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    default Condition newCondition() {
        throw new UnsupportedOperationException("a distributed lock does not support newCondition()");
    }

    /**
     * Returns the fencing token of the calling thread's hold, higher than that of every holder before. A store that
     * remembers the highest token it saw can refuse writes of a holder that is late.
     *
     * @throws IllegalMonitorStateException if the thread does not hold the lock
     */
    long token();

    /**
     * Whether the calling thread certainly holds the lock for at least this long. Computed from this process's clock,
     * with a margin for clocks that run at different speeds; sends nothing.
     */
    boolean isValid(Duration atLeast);

    /** Whether the calling thread holds the lock, as far as this process knows. Sends nothing. */
    boolean isHeldByCurrentThread();

    /**
     * Sets the listeners of the calling thread's hold. They run on a thread of the client and must not block.
     *
     * @param lost called once, when the lock is lost
     * @param askedBack called when somebody asks for the lock by {@link Locks#askBack}
     * @throws IllegalMonitorStateException if the thread does not hold the lock
     */
    void onNews(Runnable lost, Runnable askedBack);
}
