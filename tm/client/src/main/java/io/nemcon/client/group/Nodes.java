package io.nemcon.client.group;

import io.nemcon.node.host.Host;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The known nodes, configured or named by other nodes, and the one that is believed to lead. The belief may be wrong at
 * any time; then a request takes one more attempt. Thread-safe.
 */
final class Nodes {

    /** Limit of nodes, in case one names ever new leaders. */
    private static final int NODES_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(Nodes.class);

    private final Host host;
    private final Lines network;
    private final PushListener pushes;
    private final List<NodeConnection> lines = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();
    private volatile @Nullable NodeConnection leader;

    /** The node that has answered as leader over its present connection; null if none has. */
    private final AtomicReference<@Nullable NodeConnection> confirmed = new AtomicReference<>();

    /** Called when another node answers as leader, or the same one over a new connection. Must not block. */
    private final Runnable onLeaderFound;

    /** The voters that the leader has named. They get connections only when it fails. */
    private volatile List<String> voters = List.of();

    private volatile BiConsumer<NodeConnection, Boolean> onDown = (line, wasLeader) -> {};

    Nodes(Host host, Lines network, List<WireEndpoint> endpoints, PushListener pushes, Runnable onLeaderFound) {
        this.host = host;
        this.network = network;
        this.pushes = pushes;
        this.onLeaderFound = onLeaderFound;
        endpoints.forEach(this::line);
    }

    /**
     * Returns the node to ask: the believed leader, else the next one in turn of those that are connected.
     *
     * @param avoid the node that was just asked in vain; returned only if no other one is connected
     */
    @Nullable
    NodeConnection choose(@Nullable NodeConnection avoid) {
        NodeConnection believed = leader;
        if (believed != null && believed != avoid && believed.isUp()) {
            return believed;
        }
        return nextInTurn(avoid);
    }

    private @Nullable NodeConnection nextInTurn(@Nullable NodeConnection avoid) {
        int start = turn.getAndIncrement() & Integer.MAX_VALUE;
        for (int i = 0; i < lines.size(); i++) {
            NodeConnection line = lines.get((start + i) % lines.size());
            if (line != avoid && line.isUp()) {
                return line;
            }
        }
        return avoid != null && avoid.isUp() ? avoid : null;
    }

    /** Returns the node that is believed to lead, or null. */
    @Nullable
    NodeConnection leader() {
        return leader;
    }

    /** Returns the believed leader if it has answered as such over its present connection; otherwise null. */
    @Nullable
    NodeConnection confirmedLeader() {
        NodeConnection believed = leader;
        return believed != null && believed == confirmed.get() && believed.isUp() ? believed : null;
    }

    /** Asks this node first from now on. */
    void prefer(NodeConnection line) {
        leader = line;
    }

    /** The known nodes, in the order in which they became known. */
    List<NodeConnection> lines() {
        return lines;
    }

    /** Returns the node for a watch: any that is connected, in turn. The leader comes last, for it has enough to do. */
    @Nullable
    NodeConnection chooseForWatch() {
        return nextInTurn(leader);
    }

    /**
     * Sets the listener that is told of each lost connection, and whether it led to the leader. Runs on an event loop.
     */
    void onDown(BiConsumer<NodeConnection, Boolean> listener) {
        onDown = listener;
    }

    void rememberVoters(List<String> addresses) {
        voters = List.copyOf(addresses);
    }

    private void connectToVoters() {
        for (String address : voters) {
            try {
                line(WireEndpoint.parse(address));
            } catch (IllegalArgumentException noEndpoint) {
                LOG.debug("the leader reported an invalid address for a voter: {}", noEndpoint.getMessage());
            }
        }
    }

    /** The node has answered as only a leader does. */
    void leads(NodeConnection line) {
        if (leader != line) {
            leader = line;
            LOG.debug("{} is the leader", line.endpoint());
        }
        if (confirmed.get() != line && confirmed.getAndSet(line) != line) {
            onLeaderFound.run();
        }
    }

    /**
     * Follows connections. The session depends on the one to the leader: once that is back, a heartbeat must go out at
     * once.
     */
    private void upOrDown(NodeConnection line, boolean up) {
        if (!up) {
            boolean wasLeader = confirmed.compareAndSet(line, null);
            if (wasLeader) {
                connectToVoters();
            }
            onDown.accept(line, wasLeader);
        } else if (leader == line) {
            onLeaderFound.run();
        }
    }

    /**
     * The node does not lead. The hint names the leader, or is empty. Returns whether that one can be asked at once.
     */
    boolean doesNotLead(NodeConnection line, String hint) {
        if (leader == line) {
            leader = null;
        }
        if (hint.isEmpty()) {
            connectToVoters();
            return false;
        }
        try {
            NodeConnection hinted = line(WireEndpoint.parse(hint));
            if (hinted == null || hinted == line) {
                return false;
            }
            leader = hinted;
            return hinted.isUp();
        } catch (IllegalArgumentException noEndpoint) {
            LOG.warn(
                    "node {} reported an invalid address for the leader: {}", line.endpoint(), noEndpoint.getMessage());
            return false;
        }
    }

    /** Returns the connection to this node, opened if there is none; null if there are too many. */
    private synchronized @Nullable NodeConnection line(WireEndpoint endpoint) {
        try {
            for (NodeConnection line : lines) {
                if (line.endpoint().equals(endpoint)) {
                    return line;
                }
            }
            if (lines.size() >= NODES_MAX) {
                return null;
            }
            NodeConnection line = new NodeConnection(host, network, endpoint, pushes, this::upOrDown);
            lines.add(line);
            return line;
        } catch (WireException closed) {
            LOG.debug("no connection to {}: {}", endpoint, closed.getMessage());
            return null;
        }
    }

    /** Whether no node accepts this client: none is connected, each was tried, and at least one refuses it. */
    boolean refusedByAll() {
        boolean refused = false;
        for (NodeConnection line : lines) {
            if (line.isUp() || !line.hasFailed()) {
                return false;
            }
            refused |= line.isRefused();
        }
        return refused;
    }

    /** Each endpoint, and why it can't be used. */
    String describe() {
        return lines.stream().map(NodeConnection::describe).collect(Collectors.joining("; "));
    }

    void close() {
        voters = List.of();
        lines.forEach(NodeConnection::close);
    }
}
