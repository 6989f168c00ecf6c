package io.nemcon.client.session;

import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process's sessions, one after another. New transactions begin under the current one. A session that has ended is
 * replaced; its transactions stay with it, and end by their own DECIDE. Thread-safe.
 *
 * <p>One daemon thread sends heartbeats, reports and repeats. Neither that thread nor the channel's ever block here.
 */
public final class Sessions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final long LOOK_EVERY_MS = 1_000;
    private static final Duration CLOSE_STEP = Duration.ofSeconds(2);

    private final Host host;
    private final GroupChannel group;
    private final SessionConfig config;
    private final Host.Timer timer;
    private final CompletionReportBatcher<FinishedBranch> reports;
    private final Deciders deciders;
    private final LogPositions positions;
    private final IncidentReports incidents = new IncidentReports(this);
    private final AdmittedRuns runs = new AdmittedRuns(this);
    private final ClosedResources closedResources = new ClosedResources(this);
    private final Heartbeats heartbeats = new Heartbeats(this);
    private final SessionNotifications events = new SessionNotifications(this);
    private final Succession succession;
    private final LockClaims claims = new LockClaims(this);
    private final NeededTimer lookingAtClaims;
    private final RepeatedRollbacks repeatedRollbacks;

    private final Set<ResourceName> agentOf = ConcurrentHashMap.newKeySet();

    private final Set<ResourceName> recovered = ConcurrentHashMap.newKeySet();
    private final Map<ResourceName, List<String>> databases = new ConcurrentHashMap<>();

    /** DECIDEs that wait to be repeated. */
    private final Set<DecideUntilKnown> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

    /** Completes with the end of the last open transaction, while this closes. */
    private final CompletableFuture<Void> noneOpen = new CompletableFuture<>();

    private volatile boolean closing;
    private volatile boolean channelClosed;

    private Sessions(Host host, GroupChannel group, SessionConfig config) {
        this.host = host;
        this.group = group;
        this.config = config;
        this.timer = host.timer("nemcon-session-" + config.name());
        this.positions = new LogPositions(this);
        this.repeatedRollbacks = new RepeatedRollbacks(host);
        this.reports = new CompletionReportBatcher<>(
                this,
                CompletionReportBatcher.Pace.SOON,
                config.finishedMax(),
                this::finishedAfterPositions,
                done -> {},
                (finished, known) -> {});
        this.deciders = new Deciders(this, config.finishedMax());
        this.lookingAtClaims = whileNeeded(LOOK_EVERY_MS, claims::any, claims::look);
        this.succession = new Succession(this, config);
    }

    /**
     * Opens a session. Blocks up to the request timeout.
     *
     * @throws GroupException if the group refuses it or does not answer
     */
    public static Sessions open(Host host, GroupChannel group, SessionConfig config) {
        Sessions sessions = new Sessions(host, group, config);
        group.onNews(sessions.events);
        try {
            sessions.succession.openFirst();
        } catch (GroupException failed) {
            sessions.shutDown();
            throw failed;
        }
        sessions.timer.repeat(sessions.heartbeats::send, TimeUnit.MILLISECONDS.toNanos(config.heartbeatMillis()));
        return sessions;
    }

    /**
     * Begins a transaction. That takes no round trip, unless the session has ended and the next one is still being
     * opened.
     *
     * @param deadlineNanos when it times out, by {@link Host#nanoTime}
     * @throws SessionException if there is no session, or if the limit of open transactions is reached
     */
    public TransactionSlot begin(long deadlineNanos) throws SessionException {
        if (closing) {
            throw new SessionException("client " + config.name() + " is closed");
        }
        ClientSession session = succession.forTransaction();
        TransactionSlot slot = new TransactionSlot(this, session, deadlineNanos);
        if (!session.sequences().open(slot)) {
            throw new SessionException(
                    "limit transactionsMax of " + config.transactionsMax() + " reached: session " + session.id()
                            + " has that many transactions open: commit or roll back every transaction that you begin,"
                            + " or allow more with NemconConfig.transactionsMax (nemcon.transactions-max in Spring Boot)");
        }
        succession.begunUnder(session);
        return slot;
    }

    /** Reports finished branches, when convenient. */
    public void report(List<FinishedBranch> branches) {
        reports.add(branches);
    }

    /**
     * Reports finished branches at once: somebody may be waiting for a lock that the transaction keeps until the group
     * knows.
     */
    public void reportNow(List<FinishedBranch> branches) {
        reports.add(branches);
        reports.flush();
    }

    /** Reports an incident, for a person to settle. Repeated until the group has it. */
    public void report(SessionCommand.OpenIncident incident) {
        incidents.add(incident);
    }

    /** Reports an incident about a transaction, and then the databases of that transaction. */
    public void report(SessionCommand.OpenIncident incident, Gtrid gtrid, List<ResourceName> databases) {
        incidents.add(incident).thenRun(() -> reportDatabases(gtrid, databases));
    }

    /** Returns a future that completes when the group has all incidents that were reported so far. */
    public CompletableFuture<Void> incidentsReported() {
        return incidents.drain();
    }

    /** Names the databases of a transaction that is unfinished or has an incident. Nothing depends on the answer. */
    public void reportDatabases(Gtrid gtrid, List<ResourceName> databases) {
        request(new DeciderCommand.UsedDatabases(List.of(gtrid), databases)).whenComplete((result, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: its databases could not be reported to the group", gtrid, failure);
            }
        });
    }

    /** Returns the databases that decide transactions of this process. */
    public Deciders deciders() {
        return deciders;
    }

    /** Returns this process's claims on locks. */
    public LockClaims claims() {
        return claims;
    }

    /** Sends a command under the current session. The command must be safe to repeat. */
    public CompletableFuture<Result> request(SessionCommand body) {
        noteAgent(body);
        return body instanceof DeciderCommand.Admitted admitted
                ? runs.send(admitted)
                : request(succession.current(), closedResources.encode(body));
    }

    /** Returns the reports of positions in the databases' write-ahead logs. */
    public LogPositions positions() {
        return positions;
    }

    ClosedResources closedResources() {
        return closedResources;
    }

    AdmittedRuns runs() {
        return runs;
    }

    CompletableFuture<Result> request(ClientSession session, SessionCommand body) {
        return group.propose(new Command.FromSession(session.header(), body)).whenComplete((result, failure) -> {
            if (result instanceof Result.SessionEnded) {
                succession.ended(session);
            }
        });
    }

    private void noteAgent(SessionCommand body) {
        if (body instanceof SessionCommand.RegisterAgent agent) {
            agentOf.add(agent.resource());
        } else if (body instanceof SessionCommand.UnregisterAgent agent) {
            agentOf.remove(agent.resource());
            databases.remove(agent.resource());
        }
    }

    /** Whether this process has registered an agent of this resource. */
    public boolean isAgentOf(ResourceName resource) {
        return agentOf.contains(resource);
    }

    /** Notes whether an agent of this process recovers a resource, whatever the group knows of that. */
    public void recovers(ResourceName resource, boolean recovers) {
        if (recovers) {
            recovered.add(resource);
        } else {
            recovered.remove(resource);
            repeatedRollbacks.unregister(resource);
        }
    }

    public RepeatedRollbacks repeatedRollbacks() {
        return repeatedRollbacks;
    }

    /** Whether this process has an agent of this resource, which may still have to register. */
    public boolean hasAgentOf(ResourceName resource) {
        return recovered.contains(resource) || isAgentOf(resource);
    }

    /** Returns the resources for which this process has registered an agent. */
    public Set<ResourceName> resources() {
        return Set.copyOf(agentOf);
    }

    /** Notes where the resource's database is. The place before stays, because others may not have seen a failover. */
    public void databaseFound(ResourceName resource, String place) {
        databases.merge(
                resource,
                List.of(place),
                (known, found) -> known.get(0).equals(place) ? known : List.of(place, known.get(0)));
    }

    /** Returns the last two places at which the resource's database was found. */
    public List<String> placesOf(ResourceName resource) {
        return databases.getOrDefault(resource, List.of());
    }

    /** Returns the requests about transactions that other processes began. */
    public JoinRequests joinRequests() {
        return new JoinRequests(this);
    }

    /** Returns where listeners for the group's notifications are set. */
    public SessionNotifications notifications() {
        return events;
    }

    /** Tells each transaction whose timeout has passed. Called by a timer. */
    public void ringAlarms(long nowNanos) {
        List<TransactionSlot> due = new ArrayList<>();
        for (ClientSession session : succession.all()) {
            session.sequences().forEachOpen(slot -> {
                if (slot.takeAlarm(nowNanos)) {
                    due.add(slot);
                }
            });
        }
        due.forEach(TransactionSlot::alarm);
    }

    /** Visits what is attached to the open transactions. The visitor must be quick, and must not call this object. */
    public <T> void forEachAttached(Class<T> type, Consumer<T> visitor) {
        for (ClientSession session : succession.all()) {
            session.sequences().forEachOpen(slot -> {
                Object attached = slot.attachment();
                if (type.isInstance(attached)) {
                    visitor.accept(type.cast(attached));
                }
            });
        }
    }

    /** Reports the transactions that wait. Completes on a thread that must not block. */
    public CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return group.reportWaits(report);
    }

    /** Whether a request has failed because the group refused it, so that repeating it does not help. */
    public static boolean isRefusal(@Nullable Throwable failure) {
        return knowledgeOf(failure).knowledge() == GroupException.Knowledge.REFUSED;
    }

    /** Returns the current session's id. */
    public SessionId id() {
        return succession.current().id();
    }

    /** Returns the number of open transactions, of all sessions. */
    public int open() {
        int open = 0;
        for (ClientSession session : succession.all()) {
            open += session.sequences().size();
        }
        return open;
    }

    /** Returns how long the current session certainly lives; negative if it may have ended. */
    public long leaseLeftNanos() {
        return succession.current().lease().leftNanos(host.nanoTime());
    }

    /**
     * Takes no new transactions, waits for the open ones, sends waiting reports, and ends the session. The channel
     * stays open, for its owner to close. Idempotent.
     */
    public void close(Duration timeout) {
        close(timeout, () -> false);
    }

    /** @param rollBackOpenOnes called if transactions are still open after the timeout; returns whether it found any */
    public void close(Duration timeout, BooleanSupplier rollBackOpenOnes) {
        if (closing) {
            return;
        }
        closing = true;
        if (!awaitOpenOnes(timeout)) {
            LOG.warn(
                    "client {} is closing with {}; undecided transactions are rolled back",
                    config.name(),
                    Plurals.count(open(), "open transaction"));
            if (rollBackOpenOnes.getAsBoolean()) {
                awaitOpenOnes(CLOSE_STEP);
            }
        }
        CompletableFuture<Result> withdrawn = succession.current().service(this).withdraw();
        await(CompletableFuture.allOf(reports.drain(), deciders.drain(), positions.send(), withdrawn));
        await(incidents.drain());
        ClientSession last = succession.current();
        if (!last.ended()) {
            await(end(last));
        }
        shutDown();
    }

    private CompletableFuture<Result> end(ClientSession session) {
        return group.propose(new Command.EndSession(session.id(), EndReason.CLOSED, 0));
    }

    @Override
    public void close() {
        close(CLOSE_STEP);
    }

    /** Returns whether no transaction is open any more. */
    private boolean awaitOpenOnes(Duration timeout) {
        try {
            if (open() > 0) {
                host.await(noneOpen, timeout.toNanos());
            }
            return true;
        } catch (TimeoutException | ExecutionException hasTimedOut) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void await(CompletableFuture<?> last) {
        try {
            host.await(last, CLOSE_STEP.toNanos());
        } catch (ExecutionException | TimeoutException lost) {
            LOG.info(
                    "closing without an answer from the group; the session will expire by itself ({})",
                    lost.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void shutDown() {
        closing = true;
        channelClosed = true;
        timer.close();
        repeatedRollbacks.close();
        for (DecideUntilKnown decide : List.copyOf(waiting)) {
            decide.fail(null);
        }
        waiting.clear();
    }

    /**
     * A session was opened and is the current one.
     *
     * @param insteadOfAnother false for the first one
     */
    void adopted(boolean insteadOfAnother) {
        soon(heartbeats::send);
        if (insteadOfAnother) {
            soon(() -> runs.sendFor(succession.current()));
            events.replaced();
        }
    }

    /** Sends a heartbeat now, not only when it is due. */
    public void renewSoon() {
        if (succession.begun() && !closing) {
            soon(heartbeats::send);
            soon(claims::look); // a grant may have been told over the old connection
        }
    }

    void slotClosed(ClientSession session) {
        succession.forgetIfIdle(session);
        if (closing && open() == 0) {
            noneOpen.complete(null);
        }
    }

    /**
     * Returns the {@link GroupException} of a failed future, without the wrapping that dependent futures put around it.
     */
    public static GroupException knowledgeOf(@Nullable Throwable failure) {
        Throwable bare =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return bare instanceof GroupException known
                ? known
                : new GroupException(GroupException.Knowledge.UNKNOWN, "the group's answer can't be read: " + bare);
    }

    Host host() {
        return host;
    }

    GroupChannel group() {
        return group;
    }

    Succession succession() {
        return succession;
    }

    boolean closing() {
        return closing;
    }

    boolean channelClosed() {
        return channelClosed;
    }

    /** A lock was claimed. Waiting claims are looked up from now on, in case the notification of a grant gets lost. */
    void claimed() {
        lookingAtClaims.wake();
    }

    NeededTimer whileNeeded(long intervalMs, BooleanSupplier needed, Runnable task) {
        return new NeededTimer(timer, TimeUnit.MILLISECONDS.toNanos(intervalMs), needed, task);
    }

    void soon(Runnable task) {
        later(task, 0);
    }

    void later(Runnable task, long millis) {
        if (!timer.schedule(task, TimeUnit.MILLISECONDS.toNanos(millis))) {
            LOG.debug("client {} is closed, so a scheduled task is dropped", config.name());
        }
    }

    void retryLater(DecideUntilKnown decide, long millis) {
        waiting.add(decide);
        later(
                () -> {
                    if (waiting.remove(decide)) {
                        decide.send();
                    }
                },
                millis);
        if (channelClosed && waiting.remove(decide)) {
            decide.fail(null);
        }
    }

    /**
     * Once a branch is finished, no agent looks for its commit any more. So its position in the write-ahead log goes
     * first, or a standby could lose it unnoticed if this process is killed.
     */
    private SessionCommand finishedAfterPositions(List<FinishedBranch> branches) {
        positions.beforeFinishing();
        return new SessionCommand.Finished(branches);
    }
}
