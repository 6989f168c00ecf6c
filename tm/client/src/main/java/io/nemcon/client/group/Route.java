package io.nemcon.client.group;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.WireException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Chooses the nodes that a request goes to, one after another, and reads their answers. Thread-safe. */
interface Route<T> {

    /**
     * Returns the next node to ask; null if none is connected.
     *
     * @param avoid the node that was just asked in vain; returned only if no other one is connected
     */
    @Nullable
    NodeConnection choose(@Nullable NodeConnection avoid);

    /**
     * How long a node may take to answer.
     *
     * @param attempts attempts made so far
     */
    default Duration timeout(Duration attemptTimeout, int attempts) {
        return attemptTimeout;
    }

    /** Sends the request to the node that was chosen last. */
    default CompletableFuture<byte[]> call(NodeConnection line, int method, byte[] payload, Duration timeout) {
        return line.call(LedgerProtocol.SERVICE, method, payload, timeout);
    }

    /**
     * Reads a node's answer.
     *
     * @param askedNs when it was asked, by the host's monotonic clock
     * @throws NoUseException if another node has to be asked
     */
    T read(NodeConnection line, byte[] answer, long askedNs) throws NoUseException;

    /** The node did not answer. Returns whether another one can be asked at once. */
    boolean failed(NodeConnection line, WireException failure);

    /** The node did answer, but the answer can't be used. */
    final class NoUseException extends Exception {

        private static final long serialVersionUID = 1L;

        NoUseException(String why) {
            super(why);
        }
    }
}
