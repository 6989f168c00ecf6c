package io.nemcon.harness.group;

import io.nemcon.admin.group.NodeStatusClient;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.log.Role;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Finds the leader by asking nodes. Thread-safe. */
public final class Leaders implements AutoCloseable {

    private static final Duration ASK_TIMEOUT = Duration.ofMillis(500);

    private final NodeStatusClient statuses;

    public Leaders() {
        this(WireSecurity.none());
    }

    /** For nodes that ask for a secret, or speak TLS. */
    public Leaders(WireSecurity security) {
        statuses = new NodeStatusClient(security);
    }

    /**
     * Returns the node that says it leads. If several do, as they may right after a change, returns the one with the
     * highest term.
     */
    public Optional<WireEndpoint> find(Collection<WireEndpoint> nodes) {
        WireEndpoint newest = null;
        long newestTerm = -1;
        for (Map.Entry<WireEndpoint, NodeStatus> one : statuses(nodes).entrySet()) {
            NodeStatus status = one.getValue();
            if (status.role() == Role.LEADER && status.term() > newestTerm) {
                newest = one.getKey();
                newestTerm = status.term();
            }
        }
        return Optional.ofNullable(newest);
    }

    /** Returns the status of the node that leads; empty if none answers that does. */
    public Optional<NodeStatus> leader(Collection<WireEndpoint> nodes) {
        return statuses(nodes).values().stream()
                .filter(status -> status.role() == Role.LEADER)
                .max(Comparator.comparingLong(NodeStatus::term));
    }

    /** Returns the status of each node that answers within half a second. */
    public Map<WireEndpoint, NodeStatus> statuses(Collection<WireEndpoint> nodes) {
        Map<WireEndpoint, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        nodes.forEach(node -> asked.put(node, statuses.ask(node, ASK_TIMEOUT)));
        Map<WireEndpoint, NodeStatus> answered = new LinkedHashMap<>();
        asked.forEach((node, answer) -> answer(answer).ifPresent(status -> answered.put(node, status)));
        return answered;
    }

    private static Optional<NodeStatus> answer(CompletableFuture<NodeStatus> asked) {
        try {
            return Optional.of(asked.join());
        } catch (CompletionException | CancellationException e) {
            return Optional.empty(); // starting, dying or dead: then it does not lead
        }
    }

    @Override
    public void close() {
        statuses.close();
    }
}
