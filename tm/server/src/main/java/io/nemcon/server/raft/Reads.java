package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import io.nemcon.core.text.Durations;
import io.nemcon.node.log.ReplicatedLog.ReadCallback;
import io.nemcon.node.log.local.InPlace;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The ReadIndex calls that have no answer yet. Only the thread that takes a call out answers it, so each is answered
 * once. Thread-safe. Answers are given on the apply thread, refusals on the caller's.
 */
final class Reads {

    private final ApplyThread apply;
    private final int waitingMax;
    private final long timeoutNanos;
    private final Set<Read> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private volatile boolean closed;

    /** The calls that were made so far. */
    private final AtomicLong opened = new AtomicLong();

    /** The number of the first call since JRaft last answered any; 0 if there was none. */
    private final AtomicLong firstUnanswered = new AtomicLong();

    /** @param timeout timeout of a call: a node that is cut off may learn an index and never reach it */
    Reads(ApplyThread apply, int waitingMax, Duration timeout) {
        this.apply = apply;
        this.waitingMax = waitingMax;
        this.timeoutNanos = timeout.toNanos();
    }

    /** Adds a call. Returns null if it was refused; then the callback was told why. */
    @Nullable
    Read open(ReadCallback callback) {
        if (count.incrementAndGet() > waitingMax) {
            count.decrementAndGet();
            callback.failed("limit readsWaitingMax of " + waitingMax + " reached");
            return null;
        }
        Read read = new Read(callback, System.nanoTime());
        waiting.add(read);
        if (closed && takeOut(read)) {
            callback.failed("this node's log has stopped");
            return null;
        }
        firstUnanswered.compareAndSet(0, opened.incrementAndGet());
        return read;
    }

    /** Returns the number of the first call since JRaft last answered any; 0 if there was none. */
    long firstUnanswered() {
        return firstUnanswered.get();
    }

    /** Returns a call that nobody waits for, to find out whether JRaft still answers. */
    Read probe() {
        return new Read(ReadCallback.IGNORED, System.nanoTime());
    }

    /** Fails calls that have waited too long. */
    void expire() {
        long now = System.nanoTime();
        for (Read read : waiting) {
            if (now - read.since > timeoutNanos) {
                apply.submit(() ->
                        fail(read, "no leader confirmed the read within " + Durations.exact(timeoutNanos / 1_000_000)));
            }
        }
    }

    /** Refuses new calls and fails the waiting ones. Apply thread only. */
    void close(String why) {
        closed = true;
        for (Read read : waiting) {
            fail(read, why);
        }
    }

    private void fail(Read read, String why) {
        if (takeOut(read)) {
            read.callback.failed(why);
        }
    }

    private boolean takeOut(Read read) {
        if (waiting.remove(read)) {
            count.decrementAndGet();
            return true;
        }
        return false;
    }

    /**
     * One call. JRaft runs it once it has handed the entries up to the index to the apply thread, so the answer, which
     * is given on that thread, comes after them.
     */
    final class Read extends ReadIndexClosure {

        private static final long WITHOUT_TIMER = -1;

        private final ReadCallback callback;
        private final long since;

        private Read(ReadCallback callback, long since) {
            super(WITHOUT_TIMER);
            this.callback = callback;
            this.since = since;
        }

        @Override
        public void run(Status status, long index, byte[] context) {
            firstUnanswered.set(0);
            apply.submit(() -> {
                if (!status.isOk()) {
                    fail(this, String.valueOf(status.getErrorMsg()));
                } else if (takeOut(this)) {
                    callback.ready();
                }
            });
        }

        @Override
        public ExecutorService getExecutor() {
            return InPlace.EXECUTOR;
        }
    }
}
