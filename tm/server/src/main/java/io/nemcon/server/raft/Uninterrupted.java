package io.nemcon.server.raft;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Waits that an interrupt does not end. The thread's interrupt flag is set again afterwards. For closing, and for
 * Raft's own threads.
 */
final class Uninterrupted {

    private Uninterrupted() {}

    /** A call that waits. */
    interface Wait {
        void await() throws InterruptedException;
    }

    static void join(Thread thread) {
        await(thread::join);
    }

    static void await(CountDownLatch latch) {
        await((Wait) latch::await);
    }

    /** Waits for the thread to end, but no longer than the timeout. Returns whether it has ended. */
    static boolean join(Thread thread, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        await(() -> TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime()));
        return !thread.isAlive();
    }

    /** Repeats the wait until it ends without an interrupt. */
    static void await(Wait wait) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    wait.await();
                    return;
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
