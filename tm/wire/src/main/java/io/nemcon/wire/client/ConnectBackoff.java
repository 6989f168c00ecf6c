package io.nemcon.wire.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the pauses between attempts to connect. They double from the shortest to the longest, and each is shortened
 * by up to a half at random. One thread only.
 */
final class ConnectBackoff {

    private final long minNanos;
    private final long maxNanos;
    private long nextNanos;

    ConnectBackoff(Duration min, Duration max) {
        this.minNanos = min.toNanos();
        this.maxNanos = max.toNanos();
        this.nextNanos = minNanos;
    }

    long nextNanos() {
        long pause = nextNanos;
        nextNanos = Math.min(maxNanos, 2 * pause);
        return jitter(pause);
    }

    /** The longest pause, for use after a refusal, which rarely fixes itself quickly. */
    long longestNanos() {
        nextNanos = maxNanos;
        return jitter(maxNanos);
    }

    void reset() {
        nextNanos = minNanos;
    }

    private static long jitter(long pause) {
        return pause - ThreadLocalRandom.current().nextLong(pause / 2 + 1);
    }
}
