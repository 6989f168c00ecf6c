package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.server.raft.disk.SnapshotFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the listener's state on the apply thread, and writes it to disk on another thread. Always reports the end to
 * JRaft, which waits for it before it closes.
 */
final class SnapshotSave extends ApplyThread.Step {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSave.class);

    private final Supplier<CompletableFuture<ByteChunks>> state;
    private final SnapshotWriter writer;
    private final Closure done;
    private final Executor disk;

    SnapshotSave(Supplier<CompletableFuture<ByteChunks>> state, SnapshotWriter writer, Closure done, Executor disk) {
        this.state = state;
        this.writer = writer;
        this.done = done;
        this.disk = disk;
    }

    @Override
    void run() {
        boolean handedOn = false;
        try {
            state.get().whenComplete(this::encoded);
            handedOn = true;
        } finally {
            if (!handedOn) {
                abandon();
            }
        }
    }

    private void encoded(@Nullable ByteChunks bytes, @Nullable Throwable failure) {
        if (bytes == null) {
            LOG.warn("no snapshot is taken, so the log grows until one succeeds: {}", String.valueOf(failure));
            abandon();
            return;
        }
        try {
            disk.execute(() -> write(bytes));
        } catch (RejectedExecutionException e) {
            LOG.debug("the node is closing, so no snapshot is written", e);
            abandon();
        }
    }

    @Override
    void abandon() {
        done.run(given("the log has failed or is closing"));
    }

    private void write(ByteChunks bytes) {
        SnapshotMeta meta = writer.getCurrentMeta();
        try {
            new SnapshotFile(meta.getLastIncludedIndex(), meta.getLastIncludedTerm(), bytes)
                    .write(Path.of(writer.getPath(), SnapshotFile.NAME));
            boolean taken = writer.addFile(SnapshotFile.NAME, SnapshotFolder.noteOf(meta));
            done.run(taken ? Status.OK() : given("JRaft did not accept the snapshot file"));
        } catch (IOException e) {
            LOG.warn(
                    "could not write a snapshot at index {} ({} bytes to {}): the log still works, but"
                            + " grows until a snapshot succeeds",
                    meta.getLastIncludedIndex(),
                    bytes.length(),
                    writer.getPath(),
                    e);
            done.run(given(e.toString()));
        }
    }

    /** Returns the status of a snapshot that failed. Not EIO, for which JRaft stops the node: that is not necessary. */
    private static Status given(String why) {
        return new Status(RaftError.ECANCELED, "%s", why);
    }
}
