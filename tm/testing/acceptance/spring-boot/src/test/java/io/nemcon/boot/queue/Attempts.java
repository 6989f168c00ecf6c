package io.nemcon.boot.queue;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the attempts in this process. */
final class Attempts {

    private static final AtomicInteger MADE = new AtomicInteger();

    private Attempts() {}

    static int next() {
        return MADE.incrementAndGet();
    }

    static int made() {
        return MADE.get();
    }
}
