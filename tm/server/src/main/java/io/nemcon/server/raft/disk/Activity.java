package io.nemcon.server.raft.disk;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers operations that run one at a time, so that another thread can see that one of them does not end. Thread-safe.
 */
public final class Activity {

    /** Odd while an operation is in progress. */
    private final AtomicLong edges = new AtomicLong();

    public void begin() {
        edges.incrementAndGet();
    }

    public void end() {
        edges.incrementAndGet();
    }

    /** Returns a number that identifies the operation in progress; 0 if there is none. */
    public long current() {
        long now = edges.get();
        return now % 2 == 0 ? 0 : now;
    }
}
