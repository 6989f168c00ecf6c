package io.nemcon.server.raft;

import io.nemcon.core.codec.ByteChunks;
import java.util.concurrent.CompletableFuture;

/** A listener of the log whose state is partly on another thread, so that the apply thread cannot encode it. */
public interface DeferredSnapshots {

    /**
     * Begins to encode the state after the last applied entry. Called on the apply thread in place of {@link
     * io.nemcon.node.log.LogListener#takeSnapshot}. If the future fails, no snapshot is written, and the log is kept.
     */
    CompletableFuture<ByteChunks> beginSnapshot();
}
