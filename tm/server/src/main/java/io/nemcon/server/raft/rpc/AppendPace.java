package io.nemcon.server.raft.rpc;

import io.nemcon.wire.WireEndpoint;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends entries in groups to those members for which no commit waits: observers, and {@linkplain SpareVoters spare
 * voters}. Entries that follow each other closely go together: they wake the member's threads and force its disk only
 * once, and leave the leader's threads to the others. Thread-safe.
 */
final class AppendPace {

    private static final Logger LOG = LoggerFactory.getLogger(AppendPace.class);

    /** Time between two groups. */
    static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Calls in a group at most, so that a member that has much to catch up on is not kept waiting. */
    static final int HELD_MAX = 64;

    /** How long {@link #hurry} lasts. */
    static final long HURRIED_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;
    private final Map<WireEndpoint, Turn> turns = new ConcurrentHashMap<>();
    private final Map<WireEndpoint, Long> hurriedSinceNs = new ConcurrentHashMap<>();
    private final SpareVoters voters;
    private volatile Set<WireEndpoint> observers = Set.of();

    AppendPace(ScheduledExecutorService timer, LongSupplier nanoTime) {
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.voters = new SpareVoters(nanoTime);
    }

    /** Sets the members of the group beside this node. */
    void members(Collection<WireEndpoint> presentVoters, Collection<WireEndpoint> presentObservers) {
        voters.voters(presentVoters);
        observers = Set.copyOf(presentObservers);
    }

    /**
     * Sends entries: at once to a voter that a commit needs, soon to the others, to each of them in order.
     *
     * @param line sends a call to this peer, always the same; called on any thread, one at a time once it has waited
     */
    void send(WireEndpoint peer, AppendCall call, Consumer<AppendCall> line) {
        boolean mayWait = (observers.contains(peer) || voters.canWait(peer)) && !isHurried(peer);
        Consumer<AppendCall> timed = one -> line.accept(voters.timed(peer, one));
        Turn turn = mayWait ? turns.computeIfAbsent(peer, first -> new Turn()) : turns.get(peer);
        if (turn == null) {
            timed.accept(call);
        } else {
            turn.add(call, timed, mayWait);
        }
    }

    /** Sends this member its entries at once for a while, because its clients wait until it has applied them. */
    void hurry(WireEndpoint peer) {
        if (turns.containsKey(peer)) { // entries for the others were never held back
            hurriedSinceNs.put(peer, nanoTime.getAsLong());
        }
    }

    void onAcknowledged(LongConsumer listener) {
        voters.onAcknowledged(listener);
    }

    private boolean isHurried(WireEndpoint peer) {
        Long sinceNs = hurriedSinceNs.get(peer);
        return sinceNs != null && nanoTime.getAsLong() - sinceNs < HURRIED_NS;
    }

    /** The calls that are held for one peer. */
    private final class Turn {

        private final Queue<AppendCall> held = new ArrayDeque<>();
        private long sentNs = nanoTime.getAsLong() - PAUSE_NS;
        private boolean timed;
        private boolean sending;

        void add(AppendCall call, Consumer<AppendCall> line, boolean mayWait) {
            synchronized (this) {
                held.add(call);
                long leftNs = sentNs + PAUSE_NS - nanoTime.getAsLong();
                if (mayWait && leftNs > 0 && held.size() < HELD_MAX && (timed || later(leftNs, line))) {
                    return;
                }
            }
            sendAll(line);
        }

        private boolean later(long delayNs, Consumer<AppendCall> line) {
            try {
                timer.schedule(() -> onTime(line), delayNs, TimeUnit.NANOSECONDS);
                timed = true;
                return true;
            } catch (RejectedExecutionException closing) {
                LOG.trace("the node is closing, so delayed AppendEntries requests are not scheduled", closing);
                return false;
            }
        }

        private void onTime(Consumer<AppendCall> line) {
            synchronized (this) {
                timed = false;
            }
            sendAll(line);
        }

        /**
         * Sends all held calls. One thread at a time does so, and also sends what comes meanwhile. Not with the lock
         * held, because an answer may be handled in here.
         */
        private void sendAll(Consumer<AppendCall> line) {
            boolean first = true;
            for (List<AppendCall> some = take(first); !some.isEmpty(); some = take(first)) {
                first = false;
                for (AppendCall call : AppendCall.join(some)) {
                    try {
                        line.accept(call);
                    } catch (RuntimeException | Error unexpected) { // those behind it are sent all the same
                        LOG.error("an AppendEntries request failed", unexpected);
                    }
                }
            }
        }

        /** Takes the held calls; empty if another thread is sending, or if nothing is left. */
        private synchronized List<AppendCall> take(boolean first) {
            if (first && sending) {
                return List.of();
            }
            List<AppendCall> taken = List.copyOf(held);
            held.clear();
            sending = !taken.isEmpty();
            if (sending) {
                sentNs = nanoTime.getAsLong();
            }
            return taken;
        }
    }
}
