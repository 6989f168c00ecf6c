package io.nemcon.server.ledger;

import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.NotLeaderException;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.Reply;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.node.recent.TransactionEvent;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.server.access.SessionOwners;
import io.nemcon.server.backup.BackupPiece;
import io.nemcon.server.backup.StateCopies;
import io.nemcon.server.registry.InstanceDetails;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The ledger's service on a node's port: handles the requests of clients, agents and operators. Each connection has its
 * own channel to the node, so that the leader's leases learn when it breaks.
 */
public final class LedgerService implements WireService {

    private final Host host;
    private final LedgerNode node;
    private final String version;
    private final Members members;
    private final StateCopies copies;
    private final AgentReports reports;
    private final OutboxProblems outboxes;
    private final SessionClients clients;
    private final OlderClients olderClients;
    private final InstanceRequests instances;
    private final Function<NodeStatus, CompletableFuture<NodeStatus>> machine;
    private volatile Consumer<WirePeer> heartbeatListener = client -> {};
    private volatile boolean open;

    /** Answers requests about the group's members. */
    public interface Members {

        /** @param named whether the request begins with the person who asks, and the reason */
        CompletableFuture<byte[]> ask(byte[] request, boolean named);
    }

    /** For a node whose group never changes its members. */
    public LedgerService(Host host, LedgerNode node, String version) {
        this(
                host,
                node,
                version,
                (request, named) -> CompletableFuture.failedFuture(new GroupException(
                        GroupException.Knowledge.REFUSED, "the members of this node's group can't be changed")),
                CompletableFuture::completedFuture,
                () -> node.copy(CompletableFuture::completedFuture));
    }

    /**
     * @param members answers requests about the group's members
     * @param machine adds to the node's status what only its machine knows
     * @param state returns the group's state for a backup
     */
    public LedgerService(
            Host host,
            LedgerNode node,
            String version,
            Members members,
            Function<NodeStatus, CompletableFuture<NodeStatus>> machine,
            Supplier<CompletableFuture<ByteChunks>> state) {
        this.host = host;
        this.node = node;
        this.version = version;
        this.members = members;
        this.copies = new StateCopies(host, state);
        this.reports = new AgentReports(host);
        this.outboxes = new OutboxProblems(host);
        this.clients = new SessionClients(host);
        this.olderClients = new OlderClients(node);
        this.instances = new InstanceRequests(node);
        this.machine = machine;
    }

    /** Sets what describes and withdraws the instances of another protocol. */
    public void addRegistry(Source source, ForeignRegistry registry) {
        instances.add(source, registry);
    }

    /** Sets what is called with the connection of each heartbeat of a living session. It must not block. */
    public void onHeartbeat(Consumer<WirePeer> listener) {
        heartbeatListener = listener;
    }

    /** Starts taking requests. Called when the node's log is open. */
    public void open() {
        open = true;
    }

    @Override
    public int number() {
        return LedgerProtocol.SERVICE;
    }

    @Override
    public void peerOpened(WirePeer peer) {
        GroupChannel channel = node.channel(
                peer.name() + " at " + peer.remote(), opener -> SessionOwners.mayUse(peer.credential(), opener));
        channel.onNews(new PushedNotifications(peer));
        peer.attach(PeerWatches.class, new PeerWatches(peer));
        peer.attach(GroupChannel.class, channel);
    }

    @Override
    public void peerClosed(WirePeer peer) {
        copies.closed(peer);
        GroupChannel channel = peer.attachment(GroupChannel.class);
        if (channel == null || !open) {
            return;
        }
        if (peer.isRevoked()) {
            node.dismiss(channel); // the client may come back with its new secret
        } else {
            channel.close();
        }
    }

    @Override
    public void handle(WireCall call) {
        serve(new FirstTry(call, this::serveOnceMore));
    }

    private void serveOnceMore(WireCall call) {
        node.leaderKnown().thenRun(() -> serve(call)).whenComplete((served, failure) -> {
            if (failure != null) {
                fail(call, failure);
            }
        });
    }

    private void serve(WireCall call) {
        GroupChannel channel = call.peer().attachment(GroupChannel.class);
        if (channel == null || !open) {
            call.fail(WireStatus.UNAVAILABLE, open ? "the connection is closing" : "this node is starting", "");
            return;
        }
        try {
            answer(call, channel);
        } catch (MalformedBytesException | IllegalArgumentException bad) {
            call.fail(
                    WireStatus.REFUSED,
                    "the request is invalid, or this node's version does not" + " support it: " + bad.getMessage(),
                    "");
        } catch (GroupException notHere) {
            fail(call, notHere);
        }
    }

