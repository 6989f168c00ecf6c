package io.nemcon.server.raft.rpc;

import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Connections of the node's wire client, one for each peer. */
public final class WirePeerLinks implements PeerLinks {

    /**
     * Limits of the client that connects to peers. It must have a single event loop: answers to entries are handed to
     * JRaft on that loop, where each holds the lock of its replicator and may take those of the node and of the other
     * replicators. Two of them at once could deadlock.
     */
    public static final WireLimits CLIENT_LIMITS = WireLimits.defaults().withIoThreads(1);

    private final WireClient client;
    private final Map<WireEndpoint, WireConnection> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Uses the client, which the caller closes. */
    public WirePeerLinks(WireClient client) {
        this.client = client;
    }

    /**
     * Creates the client for a node's connections to its peers. It has an event loop of its own, because JRaft may read
     * the log on that loop: a disk that hangs must not stop other nodes or clients in the same process.
     */
    public static WireClient newClient(String name, WireSecurity security) {
        return WireClient.withOwnEventLoops(new WireClientConfig(name, "", security, CLIENT_LIMITS));
    }

    @Override
    public void open(WireEndpoint peer, Consumer<Boolean> states) {
        WireConnection connection = connections.computeIfAbsent(
                peer, key -> client.connect(key, (service, method, payload) -> {}, (up, why) -> states.accept(up)));
        if (closed) {
            connection.close();
        }
    }

    @Override
    public boolean isUp(WireEndpoint peer) {
        WireConnection connection = connections.get(peer);
        return connection != null && connection.isUp();
    }

    @Override
    public CompletableFuture<byte[]> call(WireEndpoint peer, int method, byte[] payload, Duration deadline) {
        return call(peer, RaftTransport.SERVICE, method, payload, deadline);
    }

    /** Calls any service of a peer over the same connection. */
    public CompletableFuture<byte[]> call(
            WireEndpoint peer, int service, int method, byte[] payload, Duration deadline) {
        WireConnection connection = connections.get(peer);
        if (connection == null) {
            return CompletableFuture.failedFuture(
                    new WireException(WireStatus.UNAVAILABLE, "no connection to " + peer + " was opened"));
        }
        return connection.call(service, method, payload, deadline);
    }

    @Override
    public void close(WireEndpoint peer) {
        WireConnection connection = connections.remove(peer);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        connections.values().forEach(WireConnection::close);
    }
}
