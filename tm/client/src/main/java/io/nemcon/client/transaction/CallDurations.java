package io.nemcon.client.transaction;

import io.nemcon.client.transaction.PhaseExecutor.Phase;
import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Learns which resources answer a phase's call faster than another thread could be woken for it. That decides only
 * which thread makes a call, and changes nothing in the protocol. Thread-safe.
 */
public final class CallDurations {

    /**
     * The longest duration of a call that counts as instant: roughly the time to wake another thread and be woken by
     * it.
     */
    private static final long INSTANT_CALL_MAX_NANOS = 50_000;

    /** The number of consecutive instant calls after which the next call is expected to be instant too. */
    public static final int INSTANT_CALLS_REQUIRED = 32;

    /**
     * How many instant calls one slow call cancels out. It does not reset the score, because the thread may only have
     * been descheduled.
     */
    private static final int SLOW_CALL_PENALTY = 16;

    /** The most resources that are measured. Any further resource counts as slow. */
    private static final int RESOURCES_MAX = 10_000;

    private final LongSupplier nanoTime;
    private final Map<ResourceName, List<History>> histories = new ConcurrentHashMap<>();

    CallDurations(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    History historyOf(ResourceName resource, Phase phase) {
        List<History> byPhase = histories.get(resource);
        if (byPhase == null) {
            byPhase = Stream.generate(History::new).limit(Phase.values().length).toList();
            if (histories.size() < RESOURCES_MAX) {
                histories.putIfAbsent(resource, byPhase);
            }
        }
        return byPhase.get(phase.ordinal());
    }

    /** The recent calls of one resource in one phase. */
    final class History {

        /**
         * Rises with instant calls and falls with slow ones. Concurrent updates may be lost, which only delays the
         * classification.
         */
        private volatile int speedScore;

        boolean isInstant() {
            return speedScore >= INSTANT_CALLS_REQUIRED;
        }

        <T> T measure(Supplier<T> call) {
            long startNanos = nanoTime.getAsLong();
            T result = call.get();
            int before = speedScore;
            int after = nanoTime.getAsLong() - startNanos <= INSTANT_CALL_MAX_NANOS
                    ? Math.min(before + 1, 2 * INSTANT_CALLS_REQUIRED)
                    : Math.max(before - SLOW_CALL_PENALTY, 0);
            if (after != before) {
                speedScore = after;
            }
            return result;
        }
    }
}
