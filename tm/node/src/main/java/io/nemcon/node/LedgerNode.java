package io.nemcon.node;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Applied;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.ledger.Ownership;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.budget.LedgerAdmission;
import io.nemcon.node.budget.StateBudget;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.Changes;
import io.nemcon.node.recent.RecentHistory;
import io.nemcon.node.recent.TransactionEvent;
import io.nemcon.node.watch.WatchPoint;
import io.nemcon.node.watch.Watches;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a ledger on a replicated log, and serves the requests to it. The ledger, leases and attachments are used by the
 * log's apply thread alone. Public methods may be called from any thread, do not block, and complete their futures on
 * the apply thread or on one beside it.
 */
public final class LedgerNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LedgerNode.class);
    private static final long TELL_WATCHERS_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int POSTPONED_MAX = 100_000;

    private final Host host;
    private final GuardedLog log;
    private final Consumer<Throwable> onStopped;
    private final Answers answers;
    private final EntryTime time;
    private final DeferrableCommands timeout = new DeferrableCommands();
    private final Proposals proposals;
    private final VersionGate versions;
    private final StateBudget budget;
    private final LedgerAdmission admission;
    private final LeaderDuties duties;
    private final CallAdmission calls;
    private final JoinedCommits joinedCommits;
    private final PhaseTwoWaits phaseTwo;
    private final DeadlockDetector detector;
    private final LedgerReads reads;
    private final SharedConfirmation heartbeats;
    private final Leaderless leaderless;
    private final Attachments attachments;
    private final EffectDispatcher effectDispatcher;
    private final Watches watches;
    private final RecentHistory recent;
    private final Host.Timer ticker;
    private final Disconnections disconnections;
    private final AtomicLong channels = new AtomicLong();

    /** Actions for the apply thread that the log had no room for. */
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

    private final AtomicInteger postponedCount = new AtomicInteger();

    private Ledger ledger = new Ledger();

    /** {@link WatchPoint#history()} of this ledger, for other threads. */
    private volatile long history;

    private volatile long groupId;

    private long watchersToldNs;

    /** @param onStopped called once if the log or the state failed for good; the node answers nothing any more */
    public LedgerNode(Host host, LedgerNodeConfig config, ReplicatedLog log, Consumer<Throwable> onStopped) {
        this.host = host;
        this.log = new GuardedLog(host, log);
        this.attachments = new Attachments(this.log.asked());
        this.onStopped = onStopped;
        this.answers = new Answers(host, config.callersAreThreads());
        this.time = new EntryTime(host);
        this.ticker = host.timer("nemcon-tick");
        this.proposals = new Proposals(host, time, config, this.log, answers, ticker);
        this.versions = new VersionGate(config.versions(), this.log::versionsOfOthers, config.routineLog());
        this.budget = new StateBudget(host::nanoTime);
        this.admission = new LedgerAdmission(budget, host::nanoTime, this::lookAsLeader);
        this.duties = new LeaderDuties(host, config, () -> ledger, versions, this::proposeOwn, this::onLeading);
        this.calls = new CallAdmission(host, () -> ledger, attachments, this::proposeSoon, this::carryOut);
        this.joinedCommits = new JoinedCommits(
                host,
                () -> ledger,
                calls,
                command -> proposeOwn(command, this.log.state().term()),
                (session, gtrid) ->
                        attachments.tell(session, listener -> listener.votesWanted(session, List.of(gtrid))));
        this.phaseTwo = new PhaseTwoWaits(host, () -> ledger, attachments);
        this.disconnections = new Disconnections(
                () -> ledger,
                duties.leases(),
                attachments,
                command -> proposeOwn(command, this.log.state().term()));
        this.detector = new DeadlockDetector(host, () -> ledger, attachments);
        this.effectDispatcher =
                new EffectDispatcher(host, duties, joinedCommits, phaseTwo, attachments, timeout, config.routineLog());
        this.leaderless = new Leaderless(host::nanoTime);
        this.reads = new LedgerReads(host, this.log, () -> ledger);
        this.heartbeats = new SharedConfirmation(host, ticker, reads, this.log.asked());
        this.watches = new Watches(host, () -> history, this::readState);
        this.recent = new RecentHistory(config.eventsRemembered());
    }

    /** Opens the log and begins to take part in the group. The node leads later, if at all: see {@link #state}. */
    public void start() throws LogException {
        try {
            log.start(new Applier());
        } catch (LogException failed) {
            ticker.close();
            throw failed;
        }
        new Ticks(ticker, log::execute, this::lookForDue, this::isIdle).start();
    }

    public LogState state() {
        return log.state();
    }

    /** Completes when this node leads for the first time and takes requests. */
    public CompletableFuture<Void> leading() {
        return duties.firstLed().copy();
    }

    /** Completes when a leader is known that takes requests, or after a short wait without one. */
    public CompletableFuture<Void> leaderKnown() {
        return log.state().role() == Role.STOPPED ? CompletableFuture.completedFuture(null) : leaderless.await();
    }

    private void onLeading() {
        calls.lead();
        tellLeaderless();
    }

    private void carryOut(Effect effect) {
        effectDispatcher.carryOut(List.of(effect));
    }

    private void tellLeaderless() {
        if (leaderless.isEmpty()) {
            return;
        }
        LogState state = log.state();
        leaderless.tick(
                switch (state.role()) {
                    case LEADER -> duties.leading();
                    case STOPPED -> true;
                    default -> !state.leader().isEmpty();
                });
    }

    /** Returns the id of the group as a number; 0 until the ledger here has applied the entry that founds it. */
    public long groupId() {
        return groupId;
    }

    /** Index of the newest entry that the ledger here has applied. */
    public long appliedIndex() {
        return reads.index();
    }

    /** Opens a channel for one process. */
    public GroupChannel channel(String peer) {
        return channel(peer, credential -> true);
    }

    /**
     * Opens a channel for a process that may renew only some sessions.
     *
     * @param mayUseSessionsOf gets the name of the credential that opened a session, on the apply thread
     */
    public GroupChannel channel(String peer, Predicate<String> mayUseSessionsOf) {
        return new NodeChannel(this, peer, channels.incrementAndGet(), mayUseSessionsOf);
    }

    /**
     * Closes a channel of this node whose process is known to be alive. Its sessions keep their whole leases, in which
     * the process can connect again.
     */
    public void dismiss(GroupChannel channel) {
        ((NodeChannel) channel).dismiss();
    }

    /** Returns a snapshot of the ledger that holds all that was acknowledged before this call. */
    public CompletableFuture<byte[]> copy() {
        return copy(CompletableFuture::completedFuture).thenApply(ByteChunks::toByteArray);
    }

    /** @param complete adds other state to the snapshot. Called on the apply thread, before the next entry */
    public CompletableFuture<ByteChunks> copy(Function<ByteChunks, CompletableFuture<ByteChunks>> complete) {
        return reads.copy(complete);
    }

    /** See {@link Ledger#lockNames}. Only for the apply thread. */
    public List<String> lockNames(String prefix) {
        return ledger.lockNames(prefix);
    }

    /** Returns the time that this node, as the leader, would write into an entry now. */
    public long entryTimeMs() {
        return time.millis();
    }

    /** Returns the memory budget, which is not enforced until it is given a heap. */
    public StateBudget budget() {
        return budget;
    }

    /** Asks the log for a snapshot now. */
    public void snapshot() {
        log.snapshot();
    }

    /** The status of this node, whatever its role and however far behind it is. */
    public CompletableFuture<NodeStatus> status(String version) {
        return look(now -> NodeStatus.of(version, log.state(), now, versions, recent.elections(), budget));
    }

    /** Reads from the ledger here, whatever this node's role is. The function must not keep the ledger. */
    public <T> CompletableFuture<T> look(Function<Ledger, T> reading) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!executeFor(answer, () -> answer.complete(reading.apply(ledger)))) {
            answer.completeExceptionally(
                    new GroupException(GroupException.Knowledge.NOT_DONE, "this node has stopped"));
        }
        return answer;
    }

    /**
     * Like {@link #look}, but fails unless this node leads and has applied everything that earlier leaders committed.
     */
    public <T> CompletableFuture<T> lookAsLeader(Function<Ledger, T> reading) {
        return atLeader(answer -> answer.complete(reading.apply(ledger)));
    }

    /** Proposes the update, which no client may do. It fails unless this node leads in that term. */
    public CompletableFuture<Result> updateForeign(Command.UpdateForeign update, long term) {
        return proposeOwn(update, term);
    }

    /** Returns the events of a transaction that the leader remembers, the oldest first. */
    public CompletableFuture<List<TransactionEvent>> events(Gtrid gtrid) {
        return atLeader(answer -> answer.complete(recent.eventsOf(gtrid, ledger)));
    }

    /** Returns the transactions that have been reported to the leader as waiting in databases. */
    public CompletableFuture<List<BlockedTransaction>> rowWaits() {
        return atLeader(answer -> answer.complete(detector.blocked()));
    }

    /** Returns how many deadlocks among transactions this node has broken since it was started. */
    public long deadlocks() {
        return detector.deadlocks();
    }

    /** Returns the changes of the ledger since this node was started. */
    public Changes changes() {
        return recent.changes();
    }

    /** The version of the ledger that is in force here, see {@link io.nemcon.core.protocol.LedgerVersions}. */
    public int ledgerVersion() {
        return versions.inForce();
    }

    @Override
    public void close() {
        ticker.close();
        heartbeats.close();
        watches.close();
        log.close();
        proposals.close();
        answers.close();
    }

    /** Proposes a client's command. */
    CompletableFuture<Result> propose(LoggedCommand command) {
        LogState state = log.state();
        if (state.role() != Role.LEADER || !duties.leading()) {
            return CompletableFuture.failedFuture(new NotLeaderException(state.leader()));
        }
        try {
            versions.require(command.command());
            return admission.admit(
                    command.command(), () -> proposals.propose(command, state.term(), timeout.of(command.command())));
        } catch (GroupException tooNew) {
            return CompletableFuture.failedFuture(tooNew);
        }
    }

    <T> T awaited(Supplier<T> request) {
        return log.awaited(request);
    }

    private CompletableFuture<Result> proposeOwn(Command command, long term) {
        try {
            versions.require(command);
            return proposals.proposeOwn(LoggedCommand.of(command), term);
        } catch (GroupException notTaken) {
            return CompletableFuture.failedFuture(notTaken);
        }
    }

    /** Proposes a command that may wait for the next entry. If it is lost, the caller notices and proposes it again. */
    private void proposeSoon(Command command) {
        CompletableFuture<Result> unused =
                proposals.propose(LoggedCommand.of(command), log.state().term(), () -> true);
    }

    CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        if (query instanceof Query.Agents && level.kind() == ReadLevel.Kind.LINEARIZABLE) {
            return reads.readShared(query, heartbeats); // every process sends it regularly, and nobody waits for it
        }
        return reads.read(query, level);
    }

    CompletableFuture<Boolean> heartbeat(SessionId session, NodeChannel channel) {
        CompletableFuture<Boolean> alive = new CompletableFuture<>();
        if (log.state().role() != Role.LEADER) {
            alive.completeExceptionally(new NotLeaderException(log.state().leader()));
            return alive;
        }
        long receivedNs = host.nanoTime();
        heartbeats.confirm(alive, () -> renew(session, channel, receivedNs, alive));
        return alive;
    }

    long nanoTime() {
        return host.nanoTime();
    }

    private void renew(SessionId session, NodeChannel channel, long receivedNs, CompletableFuture<Boolean> alive) {
        if (!ledger.isAlive(session)) {
            alive.complete(false);
        } else if (!duties.leading()) {
            alive.completeExceptionally(new NotLeaderException(log.state().leader()));
        } else if (!channel.mayUseSessionsOf(Objects.requireNonNull(new Ownership(ledger).credentialOf(session)))) {
            alive.completeExceptionally(new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "permission denied: session " + session + " belongs to another credential"));
        } else if (duties.leases().renew(session, receivedNs, !channel.isLost())) {
            attach(session, channel);
            duties.acknowledge(session, alive, () -> renew(session, channel, receivedNs, alive));
        } else {
            alive.completeExceptionally(new GroupException(
                    GroupException.Knowledge.NOT_DONE, "session " + session + " is already being ended"));
        }
    }

    /** Notes that a session was opened through this channel. */
    void opened(SessionId session, NodeChannel channel, long receivedNs) {
        soon(() -> {
            duties.opened(session, receivedNs, !channel.isLost());
            attach(session, channel);
        });
    }

    /**
     * Attaches the session to the channel. If that is closed by now and the session has no other one, the session
     * counts as disconnected.
     */
    private void attach(SessionId session, NodeChannel channel) {
        if (!channel.isClosed()) {
            attachments.attach(session, channel);
            calls.attached(session);
        } else if (channel.isLost() && attachments.channelOf(session) == null) {
            disconnections.disconnected(session, host.nanoTime());
        }
    }

    void channelClosed(NodeChannel channel) {
        soon(() -> {
            long nowNs = host.nanoTime();
            Set<SessionId> sessions = attachments.closed(channel);
            if (channel.isLost()) {
                sessions.forEach(session -> disconnections.disconnected(session, nowNs));
            }
        });
    }

    Watches watches() {
        return watches;
    }

    private void readState(Topics topics, Watches.StateTaker taker) {
        CompletableFuture<Void> failed = new CompletableFuture<>(); // ignored: the watch asks again
        reads.confirm(failed, () -> taker.take(new WatchPoint(history, ledger.index()), ledger.stateOf(topics)));
    }

    /**
     * Tells watchers every second how far the ledger is. The group has to confirm it first: from a node that is cut
     * off, watchers would take an old state for the current one.
     */
    private void tellWatchers(long nowNs) {
        watches.tick();
        if (watches.size() > 0 && nowNs - watchersToldNs >= TELL_WATCHERS_NS) {
            watchersToldNs = nowNs;
            reads.confirm(new CompletableFuture<Void>(), () -> watches.reached(ledger.index()));
        }
    }

    CompletableFuture<Result> commitJoined(LedgerProtocol.CommitJoined request) {
        return atLeader(answer -> joinedCommits.commit(request, answer));
    }

    /** The memory budget is checked now for the join that will be logged later, when it must not be refused. */
    CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        if (!(request instanceof CallRequest.Admit admit)) {
            return serveCalls(request);
        }
        return admission
                .admit(admit.toJoin(), () -> CompletableFuture.completedFuture(new Result.Done()))
                .thenCompose(result -> result instanceof Result.Refused
                        ? CompletableFuture.completedFuture(new CallAnswer.Refused(result))
                        : serveCalls(request));
    }

    private CompletableFuture<CallAnswer> serveCalls(CallRequest request) {
        return atLeader(answer -> {
            calls.serve(request, answer);
            if (request instanceof CallRequest.Report) {
                joinedCommits.onReport();
            }
        });
    }

    CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        return atLeader(answer -> phaseTwo.await(request, answer));
    }

    CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return atLeader(taken -> {
            phaseTwo.acknowledged(acknowledgement);
            taken.complete(null);
        });
    }

    CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return atLeader(answer -> answer.complete(detector.onReport(report)));
    }

    CompletableFuture<Void> requestVotes(List<Gtrid> gtrids) {
        return atLeader(taken -> {
            gtrids.forEach(joinedCommits::requestVotes);
            taken.complete(null);
        });
    }

    CompletableFuture<Void> vote(JoinedVote vote) {
        return atLeader(taken -> {
            joinedCommits.voted(vote);
            taken.complete(null);
        });
    }

    /** Asks the owners of these transactions whether they know them. Only the leader can: owners are attached to it. */
    CompletableFuture<Void> inquire(List<Gtrid> gtrids, NodeChannel agent) {
        return atLeader(passedOn -> {
            Map<SessionId, List<Gtrid>> byOwner = new LinkedHashMap<>();
            for (Gtrid gtrid : gtrids) {
                byOwner.computeIfAbsent(gtrid.session(), owner -> new ArrayList<>())
                        .add(gtrid);
            }
            byOwner.forEach((owner, asked) -> attachments.tell(owner, listener -> listener.ownerAsked(asked)));
            disconnections.inquired(gtrids, agent);
            passedOn.complete(null);
        });
    }

    /** Runs the action on the apply thread if this node leads, and fails the answer otherwise. */
    private <T> CompletableFuture<T> atLeader(Consumer<CompletableFuture<T>> action) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean taken = executeFor(answer, () -> {
            if (duties.leading()) {
                action.accept(answer);
            } else {
                answer.completeExceptionally(new NotLeaderException(log.state().leader()));
            }
        });
        if (!taken) {
            answer.completeExceptionally(
                    new GroupException(GroupException.Knowledge.NOT_DONE, "this node has stopped or is overloaded"));
        }
        return answer;
    }

    private boolean executeFor(CompletableFuture<?> answer, Runnable action) {
        return log.execute(() -> log.asked().run(answer, GroupException.Knowledge.UNKNOWN, action));
    }

    /**
     * Runs the action on the apply thread, at one of the next ticks if too much is waiting there. It must not be lost:
     * a session whose closed connection goes unnoticed lives on for its whole ttl.
     */
    private void soon(Runnable action) {
        if (log.execute(action)) {
            return;
        }
        if (postponedCount.incrementAndGet() <= POSTPONED_MAX) {
            postponed.add(action);
        } else {
            postponedCount.decrementAndGet();
            LOG.warn(
                    "limit postponedMax of {} reached: this node is overloaded and ignores a closed"
                            + " connection, so its session ends only when its lease expires",
                    POSTPONED_MAX);
        }
    }

    private void runPostponed() {
        Runnable action;
        while ((action = postponed.poll()) != null) {
            postponedCount.decrementAndGet();
            log.asked().run(action);
        }
    }

    private void lookForDue() {
        runPostponed();
        if (duties.leading()) {
            time.millis(); // each reading corrects it a little, also while no entry is written
        }
        duties.tick(host.nanoTime());
        admission.tick(ledger);
        disconnections.tick(host.nanoTime());
        calls.tick(host.nanoTime());
        joinedCommits.tick(host.nanoTime());
        phaseTwo.tick(host.nanoTime());
        reads.tick(host.nanoTime());
        tellWatchers(host.nanoTime());
        tellLeaderless();
    }

    private boolean isIdle() {
        return log.state().role() != Role.CANDIDATE
                && duties.isIdle()
                && calls.isIdle()
                && joinedCommits.isIdle()
                && phaseTwo.isIdle()
                && reads.isIdle()
                && watches.size() == 0
                && leaderless.isEmpty();
    }

    /** Applies what the log has committed. Called on the apply thread only. */
    private final class Applier implements LogListener {

        @Override
        public List<Result> onCommitted(long index, long term, byte[] entry) {
            Entry decoded;
            Applied applied;
            try {
                decoded = proposals.read(entry);
                if (log.state().role() != Role.LEADER) {
                    time.heard(decoded.leaderTimeMs());
                }
                applied = ledger.apply(index, term, decoded);
            } catch (MalformedBytesException unknown) {
                throw new CorruptStateError(
                        "log entry " + index + " can't be applied: " + unknown.getMessage(), unknown);
            }
            versions.reached(ledger.version());
            // first: answers from effects have to name this entry, or their callers may read an older state next
            reads.applied();
            duties.silent().applied(decoded);
            effectDispatcher.carryOut(calls.withAllJoins(decoded, applied.effects()));
            recent.applied(index, ledger.timeMs(), decoded, entry, applied);
            tellChanges(index, applied.effects());
            tellLeaderless();
            return applied.results();
        }

        private void noteIdentity() {
            GroupId group = ledger.group();
            groupId = group == null ? 0 : group.bits();
            history = WatchPoint.historyOf(group, ledger.incarnation());
        }

        private void tellChanges(long index, List<Effect> effects) {
            if (history == 0) {
                noteIdentity();
            }
            List<Change> changes = new ArrayList<>();
            for (Effect effect : effects) {
                if (effect instanceof Effect.Changed changed) {
                    changes.add(changed.change());
                }
            }
            if (!changes.isEmpty()) {
                watches.applied(index, changes);
            }
        }

        @Override
        public void onStateChange(LogState state) {
            recent.follow(state, host.currentTimeMillis());
            detector.beginTerm(state.term());
            calls.follow(state.leader());
            if (state.role() == Role.LEADER) {
                time.lead(ledger.timeMs());
                admission.measure(ledger);
                joinedCommits.follow(state.leader());
                phaseTwo.follow(state.leader());
                duties.lead(state.term());
            } else {
                duties.follow();
                joinedCommits.follow(state.leader());
                phaseTwo.follow(state.leader());
            }
            if (state.role() == Role.STOPPED) {
                reads.stop();
            }
            tellLeaderless();
        }

        @Override
        public ByteChunks takeSnapshot() {
            return LedgerSnapshot.capture(ledger);
        }

        @Override
        public void restoreSnapshot(long index, long term, ByteChunks snapshot) {
            try {
                ledger = new Ledger(); // frees the memory of the old one first
                ledger = LedgerSnapshot.read(snapshot);
                reads.applied();
            } catch (MalformedBytesException damaged) {
                throw new CorruptStateError(
                        "the snapshot at index " + index + " can't be read: " + damaged.getMessage(), damaged);
            }
            versions.reached(ledger.version());
            duties.silent().restored();
            timeout.restored(ledger.wantedLocks());
            noteIdentity();
            watches.restored(ledger.index());
            recent.restored(ledger.index());
        }

        @Override
        public void onFailure(Throwable cause) {
            duties.follow();
            calls.follow("");
            joinedCommits.follow("");
            phaseTwo.follow("");
            onStopped.accept(cause);
        }
    }
}
