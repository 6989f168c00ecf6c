package io.nemcon.server.raft;

import static io.nemcon.server.raft.rpc.PeerAddresses.endpoints;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.nemcon.core.check.Invariant;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.server.raft.disk.Reached;
import io.nemcon.server.raft.disk.SnapshotFolder;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine that JRaft calls, always on the same thread. Hands everything on to the apply thread in the same
 * order.
 *
 * <p>That is the order of the log: JRaft reports a new leader's first entry in the middle of the entries, after all of
 * earlier terms, and everything else between batches.
 */
final class GroupStateMachine extends StateMachineAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);
    private static final int BATCH_BYTES = 256 * 1024;

    /** The content of an entry that is there for Raft alone. The listener is not told of such entries. */
    static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ApplyThread apply;
    private final LogListener listener;
    private final OpenProposals proposals;
    private final Standing standing;
    private final Roster roster;
    private final SnapshotPace pace;
    private final String wayBack;
    private final Executor background;
    private final Runnable snapshotDue;
    private final CommitNotifier notifier;
    private final Reached reached;
    /** Index of the last entry that was handed on. State machine thread only. */
    private long handedOn;

    /**
     * @param background runs file operations on one thread
     * @param snapshotDue starts a snapshot; run by {@code background}
     */
    GroupStateMachine(
            ApplyThread apply,
            LogListener listener,
            OpenProposals proposals,
            Standing standing,
            Roster roster,
            RaftLogConfig config,
            Executor background,
            Runnable snapshotDue,
            CommitNotifier notifier,
            Reached reached) {
        this.apply = apply;
        this.listener = listener;
        this.proposals = proposals;
        this.standing = standing;
        this.roster = roster;
        this.pace = new SnapshotPace(config.snapshots());
        this.wayBack = WayBack.of(config);
        this.background = background;
        this.snapshotDue = snapshotDue;
        this.notifier = notifier;
        this.reached = reached;
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            Committed batch = new Committed(this::take);
            while (entries.hasNext() && batch.bytes() < BATCH_BYTES) {
                long index = entries.getIndex();
                Invariant.check(
                        index > handedOn,
                        "log entries are out of order: entry %s was delivered after" + " entry %s",
                        index,
                        handedOn);
                handedOn = index;
                reached.committed(index, entries.getTerm());
                byte[] entry = bytesOf(entries.getData());
                if (hasCommands(entry)) {
                    batch.add(new Committed.Entry(index, entries.getTerm(), entry, (Proposal) entries.done()));
                }
                entries.next();
            }
            apply.feed(batch);
        }
    }

    /** Returns false for {@link #NOTHING}. */
    static boolean hasCommands(byte[] entry) {
        return entry.length > 0;
    }

    private static byte[] bytesOf(@Nullable ByteBuffer data) {
        if (data == null) {
            return new byte[0];
        }
        if (data.hasArray() && data.arrayOffset() == 0 && data.remaining() == data.array().length) {
            return data.array();
        }
        byte[] copy = new byte[data.remaining()];
        data.duplicate().get(copy);
        return copy;
    }

    /** Called on the apply thread. */
    private void take(Committed.Entry entry) {
        List<Result> results = listener.onCommitted(entry.index(), entry.term(), entry.bytes());
        if (entry.proposal() != null) {
            proposals.committed(entry.proposal(), entry.index(), results);
            notifier.committed(entry.index(), entry.proposal().callback().mayBeWatched(), proposals.count());
        }
        if (pace.isDueWith(entry.bytes().length)) {
            try {
                background.execute(snapshotDue);
            } catch (RejectedExecutionException e) {
                LOG.debug("the node is closing, so no snapshot is taken", e);
            }
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        apply.feed(new SnapshotSave(this::takeSnapshot, writer, done, background));
    }

    /** Called on the apply thread. */
    private CompletableFuture<ByteChunks> takeSnapshot() {
        CompletableFuture<ByteChunks> state = listener instanceof DeferredSnapshots deferred
                ? deferred.beginSnapshot()
                : CompletableFuture.completedFuture(listener.takeSnapshot());
        pace.restart();
        state.thenAccept(bytes -> pace.stateBytes(bytes.length()));
        return state;
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        Path file = Path.of(reader.getPath(), SnapshotFile.NAME);
        SnapshotFile snapshot;
        try {
            snapshot = SnapshotFile.read(file);
        } catch (IOException e) {
            return unreadable(file, e.toString(), e);
        }
        SnapshotMeta meta = reader.load();
        if (meta == null
                || meta.getLastIncludedIndex() != snapshot.index()
                || meta.getLastIncludedTerm() != snapshot.term()
                || !SnapshotFolder.isWhole(meta, reader.getFileMeta(SnapshotFile.NAME))) {
            return unreadable(
                    file, "it ends at entry " + snapshot.index() + ", but JRaft's metadata for it is damaged", null);
        }
        handedOn = snapshot.index();
        reached.committed(snapshot.index(), snapshot.term());
        SnapshotLoad step = new SnapshotLoad(listener, snapshot, pace);
        apply.feed(step);
        return step.await();
    }

    private boolean unreadable(Path file, String why, @Nullable Throwable cause) {
        fail("snapshot " + file + " cannot be restored (" + why + "). " + wayBack, cause);
        return false;
    }

    @Override
    public void onLeaderStart(long term) {
        apply.submit(() -> standing.onLeading(term));
    }

    @Override
    public void onLeaderStop(Status status) {
        apply.submit(() -> standing.onLeaderLost(0));
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        String leader = PeerAddresses.wire(context.getLeaderId().getEndpoint()).toString();
        apply.submit(() -> standing.onFollowing(context.getTerm(), leader));
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        apply.submit(() -> standing.onLeaderLost(context.getTerm()));
    }

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        List<WireEndpoint> voters = endpoints(configuration.listPeers());
        roster.onMembers(voters, endpoints(configuration.listLearners()));
        apply.submit(() -> standing.onVoters(voters));
    }

    @Override
    public void onError(RaftException e) {
        fail(
                "the log stopped (" + e.getStatus()
                        + "), so this node acknowledges nothing more: check its disk, then restart it",
                e);
    }

    /** Reports a failure. Only the first one counts: if something fails here, an error of JRaft's own follows. */
    private void fail(String why, @Nullable Throwable cause) {
        LogException failure = cause == null ? new LogException(why) : new LogException(why, cause);
        apply.submit(() -> apply.fail(failure));
    }
}
