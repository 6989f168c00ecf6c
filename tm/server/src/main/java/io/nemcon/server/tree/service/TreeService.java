package io.nemcon.server.tree.service;

import static java.util.Objects.requireNonNull;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.Pins;
import io.nemcon.server.tree.RefusedWrite;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCodec;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeEntry;
import io.nemcon.server.tree.TreeLimits;
import io.nemcon.server.tree.TreeSnapshot;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's replica of the tree. Every node has one, whether or not it serves ZooKeeper's clients, and it has no
 * thread until the tree is used.
 *
 * <p>If the tree throws or differs from the leader's, it stops and its port is closed, while the ledger goes on. The
 * node then takes no snapshots, so its log keeps everything that a repaired release needs to rebuild the tree.
 */
public final class TreeService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TreeService.class);

    /**
     * @param self this node's address
     * @param toLeader for the connection that forwards commands
     * @param cleanUpInterval how often the leader looks for containers and TTL nodes to remove
     * @param hurry asks the leader's log not to delay the entries for a node, because clients wait there
     */
    public record Config(
            WireEndpoint self, LeaderConnector toLeader, Duration cleanUpInterval, Consumer<WireEndpoint> hurry) {}

    private final Host host;
    private final Config config;
    private final ReplicatedLog log;
    private final Supplier<LedgerNode> ledger;
    private final TreeThread thread;
    private final TreeLog treeLog;
    private final TreeProposer proposer;
    private final TreeAdmission admission;
    private final TreeLeader local = new LocalLeader();
    private final RemoteLeader remote;
    private final PortRooms rooms = new PortRooms();

    /** The term in which this node leads; 0 if it does not. Written on the apply thread. */
    private volatile long leadingTerm;

    private volatile TreeFigures figures = TreeFigures.UNUSED;
    private volatile TreeObserver observer = TreeObserver.NONE;

    // These two are set once, and used on the tree's thread.
    private volatile @Nullable TreeListener listener;
    private volatile @Nullable CommandForwarder forwarder;

    // The remaining fields belong to the tree's thread.
    private Tree tree = new Tree();

    private @Nullable Housekeeper housekeeper;
    private long housekeeperTerm;

    /**
     * @param host its clock has to be the one that the port uses
     * @param ledger the ledger that runs on {@link #ledgerLog}; not asked for before the log is started
     */
    public TreeService(Host host, Config config, ReplicatedLog log, Supplier<LedgerNode> ledger) {
        this.host = host;
        this.thread = new TreeThread(host, this::tick, this::flush);
        this.config = config;
        this.log = log;
        this.ledger = ledger;
        this.treeLog = new TreeLog(log, new Input(), () -> ledger.get().lockNames(Pins.PREFIX));
        this.proposer = new TreeProposer(log, () -> ledger.get().entryTimeMs());
        this.admission =
                new TreeAdmission(thread, this::tree, () -> ledger.get().budget());
        this.remote = new RemoteLeader(config.toLeader(), () -> log.state().leader());
        thread.stopped().thenAccept(TreeService::logStop);
    }

    private static void logStop(Throwable cause) {
        if (!(cause instanceof CancellationException)) {
            LOG.error(
                    "the ZooKeeper tree has failed on this node, which closes its ZooKeeper port and takes no more"
                            + " snapshots. Transactions and locks go on. Please report this, and restart the node",
                    cause);
        }
    }

    /** Returns the log for the ledger, which does not see the tree's entries. */
    public ReplicatedLog ledgerLog() {
        return treeLog;
    }

    /** Returns the service by which other nodes reach the leader's tree. */
    public WireService wireService(ZooKeeperConfig port) {
        return new TreeLeader.Service(
                local,
                this::importNodes,
                () -> new TreeSettings(
                        port.listen() != null,
                        port.limits().minSessionTimeoutMs(),
                        port.limits().maxSessionTimeoutMs(),
                        port.limits().maxRequestBytes(),
                        bytesMax()));
    }

    /** Deletes a node that has no children, whatever the ACLs say. Completes when the tree here has applied that. */
    public CompletableFuture<Void> remove(String path) {
        return TreeLimits.areFixedIn(ledgerVersion())
                ? needsNewerVersion("removing a ZooKeeper node")
                : forward(TreeCodec.encode(List.of(new TreeCommand.Remove(path))))
                        .thenCompose(committed -> sync());
    }

    private <T> CompletableFuture<T> needsNewerVersion(String what) {
        return CompletableFuture.failedFuture(new WireException(
                WireStatus.REFUSED,
                what + " needs ledger version " + LedgerVersions.WITH_LARGE_SITES + ", but version " + ledgerVersion()
                        + " is in force: upgrade and start all nodes of the group"));
    }

    private CompletableFuture<byte[]> importNodes(TreeImport request) {
        if (request.command().zxidMin() != 0 && TreeLimits.areFixedIn(ledgerVersion())) {
            return needsNewerVersion("an import that keeps the zxids");
        }
        CompletableFuture<Void> committed = request.dryRun()
                ? CompletableFuture.completedFuture(null)
                : local.propose(
                        TreeCodec.encode(List.of(request.command())), TreeProposer.Origin.LEADER, config.self());
        return committed.thenCompose(done -> afterReadIndex(() -> request.answerFrom(tree)));
    }

    /** Returns the ledger and the tree for a backup. If the tree has failed, the backup has only the ledger. */
    public CompletableFuture<ByteChunks> copy() {
        return ledger.get()
                .copy(bytes -> treeLog.withTree(bytes).exceptionally(failed -> {
                    LOG.warn("this backup lacks the ZooKeeper tree, because the tree has failed on this node");
                    return bytes;
                }));
    }

    public TreeFigures figures() {
        return figures;
    }

    public boolean hasFailed() {
        return thread.stopped().isDone() && !(thread.stopped().join() instanceof CancellationException);
    }

    public Role role() {
        return log.state().role();
    }

    /** Whether a leader is known, and the group's ledger version allows the tree. */
    public boolean isAvailable() {
        return !log.state().leader().isEmpty() && ledger.get().ledgerVersion() >= LedgerVersions.WITH_TREE;
    }

    /** Returns of how many ended transactions this node has learned since it was started. */
    public long transactionCount() {
        return ledger.get().changes().transactions();
    }

    /** Returns the size that the tree may reach beside the rest of the group's state. */
    public long bytesMax() {
        long share = ledger.get().budget().treeShareBytes();
        return TreeLimits.areFixedIn(ledgerVersion()) ? Math.min(share, TreeLimits.TREE_BYTES_MAX) : share;
    }

    /** Returns the ledger version that is in force here. */
    public int ledgerVersion() {
        return ledger.get().ledgerVersion();
    }

    /** Whether nothing has needed the tree's thread yet, so that the tree is still a new one. */
    public boolean isIdle() {
        return !thread.isStarted();
    }

    /** Returns the address of a session's client; null unless it is connected here. Only for the tree's thread. */
    public @Nullable String clientAddress(long session) {
        return listener == null ? null : listener.clientAddress(session);
    }

    /** Reads from the tree on its thread. The function must not keep anything of the tree. */
    public <T> CompletableFuture<T> look(Function<Tree, T> reading) {
        return thread.call(() -> reading.apply(tree));
    }

    /** Connects an observer. Called once, before the log is started. */
    public void observe(TreeObserver only) {
        observer = only;
        thread.stopped().thenRun(only::invalidated);
    }

    /** Connects the port. Called once. */
    public void serve(TreeListener port) {
        thread.stopped().thenRun(port::stopped);
        forwarder = new CommandForwarder(host, this::forward, thread::execute, port);
        listener = port;
        thread.execute(() -> {}); // starts the ticks
    }

    /** Runs the task on the tree's thread. If it throws, the tree fails. */
    public void execute(Runnable task) {
        thread.execute(task);
    }

    /** Like {@link #execute}, for what a client has sent. Such tasks keep their order only among themselves. */
    public void executeForClient(Runnable task) {
        thread.executeForClient(task);
    }

    /** Returns the tree. Only for the tree's thread. */
    public Tree tree() {
        return tree;
    }

    /** Sends a command to the leader. The port sees it again when it is applied here. Only for the tree's thread. */
    public void submit(TreeCommand.FromClient command) {
        requireNonNull(forwarder).add(command);
    }

    /**
     * Has the leader restart the timeouts of these sessions. Completes, on any thread, with those that are being
     * expired. Each of the others lives for its whole timeout, counted from this call, whoever leads.
     */
    public CompletableFuture<List<Long>> renew(Collection<Long> sessions) {
        return leader().renew(sessions);
    }

    /** Has the leader log an empty entry, which takes as long as the decision of a transaction would. */
    public CompletableFuture<Void> probe() {
        return leader().probe();
    }

    /** Reports the room of this node's port. Completes with that of all other ports together, if there are any. */
    public CompletableFuture<Optional<PortLoad>> exchangeRoom(PortLoad room) {
        return leader().exchangeRoom(config.self(), room);
    }

    private TreeLeader leader() {
        return role() == Role.LEADER ? local : remote;
    }

    /** Completes once the tree here has everything that the group had committed before this call. */
    public CompletableFuture<Void> sync() {
        return afterReadIndex(() -> true).thenAccept(done -> {});
    }

    private <T> CompletableFuture<T> afterReadIndex(Supplier<T> onTreeThread) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        log.readIndex(new ReplicatedLog.ReadCallback() {
            @Override
            public void ready() {
                ready.complete(null);
            }

            @Override
            public void failed(String why) {
                ready.completeExceptionally(new WireException(WireStatus.UNAVAILABLE, why));
            }
        });
        return ready.thenCompose(confirmed -> thread.call(onTreeThread));
    }

    private CompletableFuture<Void> forward(byte[] commands) {
        return switch (role()) {
            case LEADER -> local.propose(commands, TreeProposer.Origin.LEADER, config.self());
            case OBSERVER -> remote.propose(commands, TreeProposer.Origin.OBSERVER, config.self());
            default -> remote.propose(commands, TreeProposer.Origin.FOLLOWER, config.self());
        };
    }

    private void apply(byte[] entry, int ledgerVersion) {
        long timeMs = TreeEntry.timeMs(entry);
        for (TreeCommand command : TreeEntry.commands(entry)) {
            Outcome outcome = tree.apply(command, timeMs, ledgerVersion);
            observer.applied(outcome);
            if (housekeeper != null) {
                housekeeper.applied(command, outcome, tree);
            }
            if (listener != null) {
                listener.applied(command, RefusedWrite.forClient(command, outcome));
            }
        }
    }

    /** Returns the housekeeper of the term in which this node leads; null if it does not lead. */
    private @Nullable Housekeeper housekeeper() {
        long term = leadingTerm;
        if (term != housekeeperTerm) {
            housekeeperTerm = term;
            housekeeper = term == 0 ? null : new Housekeeper(config.cleanUpInterval(), host.nanoTime());
        }
        return housekeeper;
    }

    private void tick() {
        long nowNanos = host.nanoTime();
        Housekeeper leader = housekeeper();
        if (leader != null) {
            List<TreeCommand> due = leader.tick(tree, nowNanos, ledger.get().entryTimeMs());
            for (TreeCommand command : due) { // one by one, because long paths may not fit one entry
                proposer.propose(TreeCodec.encode(List.of(command)), TreeProposer.Origin.LEADER, housekeeperTerm);
            }
        }
        if (listener != null && forwarder != null) {
            forwarder.tick();
            listener.tick(nowNanos);
        }
        admission.measure();
        figures = new TreeFigures(
                tree.nodes().count(),
                tree.nodes().ephemeralCount(),
                tree.sessions().size(),
                tree.nodes().bytes());
    }

    private void flush() {
        if (listener != null && forwarder != null) {
            listener.flush();
            forwarder.flush();
        }
    }

    /** Has to be called before the log is closed, which would wait for a snapshot that is under way. */
    @Override
    public void close() {
        thread.close();
        remote.close();
    }

    private final class Input implements TreeLog.TreeInput {

        @Override
        public void entry(byte[] entry) {
            int version = ledgerVersion(); // The ledger is ahead of the tree by the time that this entry is applied.
            thread.feed(entry.length, () -> apply(entry, version));
        }

        @Override
        public void pins(List<String> lockNames) {
            thread.feed(Long.BYTES * lockNames.size(), () -> {
                Outcome outcome = tree.pin(lockNames);
                observer.applied(outcome);
                if (listener != null) {
                    listener.applied(null, outcome);
                }
            });
        }

        @Override
        public void restore(@Nullable ByteChunks snapshot, List<String> lockNames) {
            thread.execute(() -> {
                tree = new Tree(); // frees the memory of the old one first
                if (listener != null) {
                    listener.replaced();
                }
                if (snapshot != null) {
                    tree = TreeSnapshot.read(snapshot);
                }
                tree.pin(lockNames);
                observer.invalidated();
            });
        }

        @Override
        public void leading(long term) {
            leadingTerm = term;
        }

        @Override
        public CompletableFuture<ByteChunks> snapshot() {
            return thread.call(() -> TreeSnapshot.capture(tree));
        }
    }

    /** This node as the leader. */
    private final class LocalLeader implements TreeLeader {

        @Override
        public CompletableFuture<Void> propose(byte[] commands, TreeProposer.Origin origin, WireEndpoint sender) {
            long term = leadingTerm;
            if (term == 0) {
                return CompletableFuture.failedFuture(notLeader());
            }
            int version = ledger.get().ledgerVersion();
            if (version < LedgerVersions.WITH_TREE) {
                return CompletableFuture.failedFuture(new WireException(
                        WireStatus.REFUSED,
                        "the ZooKeeper tree needs ledger version " + LedgerVersions.WITH_TREE + ", but version "
                                + version + " is in force: upgrade and start all nodes of the group"));
            }
            if (thread.isBehind()) {
                return CompletableFuture.failedFuture(
                        new WireException(WireStatus.BUSY, "the leader's tree has too many entries left to apply"));
            }
            if (origin != TreeProposer.Origin.LEADER) {
                config.hurry().accept(sender);
            }
            return admission.admit(commands, admitted -> proposer.propose(admitted, origin, term));
        }

        /** The read index proves that no other leader had begun to count before this request was sent. */
        @Override
        public CompletableFuture<List<Long>> renew(Collection<Long> sessions) {
            return afterReadIndex(() -> {
                        Housekeeper leader = role() == Role.LEADER ? housekeeper() : null;
                        return leader == null
                                ? CompletableFuture.<List<Long>>failedFuture(notLeader())
                                : CompletableFuture.completedFuture(leader.renew(sessions, tree));
                    })
                    .thenCompose(Function.identity());
        }

        @Override
        public CompletableFuture<Void> probe() {
            long term = leadingTerm;
            return term == 0 || !isAvailable() ? CompletableFuture.failedFuture(notLeader()) : proposer.probe(term);
        }

        @Override
        public CompletableFuture<Optional<PortLoad>> exchangeRoom(WireEndpoint sender, PortLoad room) {
            return CompletableFuture.completedFuture(rooms.exchange(sender, room, host.nanoTime()));
        }

        private WireException notLeader() {
            return new WireException(WireStatus.NOT_LEADER, "this node is not the leader");
        }
    }
}
