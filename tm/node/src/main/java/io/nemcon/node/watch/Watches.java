package io.nemcon.node.watch;

import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.host.Host;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Serves the watches of one node, whatever its role. They have a thread of their own, so that a thousand watchers do
 * not hold up the log: the apply thread hands over the changes in the order of the log, and goes on.
 *
 * <p>Nothing is queued for a single watcher. A slow one goes through the history later. One that the history does not
 * reach back to gets the whole state instead, and is told so. So a watcher was always told everything up to its point.
 */
public final class Watches implements AutoCloseable {

    /**
     * Reads the state of topics on the apply thread, once the ledger holds everything that is acknowledged by now. May
     * give up silently.
     */
    public interface StateReader {
        void read(Topics topics, StateTaker taker);
    }

    /** Takes the state, on the apply thread. */
    public interface StateTaker {
        void take(WatchPoint at, List<Change> state);
    }

    /** Limit of the watches at one node. */
    public static final int WATCHES_MAX = 100_000;

    /** Limit of the watches of one connection. */
    public static final int WATCHES_PER_OWNER_MAX = 1_000;

    private static final int HISTORY_CHANGES_MAX = 100_000;
    private static final long HISTORY_BYTES_MAX = 32L * 1024 * 1024;

    /** Entries and requests that may wait for the thread. */
    private static final int WAITING_MAX = 100_000;

    private static final int UNWATCHED_MAX = 1_000;

    private final Host host;
    private final LongSupplier history;
    private final StateReader reader;
    private final Host.Workforce thread;
    private final ChangeHistory changes;
    private final Set<Watcher> watchers = new LinkedHashSet<>();
    private final Map<String, Set<Watcher>> byTopic = new LinkedHashMap<>();
    private final Set<Watcher> ofPrefixes = new LinkedHashSet<>();

    /** Looked up only, never iterated. */
    private final Map<Object, Set<Watcher>> byOwner = new HashMap<>();

    /** Number of watches, for any thread. */
    private final AtomicInteger count = new AtomicInteger();

    /** Whether there ever was a watch. Before that, nothing has to be done when a connection closes. */
    private volatile boolean everUsed;

    /**
     * Changes from before the first watch. Only the history needs them, which can wait; otherwise each entry would wake
     * the thread, at every node.
     */
    private final Queue<Unwatched> unwatched = new ConcurrentLinkedQueue<>();

    private final AtomicInteger unwatchedCount = new AtomicInteger();

    private record Unwatched(long index, List<Change> ofEntry) {}

    /** Connections that are closed, until their watches are. */
    private final Set<Object> goneOwners = ConcurrentHashMap.newKeySet();

    /** Whether a watcher waits for something that no change will bring, so that {@link #tick} has to look. */
    private volatile boolean anyBehind;

    /** The newest entry whose changes were lost because the thread had no room for them; 0 once that was dealt with. */
    private final AtomicLong lostIndex = new AtomicLong();

    /** @param history {@link WatchPoint#history()} of the ledger, for any thread; 0 while there is none */
    public Watches(Host host, LongSupplier history, StateReader reader) {
        this(host, history, reader, new ChangeHistory(HISTORY_CHANGES_MAX, HISTORY_BYTES_MAX));
    }

    Watches(Host host, LongSupplier history, StateReader reader, ChangeHistory changes) {
        this.host = host;
        this.history = history;
        this.reader = reader;
        this.changes = changes;
        this.thread = host.workforce("nemcon-watches", 1, WAITING_MAX);
    }

    /** Number of watches. */
    public int size() {
        return count.get();
    }

    /** Takes the changes of an entry that was applied. Apply thread, in the order of the log. */
    public void applied(long index, List<Change> ofEntry) {
        if (!everUsed && unwatchedCount.incrementAndGet() <= UNWATCHED_MAX) {
            unwatched.add(new Unwatched(index, ofEntry));
            if (everUsed) { // a watch opened since the check may have begun without this
                inTurn(() -> {});
            }
        } else if (!inTurn(() -> add(index, ofEntry))) {
            lostIndex.accumulateAndGet(index, Math::max);
        }
    }

    /** Called when a snapshot has replaced the ledger: nobody saw the changes up to this entry. Apply thread. */
    public void restored(long index) {
        lostIndex.accumulateAndGet(index, Math::max);
        inTurn(() -> {});
    }

    /**
     * Called when this node is known to have applied all that was acknowledged a moment ago, up to this entry. Apply
     * thread.
     */
    public void reached(long index) {
        inTurn(() -> watchers.forEach(watcher -> watcher.reached(index)));
    }

    /** Lets watchers continue that had to wait. Any thread, every few milliseconds. */
    public void tick() {
        if (anyBehind) {
            inTurn(() -> {
                anyBehind = false;
                removeOfGoneOwners(); // those that the thread had no room to remove
                List.copyOf(watchers).stream().filter(Watcher::isClosed).forEach(this::remove);
                watchers.forEach(this::go);
            });
        }
    }

