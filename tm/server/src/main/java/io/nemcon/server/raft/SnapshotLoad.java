package io.nemcon.server.raft;

import io.nemcon.node.log.LogListener;
import java.util.concurrent.CountDownLatch;

/** Restores a snapshot in the listener, while Raft's thread waits for it. */
final class SnapshotLoad extends ApplyThread.Step {

    private final LogListener listener;
    private final SnapshotFile snapshot;
    private final SnapshotPace pace;
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean restored;

    SnapshotLoad(LogListener listener, SnapshotFile snapshot, SnapshotPace pace) {
        this.listener = listener;
        this.snapshot = snapshot;
        this.pace = pace;
    }

    @Override
    void run() {
        try {
            listener.restoreSnapshot(snapshot.index(), snapshot.term(), snapshot.state());
            pace.snapshot(snapshot.state().length());
            restored = true;
        } finally {
            over.countDown();
        }
    }

    @Override
    void abandon() {
        over.countDown();
    }

    /** Waits for the end. Returns whether the listener has restored the snapshot. */
    boolean await() {
        Uninterrupted.await(over);
        return restored;
    }
}
