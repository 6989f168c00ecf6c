package io.nemcon.client.group;

import io.nemcon.node.host.Host;
import io.nemcon.wire.WireEndpoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node that this client reads from: always the same one while it can answer. Preferred nodes come first, in
 * their order. The others follow, beginning with one drawn at random, so that clients spread. Thread-safe.
 */
final class Readers {

    /** Time after which a node that could not answer is asked again. */
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(5);

    private final Host host;
    private final Nodes nodes;
    private final List<WireEndpoint> preferred;

    /** Random start among the nodes, drawn at the first use; below zero before. */
    private final AtomicInteger chance = new AtomicInteger(-1);

    /** When each node last failed to answer. */
    private final Map<NodeConnection, Long> failed = new ConcurrentHashMap<>();

    Readers(Host host, Nodes nodes, List<WireEndpoint> preferred) {
        this.host = host;
        this.nodes = nodes;
        this.preferred = preferred;
    }

    @Nullable
    NodeConnection choose(@Nullable NodeConnection avoid) {
        NodeConnection resting = null;
        for (NodeConnection line : inOrder()) {
            if (line.isUp() && line != avoid) {
                if (!rests(line)) {
                    return line;
                }
                resting = resting == null ? line : resting;
            }
        }
        return resting == null && avoid != null && avoid.isUp() ? avoid : resting;
    }

    private List<NodeConnection> inOrder() {
        List<NodeConnection> lines = new ArrayList<>(nodes.lines());
        if (chance.get() < 0) {
            chance.compareAndSet(-1, (int) (host.randomLong() & Integer.MAX_VALUE));
        }
        Collections.rotate(lines, chance.get() % lines.size());
        lines.sort(Comparator.comparingInt(this::place));
        return lines;
    }

    private int place(NodeConnection line) {
        int place = preferred.indexOf(line.endpoint());
        return place < 0 ? preferred.size() : place;
    }

    private boolean rests(NodeConnection line) {
        Long since = failed.get(line);
        return since != null && host.nanoTime() - since < REST_NS;
    }

    /** The node could not answer. Returns whether another one may. */
    boolean canNot(NodeConnection line) {
        failed.put(line, host.nanoTime());
        NodeConnection other = choose(line);
        return other != null && other != line && !rests(other);
    }
}