    /**
     * Begins a watch. Any thread.
     *
     * @param owner the connection or process that the watch ends with, see {@link #closed}
     */
    public Watch open(Object owner, Topics topics, WatchPoint from, WatchListener listener) {
        everUsed = true;
        Watcher watcher = new Watcher(owner, topics, from, listener);
        if (!inTurn(() -> add(watcher))) {
            listener.lost("this node is closing or overloaded", false);
        }
        return () -> {
            watcher.close();
            if (!inTurn(() -> remove(watcher))) {
                anyBehind = true;
            }
        };
    }

    /** Ends the watches of a connection that is closed. */
    public void closed(Object owner) {
        if (everUsed) {
            goneOwners.add(owner);
            if (!inTurn(this::removeOfGoneOwners)) {
                anyBehind = true;
            }
        }
    }

    private void removeOfGoneOwners() {
        for (Object gone : List.copyOf(goneOwners)) {
            List.copyOf(byOwner.getOrDefault(gone, Set.of())).forEach(this::remove);
            goneOwners.remove(gone);
        }
    }

    @Override
    public void close() {
        inTurn(() -> List.copyOf(watchers).forEach(watcher -> {
            remove(watcher);
            watcher.lost("the node is closing", false);
        }));
        thread.close();
    }

    /**
     * Runs the task on the watches' thread, after all that was handed over before. Returns false if there is no room.
     */
    private boolean inTurn(Runnable task) {
        return thread.execute(() -> {
            long lost = lostIndex.getAndSet(0);
            if (lost > 0) {
                forgetThrough(lost);
            }
            Unwatched earlier;
            while ((earlier = unwatched.poll()) != null) {
                unwatchedCount.set(0);
                add(earlier.index(), earlier.ofEntry());
            }
            task.run();
        });
    }

    private void forgetThrough(long index) {
        changes.forgetThrough(index);
        watchers.forEach(Watcher::needsState);
        watchers.forEach(this::go);
    }

    private void add(long index, List<Change> ofEntry) {
        if (index <= changes.forgottenIndex()) {
            return; // every state that is read from now on includes it
        }
        long from = changes.end();
        changes.add(index, ofEntry);
        for (Watcher watcher : concernedBy(ofEntry)) {
            watcher.added(changes, from);
            go(watcher);
        }
    }

    private Set<Watcher> concernedBy(List<Change> some) {
        Set<Watcher> concerned = new LinkedHashSet<>();
        for (Change change : some) {
            concerned.addAll(byTopic.getOrDefault(change.topic(), Set.of()));
            for (Watcher watcher : ofPrefixes) {
                if (watcher.topics.contain(change.topic())) {
                    concerned.add(watcher);
                }
            }
        }
        return concerned;
    }

    private void add(Watcher watcher) {
        if (watchers.size() >= WATCHES_MAX) {
            watcher.lost("limit watchesMax of " + WATCHES_MAX + " reached at this node", false);
            return;
        }
        if (byOwner.getOrDefault(watcher.owner, Set.of()).size() >= WATCHES_PER_OWNER_MAX) {
            watcher.lost("limit watchesPerConnectionMax of " + WATCHES_PER_OWNER_MAX + " reached", true);
            return;
        }
        watchers.add(watcher);
        count.set(watchers.size());
        byOwner.computeIfAbsent(watcher.owner, owner -> new LinkedHashSet<>()).add(watcher);
        if (watcher.topics.isPrefix()) {
            ofPrefixes.add(watcher);
        } else {
            byTopic.computeIfAbsent(watcher.topics.text(), topic -> new LinkedHashSet<>())
                    .add(watcher);
        }
        watcher.resume(changes, history.getAsLong());
        go(watcher);
    }

    private void remove(Watcher watcher) {
        watcher.close();
        watchers.remove(watcher);
        count.set(watchers.size());
        ofPrefixes.remove(watcher);
        removeFrom(byOwner, watcher.owner, watcher);
        removeFrom(byTopic, watcher.topics.text(), watcher);
    }

    private static <K> void removeFrom(Map<K, Set<Watcher>> index, K key, Watcher watcher) {
        index.computeIfPresent(key, (same, watchers) -> {
            watchers.remove(watcher);
            return watchers.isEmpty() ? null : watchers;
        });
    }

    private void go(Watcher watcher) {
        watcher.go(changes);
        if (watcher.asks(host.nanoTime())) {
            reader.read(
                    watcher.topics,
                    (at, state) -> inTurn(() -> {
                        // A node that has just started may not have had its ledger when the watcher came.
                        watcher.resume(changes, at.history());
                        watcher.begin(at, state);
                        go(watcher);
                    }));
        }
        if (watcher.phase() != Watcher.Phase.CURRENT) {
            anyBehind = true;
        }
    }
}
