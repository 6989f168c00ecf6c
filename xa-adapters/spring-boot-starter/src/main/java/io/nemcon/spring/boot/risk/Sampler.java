package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A look at the stack takes some microseconds. If risks are only reported, later looks are a sample. Thread-safe. */
final class Sampler {
    private static final int UNSAMPLED_LOOKS = 10_000;
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final RiskPolicy policy;
    private final AtomicInteger looks = new AtomicInteger();
    private volatile long lastLookNanos;

    Sampler(RiskPolicy policy) {
        this.policy = policy;
    }

    boolean mayLook() {
        if (policy == RiskPolicy.REFUSE) {
            return true;
        }
        if (looks.get() < UNSAMPLED_LOOKS) {
            looks.incrementAndGet();
            lastLookNanos = System.nanoTime();
            return true;
        }
        long now = System.nanoTime();
        if (now - lastLookNanos < SAMPLE_INTERVAL_NANOS) {
            return false;
        }
        lastLookNanos = now;
        return true;
    }
}
