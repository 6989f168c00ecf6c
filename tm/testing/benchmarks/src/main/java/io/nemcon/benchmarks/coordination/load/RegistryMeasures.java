package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.BenchInstance;
import io.nemcon.benchmarks.coordination.RegistrySession;
import io.nemcon.benchmarks.load.MeasuringProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs all measures of a registry, one after the other. Used by one thread. */
record RegistryMeasures(CoordinationPlan plan) {

    private static final String LARGE = "large";

    /** Whose instances are held for the measure of memory. */
    private static final int HELD_SERVICES = 100;

    private static final Duration SEEN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    void run() throws Exception {
        try (RegistrySession session = plan.openRegistry()) {
            register(session);
        }
        try (Spread<RegistrySession> sessions = Spread.open(plan::openRegistry)) {
            sessions.run(plan.sizes().instances(), (session, i) -> session.register(BenchInstance.number(LARGE, i)));
            readFromObserver();
        }
        try (Watchers watchers = Watchers.open(plan)) {
            MeasuringProcess.say(watchers.measure());
        }
        if (plan.measuresHeld()) {
            Spread.measureHeld(
                    plan,
                    plan::openRegistry,
                    (session, i) -> session.register(BenchInstance.number("held-" + i % HELD_SERVICES, i)));
        }
    }

    private void register(RegistrySession session) throws Exception {
        AtomicInteger next = new AtomicInteger();
        plan.measuring().withEachNumberOfThreads("registry-register", thread -> () -> {
            BenchInstance instance = BenchInstance.number("small", next.getAndIncrement());
            long began = System.nanoTime();
            session.register(instance);
            long registeredNs = System.nanoTime() - began;
            session.deregister(instance);
            return registeredNs;
        });
    }

    private void readFromObserver() throws Exception {
        try (RegistrySession observer = plan.openRegistryOfObserver()) {
            awaitAll(observer);
            for (int count : plan.options().threads()) {
                plan.measuring().measure("registry-read", Collections.nCopies(count, () -> {
                    long began = System.nanoTime();
                    int found = observer.read(LARGE).size();
                    long readNs = System.nanoTime() - began;
                    if (found != plan.sizes().instances()) {
                        throw new IllegalStateException(found + " instances were read of "
                                + plan.sizes().instances());
                    }
                    return readNs;
                }));
            }
        }
    }

    /** An observer may be behind. */
    private void awaitAll(RegistrySession observer) throws Exception {
        long deadline = System.nanoTime() + SEEN_TIMEOUT.toNanos();
        for (int found = 0;
                found < plan.sizes().instances();
                found = observer.read(LARGE).size()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("the observer knows " + found + " instances of "
                        + plan.sizes().instances() + " after " + SEEN_TIMEOUT.toSeconds() + " s");
            }
            Thread.sleep(LOOK_AGAIN.toMillis());
        }
    }
}
