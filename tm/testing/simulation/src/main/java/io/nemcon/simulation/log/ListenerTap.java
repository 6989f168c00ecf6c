package io.nemcon.simulation.log;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes every call on to a log, and reports the listener with which that is started. */
record ListenerTap(ReplicatedLog log, Consumer<LogListener> onStart) implements ReplicatedLog {

    @Override
    public void start(LogListener listener) throws LogException {
        onStart.accept(listener);
        log.start(listener);
    }

    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        log.propose(entry, expectedTerm, callback);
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
