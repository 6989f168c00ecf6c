package io.nemcon.admin.group;

import io.nemcon.core.text.Durations;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.Reply;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks single nodes for their status. Keeps one connection to each open. Thread-safe. */
public final class NodeStatusClient implements AutoCloseable {

    /** A connection, and a future that completes when it is up for the first time. */
    private record Line(WireConnection connection, CompletableFuture<Void> up) {}

    private static final Duration DEAD = Duration.ofMillis(100);

    private final WireClient client;
    private final Map<WireEndpoint, Line> lines = new ConcurrentHashMap<>();

    public NodeStatusClient(WireSecurity security) {
        client = new WireClient(new WireClientConfig("status", "", security, WireLimits.defaults()));
    }

    /**
     * Returns the status of a node. Fails with an IOException that says why if the node doesn't answer in time. One
     * that could not be reached just before gets less time, so that a dead node does not hold up whoever asks again and
     * again.
     */
    public CompletableFuture<NodeStatus> ask(WireEndpoint endpoint, Duration waitTimeout) {
        return call(endpoint, LedgerProtocol.SERVICE, LedgerProtocol.NODE_STATUS, new byte[0], waitTimeout)
                .thenApply(reply -> NodeStatus.fromBytes(Reply.fromBytes(reply).body()));
    }

    /** Returns a node's answer to any request, as {@link #ask} does. */
    public CompletableFuture<byte[]> call(
            WireEndpoint endpoint, int service, int method, byte[] request, Duration waitTimeout) {
        Line line = lines.computeIfAbsent(endpoint, this::open);
        boolean dead =
                !line.connection().isUp() && !line.connection().lastFailure().isEmpty();
        Duration timeout = dead && waitTimeout.compareTo(DEAD) > 0 ? DEAD : waitTimeout;
        return line.up()
                .copy()
                .thenCompose(up -> line.connection().call(service, method, request, timeout))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        new IOException(why(line.connection(), failure, timeout), failure)));
    }

    private static String why(WireConnection connection, Throwable failure, Duration timeout) {
        String last = connection.lastFailure();
        if (!last.isEmpty() && !connection.isUp()) {
            return last;
        }
        if (failure instanceof TimeoutException) {
            return "no answer within " + Durations.exact(timeout.toMillis());
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }

    private Line open(WireEndpoint endpoint) {
        CompletableFuture<Void> up = new CompletableFuture<>();
        WireConnection connection = client.connect(endpoint, (service, method, payload) -> {}, (isUp, why) -> {
            if (isUp) {
                up.complete(null);
            }
        });
        return new Line(connection, up);
    }

    @Override
    public void close() {
        lines.values().forEach(line -> line.connection().close());
        client.close();
    }
}
