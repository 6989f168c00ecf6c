package io.nemcon.wire;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A client's connection to one node. It connects, authenticates, and connects again whenever it was lost, until it is
 * closed.
 *
 * <p>Thread-safe. Futures complete, and listeners are called, on event loops that other connections share, so they must
 * not block.
 */
public interface WireConnection extends AutoCloseable {

    WireEndpoint endpoint();

    /** Whether a call would be sent now. */
    boolean isUp();

    /** Waits until the connection is up. Returns false if it is not within this time. Not for event loops. */
    boolean awaitUp(Duration timeout) throws InterruptedException;

    /** The node's name; empty while the connection is down. */
    String peerName();

    /** The group id that the node named, in hex; empty while the connection is down or if the node has no group yet. */
    String peerGroup();

    /**
     * Sends a request. Never blocks, and never waits for the connection to come up.
     *
     * <p>The future fails with a {@link WireException} and nothing else. UNAVAILABLE: the request was surely not
     * delivered; it fails at once if the connection is down. UNKNOWN_OUTCOME: it was sent, and the connection or the
     * deadline was over before the answer. REFUSED: the node refuses this client's handshake, or the payload does not
     * fit into {@code frameBytesMax}; it fails at once. BUSY: {@code inFlightMax} or {@code writeBufferBytes} is
     * reached. Any other status is the service's answer.
     *
     * @param deadline timeout of the call; later answers are dropped
     */
    CompletableFuture<byte[]> call(int service, int method, byte[] payload, Duration deadline);

    /**
     * Sends a request that gets no reply. Never blocks. The sender does not learn whether it has arrived or was refused.
     *
     * @param deadline how long the request is worth serving
     */
    default void sendOneWay(int service, int method, byte[] payload, Duration deadline) {
        CompletableFuture<byte[]> unused = call(service, method, payload, deadline);
    }

    /**
     * Adds a listener. Anything that is pushed before the first one was added is lost: see {@code WireClient.connect}.
     */
    void onPush(PushListener listener);

    /** Adds a listener, and tells it the present state first. */
    void onState(StateListener listener);

    /** Why the connection is down or last went down; empty if it never did. */
    String lastFailure();

    /**
     * Whether the node has refused this client's last handshake. The client tries again in the background all the same.
     */
    boolean isRefused();

    /** Closes for good; calls in flight end with UNKNOWN_OUTCOME. Idempotent. */
    @Override
    void close();
}
