package io.nemcon.client.group;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.forward.ForwardRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the node that forwards this client's requests while the client cannot reach the leader itself. Thread-safe.
 *
 * <p>The leader sends a session's notifications over the newest connection that has renewed it. So a node that is no
 * longer used is told to stop, and a heartbeat follows each change of the route.
 */
final class Forwarders {

    private static final Logger LOG = LoggerFactory.getLogger(Forwarders.class);

    /**
     * How long the connection to the leader has to be down. By then a leader that has died has usually been replaced,
     * and most of the grace period that a living one gives the session is left.
     */
    static final long DOWN_MS = 250;

    /**
     * After a timeout, heartbeats are forwarded for as long as the transport may need to give up a silent connection.
     */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Nodes nodes;
    private final Runnable onRouteChanged;

    /** The nodes that were asked to forward, and have not been told to stop. */
    private final CopyOnWriteArrayList<NodeConnection> asked = new CopyOnWriteArrayList<>();

    /** The node through which the leader has answered last; null while it answers directly. */
    private final AtomicReference<@Nullable NodeConnection> current = new AtomicReference<>();

    private final AtomicInteger turn = new AtomicInteger();
    private volatile boolean logged;

    /** @param onRouteChanged must not block */
    Forwarders(Nodes nodes, Runnable onRouteChanged) {
        this.nodes = nodes;
        this.onRouteChanged = onRouteChanged;
    }

    /** Returns the node that is to forward a request to this leader; null if the request goes directly. */
    @Nullable
    NodeConnection choose(NodeConnection leader, int method) {
        boolean outOfReach = leader.isUp()
                ? method == LedgerProtocol.HEARTBEAT && leader.hasTimedOutWithin(SILENT_NANOS)
                : leader.isDownFor(TimeUnit.MILLISECONDS.toNanos(DOWN_MS)) && !leader.isRefused();
        if (!outOfReach) {
            return null;
        }
        List<NodeConnection> able = nodes.lines().stream()
                .filter(line -> line != leader && line.isUp())
                .toList();
        NodeConnection chosen = current.get();
        if (able.isEmpty()) {
            return null;
        } else if (chosen == null || !able.contains(chosen)) {
            chosen = able.get(Math.floorMod(turn.get(), able.size()));
        }
        asked.addIfAbsent(chosen);
        return chosen;
    }

    /** The leader has answered through this node. */
    void answered(NodeConnection forwarder, NodeConnection leader) {
        if (current.getAndSet(forwarder) == forwarder) {
            return;
        }
        if (!logged) {
            logged = true;
            LOG.warn(
                    "the leader cannot be reached ({}), so requests go through {}; check the network to the leader",
                    leader.describe(),
                    forwarder.endpoint());
        }
        stopAllBut(forwarder);
        onRouteChanged.run();
    }

    /** A request that was sent directly has no answer. The next regular heartbeat may be too late for the session. */
    void timedOut(NodeConnection line) {
        boolean first = line.isUp() && !line.hasTimedOutWithin(SILENT_NANOS);
        line.timedOut();
        if (first) {
            onRouteChanged.run();
        }
    }

    /** The next request tries another node. */
    void failed(NodeConnection forwarder) {
        current.compareAndSet(forwarder, null);
        turn.incrementAndGet();
    }

    boolean isInUse() {
        return current.get() != null;
    }

    boolean isCurrent(NodeConnection line) {
        return current.get() == line;
    }

    void answeredDirectly() {
        if (asked.isEmpty()) {
            return;
        }
        current.set(null);
        if (logged) {
            logged = false;
            LOG.info("requests reach the leader directly again");
        }
        stopAllBut(null);
    }

    private void stopAllBut(@Nullable NodeConnection kept) {
        for (NodeConnection line : asked) {
            if (line != kept && asked.remove(line)) {
                line.call(ForwardRequest.SERVICE, ForwardRequest.STOP, new byte[0], STOP_TIMEOUT)
                        .thenRun(onRouteChanged);
            }
        }
    }
}
