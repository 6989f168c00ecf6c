package io.nemcon.client.transaction;

import io.nemcon.client.internal.Overlap;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Runs the branch calls of one phase in parallel. The caller's thread runs the calls that are expected to return at
 * once, and one other. The rest go to a bounded pool, or stay with the caller if no thread is free. Pipelined calls
 * need no other thread, as long as the databases respond quickly. Thread-safe.
 */
public final class PhaseExecutor implements AutoCloseable {

    /** The kinds of branch call, whose durations are tracked separately. CHECK is the read-only check. */
    public enum Phase {
        CHECK,
        PREPARE,
        COMMIT,
        ROLLBACK
    }

    /**
     * The longest duration of a phase that counts as fast, and the time for which later phases are then pipelined. For
     * slower phases extra threads cost little, and with a thread each no database waits for a hanging one or is
     * measured as equally slow.
     */
    public static final long FAST_PHASE_MAX_NANOS = 100_000_000;

    private final Host host;
    private final Host.Workforce pool;
    private final CallDurations durations;

    /** The running phases that have calls queued on the caller's thread. */
    private final Queue<PhaseRun<?>> runsWithQueuedCalls = new ConcurrentLinkedQueue<>();

    /** For each phase, the time until which it is expected to be fast, by the host's clock. */
    private final AtomicLongArray expectedFastUntilNanos = new AtomicLongArray(Phase.values().length);

    PhaseExecutor(Host host, String name, int threadsMax) {
        this.host = host;
        this.durations = new CallDurations(host::nanoTime);
        // No queue: a task starts at once or is refused.
        this.pool = host.workforce("nemcon-branch-" + name, threadsMax, 0);
        for (Phase phase : Phase.values()) {
            expectedFastUntilNanos.set(phase.ordinal(), host.nanoTime());
        }
    }

    /**
     * Runs the calls and returns their results in the same order. The calls must not throw. An interrupt does not end
     * the wait, but the flag is preserved.
     */
    <T> List<T> runAll(Phase phase, List<Supplier<T>> calls) {
        return calls.size() < 2
                ? calls.stream().map(Supplier::get).toList()
                : runInParallel(phase, calls, index -> false);
    }

    /**
     * Like {@link #runAll}, but learns which resources respond within microseconds, and calls those on the caller's
     * thread.
     */
    public <T> List<T> runAllWithFastCallsInline(
            Phase phase, List<Supplier<T>> calls, IntFunction<ResourceName> resourceOfCall) {
        List<CallDurations.History> histories = new ArrayList<>(calls.size());
        List<Supplier<T>> measured = new ArrayList<>(calls.size());
        for (Supplier<T> call : calls) {
            CallDurations.History history = durations.historyOf(resourceOfCall.apply(measured.size()), phase);
            histories.add(history);
            measured.add(() -> history.measure(call));
        }
        return runInParallel(phase, measured, index -> histories.get(index).isInstant());
    }

    /**
     * Like {@link #runAll}, but pipelines calls that support {@link Overlap} on one thread, as long as the phase has
     * recently been fast.
     */
    public <T> List<T> runAllPipelined(Phase phase, List<Supplier<T>> calls) {
        long startNanos = host.nanoTime();
        boolean quick = expectedFastUntilNanos.get(phase.ordinal()) - startNanos > 0;
        List<T> results = quick ? Overlap.all(calls) : runAll(phase, calls);
        long endNanos = host.nanoTime();
        boolean wasQuick = endNanos - startNanos <= FAST_PHASE_MAX_NANOS;
        expectedFastUntilNanos.set(phase.ordinal(), wasQuick ? endNanos + FAST_PHASE_MAX_NANOS : endNanos);
        return results;
    }

    /** Runs the task on a pool thread. Returns false if no thread is free and none can be started. */
    public boolean tryRun(Runnable task) {
        try {
            return pool.execute(task);
        } catch (OutOfMemoryError noThread) { // The JVM throws this at the system's thread limit.
            return false;
        }
    }

    private <T> List<T> runInParallel(Phase phase, List<Supplier<T>> calls, IntPredicate isInstant) {
        PhaseRun<T> run = new PhaseRun<>(calls, this::tryRun);
        boolean queued = run.start(isInstant) > 1 && runsWithQueuedCalls.add(run);
        try {
            run.runQueued();
        } finally {
            if (queued) {
                runsWithQueuedCalls.remove(run);
            }
            host.awaitDone(run.onCallerFinished()); // Also after an exception, so that no call outlives the phase.
        }
        return run.results(phase);
    }

    /** Moves queued calls to pool threads, because the call ahead of them may hang. Called by a timer. */
    public void moveQueuedCallsToPool() {
        runsWithQueuedCalls.forEach(PhaseRun::moveQueuedCallsToPool);
    }

    @Override
    public void close() {
        pool.close();
    }
}
