package io.nemcon.client.lock;

/**
 * An exclusive lock that is held for a minimum and a maximum time, see {@link Locks#tryLockFor}. Until it is closed,
 * every commit of the thread that took it depends on it.
 */
public interface TimedLock extends Held, AutoCloseable {

    /**
     * Ends the thread's hold. The lock becomes free when its minimum time is over and the thread's open transaction has
     * ended. Further calls have no effect.
     *
     * @throws IllegalMonitorStateException if another thread has taken the lock
     */
    @Override
    void close();
}
