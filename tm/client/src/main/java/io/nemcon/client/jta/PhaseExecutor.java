package io.nemcon.client.jta;

import io.nemcon.client.internal.Overlap;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one phase in parallel. The first call runs on the caller's thread and the others on a bounded pool;
 * those that find no free thread there run on the caller's too. Calls that overlap need no other thread, as long as
 * databases answer quickly. Thread-safe.
 */
final class PhaseExecutor implements AutoCloseable {

    /** The kind of calls. Each has its own duration. */
    enum Phase {
        CHECK,
        PREPARE,
        COMMIT,
        ROLLBACK
    }

    /** Counts the calls that were handed over, and completes with the last one. */
    private static final class HandedOver {

        private final AtomicInteger left;
        private final CompletableFuture<Void> allDone = new CompletableFuture<>();

        HandedOver(int calls) {
            this.left = new AtomicInteger(calls);
        }

        void oneDone() {
            if (left.decrementAndGet() == 0) {
                allDone.complete(null);
            }
        }
    }

    /**
     * Longest phase that is taken for quick, and time for which the next ones are expected to be. Beyond it other
     * threads cost little in comparison, and each database has its own: none waits for one that hangs, or seems as
     * slow.
     */
    static final long QUICK_NANOS = 100_000_000;

    private final Host host;
    private final Host.Workforce pool;

    /** Until when each phase is expected to be quick, by the host's clock. */
    private final AtomicLongArray quickUntilNanos = new AtomicLongArray(Phase.values().length);

    PhaseExecutor(Host host, String name, int threadsMax) {
        this.host = host;
        this.pool = host.workforce("nemcon-branch-" + name, threadsMax, 0); // no queue: starts at once or not at all
        for (Phase phase : Phase.values()) {
            quickUntilNanos.set(phase.ordinal(), host.nanoTime());
        }
    }

    /**
     * Runs the calls and returns their results, in the same order. The calls must not throw. An interrupt is kept for
     * later.
     */
    <T> List<T> all(Phase phase, List<Supplier<T>> calls) {
        return calls.size() < 2 ? calls.stream().map(Supplier::get).toList() : inParallel(phase, calls);
    }

    /** Like {@link #all}, for calls that tell {@link Overlap} when they wait. */
    <T> List<T> overlapping(Phase phase, List<Supplier<T>> calls) {
        long startNanos = host.nanoTime();
        boolean quick = quickUntilNanos.get(phase.ordinal()) - startNanos > 0;
        List<T> results = quick ? Overlap.all(calls) : all(phase, calls);
        long endNanos = host.nanoTime();
        boolean wasQuick = endNanos - startNanos <= QUICK_NANOS;
        quickUntilNanos.set(phase.ordinal(), wasQuick ? endNanos + QUICK_NANOS : endNanos);
        return results;
    }

    /** Runs the task on a pool thread; false if none is free, or can be started. */
    boolean tryRun(Runnable task) {
        try {
            return pool.execute(task);
        } catch (OutOfMemoryError noThread) { // as the JVM says at the system's limit of threads; the pool has no queue
            return false;
        }
    }

    private <T> List<T> inParallel(Phase phase, List<Supplier<T>> calls) {
        List<@Nullable T> results = new ArrayList<>(calls.size());
        calls.forEach(call -> results.add(null));
        HandedOver handedOver = new HandedOver(calls.size() - 1);
        List<Integer> own = new ArrayList<>();
        own.add(0);
        for (int i = 1; i < calls.size(); i++) {
            int index = i;
            boolean begun = tryRun(() -> {
                try {
                    results.set(index, calls.get(index).get());
                } finally {
                    handedOver.oneDone();
                }
            });
            if (!begun) {
                own.add(index);
                handedOver.oneDone();
            }
        }
        try {
            for (int index : own) {
                results.set(index, calls.get(index).get());
            }
        } finally {
            host.awaitDone(handedOver.allDone); // also if a call threw: nothing runs on after that
        }
        List<T> complete = new ArrayList<>(results.size());
        for (T result : results) {
            if (result == null) {
                throw new IllegalStateException("internal error: a call of phase " + phase + " ended without a result");
            }
            complete.add(result);
        }
        return complete;
    }

    @Override
    public void close() {
        pool.close();
    }
}
