package io.nemcon.node.log.local;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the log's one thread: opens the log, applies entries until it is closed or fails, then fails waiting work and
 * closes the files.
 */
final class LogRunner implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LogRunner.class);

    private final LogFiles files;
    private final LocalLogConfig config;
    private final Inbox inbox;
    private final LogListener listener;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private volatile @Nullable ApplyLoop loop;
    private volatile LogState state = new LogState(Role.CANDIDATE, 0, "");
    private volatile String whyStopped = "it is not open yet";

    LogRunner(LogFiles files, LocalLogConfig config, Inbox inbox, LogListener listener) {
        this.files = files;
        this.config = config;
        this.inbox = inbox;
        this.listener = listener;
    }

    LogState state() {
        return state;
    }

    /** Why the log takes nothing while its role is not LEADER. */
    String whyStopped() {
        return whyStopped;
    }

    /** Returns when the log leads, throws when it cannot be opened. */
    void awaitOpen() throws LogException {
        try {
            opened.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof LogException refused) {
                throw refused;
            }
            throw new LogException("the log in " + files.folder() + " cannot be replayed: " + e.getCause(), e);
        }
    }

    /** See {@link ReplicatedLog#awaited}. */
    <T> T awaited(Supplier<T> proposing) {
        ApplyLoop open = loop;
        return open == null ? proposing.get() : open.awaited(proposing);
    }

    @Override
    public void run() {
        try {
            lead(new LogOpening(files, FormatFile.APPLICATION, config.segmentBytesMax())
                    .open(format -> new LogRecovery(files, format, listener).recover()));
        } catch (LogException | RuntimeException | Error e) {
            become(new LogState(Role.STOPPED, 0, ""), "it could not be opened: " + e.getMessage());
            inbox.seal(work -> ApplyLoop.abandon(work, whyStopped));
            opened.completeExceptionally(e);
        }
    }

    private void lead(OpenLog open) {
        SnapshotTaker snapshots = new SnapshotTaker(open.snapshots(), config, open.recovered(), inbox::wake);
        ApplyLoop loop = new ApplyLoop(inbox, listener, open, snapshots, config);
        this.loop = loop;
        Throwable failure = null;
        try {
            become(new LogState(Role.LEADER, open.term(), ""), "");
            listener.onStateChange(state);
            opened.complete(null);
            loop.run();
        } catch (Throwable e) { // whatever it was, nothing further is acknowledged
            LOG.error("the log in {} has failed and accepts no more entries", files.folder(), e);
            failure = e;
        }
        try {
            stop(open.term(), loop, failure);
        } finally {
            snapshots.close();
            open.close(failure == null ? loop.lastIndex() : null);
        }
        if (failure != null) {
            opened.completeExceptionally(failure); // without effect if the log led before
        }
    }

    private void stop(long term, ApplyLoop loop, @Nullable Throwable failure) {
        String why = failure == null
                ? "it was closed"
                : "it failed (" + failure + "); restart the process to" + " recover the log from disk";
        become(new LogState(Role.STOPPED, term, ""), why);
        loop.abandonAll("the log in " + files.folder() + " has stopped: " + why);
        try {
            if (failure != null) {
                listener.onFailure(failure);
            }
            listener.onStateChange(state);
        } catch (RuntimeException e) {
            LOG.error(
                    "internal error: the ledger threw an exception when it was notified that its log in {} has stopped",
                    files.folder(),
                    e);
        }
    }

    private void become(LogState next, String why) {
        whyStopped = why;
        state = next;
    }
}
