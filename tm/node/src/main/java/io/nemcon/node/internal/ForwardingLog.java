package io.nemcon.node.internal;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Forwards every call to another log. Implementations override what they change. */
public interface ForwardingLog extends ReplicatedLog {

    /** Returns the log that gets the calls. */
    ReplicatedLog log();

    @Override
    default void start(LogListener listener) throws LogException {
        log().start(listener);
    }

    @Override
    default void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        log().propose(entry, expectedTerm, callback);
    }

    @Override
    default <T> T awaited(Supplier<T> proposing) {
        return log().awaited(proposing);
    }

    @Override
    default void readIndex(ReadCallback callback) {
        log().readIndex(callback);
    }

    @Override
    default boolean execute(Runnable action) {
        return log().execute(action);
    }

    @Override
    default LogState state() {
        return log().state();
    }

    @Override
    default @Nullable Map<String, Integer> versionsOfOthers() {
        return log().versionsOfOthers();
    }

    @Override
    default void snapshot() {
        log().snapshot();
    }

    @Override
    default void close() {
        log().close();
    }
}
