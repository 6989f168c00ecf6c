package io.nemcon.protocols.zookeeper;

import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.NodePaths;
import io.nemcon.server.tree.Outcome.Change;
import io.nemcon.server.tree.RefusedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The watches of this node's connections. They end with their connection, and the client sets them again. */
final class Watches {

    /** Fires once, when the node is created, changed or deleted. */
    static final int DATA = 1;

    /** Fires once, when the node's children change or the node is deleted. */
    static final int CHILDREN = 2;

    /** Fires at every change of the node and of its list of children. */
    static final int PERSISTENT = 4;

    /** Fires whenever the node or one below it is created, changed or deleted. */
    static final int RECURSIVE = 8;

    static final int ANY = DATA | CHILDREN | PERSISTENT | RECURSIVE;

    /** An estimate of what a connection's watches on one path cost beyond the path. */
    private static final int OVERHEAD_BYTES = 200;

    /** For each path, the kinds of watches that each connection has there. */
    private final Map<String, Map<Connection, Integer>> byPath = new HashMap<>();

    private final Map<Connection, Set<String>> byConnection = new HashMap<>();
    private int count;
    private int recursiveCount;
    private long bytes;

    /** Returns the number of pairs of a connection and a path. */
    int count() {
        return count;
    }

    int paths() {
        return byPath.size();
    }

    int connections() {
        return byConnection.size();
    }

    void add(Connection client, String path, int kind) throws RefusedException {
        int before = kindsAt(client, path);
        if (before == 0 && bytes + bytesOf(path) > PortLimits.WATCH_BYTES_MAX) {
            client.logRefusal(Traffic.limit("watchBytesMax", PortLimits.WATCH_BYTES_MAX));
            throw new RefusedException(Code.QUOTA_EXCEEDED);
        }
        set(client, path, before, before | kind);
    }

    boolean has(Connection client, String path, int kinds) {
        return (kindsAt(client, path) & kinds) != 0;
    }

    /** Returns whether there was a watch of these kinds. */
    boolean remove(Connection client, String path, int kinds) {
        int before = kindsAt(client, path);
        set(client, path, before, before & ~kinds);
        return (before & kinds) != 0;
    }

    void removeAll(Connection client) {
        for (String path : List.copyOf(byConnection.getOrDefault(client, Set.of()))) {
            remove(client, path, ANY);
        }
    }

    /** Returns the connections that watch this change, each once, and removes their one-time watches for it. */
    Set<Connection> trigger(Change change) {
        if (byPath.isEmpty()) {
            return Set.of();
        }
        int kinds =
                switch (change.type()) {
                    case CREATED, DATA_CHANGED -> DATA | PERSISTENT | RECURSIVE;
                    case DELETED -> ANY;
                    case CHILDREN_CHANGED -> CHILDREN | PERSISTENT;
                };
        Set<Connection> watching = new LinkedHashSet<>();
        collect(change.path(), kinds, watching);
        watching.forEach(client -> remove(client, change.path(), kinds & (DATA | CHILDREN)));
        if ((kinds & RECURSIVE) != 0 && recursiveCount > 0) {
            String path = change.path();
            while (!path.equals(NodePaths.ROOT)) {
                path = NodePaths.parentOf(path);
                collect(path, RECURSIVE, watching);
            }
        }
        return watching;
    }

    private void collect(String path, int kinds, Set<Connection> watching) {
        byPath.getOrDefault(path, Map.of()).forEach((client, its) -> {
            if ((its & kinds) != 0) {
                watching.add(client);
            }
        });
    }

    private int kindsAt(Connection client, String path) {
        return byPath.getOrDefault(path, Map.of()).getOrDefault(client, 0);
    }

    private void set(Connection client, String path, int before, int after) {
        if (before == after) {
            return;
        }
        recursiveCount += Integer.bitCount(after & RECURSIVE) - Integer.bitCount(before & RECURSIVE);
        int added = Integer.signum(after) - Integer.signum(before);
        count += added;
        bytes += added * bytesOf(path);
        Map<Connection, Integer> clients = byPath.computeIfAbsent(path, first -> new HashMap<>(2));
        Set<String> paths = byConnection.computeIfAbsent(client, first -> new HashSet<>());
        if (after != 0) {
            clients.put(client, after);
            paths.add(path);
            return;
        }
        clients.remove(client);
        paths.remove(path);
        if (clients.isEmpty()) {
            byPath.remove(path);
        }
        if (paths.isEmpty()) {
            byConnection.remove(client);
        }
    }

    private static long bytesOf(String path) {
        return OVERHEAD_BYTES + 2L * path.length();
    }
}
