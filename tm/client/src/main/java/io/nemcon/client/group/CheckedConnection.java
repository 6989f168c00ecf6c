package io.nemcon.client.group;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that checks its node's release before the first request, and again after each reconnect. An older node
 * then counts as one that has refused the handshake, so requests go to other nodes or fail with the reason.
 * Thread-safe.
 *
 * <p>The handshake names no release. But {@link Query.JoinKeys} came with {@link LedgerVersions#OLDEST_PEER} and every
 * role may send it, so only an older node refuses it.
 */
final class CheckedConnection implements WireConnection {

    private static final Logger LOG = LoggerFactory.getLogger(CheckedConnection.class);

    private enum Release {
        UNKNOWN,
        SUPPORTED,
        OLDER
    }

    private final Host host;
    private final WireConnection connection;
    private final String refusal;

    /** Written on the connection's event loop. */
    private volatile Release release = Release.UNKNOWN;

    CheckedConnection(Host host, Lines lines, WireEndpoint endpoint, PushListener pushes, StateListener states) {
        this.host = host;
        this.refusal = LedgerVersions.refusalOfOlder("node " + endpoint);
        this.connection = lines.connect(endpoint, pushes, (up, why) -> {
            release = Release.UNKNOWN;
            states.onState(up, why);
        });
    }

    @Override
    public CompletableFuture<byte[]> call(int service, int method, byte[] payload, Duration deadline) {
        return switch (release) {
            case SUPPORTED -> connection.call(service, method, payload, deadline);
            case OLDER -> CompletableFuture.failedFuture(new WireException(WireStatus.REFUSED, refusal));
            case UNKNOWN -> checkAndCall(service, method, payload, deadline);
        };
    }

    private CompletableFuture<byte[]> checkAndCall(int service, int method, byte[] payload, Duration deadline) {
        long beganNanos = host.nanoTime();
        byte[] question = ReadCodec.encode(new Query.JoinKeys(), ReadLevel.any());
        return connection
                .call(LedgerProtocol.SERVICE, LedgerProtocol.READ, question, deadline)
                .exceptionallyCompose(this::notConfirmed)
                .thenCompose(answer -> {
                    release = Release.SUPPORTED;
                    return connection.call(service, method, payload, deadline.minusNanos(host.nanoTime() - beganNanos));
                });
    }

    private CompletableFuture<byte[]> notConfirmed(Throwable failure) {
        if (RemoteRequest.wireFailure(failure).status() != WireStatus.REFUSED || !connection.isUp()) {
            return CompletableFuture.failedFuture(failure);
        }
        if (!isOlder()) {
            release = Release.OLDER;
            LOG.warn(refusal);
        }
        return CompletableFuture.failedFuture(new WireException(WireStatus.REFUSED, refusal, failure));
    }

    @Override
    public void sendOneWay(int service, int method, byte[] payload, Duration deadline) {
        if (release == Release.SUPPORTED) {
            connection.sendOneWay(service, method, payload, deadline);
        } else {
            WireConnection.super.sendOneWay(service, method, payload, deadline);
        }
    }

    private boolean isOlder() {
        return release == Release.OLDER;
    }

    @Override
    public boolean isUp() {
        return connection.isUp() && !isOlder();
    }

    @Override
    public boolean isRefused() {
        return connection.isRefused() || isOlder();
    }

    @Override
    public String lastFailure() {
        return isOlder() ? refusal : connection.lastFailure();
    }

    @Override
    public boolean awaitUp(Duration timeout) throws InterruptedException {
        return connection.awaitUp(timeout) && !isOlder();
    }

    @Override
    public WireEndpoint endpoint() {
        return connection.endpoint();
    }

    @Override
    public String peerName() {
        return connection.peerName();
    }

    @Override
    public String peerGroup() {
        return connection.peerGroup();
    }

    @Override
    public void onPush(PushListener listener) {
        connection.onPush(listener);
    }

    @Override
    public void onState(StateListener listener) {
        connection.onState(listener);
    }

    @Override
    public void close() {
        connection.close();
    }
}
