package io.nemcon.server.raft;

import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** A state machine that remembers every entry, and checks that it is called as the port says. */
final class EntryRecorder implements LogListener {

    /** An entry that this state machine stops at. */
    static final String POISON = "poison";

    private final List<String> entries = new ArrayList<>();
    private final List<LogState> states = new CopyOnWriteArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private volatile Throwable failure;
    private volatile long index;
    private volatile int restored;
    private final AtomicReference<Thread> calling = new AtomicReference<>();

    @Override
    public List<Result> onCommitted(long at, long term, byte[] entry) {
        alone("onCommitted", () -> commit(at, entry));
        return List.of();
    }

    private synchronized void commit(long at, byte[] entry) {
        if (at <= index) {
            complaints.add("entry " + at + " after entry " + index);
        }
        String text = new String(entry, StandardCharsets.UTF_8);
        if (text.equals(POISON)) {
            throw new CorruptStateError("this state machine does not bear poison");
        }
        index = at;
        entries.add(text);
    }

    @Override
    public void onStateChange(LogState state) {
        alone("onStateChange", () -> states.add(state));
    }

    @Override
    public ByteChunks takeSnapshot() {
        List<String> snapshot = new ArrayList<>();
        alone("takeSnapshot", () -> snapshot.addAll(entries()));
        return ByteChunks.of(String.join("\n", snapshot).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restoreSnapshot(long at, long term, ByteChunks snapshot) {
        alone("restoreSnapshot", () -> restore(at, snapshot.toByteArray()));
    }

    private synchronized void restore(long at, byte[] snapshot) {
        String text = new String(snapshot, StandardCharsets.UTF_8);
        entries.clear();
        entries.addAll(text.isEmpty() ? List.of() : List.of(text.split("\n")));
        index = at;
        restored++;
    }

    @Override
    public void onFailure(Throwable cause) {
        alone("onFailure", () -> failure = cause);
    }

    /** The port promises that nothing else is called meanwhile. */
    void alone(String what, Runnable call) {
        Thread other = calling.getAndSet(Thread.currentThread());
        if (other != null && other != Thread.currentThread()) {
            complaints.add(what + " on " + Thread.currentThread() + " while " + other + " was at it");
        }
        try {
            call.run();
        } finally {
            calling.set(other);
        }
    }

    synchronized List<String> entries() {
        return List.copyOf(entries);
    }

    List<LogState> states() {
        return states;
    }

    /** What was not as the port says. */
    List<String> complaints() {
        return complaints;
    }

    Throwable failure() {
        return failure;
    }

    long index() {
        return index;
    }

    int restored() {
        return restored;
    }
}
