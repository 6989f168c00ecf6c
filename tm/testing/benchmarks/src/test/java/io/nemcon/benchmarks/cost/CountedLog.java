package io.nemcon.benchmarks.cost;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A log whose entries are counted. Each is forced to disk, by itself where one transaction follows the other.
 * Thread-safe.
 */
record CountedLog(ReplicatedLog log, AtomicLong entries) implements ReplicatedLog {

    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        entries.incrementAndGet();
        log.propose(entry, expectedTerm, callback);
    }

    @Override
    public void start(LogListener listener) throws LogException {
        log.start(listener);
    }

    @Override
    public void readIndex(ReadCallback callback) {
        log.readIndex(callback);
    }

    @Override
    public boolean execute(Runnable action) {
        return log.execute(action);
    }

    @Override
    public LogState state() {
        return log.state();
    }

    @Override
    public @Nullable Map<String, Integer> versionsOfOthers() {
        return log.versionsOfOthers();
    }

    @Override
    public void snapshot() {
        log.snapshot();
    }

    @Override
    public void close() {
        log.close();
    }
}
