package io.nemcon.node;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Holds requests back while no leader is known. If they failed at once, a thousand clients would repeat them again and
 * again, and keep nodes that are merely slow from electing a leader. The wait is short, because another node may know a
 * leader. {@link #await} on any thread, {@link #tick} on the apply thread.
 */
final class Leaderless {

    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int WAITING_MAX = 10_000;

    private record Waiting(long untilNs, CompletableFuture<Void> over) {}

    private final LongSupplier nanoTime;
    private final Queue<Waiting> all = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    /** @param nanoTime the monotonic clock */
    Leaderless(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Completes when a leader is known, or when the caller should ask another node. */
    CompletableFuture<Void> await() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        if (count.incrementAndGet() <= WAITING_MAX) {
            all.add(new Waiting(nanoTime.getAsLong() + TIMEOUT_NS, over));
        } else {
            count.decrementAndGet();
            over.complete(null);
        }
        return over;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    /**
     * Releases requests that have waited long enough, or all of them if a leader is known.
     *
     * @param leaderKnown whether a leader is known that takes requests
     */
    void tick(boolean leaderKnown) {
        long nowNs = nanoTime.getAsLong();
        for (int left = count.get(); left > 0; left--) { // requests that come back meanwhile wait for the next tick
            Waiting first = all.peek();
            if (first == null || !leaderKnown && first.untilNs - nowNs > 0) {
                return;
            }
            all.remove();
            count.decrementAndGet();
            first.over.complete(null);
        }
    }
}
