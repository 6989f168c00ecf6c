package io.nemcon.simulation.machine;

import java.util.concurrent.locks.LockSupport;

/** The permission for a real thread to run. Of all threads of a simulation only one has its baton; the others sleep. */
final class Baton {

    /** Number of checks before the thread is put to sleep, since a step is often shorter than a wake-up. */
    private static final int SPINS = 20;

    private final Thread thread;
    private final int spins;
    private volatile boolean given;

    /**
     * @param thread runs when the baton is given
     * @param givenMeanwhile whether another thread may give it while this one checks; not if one thread carries them
     *     all
     */
    Baton(Thread thread, boolean givenMeanwhile) {
        this.thread = thread;
        this.spins = givenMeanwhile ? SPINS : 0;
    }

    void give() {
        given = true;
        LockSupport.unpark(thread);
    }

    /**
     * Called by its thread: sleeps until the baton is given, or the time is over; 0 is no limit. Returns whether it was
     * given.
     */
    boolean await(long timeoutNanos) {
        for (int i = 0; i < spins && !given; i++) {
            Thread.onSpinWait();
        }
        long sinceNanos = System.nanoTime();
        while (!given) {
            if (timeoutNanos == 0) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, timeoutNanos);
                if (System.nanoTime() - sinceNanos > timeoutNanos) {
                    break;
                }
            }
        }
        boolean was = given;
        given = false;
        return was;
    }
}
