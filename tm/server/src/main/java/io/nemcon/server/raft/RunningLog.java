package io.nemcon.server.raft;

import static io.nemcon.server.raft.rpc.PeerAddresses.endpoints;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.conf.Configuration;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.Role;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.raft.disk.Activity;
import io.nemcon.server.raft.disk.LogInspection;
import io.nemcon.server.raft.disk.NodeFiles;
import io.nemcon.server.raft.disk.Reached;
import io.nemcon.server.raft.rpc.DaemonThreads;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a started {@link RaftLog}, and how they are started and stopped.
 *
 * <p>A failure stops the node without waiting for any of them, because each may be the one that is stuck: {@link
 * #failed} completes, and the connections to the other nodes are closed, so that they elect a leader at once.
 */
final class RunningLog {

    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);
    private static final long ROUND_MILLIS = 1000;
    private static final long FOUNDING_CHECK_MILLIS = 50;
    /** Timeout of a read, in rpcTimeouts: one for the way to the leader, one to catch up with the log. */
    private static final int READ_TIMEOUT = 2;

    /** How long a failed leader may take to hand over, before its connections to the other nodes are closed. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(1);

    /** How long closing waits for JRaft, which may be writing a snapshot. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    /** How long closing waits for JRaft after a failure, and in any case for the apply thread and the folder. */
    private static final Duration SHORT_STOP_TIMEOUT = Duration.ofSeconds(5);

    private final RaftLogConfig config;
    private final LogListener listener;
    private final DataFolder folder;
    private final Reached reached;
    final ApplyThread apply;
    final OpenProposals proposals;
    final Reads reads;
    final Standing standing;
    final Engine engine;
    final Founder founder;
    final ScheduledThreadPoolExecutor background;
    private final RaftTransport transport;
    private final Watchdog watchdog;
    private final Activity writes = new Activity();
    final Watchdog.Watched watchedWrites;
    private final Activity probes = new Activity();

    /** Completes with the cause of the first failure. */
    final CompletableFuture<Throwable> failed = new CompletableFuture<>();

    private final AtomicBoolean leaving = new AtomicBoolean();

    /** Whether JRaft's node has been initialised, so that it may be stopped. */
    private volatile boolean started;

    /**
     * Whether the start has succeeded. Before, a failure is reported to the caller of {@code start}, afterwards to
     * the listener. Apply thread only.
     */
    private boolean open;
    /** Latest versions of the ledger that the other members know; null while this node does not lead. */
    volatile @Nullable Map<String, Integer> versionsOfOthers;
    /** Written on the apply thread. */
    volatile @Nullable Throwable failure;

    RunningLog(
            RaftLogConfig config,
            LogListener listener,
            DataFolder folder,
            RaftTransport transport,
            LongSupplier groupId,
            Duration checkInterval)
            throws LogException {
        this.transport = transport;
        this.watchdog = new Watchdog(checkInterval, this::fail);
        this.watchedWrites = watchdog.watch("a write to the log in " + folder, writes::current);
        this.config = config;
        this.listener = listener;
        this.folder = folder;
        this.reached = folder.openReached();
        this.apply = new ApplyThread("nemcon-apply", config.limits(), this::onFailure);
        this.proposals = new OpenProposals(apply, config.limits().proposalsWaitingMax());
        this.reads = new Reads(
                apply,
                config.limits().readsWaitingMax(),
                config.timings().rpcTimeout().multipliedBy(READ_TIMEOUT));
        this.standing = new Standing(config, listener);
        this.engine = new Engine(config, folder);
        this.founder = new Founder(config, folder, engine, groupId, System::nanoTime);
        this.background = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("nemcon-raft-files"));
    }

    void start(Host host, JRaftServiceFactory storages, LongConsumer forced, LogInspection inspected)
            throws LogException {
        Roster roster = new Roster(config.self(), transport, KnownIncarnations.read(folder.peers(), config.voters()));
        apply.start();
        transport.start(
                config.group(),
                folder.incarnation(),
                roster.incarnations(),
                founder,
                new EarlyElection(engine, transport, config.self(), background));
        roster.connect(config.voters(), config.observers());
        background.scheduleWithFixedDelay(() -> round(roster), ROUND_MILLIS, ROUND_MILLIS, TimeUnit.MILLISECONDS);
        CommitNotifier notifier = new CommitNotifier(engine.node(), background, host::nanoTime);
        transport.onAcknowledged(notifier::acknowledged);
        engine.start(
                transport,
                new GroupStateMachine(
                        apply,
                        listener,
                        proposals,
                        standing,
                        roster,
                        config,
                        background,
                        this::snapshot,
                        notifier,
                        reached),
                NodeFiles.storages(storages, reached, inspected, writes, forced, this::onStorageFailure));
        checkFounding();
    }

    private void checkFounding() {
        try {
            if (!founder.check()) {
                return;
            }
        } catch (RuntimeException e) {
            LOG.debug("node {} could not check whether to found its group, and will try again", config.self(), e);
        }
        try {
            background.schedule(this::checkFounding, FOUNDING_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("the node is closing", e);
        }
    }

    /** May wait for JRaft's locks. */
    PeerReport report() {
        Configuration known = engine.members();
        List<WireEndpoint> members = new ArrayList<>(known.isEmpty() ? config.voters() : endpoints(known.listPeers()));
        members.addAll(known.isEmpty() ? config.observers() : endpoints(known.listLearners()));
        members.remove(config.self());
        List<PeerReport.PeerFault> faults = new ArrayList<>(transport.faultsOf(members));
        if (members.isEmpty() && founder.groupId() != 0) { // whoever greets a single node is not of its group
            founder.formerPeer()
                    .ifPresent(peer -> faults.add(new PeerReport.PeerFault(peer, PeerReport.Kind.OTHER_GROUP, 0)));
        }
        Reached.Place end = reached.end();
        return new PeerReport(
                founder.groupId(),
                founder.founding(),
                config.foundingConfig().manual(),
                faults,
                List.of(),
                end.term(),
                end.index(),
                !members.isEmpty() && Founder.foundsAlone(config));
    }

    /** Does the periodic work. An exception must not escape, because it would cancel all later rounds. */
    private void round(Roster roster) {
        try {
            reads.expire();
            folder.note(reached);
            askVersions(new RaftMembers(engine.node(), transport));
            look(roster);
        } catch (RuntimeException e) {
            LOG.debug("a periodic task of node {} failed, and will run again", config.self(), e);
        }
    }

    private void look(Roster roster) {
        Configuration members = engine.members();
        if (!members.isEmpty()) {
            roster.keep(endpoints(members.listPeers()), endpoints(members.listLearners()));
        }
    }

    private void askVersions(RaftMembers members) {
        List<RaftMembers.Member> all = members.list();
        versionsOfOthers = all.isEmpty()
                ? null
                : all.stream()
                        .map(RaftMembers.Member::node)
                        .filter(node -> !node.equals(config.self()))
                        .collect(Collectors.toMap(WireEndpoint::toString, members::ledgerVersion));
    }

    void snapshot() {
        engine.node().snapshot(status -> {
            if (!status.isOk()) {
                LOG.debug("no snapshot was taken: {}", status);
            }
        });
    }

    /** Called once the start has succeeded. */
    void opened() {
        started = true;
        watchdog.watch("a step of the apply thread", apply::currentStep);
        watchdog.watch("a wait for the lock of the Raft node", probes::current);
        watchdog.watch("the leader's confirmation of a read", this::unansweredRead);
        watchdog.start(this::probe);
        apply.submit(() -> {
            open = true;
            if (failure != null) {
                tell(failure);
            }
        });
    }

    /** A leader answers every read, if only with an error. A follower that is cut off need not. */
    private long unansweredRead() {
        return standing.state().role() == Role.LEADER ? reads.firstUnanswered() : 0;
    }

    /** Takes the lock of JRaft's node, and repeats an unanswered read, in case only that one was lost. */
    private void probe() {
        probes.begin();
        try {
            engine.members();
            if (unansweredRead() != 0) {
                engine.node().readIndex(new byte[0], reads.probe());
            }
        } catch (IllegalStateException e) {
            LOG.trace("the node is shutting down", e);
        } finally {
            probes.end();
        }
    }

    private void onStorageFailure(Throwable cause) {
        watchdog.report(new LogException(
                "the log stopped (" + cause.getMessage() + "), so this node acknowledges nothing more: check its disk"
                        + " and its limit of open files, then restart it",
                cause));
    }

    /** Called on a thread of the watchdog. The apply thread may be stuck, so nothing here depends on it. */
    private void fail(Throwable cause) {
        apply.submit(() -> apply.fail(cause));
        if (started) {
            leaveGroup();
            failed.complete(cause);
        }
    }

    private void leaveGroup() {
        if (leaving.compareAndSet(false, true)) {
            inBackground(() -> {
                engine.stop(HANDOVER_TIMEOUT);
                transport.close();
            });
        }
    }

    private static Thread inBackground(Runnable action) {
        Thread thread = DaemonThreads.named("nemcon-raft-close").newThread(action);
        thread.start();
        return thread;
    }

    /** Called on the apply thread. */
    private void onFailure(Throwable cause) {
        failure = cause;
        if (open) {
            tell(cause);
        }
    }

    private void tell(Throwable cause) {
        LOG.error(
                "node {} no longer takes part in group {}, because its log failed",
                config.self(),
                config.group(),
                cause);
        endCalls("the log failed: " + cause.getMessage());
        leaveGroup();
        listener.onFailure(cause);
        standing.onStopped();
        failed.complete(cause);
    }

    private void endCalls(String why) {
        proposals.close(why);
        reads.close(why);
    }

    /** Closes a log whose start has failed. */
    void abandon() {
        watchdog.close();
        engine.abandon();
        closeParts();
    }

    /** Closes the log within a bounded time. Threads that are stuck are left behind, and keep their files locked. */
    void close() {
        watchdog.close();
        boolean stopped = engine.stop(leaving.get() ? SHORT_STOP_TIMEOUT : STOP_TIMEOUT);
        if (!Uninterrupted.join(inBackground(this::closeParts), SHORT_STOP_TIMEOUT) || !stopped) {
            LOG.warn(
                    "a thread of node {} is stuck, so {} may stay locked until this process ends",
                    config.self(),
                    folder);
        }
    }

    /** Closes everything but the engine, which has to be stopped before. */
    private void closeParts() {
        transport.close();
        background.shutdownNow();
        apply.submit(() -> {
            endCalls("the log was closed");
            standing.onStopped();
        });
        apply.close();
        folder.note(reached);
        folder.close(reached);
    }
}
