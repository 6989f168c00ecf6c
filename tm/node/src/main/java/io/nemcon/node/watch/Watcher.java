package io.nemcon.node.watch;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * State of one watch at the node that serves it. Not thread-safe.
 *
 * <pre>
 * STATELESS  -the history reaches its point->   BEHIND
 * STATELESS  -the state was read->              TELLING_STATE
 * TELLING_STATE  -its last part was taken->     BEHIND
 * BEHIND  -every change was taken->             CURRENT
 * CURRENT  -a change was not taken->            BEHIND
 * any  -the history does not reach back->       STATELESS
 * </pre>
 */
final class Watcher {

    enum Phase {
        /** Needs the whole state, which is asked for. */
        STATELESS,
        TELLING_STATE,
        /** Goes through the history. */
        BEHIND,
        /** Was told everything. */
        CURRENT
    }

    /** Limits of one part. A single change may be larger. */
    static final int PART_CHANGES_MAX = 1_000;

    static final int PART_BYTES_MAX = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(Watcher.class);
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    final Object owner;
    final Topics topics;
    private final WatchListener listener;
    private long history;

    /** Whether the watch has ended and is told nothing more. Any thread. */
    private volatile boolean closed;

    private Phase phase = Phase.STATELESS;

    /** Whether the state was asked for, and when: the request may be lost. */
    private boolean asked;

    private long askedNs;

    /** The point that the listener came with, until it is told more. */
    private WatchPoint cameFrom;

    private List<Change> state = List.of();
    private int stateTold;
    private long stateIndex;

    /** Number of the next change in the history to look at. */
    private long next;

    /** Everything up to this entry was told. A node that is behind another one does not tell it again. */
    private long throughIndex;

    /** Whether the last part ended in the middle of an entry. */
    private boolean unfinished;

    Watcher(Object owner, Topics topics, WatchPoint from, WatchListener listener) {
        this.owner = owner;
        this.topics = topics;
        this.cameFrom = from;
        this.listener = listener;
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    Phase phase() {
        return phase;
    }

    /**
     * Continues from the point that the listener came with, if the history reaches back to it.
     *
     * @param ofLedger {@link WatchPoint#history()} of this node's ledger; 0 while there is none
     */
    void resume(ChangeHistory changes, long ofLedger) {
        boolean known = ofLedger != 0 && cameFrom.history() == ofLedger;
        if (phase == Phase.STATELESS && known && cameFrom.index() >= changes.forgottenIndex()) {
            history = ofLedger;
            throughIndex = cameFrom.index();
            next = changes.after(throughIndex);
            phase = Phase.BEHIND;
        }
    }

    void needsState() {
        phase = Phase.STATELESS;
        state = List.of();
        asked = false;
    }

    /** Whether the state has to be asked for now. After true it counts as asked for. */
    boolean asks(long nowNs) {
        if (closed || phase != Phase.STATELESS || asked && nowNs - askedNs < ASK_AGAIN_NS) {
            return false;
        }
        asked = true;
        askedNs = nowNs;
        return true;
    }

    /** Begins to tell the state, as it was at that point. */
    void begin(WatchPoint at, List<Change> all) {
        if (phase == Phase.STATELESS) {
            state = all;
            history = at.history();
            stateIndex = at.index();
            stateTold = 0;
            phase = Phase.TELLING_STATE;
        }
    }

    /** Tells as much as the listener takes. The rest is told next time. */
    void go(ChangeHistory changes) {
        if (phase == Phase.TELLING_STATE && !closed) {
            tellState(changes);
        }
        if (phase == Phase.BEHIND && !closed) {
            tellChanges(changes);
        }
    }

    private void tellState(ChangeHistory changes) {
        do {
            int end = endOfPart(state, stateTold);
            boolean last = end == state.size();
            if (!tell(stateTold == 0, last, stateIndex, state.subList(stateTold, end))) {
                return;
            }
            stateTold = end;
        } while (stateTold < state.size());
        state = List.of();
        throughIndex = stateIndex;
        if (stateIndex < changes.forgottenIndex()) {
            needsState();
        } else {
            next = changes.after(stateIndex);
            phase = Phase.BEHIND;
        }
    }

    private static int endOfPart(List<Change> changes, int from) {
        int end = from;
        int bytes = 0;
        while (end < changes.size() && end - from < PART_CHANGES_MAX && bytes < PART_BYTES_MAX) {
            bytes += changes.get(end).sizeBytes();
            end++;
        }
        return end;
    }

    private void tellChanges(ChangeHistory changes) {
        if (next < changes.first()) {
            needsState();
            return;
        }
        while (next < changes.end()) {
            List<Change> part = new ArrayList<>();
            int bytes = 0;
            long end = next;
            long index = 0;
            while (end < changes.end() && part.size() < PART_CHANGES_MAX && bytes < PART_BYTES_MAX) {
                ChangeHistory.Past past = changes.get(end);
                index = past.index();
                if (index > throughIndex && topics.contain(past.change().topic())) {
                    part.add(past.change());
                    bytes += past.change().sizeBytes();
                }
                end++;
            }
            boolean complete = end == changes.end() || changes.get(end).index() > index;
            boolean isSomething = !part.isEmpty() || unfinished && complete;
            if (isSomething && !tell(false, complete, index, part)) {
                return;
            }
            next = end;
        }
        phase = Phase.CURRENT;
    }

    /** Called when changes were added to the history, from this number on. */
    void added(ChangeHistory changes, long from) {
        if (phase == Phase.CURRENT) {
            next = from;
            phase = Phase.BEHIND;
        }
    }

    /** Tells a watcher that is current that nothing has happened up to this entry. */
    void reached(long index) {
        if (phase == Phase.CURRENT && index >= throughIndex && !closed) {
            throughIndex = index;
            tell(false, true, index, List.of()); // if this is lost, the next one tells the same
        }
    }

    private boolean tell(boolean fresh, boolean complete, long index, List<Change> some) {
        try {
            boolean taken = listener.told(new WatchNews(fresh, complete, new WatchPoint(history, index), some));
            if (taken) {
                unfinished = !complete;
                cameFrom = WatchPoint.NOWHERE;
            }
            return taken;
        } catch (RuntimeException itsOwnFault) { // other watchers must still be told
            LOG.error(
                    "the watcher of {} threw an exception and gets no more changes",
                    ForeignText.shown(topics.toString()),
                    itsOwnFault);
            close();
            return false;
        }
    }

    void lost(String why, boolean refused) {
        listener.lost(why, refused);
    }
}
