package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.BenchInstance;
import io.nemcon.benchmarks.coordination.RegistrySession;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.fixtures.process.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures how soon many watchers of a service hear of a new instance. Each has a session of its own, as separate
 * processes would. The next instance is registered once all have heard of the last. Used by one thread.
 */
final class Watchers implements AutoCloseable {

    private static final String SERVICE = "watched";
    private static final Duration SEEN_TIMEOUT = Duration.ofSeconds(30);

    private final CoordinationPlan plan;
    private final RegistrySession registrar;
    private final List<RegistrySession> sessions = Collections.synchronizedList(new ArrayList<>());
    private int registered;
    private volatile @Nullable News events;

    private Watchers(CoordinationPlan plan) throws Exception {
        this.plan = plan;
        this.registrar = plan.openRegistry();
    }

    /** An instance that not everybody knows yet. */
    private record News(BenchInstance instance, long beganNs, Latencies latencies, CountDownLatch missing) {

        void reached(BenchInstance seen) {
            if (seen.equals(instance)) {
                latencies.add(System.nanoTime() - beganNs);
                missing.countDown();
            }
        }
    }

    /** Returns once all of them watch. */
    static Watchers open(CoordinationPlan plan) throws Exception {
        Watchers watchers = new Watchers(plan);
        try {
            Parallel.run(plan.sizes().watchers(), i -> watchers.addOne());
            return watchers;
        } catch (Exception e) {
            watchers.close();
            throw e;
        }
    }

    private void addOne() throws Exception {
        RegistrySession session = plan.openRegistry();
        sessions.add(session);
        session.watch(SERVICE, this::appeared);
    }

    private void appeared(BenchInstance instance) {
        News latest = events;
        if (latest != null) {
            latest.reached(instance);
        }
    }

    LoadFigures measure() throws Exception {
        registerFor(plan.options().warmupSeconds(), new Latencies());
        Latencies latencies = new Latencies();
        return latencies.figures(
                "registry-watch", sessions.size(), registerFor(plan.options().seconds(), latencies));
    }

    /** Returns the time in which somebody did not know yet. */
    private long registerFor(int seconds, Latencies latencies) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        long measuredNs = 0;
        do {
            measuredNs += registerOne(latencies);
        } while (System.nanoTime() < deadline);
        return measuredNs;
    }

    private long registerOne(Latencies latencies) throws Exception {
        BenchInstance instance = BenchInstance.number(SERVICE, registered++);
        CountDownLatch missing = new CountDownLatch(sessions.size());
        long began = System.nanoTime();
        events = new News(instance, began, latencies, missing);
        registrar.register(instance);
        if (!missing.await(SEEN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException(missing.getCount() + " of " + sessions.size()
                    + " watchers did not hear of an instance within " + SEEN_TIMEOUT.toSeconds() + " s");
        }
        return System.nanoTime() - began;
    }

    @Override
    public void close() throws Exception {
        Parallel.run(sessions.size(), i -> sessions.get(i).close());
        registrar.close();
    }
}
