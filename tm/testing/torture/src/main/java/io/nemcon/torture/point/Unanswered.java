package io.nemcon.torture.point;

import java.time.Duration;

/** Counts the transactions of this process whose outcome nobody has been told yet. Thread-safe. */
final class Unanswered {

    private static final Object LOCK = new Object();

    private static int count;

    private Unanswered() {}

    static void begun() {
        synchronized (LOCK) {
            count++;
        }
    }

    static void told() {
        synchronized (LOCK) {
            count--;
            LOCK.notifyAll();
        }
    }

    /** Returns false if there still are some after this time, or if the thread is interrupted. */
    static boolean awaitNone(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (LOCK) {
            while (count > 0) {
                long leftMs = (deadline - System.nanoTime()) / 1_000_000;
                if (leftMs <= 0) {
                    return false;
                }
                try {
                    LOCK.wait(leftMs);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    return false;
                }
            }
            return true;
        }
    }
}
