package io.nemcon.server.raft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.Task;
import io.nemcon.core.check.CorruptStateError;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.raft.disk.LogInspection;
import io.nemcon.server.raft.disk.NodeStorages;
import io.nemcon.server.raft.rpc.DaemonThreads;
import io.nemcon.server.raft.rpc.RaftTransport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated log of one node (Raft), on JRaft.
 *
 * <p>An acknowledged entry is forced to disk on a majority. Threads: JRaft's own; one apply thread, {@code
 * nemcon-apply}, which calls the listener and every callback; one for files. All are daemons and end with {@link
 * #close}, except for a few that JRaft shares in a process. A call that is refused at once, by a limit or because the
 * log does not run, is answered on the caller's thread.
 *
 * <p>If forcing the disk fails, the node stops: JRaft never tries it again, no waiting proposal is acknowledged, and
 * the listener is told. The same happens if an entry cannot be read, or if the {@link Watchdog} finds a thread stuck.
 *
 * <p>A voter that lost its disk must not come back under its address as if nothing had happened. Nodes that knew it
 * detect that and do not count it ({@link io.nemcon.server.raft.rpc.LifeBook}), until it was removed from the group and
 * added again. A node with an empty log founds no group if a peer knows an existing one ({@link Founder}).
 */
public final class RaftLog implements ReplicatedLog {

    static {
        ProtobufWarning.silence();
    }

    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);
    private static final Duration FOUNDING_ALONE_TIMEOUT = Founder.GREETING_TIMEOUT.plusSeconds(5);
    private static final long FOUNDING_CHECK_MILLIS = 10;

    private final Host host;
    private final RaftLogConfig config;
    private final RaftTransport transport;
    private final JRaftServiceFactory storages;
    private final LongConsumer forced;
    private final Duration checkInterval;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Object lifecycle = new Object();
    private volatile @Nullable RunningLog running;
    private volatile boolean closed;
    private volatile LongSupplier groupId = () -> 0;

    /** Takes over the transport: it is started and closed with this log. */
    public RaftLog(Host host, RaftLogConfig config, RaftTransport transport) {
        this(host, config, transport, _ -> {});
    }

    /** Like the other one, and tells how many nanoseconds each write to the log took that was forced to disk. */
    public RaftLog(Host host, RaftLogConfig config, RaftTransport transport, LongConsumer forced) {
        this(host, config, transport, null, forced, Watchdog.INTERVAL);
    }

    /** Uses these storages, or the usual ones if there are none, and this interval for the watchdog. */
    RaftLog(
            Host host,
            RaftLogConfig config,
            RaftTransport transport,
            @Nullable JRaftServiceFactory storages,
            LongConsumer forced,
            Duration checkInterval) {
        this.checkInterval = checkInterval;
        this.host = host;
        this.config = config;
        this.transport = transport;
        this.storages = storages == null ? new NodeStorages() : storages;
        this.forced = forced;
    }

    @Override
    public void start(LogListener listener) throws LogException {
        synchronized (lifecycle) {
            if (closed || running != null) {
                throw new IllegalStateException("the log of " + config.self() + " was already started or closed");
            }
            GroupRestore.requireRestored(config);
            DataFolder folder = DataFolder.open(config.folder(), config.group(), config.self());
            LogInspection inspected = inspect(folder);
            RunningLog starting = new RunningLog(config, listener, folder, transport, groupId, checkInterval);
            try {
                starting.start(host, storages, forced, inspected);
            } catch (LogException | RuntimeException e) {
                closed = true;
                starting.abandon();
                Throwable reason = starting.failure;
                if (reason instanceof LogException known) {
                    throw known;
                }
                if (reason instanceof CorruptStateError) {
                    throw new LogException(String.valueOf(reason.getMessage()), reason);
                }
                throw e;
            }
            starting.opened();
            running = starting;
            starting.failed.thenAccept(failure::complete);
        }
    }

    private LogInspection inspect(DataFolder folder) throws LogException {
        try {
            return folder.requireWhole(WayBack.of(config));
        } catch (LogException | RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        if (entry.length == 0) {
            throw new IllegalArgumentException("a log entry can't be empty");
        }
        if (entry.length > config.limits().entryBytesMax()) {
            throw new IllegalArgumentException("a log entry of " + entry.length + " bytes exceeds the limit"
                    + " entryBytesMax of "
                    + config.limits().entryBytesMax());
        }
        RunningLog present = running;
        if (present == null) {
            callback.failed(ProposeFailure.NOT_LEADER, "this node's log was not started");
            return;
        }
        Proposal proposal = present.proposals.open(callback);
        if (proposal == null) {
            return;
        }
        Task task = new Task(ByteBuffer.wrap(entry), proposal, expectedTerm);
        try {
            present.engine.node().apply(task);
        } catch (IllegalStateException e) {
            LOG.trace("the node is shutting down; the proposal is answered through its JRaft callback", e);
        } catch (NullPointerException e) { // JRaft's queue is gone once its node has ended
            LOG.trace("the node has ended; the proposal is answered when this log is closed", e);
        }
    }

    @Override
    public void readIndex(ReadCallback callback) {
        RunningLog present = running;
        if (present == null) {
            callback.failed("this node's log was not started");
            return;
        }
        Reads.Read read = present.reads.open(callback);
        if (read == null) {
            return;
        }
        try {
            present.engine.node().readIndex(new byte[0], read);
        } catch (IllegalStateException e) {
            LOG.trace("the node is shutting down; the read is answered through its JRaft callback", e);
        }
    }

    /** Returns false also if {@code actionsWaitingMax} are waiting. */
    @Override
    public boolean execute(Runnable action) {
        RunningLog present = running;
        return present != null && present.apply.execute(action);
    }

    @Override
    public LogState state() {
        RunningLog present = running;
        return present == null ? new LogState(closed ? Role.STOPPED : Role.CANDIDATE, 0, "") : present.standing.state();
    }

    /** Returns the versions of a second ago, so that the caller never waits for a lock of JRaft's. */
    @Override
    public @Nullable Map<String, Integer> versionsOfOthers() {
        RunningLog present = running;
        return present == null ? null : present.versionsOfOthers;
    }

    @Override
    public void snapshot() {
        RunningLog present = running;
        if (present == null) {
            return;
        }
        try {
            present.background.execute(present::snapshot);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node is closing, so no snapshot is taken", e);
        }
    }

    /** Returns the newest entry that this node knows to be committed; 0 if the log was not started. */
    public long committedIndex() {
        RunningLog present = running;
        return present == null ? 0 : present.engine.node().getLastCommittedIndex();
    }

    /** Whether writes to the log have lately been taking seconds. Does not block. */
    public boolean isDiskSlow() {
        RunningLog present = running;
        return present != null && present.watchedWrites.isSlow();
    }

    /** Sets the source of the group's id, which returns 0 until that is known. Called before the start. */
    public void groupIdFrom(LongSupplier source) {
        groupId = source;
    }

    /**
     * Called when peers can connect. A single node with an empty folder then listens for members of a former group, and
     * this returns when one has greeted it, when it has founded a group, or after a bounded time.
     */
    public void awaitFoundingAlone() {
        Founder founder = requireRunning().founder;
        founder.onListening();
        long deadlineNs = System.nanoTime() + FOUNDING_ALONE_TIMEOUT.toNanos();
        try {
            while (founder.isFoundingAlone() && !closed && !failure.isDone() && System.nanoTime() - deadlineNs < 0) {
                Thread.sleep(FOUNDING_CHECK_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns what this node knows of its group and its peers. May wait for JRaft's locks. */
    public PeerReport report() {
        return requireRunning().report();
    }

    /**
     * Founds the group at an operator's request, unless it exists. May wait for JRaft's locks and for the disk.
     *
     * @throws io.nemcon.node.GroupException if that is not known to be safe
     */
    public void found() {
        requireRunning().founder.foundOnRequest();
    }

    private RunningLog requireRunning() {
        RunningLog present = running;
        if (present == null) {
            throw new IllegalStateException("the log of " + config.self() + " was not started");
        }
        return present;
    }

    /** Returns the members of the group. The log must have been started. */
    public RaftMembers members() {
        return new RaftMembers(requireRunning().engine.node(), transport);
    }

    /**
     * Returns a future that completes with the cause when the started log has failed for good. Unlike the listener, it
     * does not depend on the apply thread.
     */
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    /** Closes the log, within a bounded time. Called on the apply thread, it only begins to, and returns at once. */
    @Override
    public void close() {
        RunningLog present = running;
        if (present != null && present.apply.isCurrent()) {
            DaemonThreads.named("nemcon-raft-close").newThread(this::close).start();
            return;
        }
        synchronized (lifecycle) {
            if (closed) {
                return;
            }
            closed = true;
            if (running != null) {
                running.close();
            } else {
                transport.close();
            }
        }
    }
}
