package io.nemcon.node.log;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import java.util.List;

/** The state machine above a log. Every method is called on the log's apply thread, see {@link ReplicatedLog}. */
public interface LogListener {

    /**
     * An entry is durable on a majority. Called once for each entry, in index order, on every node and on every replay
     * after the newest snapshot. Returns the results of its commands, in order, for whoever proposed it.
     */
    List<Result> onCommitted(long index, long term, byte[] entry);

    /**
     * This node's role, term or known leader changed. LEADER is told after every entry of earlier terms was applied.
     */
    void onStateChange(LogState state);

    /** Returns the whole state after the last applied entry. Any thread may read it. */
    ByteChunks takeSnapshot();

    /** Replaces the whole state; the next {@link #onCommitted} is {@code index + 1}. The listener may keep the chunks. */
    void restoreSnapshot(long index, long term, ByteChunks snapshot);

    /** The log has failed for good (a force to disk, corruption): nothing further is acknowledged. */
    void onFailure(Throwable cause);
}