    private void answer(WireCall call, GroupChannel channel) {
        long receivedNs = host.nanoTime();
        switch (call.method()) {
            case LedgerProtocol.PROPOSE -> {
                olderClients.checkProposal(call.peer(), call.payload());
                reply(call, channel.propose(call.payload()), result -> {
                    if (result instanceof Result.SessionOpened opened) {
                        clients.seen(opened.session(), call.peer());
                    }
                    return ResultCodec.encode(result);
                });
            }
            case LedgerProtocol.QUERY ->
                reply(call, channel.query(QueryCodec.decode(call.payload())), AnswerCodec::encode);
            case LedgerProtocol.HEARTBEAT -> {
                SessionId session = LedgerProtocol.decodeSession(call.payload());
                olderClients.checkHeartbeat(call.peer(), session);
                reply(call, channel.heartbeat(session), alive -> {
                    if (alive) {
                        clients.seen(session, call.peer());
                        heartbeatListener.accept(call.peer());
                    }
                    return LedgerProtocol.encodeAlive(alive);
                });
            }
            case LedgerProtocol.CLIENT_VERSION -> {
                SessionClients.announced(call.peer(), call.payload());
                reply(call, CompletableFuture.completedFuture(new byte[0]), done -> done);
            }
            case LedgerProtocol.SESSION_CLIENTS -> {
                requireLeader();
                List<SessionClient> known = clients.of(LedgerProtocol.decodeSessions(call.payload()));
                reply(call, CompletableFuture.completedFuture(known), SessionClient::encode);
            }
            case LedgerProtocol.INSTANCE_DETAILS ->
                reply(call, instances.describe(InstanceDetails.decodeKeys(call.payload())), InstanceDetails::encode);
            case LedgerProtocol.REMOVE_INSTANCE ->
                reply(call, instances.remove(CommandCodec.decode(call.payload()), channel), ResultCodec::encode);
            case LedgerProtocol.INQUIRE ->
                reply(call, channel.inquire(LedgerProtocol.decodeGtrids(call.payload())), passedOn -> new byte[0]);
            case LedgerProtocol.COMMIT_JOINED -> {
                LedgerProtocol.CommitJoined commit = LedgerProtocol.decodeCommitJoined(call.payload());
                reply(
                        call,
                        channel.commitJoined(commit.decide(), commit.votesWithinMs(), commit.startIndex()),
                        ResultCodec::encode);
            }
            case LedgerProtocol.CALLS ->
                reply(call, channel.askAboutCalls(CallCodec.decodeRequest(call.payload())), CallCodec::encode);
            case LedgerProtocol.REQUEST_VOTES ->
                reply(call, channel.requestVotes(LedgerProtocol.decodeGtrids(call.payload())), taken -> new byte[0]);
            case LedgerProtocol.VOTE ->
                reply(call, channel.vote(JoinedVote.fromBytes(call.payload())), taken -> new byte[0]);
            case LedgerProtocol.AWAIT_PHASE_TWO ->
                reply(call, channel.awaitPhaseTwo(PhaseTwo.Wait.fromBytes(call.payload())), PhaseTwo.Progress::toBytes);
            case LedgerProtocol.ACKNOWLEDGE ->
                reply(
                        call,
                        channel.acknowledge(PhaseTwo.Acknowledgement.fromBytes(call.payload())),
                        taken -> new byte[0]);
            case LedgerProtocol.READ -> {
                ReadCodec.Read read = ReadCodec.decode(call.payload());
                reply(
                        call,
                        channel.read(read.query(), read.level()),
                        answer -> ReadCodec.encodeAnswer(answer, receivedNs));
            }
            case LedgerProtocol.MEMBERS -> reply(call, members.ask(call.payload(), false), list -> list);
            case LedgerProtocol.MEMBERS_BY -> reply(call, members.ask(call.payload(), true), list -> list);
            case LedgerProtocol.BACKUP -> reply(call, copies.next(call.peer(), call.payload()), BackupPiece::toBytes);
            case LedgerProtocol.REPORT -> {
                reports().heard(AgentReport.fromBytes(call.payload()));
                reply(call, CompletableFuture.completedFuture(new byte[0]), done -> done);
            }
            case LedgerProtocol.REPORTS -> {
                List<AgentReport> known = reports().of(LedgerProtocol.decodeResources(call.payload()));
                reply(call, CompletableFuture.completedFuture(known), AgentReport::encode);
            }
            case LedgerProtocol.REPORT_HISTORY -> {
                ReportHistory known = reports().historyOf(LedgerProtocol.decodeResource(call.payload()));
                reply(call, CompletableFuture.completedFuture(known), ReportHistory::toBytes);
            }
            case LedgerProtocol.REPORT_OUTBOX -> {
                requireLeader();
                WirePeer peer = call.peer();
                outboxes.add(
                        OutboxProblem.fromBytes(call.payload()).reportedBy(peer.name()), String.valueOf(peer.remote()));
                reply(call, CompletableFuture.completedFuture(new byte[0]), done -> done);
            }
            case LedgerProtocol.OUTBOX_PROBLEMS -> {
                requireLeader();
                reply(call, CompletableFuture.completedFuture(outboxes.current()), OutboxProblem::encode);
            }
            case LedgerProtocol.REPORT_WAITS ->
                reply(call, channel.reportWaits(WaitCodec.decodeReport(call.payload())), WaitCodec::encode);
            case LedgerProtocol.ROW_WAITS -> reply(call, node.rowWaits(), WaitCodec::encode);
            case LedgerProtocol.WATCH -> {
                watches(call.peer()).open(channel, WatchCodec.decodeRequest(call.payload()));
                reply(call, CompletableFuture.completedFuture(new byte[0]), done -> done);
            }
            case LedgerProtocol.UNWATCH -> {
                watches(call.peer()).close(WatchCodec.decodeNumber(call.payload()));
                reply(call, CompletableFuture.completedFuture(new byte[0]), done -> done);
            }
            case LedgerProtocol.NODE_STATUS ->
                reply(call, node.status(version).thenCompose(machine), NodeStatus::toBytes);
            case LedgerProtocol.EVENTS ->
                reply(call, node.events(LedgerProtocol.decodeGtrid(call.payload())), TransactionEvent::encode);
            default ->
                call.fail(
                        WireStatus.UNKNOWN_METHOD,
                        "this node's version does not support the request" + " (ledger method " + call.method() + ")",
                        "");
        }
    }

