package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.LockSession;
import io.nemcon.benchmarks.coordination.NamedLock;
import io.nemcon.benchmarks.load.MeasuringProcess;
import io.nemcon.benchmarks.load.TimedLoop;
import java.util.ArrayList;
import java.util.List;

/** Runs all measures of locks, one after the other. Used by one thread. */
record LockMeasures(CoordinationPlan plan) {

    void run() throws Exception {
        freeLocks();
        handOver();
        try (SessionEnd end = SessionEnd.open(plan)) {
            MeasuringProcess.say(end.byClosing());
            MeasuringProcess.say(end.byKilling());
        }
        if (plan.measuresHeld()) {
            Spread.measureHeld(
                    plan,
                    plan::openLocks,
                    (session, i) -> session.lock("held-" + i).acquire());
        }
    }

    private void freeLocks() throws Exception {
        try (LockSession session = plan.openLocks()) {
            plan.measuring().withEachNumberOfThreads("lock-uncontended", thread -> {
                NamedLock lock = session.lock("free-" + thread);
                return () -> {
                    long began = System.nanoTime();
                    lock.acquire();
                    lock.release();
                    return System.nanoTime() - began;
                };
            });
        }
    }

    /** Each waiter has a session of its own, for in earnest each is another process. */
    void handOver() throws Exception {
        List<LockSession> sessions = new ArrayList<>();
        try {
            HandOver handOver = new HandOver();
            List<TimedLoop> loops = new ArrayList<>();
            for (int i = 0; i < plan.sizes().waiters(); i++) {
                LockSession session = plan.openLocks();
                sessions.add(session);
                loops.add(handOver.loop(session.lock("wanted")));
            }
            plan.measuring().measure("lock-handover", loops);
        } finally {
            for (LockSession session : sessions) {
                session.close();
            }
        }
    }
}
