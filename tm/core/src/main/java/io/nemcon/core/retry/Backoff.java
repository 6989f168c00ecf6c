package io.nemcon.core.retry;

import java.util.function.LongSupplier;

/**
 * Computes the pauses between attempts. They double from the first to the longest, and each is shortened by up to a half
 * at random. Used by one thread at a time.
 */
public final class Backoff {

    private final LongSupplier random;
    private final long firstMs;
    private final long longestMs;
    private long nextMs;

    public Backoff(LongSupplier random, long firstMs, long longestMs) {
        this.random = random;
        this.firstMs = firstMs;
        this.longestMs = longestMs;
        this.nextMs = firstMs;
    }

    public long nextMillis() {
        long full = nextMs;
        nextMs = Math.min(longestMs, full * 2);
        long half = full / 2;
        return full - half + Math.floorMod(random.getAsLong(), half + 1);
    }

    /** Skips to the longest pause, for use after a refusal, which rarely ends soon. */
    public long longestMillis() {
        nextMs = longestMs;
        return nextMillis();
    }

    /** Begins again with the first pause. */
    public void reset() {
        nextMs = firstMs;
    }
}