    /** Returns what agents have told; only the leader knows it. */
    private AgentReports reports() {
        return reports.inTerm(requireLeader().term());
    }

    private LogState requireLeader() {
        LogState state = node.state();
        if (state.role() != Role.LEADER) {
            throw new NotLeaderException(state.leader());
        }
        return state;
    }

    private static PeerWatches watches(WirePeer peer) {
        return Objects.requireNonNull(peer.attachment(PeerWatches.class));
    }

    private <T> void reply(WireCall call, CompletableFuture<T> future, Function<T, byte[]> encode) {
        future.thenApply(value -> replyOf(value, encode)).whenComplete((reply, failure) -> {
            if (failure == null) {
                call.reply(reply);
            } else {
                fail(call, failure);
            }
        });
    }

    /** Returns the bytes of an answer, with the index of the state that it is from at the oldest. */
    private <T> byte[] replyOf(T value, Function<T, byte[]> encode) {
        return new Reply(node.appliedIndex(), encode.apply(value)).toBytes();
    }

    private static void fail(WireCall call, Throwable wrapped) {
        Throwable cause = wrapped.getCause();
        Throwable failure = wrapped instanceof CompletionException && cause != null ? cause : wrapped;
        if (failure instanceof NotLeaderException notLeader) {
            call.fail(WireStatus.NOT_LEADER, String.valueOf(notLeader.getMessage()), notLeader.leader());
        } else if (failure instanceof GroupException known) {
            call.fail(status(known.knowledge()), String.valueOf(known.getMessage()), "");
        } else {
            call.fail(
                    WireStatus.UNKNOWN_OUTCOME,
                    "the request failed on the node with an unexpected error: " + failure,
                    "");
        }
    }

    private static WireStatus status(GroupException.Knowledge knowledge) {
        return switch (knowledge) {
            case NOT_DONE -> WireStatus.UNAVAILABLE;
            case UNKNOWN -> WireStatus.UNKNOWN_OUTCOME;
            case REFUSED -> WireStatus.REFUSED;
        };
    }
}
