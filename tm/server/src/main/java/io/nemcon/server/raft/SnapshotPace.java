package io.nemcon.server.raft;

/**
 * Counts what was applied since the last snapshot. Apply thread only, except {@link #stateBytes(long)}.
 *
 * <p>A node that starts again reads the snapshot and applies what came after it, which is the longer part while the
 * state is small. So a small state is written more often, and a large one no more often than the policy says: writing
 * it holds up requests.
 */
final class SnapshotPace {

    /** Share of the policy's entries after which a small state is written. */
    static final int EARLY = 8;

    /** A state is small if the entries since the last snapshot have this many times its size. */
    private static final int SMALL = 16;

    private final SnapshotPolicy policy;
    private long entries;
    private long bytes;
    private volatile long stateBytes;

    SnapshotPace(SnapshotPolicy policy) {
        this.policy = policy;
    }

    /** Counts an entry. Returns whether a snapshot is due; if so, counting begins anew. */
    boolean isDueWith(int entryBytes) {
        entries++;
        bytes += entryBytes;
        boolean early = entries >= policy.entries() / EARLY && bytes / SMALL >= stateBytes;
        if (!early && entries < policy.entries() && bytes < policy.bytes()) {
            return false;
        }
        restart();
        return true;
    }

    /** Called with the size of the state when a snapshot was restored. */
    void snapshot(long size) {
        stateBytes(size);
        restart();
    }

    /** Called with the size of the state when a snapshot was encoded. */
    void stateBytes(long size) {
        stateBytes = size;
    }

    /** Begins to count anew. */
    void restart() {
        entries = 0;
        bytes = 0;
    }
}
