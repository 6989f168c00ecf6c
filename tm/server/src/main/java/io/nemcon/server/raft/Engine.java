package io.nemcon.server.raft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import io.nemcon.node.log.LogException;
import io.nemcon.server.raft.rpc.DaemonThreads;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.server.raft.rpc.TransportOptions;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Configures, starts and stops one JRaft node. */
final class Engine {

    private static final int APPLY_BATCH = 256;

    /** Of the election timeout. A leader that hears from no majority for as long steps down; no read relies on it. */
    private static final int LEADER_LEASE_PERCENT = 100;

    /**
     * Heartbeats within an election timeout. They make up most of what an idle group costs. With fewer of them a dead
     * leader is noticed no later, but a shorter pause of a living one is taken for its end.
     */
    private static final int HEARTBEATS = 3;

    /** The same where the election timeout is short: that leaves little time for a pause. */
    private static final int HEARTBEATS_IF_SHORT = 5;

    private static final Duration SHORT = Duration.ofMillis(400);

    private static final int TIMER_THREADS = 3;
    private static final int ANSWER_THREADS = 6;
    private static final int ANSWERS_WAITING_MAX = 32_768;
    private static final long SENDERS_TIMEOUT_SECONDS = 5;
    private static final long ABANDONED_TIMEOUT_SECONDS = 2;

    private final RaftLogConfig config;
    private final DataFolder folder;
    private final PeerId self;
    private final FixedThreadsExecutorGroup senders;
    private final Node node;
    private final Thread stopping = DaemonThreads.named("nemcon-raft-stop").newThread(this::stopAndWait);

    Engine(RaftLogConfig config, DataFolder folder) {
        this.config = config;
        this.folder = folder;
        this.self = peer(config.self());
        int peers = config.voters().size() + config.observers().size();
        this.senders = DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                Math.max(2, peers - 1), "nemcon-raft-send-", ANSWERS_WAITING_MAX);
        this.node = RaftServiceFactory.createRaftNode(groupName(config.group()), self);
    }

    /** Returns the group's name for JRaft, which wants a letter first. */
    static String groupName(String group) {
        return "nemcon-" + group;
    }

    private static PeerId peer(WireEndpoint address) {
        return new PeerId(PeerAddresses.raft(address), 0);
    }

    /** Opens the files, restores the snapshot and begins to take part in the group. */
    void start(RaftTransport transport, StateMachine fsm, JRaftServiceFactory storages) throws LogException {
        NodeManager.getInstance().addAddress(self.getEndpoint());
        boolean started;
        try {
            started = node.init(options(transport, fsm, storages));
        } catch (RuntimeException e) {
            throw cannotOpen(e);
        }
        if (!started) {
            throw cannotOpen(null);
        }
    }

    private LogException cannotOpen(@Nullable Exception cause) {
        String message = "the log in " + folder + " cannot be opened" + (cause == null ? "" : " (" + cause + ")")
                + ": see the log lines above. Most often the disk is full, another process has the log open, or a"
                + " file is damaged. If a file is damaged: "
                + WayBack.of(config);
        return cause == null ? new LogException(message) : new LogException(message, cause);
    }

    private NodeOptions options(RaftTransport transport, StateMachine fsm, JRaftServiceFactory storages) {
        RaftTimings timings = config.timings();
        NodeOptions options = new TransportOptions(transport);
        options.setFsm(fsm);
        options.setInitialConf(Founder.foundsAtOnce(config, folder.identity()) ? founders() : new Configuration());
        options.setLogUri(folder.log().toString());
        options.setRaftMetaUri(folder.vote().toString());
        options.setSnapshotUri(folder.snapshots().toString());
        options.setSnapshotIntervalSecs((int) config.snapshots().interval().toSeconds());
        options.setElectionTimeoutMs(millis(timings.electionTimeout()));
        options.setRpcDefaultTimeout(millis(timings.rpcTimeout()));
        options.setLeaderLeaseTimeRatio(LEADER_LEASE_PERCENT);
        options.setDisableCli(true);
        options.setEnableMetrics(false);
        options.setAppendEntriesExecutors(senders);
        options.setRpcProcessorThreadPoolSize(ANSWER_THREADS);
        options.setTimerPoolSize(TIMER_THREADS);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setRaftOptions(raftOptions(timings));
        options.setServiceFactory(storages);
        return options;
    }

    private static RaftOptions raftOptions(RaftTimings timings) {
        RaftOptions options = new RaftOptions();
        options.setSync(true);
        options.setSyncMeta(true);
        // Frames on the wire and records on the disk have checksums, which the processor computes. JRaft's own is slow,
        // and is computed five times on the way to a commit.
        options.setEnableLogEntryChecksum(false);
        options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
        boolean isShort = timings.electionTimeout().compareTo(SHORT) < 0;
        options.setElectionHeartbeatFactor(isShort ? HEARTBEATS_IF_SHORT : HEARTBEATS);
        options.setMaxElectionDelayMs(millis(timings.maxElectionDelay()));
        options.setApplyBatch(APPLY_BATCH);
        options.setDisruptorBufferSize(RaftLimits.JRAFT_QUEUE);
        options.setOpenStatistics(false);
        return options;
    }

    /** Makes the configured nodes the members of a new group, so that they can elect its first leader. */
    void found() {
        Status status = node.resetPeers(founders());
        if (!status.isOk()) {
            throw new IllegalStateException("JRaft did not accept the founding members: " + status);
        }
    }

    /** Returns the index of the last entry in this node's log; 0 if the node is stopping. */
    long lastIndex() {
        try {
            return node.getLastLogIndex();
        } catch (IllegalStateException stopping) {
            return 0;
        }
    }

    private Configuration founders() {
        Configuration founders = new Configuration();
        config.voters().forEach(voter -> founders.addPeer(peer(voter)));
        config.observers().forEach(observer -> founders.addLearner(peer(observer)));
        return founders;
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }

    /** Returns the members of the group as far as this node knows them; empty on a node that waits to be added. */
    Configuration members() {
        Configuration known = node instanceof NodeImpl started ? started.getCurrentConf() : null;
        return known == null ? new Configuration() : known;
    }

    Node node() {
        return node;
    }

    /**
     * Stops the node, and waits for that no longer than the timeout: JRaft needs its locks to stop, and may never get
     * them. A leader first hands over to the follower that is furthest ahead. What is under way is finished, and the
     * files are closed. May be called again, to wait longer.
     *
     * @return whether the node has stopped; if not, its log stays locked until it has
     */
    boolean stop(Duration timeout) {
        synchronized (this) {
            if (stopping.getState() == Thread.State.NEW) {
                stopping.start();
            }
        }
        return Uninterrupted.join(stopping, timeout);
    }

    private void stopAndWait() {
        node.shutdown();
        Uninterrupted.await((Uninterrupted.Wait) node::join);
        letGo();
    }

    /**
     * Stops a node that failed to start. Waits for its files to be closed, but not forever: JRaft may then wait for its
     * own end.
     */
    void abandon() {
        CountDownLatch ended = new CountDownLatch(1);
        node.shutdown(status -> ended.countDown());
        Uninterrupted.await(() -> ended.await(ABANDONED_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        letGo();
    }

    private void letGo() {
        NodeManager.getInstance().removeAddress(self.getEndpoint());
        senders.shutdownGracefully(SENDERS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
