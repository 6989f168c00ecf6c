package io.nemcon.protocols.zookeeper;

import io.nemcon.server.tree.NodePaths;
import io.nemcon.server.tree.Outcome.Change;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The watches of this node's connections. They end with their connection, and the client sets them again. Where all
 * instances of a site watch each other there are millions, so a path is stored once, and a watch is no object.
 *
 * @param <C> a connection
 */
final class Watches<C> {

    /** Fires once, when the node is created, changed or deleted. */
    static final int DATA = 1;

    /** Fires once, when the node's children change or the node is deleted. */
    static final int CHILDREN = 2;

    /** Fires at every change of the node and of its list of children. */
    static final int PERSISTENT = 4;

    /** Fires whenever the node or one below it is created, changed or deleted. */
    static final int RECURSIVE = 8;

    static final int ANY = DATA | CHILDREN | PERSISTENT | RECURSIVE;

    /** An estimate of what a connection's watches on one path cost. */
    static final int WATCH_BYTES = 28;

    /** An estimate of what a watched path costs beyond its characters. */
    private static final int PATH_BYTES = 140;

    /** A connection that has watches. */
    private final class Watcher {
        final C connection;
        final int number;
        Set<PathWatchers> paths = identitySet(1);
        int largestSize;

        Watcher(C connection) {
            this.connection = connection;
            this.number = usedNumbers.nextClearBit(0);
            usedNumbers.set(number);
            byNumber.put(number, this);
        }

        /** A hash table does not shrink by itself. */
        void remove(PathWatchers path) {
            largestSize = Math.max(largestSize, paths.size());
            paths.remove(path);
            if (paths.size() < largestSize / 2) {
                Set<PathWatchers> smaller = identitySet(paths.size());
                smaller.addAll(paths);
                paths = smaller;
                largestSize = 0;
            }
        }
    }

    private final LongSupplier bytesMax;
    private final Map<String, PathWatchers> byPath = new HashMap<>();
    private final Map<C, Watcher> byConnection = new HashMap<>();
    private final Map<Integer, Watcher> byNumber = new HashMap<>();
    private final BitSet usedNumbers = new BitSet();
    private int count;
    private int recursiveCount;
    private long pathBytes;

    Watches(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    private static Set<PathWatchers> identitySet(int expectedSize) {
        return Collections.newSetFromMap(new IdentityHashMap<>(expectedSize));
    }

    /** Returns the number of pairs of a connection and a path. */
    int count() {
        return count;
    }

    long bytes() {
        return pathBytes + (long) count * WATCH_BYTES;
    }

    int paths() {
        return byPath.size();
    }

    int connections() {
        return byConnection.size();
    }

    /** Returns false if there is no room for the watch. */
    boolean add(C connection, String path, int kind) {
        PathWatchers watchers = byPath.get(path);
        long needed = WATCH_BYTES + (watchers == null ? bytesOf(path) : 0);
        if (bytes() + needed > bytesMax.getAsLong() && !has(connection, path, ANY)) {
            return false;
        }
        if (watchers == null) {
            watchers = new PathWatchers(path);
            byPath.put(path, watchers);
            pathBytes += bytesOf(path);
        }
        Watcher watcher = byConnection.computeIfAbsent(connection, Watcher::new);
        int before = watchers.kindsOf(watcher.number);
        set(watcher, watchers, before, before | kind);
        return true;
    }

    boolean has(C connection, String path, int kinds) {
        Watcher watcher = byConnection.get(connection);
        PathWatchers watchers = byPath.get(path);
        return watcher != null && watchers != null && (watchers.kindsOf(watcher.number) & kinds) != 0;
    }

    /** Returns whether there was a watch of these kinds. */
    boolean remove(C connection, String path, int kinds) {
        Watcher watcher = byConnection.get(connection);
        PathWatchers watchers = byPath.get(path);
        if (watcher == null || watchers == null) {
            return false;
        }
        int before = watchers.kindsOf(watcher.number);
        set(watcher, watchers, before, before & ~kinds);
        return (before & kinds) != 0;
    }

    void removeAll(C connection) {
        Watcher watcher = byConnection.get(connection);
        if (watcher != null) {
            for (PathWatchers watchers : List.copyOf(watcher.paths)) {
                set(watcher, watchers, watchers.kindsOf(watcher.number), 0);
            }
        }
    }

    /** Returns the connections that watch this change, each once, and removes their one-time watches for it. */
    Set<C> trigger(Change change) {
        if (byPath.isEmpty()) {
            return Set.of();
        }
        int kinds = switch (change.type()) {
            case CREATED, DATA_CHANGED -> DATA | PERSISTENT | RECURSIVE;
            case DELETED -> ANY;
            case CHILDREN_CHANGED -> CHILDREN | PERSISTENT;
        };
        Set<C> watching = new LinkedHashSet<>();
        fire(change.path(), kinds, watching);
        if ((kinds & RECURSIVE) != 0 && recursiveCount > 0) {
            String path = change.path();
            while (!path.equals(NodePaths.ROOT)) {
                path = NodePaths.parentOf(path);
                fire(path, RECURSIVE, watching);
            }
        }
        return watching;
    }

    /** Goes backwards, so that a removal moves no entry that is still to come. */
    private void fire(String path, int kinds, Set<C> watching) {
        PathWatchers watchers = byPath.get(path);
        if (watchers == null) {
            return;
        }
        for (int index = watchers.size() - 1; index >= 0; index--) {
            int before = watchers.kindsAt(index);
            if ((before & kinds) != 0) {
                Watcher watcher = Objects.requireNonNull(byNumber.get(watchers.clientAt(index)));
                watching.add(watcher.connection);
                set(watcher, watchers, before, before & ~(kinds & (DATA | CHILDREN)));
            }
        }
    }

    private void set(Watcher watcher, PathWatchers watchers, int before, int after) {
        if (before == after) {
            return;
        }
        recursiveCount += Integer.bitCount(after & RECURSIVE) - Integer.bitCount(before & RECURSIVE);
        count += Integer.signum(after) - Integer.signum(before);
        watchers.set(watcher.number, after);
        if (after != 0) {
            watcher.paths.add(watchers);
            return;
        }
        watcher.remove(watchers);
        if (watchers.size() == 0) {
            byPath.remove(watchers.path());
            pathBytes -= bytesOf(watchers.path());
        }
        if (watcher.paths.isEmpty()) {
            byConnection.remove(watcher.connection);
            byNumber.remove(watcher.number);
            usedNumbers.clear(watcher.number);
        }
    }

    private static long bytesOf(String path) {
        return PATH_BYTES + 2L * path.length();
    }
}
