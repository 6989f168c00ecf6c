package io.nemcon.server.tree.service;

import io.nemcon.core.codec.ByteWriter;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the tree's requests to the node that leads now. It connects only when there is a request. Thread-safe. */
final class RemoteLeader implements TreeLeader, AutoCloseable {

    private static final Duration PROPOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RENEW_TIMEOUT = Duration.ofSeconds(1);

    private final LeaderConnector connector;
    private final Supplier<String> leader;
    private @Nullable WireConnection connection;
    private boolean closed;

    /** @param leader returns the leader's address; empty if there is none */
    RemoteLeader(LeaderConnector connector, Supplier<String> leader) {
        this.connector = connector;
        this.leader = leader;
    }

    @Override
    public CompletableFuture<Void> propose(byte[] commands, TreeProposer.Origin origin, WireEndpoint sender) {
        byte[] request = new ByteWriter(commands.length + 64)
                .writeString(sender.toString())
                .writeBoolean(origin == TreeProposer.Origin.OBSERVER)
                .writeRaw(commands)
                .toByteArray();
        return call(PROPOSE, request, PROPOSE_TIMEOUT).thenAccept(committed -> {});
    }

    @Override
    public CompletableFuture<List<Long>> renew(Collection<Long> sessions) {
        return call(RENEW, TreeLeader.encode(sessions), RENEW_TIMEOUT).thenApply(TreeLeader::decodeSessions);
    }

    private CompletableFuture<byte[]> call(int method, byte[] request, Duration timeout) {
        try {
            return connection().call(SERVICE, method, request, timeout);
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
