package io.nemcon.server;

import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.node.recent.Changes;
import io.nemcon.server.access.AuthorizedService;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.forward.ForwardingService;
import io.nemcon.server.ledger.ForeignRegistry;
import io.nemcon.server.ledger.LedgerService;
import io.nemcon.server.ledger.NodeMachine;
import io.nemcon.server.ledger.VoterAnnouncements;
import io.nemcon.server.members.GroupMembers;
import io.nemcon.server.members.PeerService;
import io.nemcon.server.members.SmallestHeap;
import io.nemcon.server.metrics.Measurement;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.server.raft.GroupRestore;
import io.nemcon.server.raft.RaftLog;
import io.nemcon.server.raft.RaftLogConfig;
import io.nemcon.server.raft.RaftMembers;
import io.nemcon.server.raft.RaftTimings;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.server.raft.rpc.WirePeerLinks;
import io.nemcon.server.tree.TreeLimits;
import io.nemcon.server.tree.mirror.ServiceMirror;
import io.nemcon.server.tree.service.LeaderConnector;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireService;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import io.nemcon.wire.server.CredentialStore;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a group, to run it inside another program; {@code nemcon server} runs one in a process of its own. It has
 * one port, for other nodes and for clients. Can be started once. {@link #close} is idempotent and may be called by any
 * thread.
 *
 * <pre>{@code
 * NodeConfig config = NodeConfig.read(Path.of("node.properties"), Map.of(), List.of());
 * try (TmServer node = new TmServer(config, "my-app 1.0")) {
 *     node.start();
 *     node.stopped().join(); // until it fails, or somebody closes it
 * }
 * }</pre>
 */
public final class TmServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TmServer.class);

    private static final long CAUGHT_UP_WITHIN_MS = 5_000;

    /** Share of its largest size above which the tree counts as nearly full. */
    private static final double TREE_SHARE_MAX = 0.8;

    private final NodeConfig config;
    private final WireClient toPeers;
    private final RaftLog log;
    private final TreeService tree;
    private final LedgerNode node;
    private final ServiceMirror mirror;
    private final GroupMembers members;
    private final SmallestHeap heaps;
    private final VoterAnnouncements voters;
    private volatile BooleanSupplier zooKeeperPortNearlyFull = () -> false;
    private final NodeMachine machine;
    private final LedgerService ledgerService;
    private final ForwardingService forwarding;
    private final PeerService peers;
    private final WireServer wire;
    private final GroupChannel own;
    private final String version;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile BooleanSupplier instancesSilent = () -> false;
    private volatile boolean started;
    private volatile boolean closed;

    /**
     * Creates a node. Nothing is opened before {@link #start}.
     *
     * @param version what operators are shown as the node's version
     */
    public TmServer(NodeConfig config, String version) {
        this(Host.real(), config, version);
    }

    /** Creates a node whose measurements somebody receives. */
    public TmServer(NodeConfig config, String version, NodeMetrics metrics) {
        this(config, version, metrics, List.of());
    }

    /** Creates a node that has more services on its port. Their numbers are from 3 to 999. */
    public TmServer(NodeConfig config, String version, NodeMetrics metrics, List<WireService> more) {
        this(Host.real(), config, version, metrics, more);
    }

    /** Creates such a node on this host. */
    public TmServer(Host host, NodeConfig config, String version, NodeMetrics metrics, List<WireService> more) {
        this(host, config, version, LedgerVersions.OURS, metrics, more);
    }

    /** Creates a node on this host, a real or a simulated one. */
    public TmServer(Host host, NodeConfig config, String version) {
        this(host, config, version, LedgerVersions.OURS);
    }

    /** Creates a node that knows other versions of the ledger, as an older or a later release does. */
    public TmServer(Host host, NodeConfig config, String version, LedgerVersions versions) {
        this(host, config, version, versions, NodeMetrics.NONE, List.of());
    }

    private TmServer(
            Host host,
            NodeConfig config,
            String version,
            LedgerVersions versions,
            NodeMetrics metrics,
            List<WireService> more) {
        this.config = config;
        this.version = version;
        Measurement measured = new Measurement(host, metrics);
        this.toPeers = WirePeerLinks.newClient("node " + config.name(), config.security());
        WirePeerLinks links = new WirePeerLinks(toPeers);
        RaftTransport transport = new RaftTransport(host, measured.of(links), versions.newest());
        this.log = measured.log(raftConfig(config), transport);
        log.failure().thenAccept(stopped::completeExceptionally);
        this.tree = new TreeService(Host.real(), treeConfig(config, transport), log, this::ledgerNode);
        this.node = new LedgerNode(
                host,
                nodeConfig(config).withVersions(versions),
                measured.of(tree.ledgerLog()),
                stopped::completeExceptionally);
        log.groupIdFrom(node::groupId);
        this.mirror = new ServiceMirror(host, node, tree);
        tree.observe(mirror);
        this.own = node.channel(config.name());
        this.members = new GroupMembers(
                host,
                log,
                config.address(),
                config.electionTimeout(),
                node::ledgerVersion,
                node.channel("operators of " + config.name())::propose);
        this.heaps = new SmallestHeap(
                Host.real(),
                config.address(),
                Runtime.getRuntime().maxMemory(),
                node.budget(),
                this::membersIfLeading,
                links);
        this.machine = new NodeMachine(host, config.folder());
        this.ledgerService = new LedgerService(host, node, version, members::ask, machine::addTo, tree::copy);
        this.voters = new VoterAnnouncements(Host.real(), config.address(), this::membersIfLeading);
        ledgerService.onHeartbeat(voters::tell);
        ledgerService.addRegistry(Source.ZOOKEEPER, mirror.registry());
        WireService ledger = authorized(host, measured.of(ledgerService));
        this.forwarding = new ForwardingService(
                host,
                () -> new WireClient(
                        new WireClientConfig("node " + config.name(), "", config.security(), WireLimits.defaults())),
                node::state,
                ledger,
                () -> credentials().current());
        this.peers = new PeerService(host, log, forwarding::lastingClients);
        Stream<WireService> others = Stream.concat(
                Stream.of(transport.service(), tree.wireService(config.zooKeeper()), peers, heaps), more.stream());
        this.wire = new WireServer(
                new WireServerConfig(
                        config.name(),
                        config.listen().host(),
                        config.listen().port(),
                        "",
                        config.security(),
                        WireLimits.defaults().withConnectionsMax(ConnectionLimit.of(config.connectionsMax()))),
                Stream.concat(Stream.of(ledger, forwarding), others.map(service -> authorized(host, service)))
                        .toList());
        measured.opened(config.address(), config.folder(), log, node, wire);
        machine.faults(this::faults);
    }

    private WireService authorized(Host host, WireService service) {
        return new AuthorizedService(host, service, node, () -> credentials().current());
    }

    private Set<NodeStatus.Fault> faults() {
        Set<NodeStatus.Fault> faults = EnumSet.noneOf(NodeStatus.Fault.class);
        if (credentials().isReloadFailing()) {
            faults.add(NodeStatus.Fault.CREDENTIALS_REJECTED);
        }
        if (tree.hasFailed()) {
            faults.add(NodeStatus.Fault.TREE_FAILED);
        }
        if (zooKeeperPortNearlyFull.getAsBoolean()) {
            faults.add(NodeStatus.Fault.ZOOKEEPER_PORT_NEARLY_FULL);
        }
        if (TreeLimits.areFixedIn(node.ledgerVersion())
                && tree.figures().bytes() > TREE_SHARE_MAX * TreeLimits.TREE_BYTES_MAX) {
            faults.add(NodeStatus.Fault.TREE_NEARLY_FULL);
        }
        if (instancesSilent.getAsBoolean()) {
            faults.add(NodeStatus.Fault.INSTANCES_SILENT);
        }
        if (log.isDiskSlow()) {
            faults.add(NodeStatus.Fault.DISK_SLOW);
        }
        return faults;
    }

    /** Sets what tells whether this node keeps silent instances of other protocols' clients. Not part of the API. */
    public void watchSilentInstances(BooleanSupplier anySilent) {
        instancesSilent = anySilent;
    }

    /** Sets what tells whether there is little room left for this node's ZooKeeper clients. Not part of the API. */
    public void watchZooKeeperPort(BooleanSupplier nearlyFull) {
        zooKeeperPortNearlyFull = nearlyFull;
    }

    /** Returns the members of the group while this node leads, and none otherwise. Not part of the API. */
    public List<RaftMembers.Member> membersIfLeading() {
        return log.state().role() == Role.LEADER ? log.members().list() : List.of();
    }

    /** Sets what describes the instances of another protocol to operators. Not part of the API. */
    public void addRegistry(Source source, ForeignRegistry registry) {
        ledgerService.addRegistry(source, registry);
    }

    /** Sets the source of the warnings about this node's certificates. Not part of the API. */
    public void watchCertificates(Supplier<List<CertificateWarning>> warnings) {
        machine.certificates(warnings);
    }

    /** Returns the warnings about this node's certificates. Not part of the API. */
    public List<CertificateWarning> certificateWarnings() {
        return machine.certificates();
    }

    /** Returns the credentials that this node accepts, for its HTTP port. Not part of the API. */
    public CredentialStore credentials() {
        return wire.credentials();
    }

    /** Returns this node's ledger, for the ports that serve the clients of other registries. Not part of the API. */
    public LedgerNode ledgerNode() {
        return node;
    }

    private static TreeService.Config treeConfig(NodeConfig config, RaftTransport transport) {
        return new TreeService.Config(
                config.address(),
                LeaderConnector.overSockets(
                        new WireClientConfig("tree of " + config.name(), "", config.security(), WireLimits.defaults())),
                config.zooKeeper().cleanUpInterval(),
                transport::hurry);
    }

    private static LedgerNodeConfig nodeConfig(NodeConfig config) {
        return LedgerNodeConfig.forGroup()
                .withRetention(config.retention())
                .withDisconnectGrace(config.disconnectGrace());
    }

    /**
     * Creates this node's data folder from a backup or the copy of a node's folder, to restore a group that lost its
     * disks. Starts nothing.
     *
     * @throws LogException if that fails; the message says what to do
     */
    public static GroupRestore.Restored restore(NodeConfig config, Path copy) throws LogException {
        return GroupRestore.run(raftConfig(config), copy);
    }

    private static RaftLogConfig raftConfig(NodeConfig config) {
        return RaftLogConfig.of(config.group(), config.address(), config.voters(), config.observers(), config.folder())
                .with(new RaftTimings(config.electionTimeout(), config.maxElectionDelay(), config.rpcTimeout()))
                .with(config.founding());
    }

    /**
     * Starts the node. Listens when the log has been read: whoever can connect, as a readiness probe does, finds a node
     * that works. An occupied port leaves nothing behind. If another thread closes the node meanwhile, returns without
     * having started it. A single node with an empty folder returns a few seconds after it has begun to listen, because
     * it first waits for the members of a group that may have grown from it.
     *
     * @throws WireException if it can't listen
     * @throws LogException if its folder can't be used
     */
    public void start() throws LogException {
        try {
            wire.check();
            node.start();
            ledgerService.open();
            wire.start();
            heaps.start();
            voters.start();
            log.awaitFoundingAlone();
            started = true;
        } catch (LogException | RuntimeException failed) {
            if (closed) {
                LOG.info("node {} was closed while it was starting", config.name());
                return;
            }
            close();
            throw failed;
        }
        LOG.info("node {} of group {} listens on {}", config.name(), config.group(), config.listen());
        if (config.joins()) {
            LOG.info(
                    "if this node is not a member yet, it waits until 'nemcon member add {}' adds it to" + " the group",
                    config.address());
        }
    }

    /**
     * Returns a future that completes when the node is closed, or with the cause when its log or its state failed for
     * good, or one of its threads is stuck. A node that failed has left its group, and still has to be closed.
     */
    public CompletableFuture<Void> stopped() {
        return stopped.copy();
    }

    /** Whether the node has read its log and serves requests, or has done so before it was closed. */
    public boolean isStarted() {
        return started;
    }

    /** Returns the status of this node, whatever its role and however far behind it is. */
    public CompletableFuture<NodeStatus> status() {
        return node.status(version);
    }

    /**
     * Completes if this node has all that the group had acknowledged some seconds ago. Otherwise fails with a {@link
     * io.nemcon.node.GroupException} that says why, or takes long.
     */
    public CompletableFuture<Void> caughtUp() {
        return own.read(new Query.Status(), ReadLevel.bounded(CAUGHT_UP_WITHIN_MS))
                .thenAccept(known -> {});
    }

    /** Starts a snapshot in the background. */
    public void snapshot() {
        node.snapshot();
    }

    /** Tells others the address of this node's HTTP port, such as {@code https://tm1:7660}. */
    public void httpAddress(String address) {
        machine.http(address);
    }

    /** Returns what has changed in this node's ledger since the start, for those who show it. */
    public Changes changes() {
        return node.changes();
    }

    /** Returns the node's role, and the leader that it knows. */
    public LogState state() {
        return node.state();
    }

    /** Returns this node's replica of the tree, for the port that serves it. Not part of the API. */
    public TreeService tree() {
        return tree;
    }

    @Override
    public void close() {
        closed = true;
        forwarding.close();
        wire.close();
        peers.close();
        members.close();
        heaps.close();
        voters.close();
        machine.close();
        mirror.close();
        tree.close();
        node.close();
        toPeers.close();
        stopped.complete(null);
    }
}
