package io.nemcon.server.tree.service;

import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends requests to the node that leads now. It connects only when there is a request. Thread-safe. */
public final class LeaderCalls implements AutoCloseable {
    private final LeaderConnector connector;
    private final Supplier<String> leader;
    private @Nullable WireConnection connection;
    private boolean closed;

    /** @param leader returns the leader's address; empty if there is none */
    public LeaderCalls(LeaderConnector connector, Supplier<String> leader) {
        this.connector = connector;
        this.leader = leader;
    }

    /** See {@link WireConnection#call}. Fails with UNAVAILABLE if there is no leader. */
    public CompletableFuture<byte[]> call(int service, int method, byte[] request, Duration timeout) {
        try {
            return connection().call(service, method, request, timeout);
        } catch (WireException notSent) {
            return CompletableFuture.failedFuture(notSent);
        }
    }

    private synchronized WireConnection connection() {
        String address = leader.get();
        if (closed || address.isEmpty()) {
            throw new WireException(WireStatus.UNAVAILABLE, "the group has no leader");
        }
        WireEndpoint endpoint = WireEndpoint.parse(address);
        if (connection == null || !connection.endpoint().equals(endpoint)) {
            if (connection != null) {
                connection.close();
            }
            connection = connector.connect(endpoint);
        }
        return connection;
    }

    @Override
    public synchronized void close() {
        closed = true;
        connector.close();
    }
}
