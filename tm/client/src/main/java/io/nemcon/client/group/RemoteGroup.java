package io.nemcon.client.group;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator nodes of a group, over a connection to each known one. Sends requests to the believed leader, and
 * looks for another node when that one does not lead or does not answer. Reads at a level go to the node that {@link
 * Readers} chooses. Thread-safe; futures complete on event loops.
 */
public final class RemoteGroup implements GroupChannel {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteGroup.class);

    /** Limit of requests under way. Beyond it new ones fail. */
    private static final int REQUESTS_MAX = 200_000;

    private final Host host;
    private final RemoteGroupConfig config;
    private final Lines lines;
    private final Nodes nodes;
    private final Readers readers;
    private final Forwarders forwarders;
    private final ExpectedGroup expected;
    private final boolean checksIdentity;
    private final RemoteWatches watches;
    private final Host.Timer timer;

    /** Requests by a number, so that closing gives them up in the same order in each run of a simulation. */
    private final Map<Long, RemoteRequest<?>> underWay = new ConcurrentHashMap<>();

    private final AtomicLong numbers = new AtomicLong();

    /** Index of the newest entry that any answer may depend on. */
    private final AtomicLong sawIndex = new AtomicLong();

    private volatile boolean answered;

    private volatile GroupNews groupListener = new GroupNews() {};
    private volatile boolean closed;

    /** @param lines opens the connections; closed with this */
    public RemoteGroup(Host host, RemoteGroupConfig config, Lines lines) {
        this(host, config, lines, false, Risks.NONE);
    }

    /**
     * Creates one for a client with sessions, which checks on every connection that its group is still the same, and adds a
     * change to these risks.
     */
    public static RemoteGroup forSessions(Host host, RemoteGroupConfig config, Lines lines, Risks risks) {
        return new RemoteGroup(host, config, lines, true, risks);
    }

    private RemoteGroup(Host host, RemoteGroupConfig config, Lines lines, boolean checksIdentity, Risks risks) {
        this.expected = new ExpectedGroup(RiskRegistry.of(risks), this::onGroupChanged);
        this.checksIdentity = checksIdentity;
        this.host = host;
        this.config = config;
        this.lines = lines;
        this.timer = host.timer("nemcon-group-" + config.name());
        this.nodes = new Nodes(host, lines, config.allEndpoints(), this::onPush, this::onLeaderFound);
        this.readers = new Readers(host, nodes, config.readFrom());
        this.watches = new RemoteWatches(nodes, config.attemptTimeout());
        this.forwarders = new Forwarders(nodes, this::onLeaderFound);
        nodes.onDown(this::onDown);
    }

    /** If the leader lives, it ends the session soon, unless a heartbeat reaches it through another node. */
    private void onDown(NodeConnection line, boolean wasLeader) {
        watches.down(line);
        if (wasLeader || forwarders.isCurrent(line)) {
            forwarders.failed(line);
            timer.schedule(this::onLeaderFound, TimeUnit.MILLISECONDS.toNanos(Forwarders.DOWN_MS));
        }
    }

    private void onGroupChanged(NodeConnection node, List<SessionId> lost) {
        sawIndex.set(0);
        nodes.prefer(node);
        lost.forEach(groupListener::sessionEnded);
        if (expected.refusal() != null) {
            watches.down(null);
        }
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        if (command instanceof Command.OpenSession open && checksIdentity) {
            return open(open);
        }
        SessionId session = command instanceof Command.FromSession from
                ? from.header().session()
                : command instanceof Command.EndSession end ? end.session() : null;
        return session == null
                ? ask(
                        LedgerProtocol.PROPOSE,
                        CommandCodec.encode(command),
                        config.requestTimeout(),
                        ResultCodec::decode)
                : proposeFor(session, LedgerProtocol.PROPOSE, CommandCodec.encode(command));
    }

    /**
     * A new session must not have the id of one that this client had in another group. Such a one is left to expire.
     */
    private CompletableFuture<Result> open(Command.OpenSession open) {
        int changes = expected.changes();
        return ask(LedgerProtocol.PROPOSE, CommandCodec.encode(open), config.requestTimeout(), ResultCodec::decode)
                .thenCompose(result -> {
                    if (!(result instanceof Result.SessionOpened opened)
                            || (!expected.isForeign(opened.session()) && expected.opened(opened.session(), changes))) {
                        return CompletableFuture.completedFuture(result);
                    }
                    return open(new Command.OpenSession(
                            open.keyHigh(),
                            open.keyLow() + 1,
                            open.kind(),
                            open.name(),
                            open.ttlMs(),
                            open.credential()));
                });
    }

    private CompletableFuture<Result> proposeFor(SessionId session, int method, byte[] request) {
        return askFor(
                session,
                method,
                request,
                config.requestTimeout(),
                ResultCodec::decode,
                new Result.SessionEnded(session));
    }

    /** @param ifForeign the answer for a session of an earlier group, whose id may be another process's now */
    private <T> CompletableFuture<T> askFor(
            SessionId session, int method, byte[] payload, Duration timeout, Function<byte[], T> decode, T ifForeign) {
        int changes = expected.changes();
        if (expected.isForeign(session)) {
            return CompletableFuture.completedFuture(ifForeign);
        }
        return begin(new RemoteRequest<>(this, toLeader(method, decode), method, payload, timeout, changes));
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        byte[] request = QueryCodec.encode(query);
        if (query instanceof LockQuery.Claims claims) {
            Answer none = new LockAnswer.Claims(List.of());
            return askFor(
                    claims.session(),
                    LedgerProtocol.QUERY,
                    request,
                    config.requestTimeout(),
                    AnswerCodec::decode,
                    none);
        }
        return ask(LedgerProtocol.QUERY, request, config.requestTimeout(), AnswerCodec::decode);
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(SessionId session) {
        return askFor(
                session,
                LedgerProtocol.HEARTBEAT,
                LedgerProtocol.encodeSession(session),
                config.heartbeatTimeout(),
                LedgerProtocol::decodeAlive,
                false);
    }

    @Override
    public CompletableFuture<Void> inquire(List<Gtrid> gtrids) {
        byte[] request = LedgerProtocol.encodeGtrids(gtrids);
        return ask(LedgerProtocol.INQUIRE, request, config.requestTimeout(), RemoteGroup::nothing);
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs) {
        return commitJoined(decide, votesWithinMs, 0);
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        byte[] request = LedgerProtocol.encodeCommitJoined(decide, votesWithinMs, startIndex);
        return proposeFor(decide.header().session(), LedgerProtocol.COMMIT_JOINED, request);
    }

    @Override
    public CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        return askFor(
                request.session(),
                LedgerProtocol.CALLS,
                CallCodec.encode(request),
                config.requestTimeout(),
                CallCodec::decodeAnswer,
                new CallAnswer.Refused(new Result.SessionEnded(request.session())));
    }

    @Override
    public long committedIndex() {
        return sawIndex.get();
    }

    @Override
    public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        return askFor(
                request.gtrid().session(),
                LedgerProtocol.AWAIT_PHASE_TWO,
                request.toBytes(),
                config.requestTimeout(),
                PhaseTwo.Progress::fromBytes,
                PhaseTwo.Progress.OVER);
    }

    @Override
    public CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return tell(LedgerProtocol.ACKNOWLEDGE, acknowledgement.toBytes(), config.heartbeatTimeout());
    }

    @Override
    public CompletableFuture<Void> requestVotes(List<Gtrid> gtrids) {
        return tell(LedgerProtocol.REQUEST_VOTES, LedgerProtocol.encodeGtrids(gtrids), config.heartbeatTimeout());
    }

    @Override
    public CompletableFuture<Void> vote(JoinedVote vote) {
        return tell(LedgerProtocol.VOTE, vote.toBytes(), config.requestTimeout());
    }

    /**
     * Sends a message that the leader asks for again if it is lost. It needs no reply while the way to the leader is
     * known. Otherwise it is an ordinary request, which finds that way.
     */
    private CompletableFuture<Void> tell(int method, byte[] payload, Duration timeout) {
        NodeConnection leader = nodes.confirmedLeader();
        if (leader == null || forwarders.isInUse() || (checksIdentity && !expected.isVerified(leader.epoch()))) {
            return ask(method, payload, timeout, RemoteGroup::nothing);
        }
        leader.sendOneWay(LedgerProtocol.SERVICE, method, payload, timeout);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> report(AgentReport report) {
        return ask(LedgerProtocol.REPORT, report.toBytes(), config.requestTimeout(), RemoteGroup::nothing);
    }

    @Override
    public CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        ReadLevel asked = level.kind() == ReadLevel.Kind.SESSION
                ? ReadLevel.session(Math.max(level.value(), sawIndex.get()))
                : level;
        byte[] request = ReadCodec.encode(query, asked);
        return request(new ToReader(host, readers, asked), LedgerProtocol.READ, request, config.requestTimeout());
    }

    /** Whether a node has ever answered a request of this client. */
    boolean wasAnswered() {
        return answered;
    }

    /** An answer may depend on entries up to this index: what the session reads from now on is at least as new. */
    void saw(long index) {
        answered = true;
        sawIndex.accumulateAndGet(index, Math::max);
    }

    @Override
    public CompletableFuture<Void> reportOutbox(OutboxProblem problem) {
        return ask(LedgerProtocol.REPORT_OUTBOX, problem.toBytes(), config.requestTimeout(), RemoteGroup::nothing);
    }

    @Override
    public CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return ask(
                LedgerProtocol.REPORT_WAITS,
                WaitCodec.encode(report),
                config.heartbeatTimeout(),
                WaitCodec::decodeNotice);
    }

    @Override
    public Watch watch(Topics topics, WatchPoint from, WatchListener listener) {
        Risk refusal = expected.refusal();
        if (refusal != null) {
            listener.lost(refusal.message(), false);
            return () -> {};
        }
        Watch watch = watches.open(topics, from, listener);
        if (expected.refusal() != null) {
            watches.down(null); // the refusal came while the watch was opened
        }
        return watch;
    }

    /**
     * An answer as bytes.
     *
     * @param maybeDoneBefore whether an earlier attempt may have been carried out already, so that this one changed
     *     nothing
     */
    public record Answered(byte[] answer, boolean maybeDoneBefore) {}

    /** Sends any request to the leader. Fails with a {@link GroupException}. */
    public CompletableFuture<Answered> ask(int method, byte[] payload) {
        RemoteRequest<byte[]> request = new RemoteRequest<>(
                this, toLeader(method, answer -> answer), method, payload, config.requestTimeout(), expected.changes());
        return begin(request).thenApply(answer -> new Answered(answer, request.maybeDone()));
    }

    /** Returns each known node, and why it can't be used. For messages. */
    public String describeNodes() {
        return nodes.describe();
    }

    private <T> CompletableFuture<T> ask(int method, byte[] payload, Duration timeout, Function<byte[], T> decode) {
        return request(toLeader(method, decode), method, payload, timeout);
    }

    private <T> Route<T> toLeader(int method, Function<byte[], T> decode) {
        return new ToLeader<>(nodes, forwarders, method, decode);
    }

    private <T> CompletableFuture<T> request(Route<T> route, int method, byte[] payload, Duration timeout) {
        return begin(new RemoteRequest<>(this, route, method, payload, timeout, expected.changes()));
    }

    private <T> CompletableFuture<T> begin(RemoteRequest<T> request) {
        if (closed || underWay.size() >= REQUESTS_MAX) {
            return CompletableFuture.failedFuture(new GroupException(
                    GroupException.Knowledge.NOT_DONE,
                    closed
                            ? "the client is closed"
                            : "limit requestsMax of " + REQUESTS_MAX
                                    + " reached: too many requests are waiting for the group's answer"));
        }
        Long number = numbers.incrementAndGet();
        underWay.put(number, request);
        request.answer().whenComplete((reply, failure) -> underWay.remove(number));
        request.send();
        return request.answer();
    }

    @Override
    public void onNews(GroupNews listener) {
        groupListener = listener;
    }

    private void onLeaderFound() {
        groupListener.leaderFound();
    }

    /** Passes on what a node sends unasked. Runs on an event loop. */
    private void onPush(int service, int method, byte[] payload) {
        GroupNews listener = groupListener;
        if (service != LedgerProtocol.SERVICE) {
            return;
        }
        try {
            switch (method) {
                case LedgerProtocol.AGENT_WANTED -> listener.agentWanted(LedgerProtocol.decodeResources(payload));
                case LedgerProtocol.OWNERS_DISCONNECTED ->
                    listener.ownersDisconnected(LedgerProtocol.decodeSessions(payload));
                case LedgerProtocol.OWNER_ASKED -> listener.ownerAsked(LedgerProtocol.decodeGtrids(payload));
                case LedgerProtocol.SESSION_ENDED -> listener.sessionEnded(LedgerProtocol.decodeSession(payload));
                case LedgerProtocol.VOTES_WANTED -> {
                    LedgerProtocol.VotesWanted wanted = LedgerProtocol.decodeVotesWanted(payload);
                    listener.votesWanted(wanted.session(), wanted.gtrids());
                }
                case LedgerProtocol.JOINED_DECIDED -> {
                    LedgerProtocol.JoinedDecided decided = LedgerProtocol.decodeJoinedDecided(payload);
                    listener.joinedDecided(decided.gtrid(), decided.outcome());
                }
                case LedgerProtocol.CALLS_WANTED -> {
                    LedgerProtocol.CallsWanted wanted = LedgerProtocol.decodeCallsWanted(payload);
                    listener.callsWanted(wanted.session(), wanted.epoch());
                }
                case LedgerProtocol.INSTANCE_WANTED -> {
                    LedgerProtocol.VotesWanted wanted = LedgerProtocol.decodeVotesWanted(payload);
                    wanted.gtrids().forEach(gtrid -> listener.instanceWanted(wanted.session(), gtrid));
                }
                case LedgerProtocol.VOTERS -> nodes.rememberVoters(LedgerProtocol.decodeVoters(payload));
                case LedgerProtocol.FINISHED_WANTED -> listener.finishedWanted();
                case LedgerProtocol.STEPPED_DOWN -> listener.leaderFound();
                case LedgerProtocol.LOCK_NEWS -> listener.lockNews(LedgerProtocol.decodeLockNews(payload));
                case LedgerProtocol.WAITS_WANTED -> listener.waitsWanted(WaitCodec.decodeNotice(payload));
                case LedgerProtocol.WATCH_TOLD -> watches.told(WatchCodec.decodeTold(payload));
                case LedgerProtocol.WATCH_LOST -> watches.lost(WatchCodec.decodeLost(payload));
                default ->
                    LOG.debug("ignoring a notification of type {}, which only a later release understands", method);
            }
        } catch (MalformedBytesException bad) {
            LOG.warn("a notification of type {} from the group can't be read: {}", method, bad.getMessage());
        }
    }

    private static @Nullable Void nothing(byte[] answer) {
        return null;
    }

    boolean checksIdentity() {
        return checksIdentity;
    }

    ExpectedGroup expected() {
        return expected;
    }

    Nodes nodes() {
        return nodes;
    }

    Host host() {
        return host;
    }

    Duration attemptTimeout() {
        return config.attemptTimeout();
    }

    boolean isClosed() {
        return closed;
    }

    void later(Runnable task, long millis) {
        if (!timer.schedule(task, TimeUnit.MILLISECONDS.toNanos(millis))) {
            task.run(); // the timer is closed, so the task finds the group closed
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.close();
        nodes.close();
        lines.close();
        underWay.values().forEach(RemoteRequest::giveUp);
        watches.down(null);
    }
}
