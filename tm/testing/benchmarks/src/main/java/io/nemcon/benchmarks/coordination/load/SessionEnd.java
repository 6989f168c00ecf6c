package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.LockSession;
import io.nemcon.benchmarks.coordination.NamedLock;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.fixtures.process.ChildProcess;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Measures how long others wait for a lock whose holder's session ended without a release. Used by one thread. */
final class SessionEnd implements AutoCloseable {

    private static final String LOCK = "left";

    /** Time after which a waiter is taken to stand in the queue: it can't be asked whether it does. */
    private static final int QUEUED_MS = 200;

    /** Enough for most to stand there, when nothing is measured. */
    private static final int QUEUED_WARMING_UP_MS = 20;

    /** Nothing before has taken the way that a session ends, so what runs on a JVM has not compiled it. */
    private static final int WARM_UP_SECONDS_MAX = 15;

    private final CoordinationPlan plan;
    private final LockSession session;
    private final NamedLock wanted;
    private final ExecutorService waiter = Executors.newSingleThreadExecutor();

    private SessionEnd(CoordinationPlan plan, LockSession session) throws Exception {
        this.plan = plan;
        this.session = session;
        this.wanted = session.lock(LOCK);
    }

    /** Opens the session of who waits. */
    static SessionEnd open(CoordinationPlan plan) throws Exception {
        return new SessionEnd(plan, plan.openLocks());
    }

    private interface Ending {
        void end() throws Exception;
    }

    /** The holder closes its session. */
    LoadFigures byClosing() throws Exception {
        closeFor(Math.min(plan.options().warmupSeconds(), WARM_UP_SECONDS_MAX), QUEUED_WARMING_UP_MS, new Latencies());
        Latencies latencies = new Latencies();
        closeFor(plan.options().seconds(), QUEUED_MS, latencies);
        return latencies.oneAfterTheOther("lock-session-closed");
    }

    private void closeFor(int seconds, int queuedMs, Latencies latencies) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        do {
            LockSession holder = plan.openLocks();
            holder.lock(LOCK).acquire();
            latencies.add(untilGranted(holder::close, queuedMs));
        } while (System.nanoTime() < deadline);
    }

    /** The holder's process gets a SIGKILL. */
    LoadFigures byKilling() throws Exception {
        Latencies latencies = new Latencies();
        for (int i = 1; i <= plan.sizes().kills(); i++) {
            try (ChildProcess holder = HolderMain.start(plan, LOCK)) {
                latencies.add(untilGranted(holder::kill, QUEUED_MS));
            }
        }
        return latencies.oneAfterTheOther("lock-holder-killed");
    }

    private long untilGranted(Ending ending, int queuedMs) throws Exception {
        Future<Long> granted = waiter.submit(() -> {
            wanted.acquire();
            long now = System.nanoTime();
            wanted.release();
            return now;
        });
        TimeUnit.MILLISECONDS.sleep(queuedMs);
        if (granted.isDone()) {
            throw new IllegalStateException("the lock was granted to one while another one held it");
        }
        long ended = System.nanoTime();
        ending.end();
        return granted.get() - ended;
    }

    @Override
    public void close() throws Exception {
        waiter.shutdownNow();
        session.close();
    }
}
