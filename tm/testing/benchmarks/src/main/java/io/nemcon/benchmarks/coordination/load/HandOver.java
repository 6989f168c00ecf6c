package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.NamedLock;
import io.nemcon.benchmarks.load.TimedLoop;

/** Measures the time from the release of a lock to its next grant, while several threads want it. Thread-safe. */
final class HandOver {

    private volatile long releasedNs = System.nanoTime();

    /** @param lock the same for all by its name, each thread's own as an object */
    TimedLoop loop(NamedLock lock) {
        return () -> {
            lock.acquire();
            long latencyNs = System.nanoTime() - releasedNs;
            releasedNs = System.nanoTime();
            lock.release();
            return latencyNs;
        };
    }
}
