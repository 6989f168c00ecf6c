package io.nemcon.client.group;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.forward.ForwardRequest;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the believed leader, and on to the one that a node names instead. If the client cannot reach the
 * leader, another node forwards the request. One attempt is under way at a time.
 */
final class ToLeader<T> implements Route<T> {

    private final Nodes nodes;
    private final Forwarders forwarders;
    private final int method;
    private final Function<byte[], T> decode;

    /** The leader to which the current attempt is forwarded; null if it goes directly. */
    private volatile @Nullable NodeConnection forwardedTo;

    ToLeader(Nodes nodes, Forwarders forwarders, int method, Function<byte[], T> decode) {
        this.nodes = nodes;
        this.forwarders = forwarders;
        this.method = method;
        this.decode = decode;
    }

    @Override
    public @Nullable NodeConnection choose(@Nullable NodeConnection avoid) {
        NodeConnection direct = nodes.choose(avoid);
        NodeConnection believed = nodes.leader();
        NodeConnection leader = believed == null ? direct : believed; // after a timeout it may be the silent one again
        NodeConnection forwarder = leader == null ? null : forwarders.choose(leader, method);
        forwardedTo = forwarder == null ? null : leader;
        return forwarder == null ? direct : forwarder;
    }

    @Override
    public CompletableFuture<byte[]> call(NodeConnection line, int ledgerMethod, byte[] payload, Duration timeout) {
        NodeConnection leader = forwardedTo;
        if (leader == null) {
            return Route.super.call(line, ledgerMethod, payload, timeout);
        }
        byte[] request = new ForwardRequest(leader.endpoint().toString(), ledgerMethod, payload).toBytes();
        return line.call(ForwardRequest.SERVICE, ForwardRequest.FORWARD, request, timeout);
    }

    @Override
    public T read(NodeConnection line, byte[] answer, long askedNs) {
        NodeConnection leader = forwardedTo;
        if (leader != null) {
            forwarders.answered(line, leader);
        } else if (method != LedgerProtocol.QUERY) { // any node answers queries
            line.answered();
            nodes.leads(line);
            forwarders.answeredDirectly();
        }
        return decode.apply(answer);
    }

    @Override
    public boolean failed(NodeConnection line, WireException failure) {
        WireStatus status = failure.status();
        NodeConnection leader = forwardedTo;
        if (leader != null && status != WireStatus.BUSY && status != WireStatus.REFUSED) {
            forwarders.failed(line);
            return nodes.doesNotLead(leader, failure.leaderHint());
        }
        if (status == WireStatus.NOT_LEADER) {
            return nodes.doesNotLead(line, failure.leaderHint());
        }
        if (status == WireStatus.UNKNOWN_OUTCOME) {
            forwarders.timedOut(line);
            nodes.doesNotLead(line, "");
        }
        return false;
    }
}
