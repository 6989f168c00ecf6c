package io.nemcon.server.raft.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.nemcon.node.host.Host;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.nio.BufferUnderflowException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The network side of one Raft node: a service for the node's wire server, and the connections to its peers.
 *
 * <p>Created before the wire server. The log that it is given to starts and closes it. Before the start and after the
 * end the service answers UNAVAILABLE.
 */
public final class RaftTransport implements AutoCloseable {

    /** The number of Raft's service on every node. */
    public static final int SERVICE = 2;

    private static final int THREADS_MIN = 4;
    private static final int REQUESTS_WAITING_MAX = 10_000;

    private final Host host;
    private final PeerLinks links;
    private final int ledgerVersion;
    private final RaftService service = new RaftService();
    private @Nullable Started started;

    /** @param ledgerVersion the latest version of the ledger that this node knows; peers are told */
    public RaftTransport(Host host, PeerLinks links, int ledgerVersion) {
        this.host = host;
        this.links = links;
        this.ledgerVersion = ledgerVersion;
    }

    /** Returns the service to be registered with the node's wire server. */
    public WireService service() {
        return service;
    }

    /** Begins to take requests. May be called once. */
    public synchronized void start(
            String group, long incarnation, LifeBook incarnations, GroupIdentity identity, LeaderWatch watch) {
        if (started != null) {
            throw new IllegalStateException(
                    "internal error: the Raft transport of group " + group + " was already started");
        }
        ScheduledThreadPoolExecutor greeter =
                new ScheduledThreadPoolExecutor(1, DaemonThreads.named("nemcon-raft-greeter"));
        greeter.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        int threads = Math.max(THREADS_MIN, 2 * Runtime.getRuntime().availableProcessors());
        ThreadPoolExecutor requests = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(REQUESTS_WAITING_MAX),
                DaemonThreads.named("nemcon-raft-request"));
        requests.allowCoreThreadTimeOut(true);
        GreetedPeers peers = new GreetedPeers(group, links, incarnations, identity, greeter);
        started = new Started(peers, new AppendPace(greeter, host::nanoTime), greeter, requests);
        service.receiver = new RaftReceiver(group, incarnation, ledgerVersion, identity, peers, watch, requests);
    }

    /** Connects to those of these peers to which there is no connection. */
    public void open(Collection<WireEndpoint> peers) {
        peers.forEach(peers()::open);
    }

    /** Closes unused connections to all other peers. */
    public void keep(Collection<WireEndpoint> peers) {
        peers().keep(peers);
    }

    /** Whether the peer can be asked now; begins to connect if there is no connection. */
    public boolean isReady(WireEndpoint peer) {
        GreetedPeers peers = peers();
        peers.open(peer);
        return peers.isReady(peer);
    }

    /** Returns why these peers cannot be used, for those that cannot. */
    public List<PeerReport.PeerFault> faultsOf(Collection<WireEndpoint> peers) {
        return peers.stream().flatMap(peer -> peers().faultOf(peer).stream()).toList();
    }

    /** Returns the latest version of the ledger that the peer knows; 0 if it can't be asked now. */
    public int ledgerVersion(WireEndpoint peer) {
        return peers().ledgerVersion(peer);
    }

    /** Whether the leader of this term was the last one, and its process has ended. */
    public boolean isLeaderLost(long term) {
        RaftReceiver present = service.receiver;
        return present != null && present.isLeaderLost(term);
    }

    /**
     * Asks a peer whether it has lost the leader of this term, too.
     *
     * @return the newest entry of the peer's log; empty if it has not lost the leader, or does not answer in time
     */
    public CompletableFuture<OptionalLong> askForLeader(WireEndpoint peer, long term, Duration deadline) {
        return peers().call(
                        peer,
                        RaftMethod.LEADER_LOST,
                        incarnation -> new LeaderConnection.Question(incarnation, term).toBytes(),
                        deadline)
                .handle((bytes, failure) -> {
                    if (bytes == null) {
                        return OptionalLong.empty(); // also if the peer is of a release that has no such question
                    }
                    LeaderConnection.Answer answer = LeaderConnection.Answer.of(bytes);
                    return answer.lost() ? OptionalLong.of(answer.lastIndex()) : OptionalLong.empty();
                });
    }

    /** Sets the members of the group beside this node, some of which can wait for entries. */
    public void members(Collection<WireEndpoint> voters, Collection<WireEndpoint> observers) {
        pace().members(voters, observers);
    }

    /** See {@link AppendPace#hurry}. */
    public void hurry(WireEndpoint peer) {
        pace().hurry(peer);
    }

    /** See {@link SpareVoters#onAcknowledged}. */
    public void onAcknowledged(LongConsumer listener) {
        pace().onAcknowledged(listener);
    }

    GreetedPeers peers() {
        return started().peers;
    }

    AppendPace pace() {
        return started().pace;
    }

    private synchronized Started started() {
        if (started == null) {
            throw new IllegalStateException("internal error: the Raft transport was not started");
        }
        return started;
    }

    @Override
    public synchronized void close() {
        service.receiver = null;
        links.close();
        if (started != null) {
            started.greeter.shutdownNow();
            started.requests.shutdownNow();
        }
    }

    private record Started(
            GreetedPeers peers, AppendPace pace, ScheduledThreadPoolExecutor greeter, ThreadPoolExecutor requests) {}

    /** The service. It exists before the start and after the end, and refuses requests then. */
    private static final class RaftService implements WireService {

        private volatile @Nullable RaftReceiver receiver;

        @Override
        public int number() {
            return SERVICE;
        }

        @Override
        public void peerClosed(WirePeer peer) {
            RaftReceiver present = receiver;
            if (present != null) {
                present.peerClosed(peer);
            }
        }

        @Override
        public void handle(WireCall call) {
            RaftReceiver present = receiver;
            if (present == null) {
                call.fail(WireStatus.UNAVAILABLE, "this node's log is not running", "");
                return;
            }
            try {
                present.handle(call);
            } catch (InvalidProtocolBufferException | BufferUnderflowException e) {
                call.fail(WireStatus.REFUSED, "malformed Raft request: " + e.getMessage(), "");
            }
        }
    }
}
