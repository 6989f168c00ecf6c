package io.nemcon.client.group;

import io.nemcon.core.id.GroupId;
import io.nemcon.node.host.Host;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The connection to one node, and the node's last refusal or failure. Thread-safe. */
final class NodeConnection {

    private final WireConnection connection;
    private volatile String lastWord = "";
    private volatile boolean wasUp;

    private final Host host;
    private volatile Epoch epoch;

    /** What is known of the node from one change of the connection's state to the next. */
    static final class Epoch {

        private final long sinceNanos;

        /** The id of the node's group; null until the node has said it. */
        volatile @Nullable GroupId group;

        /** The request for that id, unless it has failed. */
        final AtomicReference<@Nullable CompletableFuture<GroupId>> groupRequest = new AtomicReference<>();

        /** When a request last timed out; null if one has been answered since. */
        private volatile @Nullable Long timedOutNanos;

        private Epoch(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    /** @param onUpOrDown is called on an event loop; must not block */
    NodeConnection(
            Host host,
            Lines lines,
            WireEndpoint endpoint,
            PushListener pushes,
            BiConsumer<NodeConnection, Boolean> onUpOrDown) {
        this.host = host;
        this.epoch = new Epoch(host.nanoTime());
        this.connection = lines.connect(endpoint, pushes, (up, why) -> {
            if (up != wasUp) {
                wasUp = up;
                epoch = new Epoch(host.nanoTime());
            }
            onUpOrDown.accept(this, up);
        });
    }

    Epoch epoch() {
        return epoch;
    }

    /** Whether the connection has been down for at least this long. */
    boolean isDownFor(long nanos) {
        return !isUp() && host.nanoTime() - epoch.sinceNanos >= nanos;
    }

    /** Whether a request has timed out within this time, and none has been answered since. */
    boolean hasTimedOutWithin(long nanos) {
        Long timedOut = epoch.timedOutNanos;
        return timedOut != null && host.nanoTime() - timedOut < nanos;
    }

    void timedOut() {
        epoch.timedOutNanos = host.nanoTime();
    }

    void answered() {
        Epoch now = epoch;
        if (now.timedOutNanos != null) {
            now.timedOutNanos = null;
        }
    }

    WireEndpoint endpoint() {
        return connection.endpoint();
    }

    boolean isUp() {
        return connection.isUp();
    }

    boolean isRefused() {
        return connection.isRefused();
    }

    /** Whether an attempt to connect has failed, and none has succeeded since. */
    boolean hasFailed() {
        return !isUp() && !connection.lastFailure().isEmpty();
    }

    CompletableFuture<byte[]> call(int service, int method, byte[] payload, Duration deadline) {
        return connection.call(service, method, payload, deadline);
    }

    void sendOneWay(int service, int method, byte[] payload, Duration deadline) {
        connection.sendOneWay(service, method, payload, deadline);
    }

    void said(String word) {
        lastWord = word;
    }

    /** The endpoint, and why it can't be used. */
    String describe() {
        String why = lastWord;
        if (!isUp()) {
            why = connection.lastFailure().isEmpty() ? "not connected yet" : connection.lastFailure();
        } else if (why.isEmpty()) {
            why = "connected, no answer yet";
        }
        return endpoint() + ": " + why;
    }

    void close() {
        connection.close();
    }
}
