package io.nemcon.client.transaction;

import io.nemcon.client.transaction.PhaseExecutor.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One execution of a phase's branch calls. Each call runs exactly once, on the caller's thread or on a pool thread. */
final class PhaseRun<T> {

    private final List<Supplier<T>> calls;
    private final Predicate<Runnable> pool;
    private final AtomicReferenceArray<@Nullable T> results;

    /** The indexes of the calls that no thread has taken yet. */
    private final Queue<Integer> queuedCalls = new ConcurrentLinkedQueue<>();

    /** The number of threads that are running calls, including the caller's. */
    private final AtomicInteger activeThreadCount = new AtomicInteger(1);

    private final CompletableFuture<Void> allCallsDone = new CompletableFuture<>();

    /**
     * Creates the run without starting any call.
     *
     * @param pool starts a task at once, or returns false
     */
    PhaseRun(List<Supplier<T>> calls, Predicate<Runnable> pool) {
        this.calls = calls;
        this.pool = pool;
        this.results = new AtomicReferenceArray<>(calls.size());
    }

    /**
     * Submits all slow calls but the first to the pool, and queues the others for the caller, the instant ones first.
     * Returns the number of queued calls.
     */
    int start(IntPredicate isInstant) {
        List<Integer> slow = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            int index = i;
            if (isInstant.test(index)) {
                queuedCalls.add(index);
            } else if (slow.isEmpty() || !trySubmitToPool(() -> runCall(index))) {
                slow.add(index);
            }
        }
        queuedCalls.addAll(slow);
        return queuedCalls.size();
    }

    void runQueued() {
        for (Integer index = queuedCalls.poll(); index != null; index = queuedCalls.poll()) {
            runCall(index);
        }
    }

    /** Starts a thread for each queued call, as far as the pool has any. May be called by any thread. */
    void moveQueuedCallsToPool() {
        for (int remaining = queuedCalls.size(); remaining > 0; remaining--) {
            trySubmitToPool(this::runQueued);
        }
    }

    private void runCall(int index) {
        results.set(index, calls.get(index).get());
    }

    private boolean trySubmitToPool(Runnable task) {
        activeThreadCount.incrementAndGet();
        boolean started = pool.test(() -> {
            try {
                task.run();
            } finally {
                onThreadFinished();
            }
        });
        if (!started) {
            onThreadFinished();
        }
        return started;
    }

    private void onThreadFinished() {
        if (activeThreadCount.decrementAndGet() == 0) {
            allCallsDone.complete(null);
        }
    }

    /** Notes that the caller's thread runs no more calls. The returned future completes when no call is running. */
    CompletableFuture<Void> onCallerFinished() {
        queuedCalls.clear();
        onThreadFinished();
        return allCallsDone;
    }

    List<T> results(Phase phase) {
        List<T> complete = new ArrayList<>(calls.size());
        for (int i = 0; i < calls.size(); i++) {
            T result = results.get(i);
            if (result == null) {
                throw new IllegalStateException("internal error: a call of phase " + phase + " ended without a result");
            }
            complete.add(result);
        }
        return complete;
    }
}
