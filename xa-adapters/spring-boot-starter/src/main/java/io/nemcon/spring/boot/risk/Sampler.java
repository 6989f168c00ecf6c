package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskPolicy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits the looks at the stacks of other threads, each of which can pause the JVM for a moment. If risks are only
 * reported, the later runs of a task are a sample. Each task has a count of its own, so that a frequent one does not
 * use up the looks of a rare one. Thread-safe.
 */
final class Sampler {
    private static final int UNSAMPLED_LOOKS = 10_000;
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** With more tasks than this, they are all counted anew. */
    private static final int TASKS_MAX = 10_000;

    private static final class Looks {
        private int count;
        private long lastNanos;

        synchronized boolean take() {
            long now = System.nanoTime();
            if (count < UNSAMPLED_LOOKS) {
                count++;
            } else if (now - lastNanos < SAMPLE_INTERVAL_NANOS) {
                return false;
            }
            lastNanos = now;
            return true;
        }
    }

    private final RiskPolicy policy;
    private final Map<String, Looks> byTask = new ConcurrentHashMap<>();

    Sampler(RiskPolicy policy) {
        this.policy = policy;
    }

    boolean mayLook(String task) {
        if (policy == RiskPolicy.REFUSE) {
            return true;
        }
        if (byTask.size() > TASKS_MAX) {
            byTask.clear();
        }
        return byTask.computeIfAbsent(task, first -> new Looks()).take();
    }
}
