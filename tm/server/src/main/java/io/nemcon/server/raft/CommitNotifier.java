package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import io.nemcon.node.log.local.InPlace;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells followers at once that an entry is committed. They learn how far the log is committed from the leader's next
 * message (Raft 5.3). If no entry follows, that is a heartbeat, a third of electionTimeout later, and reads and watches
 * at followers are late by as much. So when entries pause, the leader asks for a read index: for that JRaft sends its
 * voters a heartbeat at once. Observers wait for the regular one. So do voters after an entry that nobody can watch for,
 * such as a plain commit: a read that needs it makes its node ask the leader. Thread-safe.
 */
final class CommitNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(CommitNotifier.class);

    private static final long PAUSE_MS = 1;

    /** If two entries come in a shorter time, more are likely to follow. */
    private static final long CLOSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Pause after such entries. Longer, because the heartbeats of one pause cost as much as an entry. */
    private static final long PAUSE_OF_MANY_MS = 5;

    private final Node node;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;

    /** Index of the newest committed entry that followers are to be told of. Written on the apply thread. */
    private volatile long newest;

    /** When {@link #newest} was committed. Apply thread only. */
    private long newestNs;

    /** Time without a new entry after which followers are told. Written on the apply thread. */
    private volatile long pauseMs = PAUSE_MS;

    /**
     * How many of the next entries were under way when the last watched one was committed. A late voter may acknowledge
     * that one together with them, and they do not tell it of the commit. Apply thread only.
     */
    private int accompanying;

    /** Whether {@link #look} is scheduled. */
    private final AtomicBoolean looking = new AtomicBoolean();

    CommitNotifier(Node node, ScheduledExecutorService timer, LongSupplier nanoTime) {
        this.node = node;
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.newestNs = nanoTime.getAsLong() - CLOSE_NS;
    }

    /**
     * Called on the apply thread when an entry that this node proposed was applied.
     *
     * @param underWay the number of later entries that are proposed already
     */
    void committed(long index, boolean mayBeWatched, int underWay) {
        if (!mayBeWatched && accompanying == 0) {
            return;
        }
        accompanying = mayBeWatched ? underWay : accompanying - 1;
        long nowNs = nanoTime.getAsLong();
        pauseMs = nowNs - newestNs < CLOSE_NS ? PAUSE_OF_MANY_MS : PAUSE_MS;
        newestNs = nowNs;
        newest = index;
        lookSoon(index);
    }

    /**
     * Called when a voter has acknowledged the entries up to this one. A heartbeat commits only what its receiver has
     * acknowledged, so a voter that was later than the majority needs another one.
     */
    void acknowledged(long index) {
        if (index == newest) {
            lookSoon(index);
        }
    }

    private void lookSoon(long index) {
        if (looking.compareAndSet(false, true)) {
            lookLater(index);
        }
    }

    private void lookLater(long seen) {
        try {
            timer.schedule(() -> look(seen), pauseMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closing) {
            LOG.trace("the node is closing, so followers are not notified of the commit index", closing);
        }
    }

    private void look(long seen) {
        if (newest != seen) {
            lookLater(newest);
            return;
        }
        looking.set(false);
        if (newest != seen) { // an entry came before the flag was reset, and relied on this look
            lookSoon(newest);
            return;
        }
        try {
            node.readIndex(new byte[0], new Heartbeats());
        } catch (IllegalStateException closing) {
            LOG.trace("the node is shutting down", closing);
        }
    }

    /** The read is ignored; only its heartbeats matter. */
    private static final class Heartbeats extends ReadIndexClosure {

        private static final long WITHOUT_TIMER = -1;

        Heartbeats() {
            super(WITHOUT_TIMER);
        }

        @Override
        public void run(Status status, long index, byte[] context) {
            LOG.trace("notified followers of commit index {}: {}", index, status);
        }

        @Override
        public ExecutorService getExecutor() {
            return InPlace.EXECUTOR;
        }
    }
}
