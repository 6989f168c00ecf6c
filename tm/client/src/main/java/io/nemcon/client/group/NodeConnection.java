package io.nemcon.client.group;

import io.nemcon.wire.PushListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The connection to one node, and the node's last refusal or failure. Thread-safe. */
final class NodeConnection {

    private final WireConnection connection;
    private volatile String lastWord = "";

    /** @param onUpOrDown is called on an event loop; must not block */
    NodeConnection(
            Lines lines, WireEndpoint endpoint, PushListener pushes, BiConsumer<NodeConnection, Boolean> onUpOrDown) {
        this.connection = lines.connect(endpoint, pushes, (up, why) -> onUpOrDown.accept(this, up));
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
