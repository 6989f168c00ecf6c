package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.RecoveryProtocol;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers one resource. Registers with the ledger and, while it is the active agent, runs a round every few seconds and
 * whenever it is woken. A failed round is repeated; only {@link #close} ends the agent. It registers again only if its
 * role may have changed, which {@link AgentPoll} finds out.
 *
 * <p>A round first does what releases locks: it finishes prepared branches, and answers questions about transactions that
 * this resource decided. Reports of old commits, counting and clean-up follow in bounded batches, and give way to the next
 * round when the group sends a notification.
 *
 * <p>Rounds run one at a time on {@link AgentThreads}. "Agent thread" is the thread of the current round.
 */
final class ResourceAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceAgent.class);

    /** Interval while some branches can't be finished yet. */
    private static final long BUSY_INTERVAL_MS = 200;

    /** The same in the second after an application's connection has closed, when its rows are probably locked. */
    private static final long URGENT_INTERVAL_MS = 50;

    /** Interval at which an agent that has left its resource to others checks whether the reason still holds. */
    private static final long ASIDE_INTERVAL_MS = 10_000;

    private static final long FAILED_INTERVAL_MS = 1_000;

    /** Shortest time for which the resource is left to others, so that one of them becomes active and tries. */
    private static final long ASIDE_MIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Minimum time between two deletions of old witnesses, which happen only when there is nothing else to do. */
    private static final long SWEEP_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Minimum time between two counts of the prepared transactions. */
    private static final long COUNT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(ScanPace.INTERVAL_MS);

    /** Counting and clean-up give way to recovery until this many of their intervals have passed. */
    private static final int POSTPONED_INTERVALS_MAX = 3;

    /** Interval at which a standby agent looks for branches that the active one does not finish. */
    private static final long LOOK_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Duration of a round after which another agent takes over, because not every driver has a network timeout. */
    private static final long ROUND_MAX_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final long CLOSE_WAIT_MS = 5_000;

    private static final long SIGN_OFF_WAIT_MS = 2_000;

    private final Host host;
    private final AgentPort port;
    private final AskedGroup group;
    private final RecoverableResource resource;
    private final RecoverySettings settings;
    private final DisconnectedOwners disconnected;
    private final RepeatedFailure failure;
    private final Vitals vitals;
    private final ResourceReporter toldLeader;
    private final @Nullable ShippingWorker shipping;

    /** The resource's answers to commands, so that a repeated one is logged once. */
    private final LoggedAnswers answers = new LoggedAnswers();

    private final MarkerChecks markerChecks = new MarkerChecks();
    private final NeglectedBranches neglected = new NeglectedBranches();
    private final EvidenceLookup evidence;
    private final ForeignBranchReports foreign;
    private final OtherLedgerCheck otherLedgers;

    /** Numbers the registrations and deregistrations as an agent. */
    private final LongSupplier numbers;

    private final AgentThreads.Job job;
    private final ScanPace pace;

    /** Set by a notification, until the next round begins: there may be work, or this agent may be the active one now. */
    private final AtomicBoolean notified = new AtomicBoolean();

    /** Set when the group may see this agent in another role than it sees itself. */
    private final AtomicBoolean roleInDoubt = new AtomicBoolean();

    /** Why the last poll failed, until a round has seen that. */
    private final AtomicReference<@Nullable Throwable> pollFailure = new AtomicReference<>();

    /** Whether this agent has to register before it does anything else. Agent thread only. */
    private boolean mustRegister = true;

    /** Whether the last round was run in place of a disconnected active agent. Agent thread only. */
    private boolean substituting;

    /** When the running round began; null between rounds. */
    private volatile @Nullable Long roundBeganNanos;

    private volatile boolean closed;
    private volatile boolean active;

    /** Set if {@link #close} gave up waiting for a round, which may open another connection before it ends. */
    private volatile boolean abandoned;

    /** Why this is not the database that the group knows by this name; empty if it is, as far as is known. */
    private volatile String otherDatabase = "";

    /** See {@link ParticipantAgent#suspension}. */
    private volatile long suspension;

    /** Counts how often the process's session was replaced. */
    private volatile int replacements;

    /** Whether this agent ever tried to register. */
    private volatile boolean asked;

    /** Created in the first round, because it needs the group's id. Agent thread only. */
    private @Nullable RecoveryProtocol protocol;

    private @Nullable GroupId groupId;

    /** The value of {@link #replacements} when the group's id was last asked for. */
    private int groupAskedAt;

    private @Nullable WitnessSweep sweep;

    private @Nullable AskedDecisions decisions;

    /** Whether the group still has to be asked if the resource was set back. Agent thread only. */
    private boolean unchecked;

    /** Whether the resource has anything that would show it. Agent thread only. */
    private boolean checkable;

    /**
     * The reason for which this agent leaves the resource to others although it reaches both the resource and the
     * group; empty if it does not leave it.
     */
    private volatile String aside = "";

    private long asideNanos;

    private long sweptNanos;
    private long countedNanos;

    /** When this agent last looked for branches that the active one does not finish. */
    private long lookedNanos;

    ResourceAgent(
            AgentPort port,
            RecoverableResource resource,
            RecoverySettings settings,
            Watching watching,
            LongSupplier numbers,
            AgentThreads threads,
            DisconnectedOwners disconnected,
            ForeignBranches foreignBranches) {
        this.disconnected = disconnected;
        this.host = port.host();
        this.port = port;
        this.group = new AskedGroup(port);
        this.resource = resource;
        this.settings = settings;
        this.numbers = numbers;
        this.failure = new RepeatedFailure(host, LOG, "recovery of resource " + resource.name());
        this.vitals = new Vitals(resource.name(), watching, host::nanoTime);
        this.toldLeader = new ResourceReporter(port);
        this.shipping = ShippingWorker.of(port, resource, () -> active, vitals);
        this.sweptNanos = host.nanoTime() - SWEEP_INTERVAL_NANOS;
        this.countedNanos = host.nanoTime() - COUNT_INTERVAL_NANOS;
        this.lookedNanos = host.nanoTime() - LOOK_INTERVAL_NANOS;
        this.pace = new ScanPace(host);
        this.evidence = new EvidenceLookup(host, resource, foreignBranches);
        this.foreign = new ForeignBranchReports(group, resource, foreignBranches);
        this.otherLedgers = new OtherLedgerCheck(port, resource);
        this.job = threads.add(this::run);
    }

    /** May be called by any thread. */
    VitalSigns vitals() {
        return vitals.signs();
    }

    ResourceName name() {
        return resource.name();
    }

    void start() {
        job.wake();
        if (shipping != null) {
            shipping.start();
        }
    }

    /** Starts the next round at once, because the group has sent a notification. Never blocks. */
    void wake() {
        notified.set(true);
        pace.noteActivity();
        job.wake();
    }

    /** Has this agent answer the questions in {@link ForeignBranches}. Never blocks. */
    void wakeForEvidence() {
        job.wake();
    }

    /** Like {@link #wake}, for a notification that does not concern a standby agent. */
    void wakeIfActive() {
        if (active) {
            wake();
        }
    }

    /** Has this agent register again, which tells it its role. Never blocks. */
    void registerAgain() {
        roleInDoubt.set(true);
        pace.noteActivity();
        job.wake();
    }

    /** Takes the group's answer to a poll, and starts a round if it has news. Never blocks. */
    void polled(Answer.AgentState state, boolean mayRest) {
        if (state.active() && isRoundOverdue()) {
            leaveToOthersUntilTheRoundEnds();
            return;
        }
        boolean restIsOver = pace.notePoll(state, mayRest);
        long incident = state.standing().incident();
        if (aside.isEmpty() && (!state.registered() || state.active() != active)) {
            registerAgain();
        } else if (restIsOver || (incident != 0 && incident != suspension)) {
            job.wake();
        }
    }

    private boolean isRoundOverdue() {
        Long beganNanos = roundBeganNanos;
        return beganNanos != null && host.nanoTime() - beganNanos >= ROUND_MAX_NANOS;
    }

    /** The round goes on, because its thread may be inside a driver. If the request is lost, the next poll repeats it. */
    private void leaveToOthersUntilTheRoundEnds() {
        LOG.warn(
                "resource {} is left to the agents of other processes, because this agent's recovery scan has not ended"
                        + " within {}",
                resource.name(),
                Durations.exact(TimeUnit.NANOSECONDS.toMillis(ROUND_MAX_NANOS)));
        var unused = port.request(new SessionCommand.UnregisterAgent(resource.name(), numbers.getAsLong()));
        registerAgain();
    }

    /** Takes the failure of a poll, which a standby agent shows in its health. Never blocks. */
    void pollFailed(Throwable cause) {
        if (!active) {
            pollFailure.set(cause);
        }
        registerAgain();
    }

    /** Called when the session that this agent registered with is gone. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread replaces sessions
    void registerAnew() {
        replacements++;
        active = false;
        registerAgain();
    }

    private long run() {
        if (closed) {
            return AgentThreads.UNTIL_WOKEN;
        }
        roundBeganNanos = host.nanoTime();
        long waitMs = roundOrRest();
        roundBeganNanos = null;
        if (abandoned) {
            resource.close();
        }
        vitals.publish();
        toldLeader.tell(vitals.signs());
        return waitMs;
    }

    /** Runs a round if this agent is the active one. Returns the milliseconds to wait before the next call. */
    private long roundOrRest() {
        try {
            takeNews();
            long incident = new SetBack(group, port).openIncident(resource.name());
            if (incident != 0) {
                suspension = incident;
            }
            if (!aside.isEmpty() && staysAside()) {
                return ASIDE_INTERVAL_MS;
            }
            if (mustRegister) {
                int before = replacements;
                active = register();
                mustRegister = false;
                if (before != replacements) {
                    active = false; // the answer was for the previous session
                }
                vitals.registered(active);
            }
            int left = active && !restsOn() ? round(incident != 0) : 0;
            if (!active && !substitute(incident != 0)) {
                finishNeglected(incident != 0);
            }
            attendToOtherLedgers(incident != 0);
            failure.over();
            if (!active) {
                return substituting ? URGENT_INTERVAL_MS : standbyWaitMs();
            }
            vitals.roundEnded();
            if (left == 0) {
                return pace.nextWaitMs();
            }
            pace.noteActivity();
            return disconnected.current().isEmpty() ? BUSY_INTERVAL_MS : URGENT_INTERVAL_MS;
        } catch (ResourceUnreachableException unreachable) {
            vitals.resourceSilent(String.valueOf(unreachable.getMessage()));
            failure.happened(unreachable);
        } catch (GroupUnreachableException unreachable) {
            active = false;
            mustRegister = true; // the group may not know this agent any more
            vitals.groupSilent(String.valueOf(unreachable.getMessage()));
            failure.happened(unreachable);
        } catch (InterruptedException interrupted) {
            LOG.debug("resource {}: the round of its agent was interrupted", resource.name()); // by close()
        } catch (RuntimeException fault) {
            failure.happened(fault); // one bad branch must not stop the agent
        }
        vitals.roundFailed();
        pace.noteActivity();
        return FAILED_INTERVAL_MS;
    }

    /** Comes after the round, which releases this ledger's locks, and checks a new connection before its first use. */
    private void attendToOtherLedgers(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!aside.isEmpty()) {
            return;
        }
        boolean standby = !active && !substituting;
        boolean needed = foreign.hasAny() || evidence.hasQuestions();
        try {
            foreign.send();
            boolean connected = evidence.answerQuestions(suspended || !otherDatabase.isEmpty());
            if (connected && active && groupId != null) {
                otherLedgers.runIfDue(groupId, foreign.hasAny());
            }
        } finally {
            if (standby && needed) {
                resource.close();
            }
        }
    }

    /** See {@link ParticipantAgent#warnings}. */
    String warning() {
        String warning = otherLedgers.warning();
        if (!foreign.hasAny()) {
            return warning;
        }
        return (warning.isEmpty() ? "" : warning + "; ")
                + "another group or ledger has left a branch prepared, which holds its locks until it is finished:"
                + " see the FOREIGN_BRANCH incident";
    }

    private void takeNews() throws GroupUnreachableException {
        mustRegister |= roleInDoubt.getAndSet(false);
        mustRegister |= notified.getAndSet(false) && !active;
        Throwable cause = pollFailure.getAndSet(null);
        if (cause != null && !active) {
            throw new GroupUnreachableException("the group did not answer", cause);
        }
    }

    /** Lists the prepared branches if this agent is resting. Returns whether that was enough for this round. */
    private boolean restsOn() throws ResourceUnreachableException {
        if (!pace.isListingEnough() || !RecoveryRound.preparedIn(resource).isEmpty()) {
            return false;
        }
        vitals.scanned();
        return true;
    }

    private long standbyWaitMs() {
        if (!aside.isEmpty()) {
            return ASIDE_INTERVAL_MS;
        }
        if (foreign.hasAny()) {
            return ScanPace.INTERVAL_MS;
        }
        if (!resource.mayBeMistaken()) {
            return AgentThreads.UNTIL_WOKEN;
        }
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(lookedNanos + LOOK_INTERVAL_NANOS - host.nanoTime())) + 1;
    }

    private boolean register() throws GroupUnreachableException, InterruptedException {
        asked = true;
        boolean wasActive = active;
        Result result = group.request(new SessionCommand.RegisterAgent(resource.name(), numbers.getAsLong()));
        if (result instanceof Result.AgentRegistered registered) {
            if (registered.active() && !wasActive && port.isStandalone()) {
                LOG.info("this process is now the active agent of resource {}", resource.name());
            } else if (wasActive && !registered.active()) {
                LOG.info("a standalone agent has taken over the recovery of resource {}", resource.name());
            }
            return registered.active();
        }
        throw new GroupUnreachableException(
                "unexpected answer to the registration as agent of " + resource.name() + ": " + result);
    }

    /** A new session may belong to another group, to which the branches of the former one are foreign. */
    private RecoveryProtocol protocolOfTheGroup() throws GroupUnreachableException, InterruptedException {
        RecoveryProtocol known = protocol;
        int replaced = replacements;
        if (known != null && groupAskedAt == replaced) {
            return known;
        }
        GroupId id = askGroupId();
        groupAskedAt = replaced;
        if (known == null || !id.equals(groupId)) {
            groupId = id;
            known = new RecoveryProtocol(id, resource.name(), resource.hasWitness(), settings);
            protocol = known;
            sweep = new WitnessSweep(port, resource, id, notified::get);
            decisions = new AskedDecisions(port, resource, id, answers, notified::get);
        }
        return known;
    }

    /** @param suspended whether an open incident says that the database was set back */
    private int round(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        RecoveryProtocol of = protocolOfTheGroup();
        SetBack.Finding found = seeWhetherSetBack();
        if (!found.otherDatabase().isEmpty()) {
            stepAside(found.otherDatabase()); // a report from there would be about another database's branches
            return 0;
        }
        boolean setBack = suspended || !found.suspended().isEmpty();
        RecoveryRound round = new RecoveryRound(port, resource, of, vitals, answers, markerChecks, foreign, setBack);
        int left = round.run(disconnected.current());
        pace.noteCompleteRound(round.listed());
        if (round.hasDeferredChecks()) {
            job.wake();
        }
        String hindrance = resource.hindrance();
        if (!hindrance.isEmpty()) {
            round.report(incidentOf(hindrance));
            stepAside(hindrance);
            return 0;
        }
        if (decisions != null) {
            left += decisions.answer(this::isSetBack, round.wasScanWanted());
            String unable = decisions.forOthers();
            if (!unable.isEmpty()) {
                stepAside(unable); // for seconds: staysAside() finds nothing that keeps it away
                return 0;
            }
        }
        if (substituting && !active) {
            return left;
        }
        countPreparedNowAndThen(round);
        return left == 0 && sweepNowAndThen(round) ? 1 : left; // more to sweep: the next round comes soon
    }

    /**
     * Runs a round if this standby agent was woken because the active agent's connection has closed. It becomes the
     * active one only when that session ends. Returns whether it has run one.
     */
    private boolean substitute(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        boolean was = substituting;
        substituting = aside.isEmpty() && !disconnected.current().isEmpty();
        if (substituting) {
            round(suspended);
        } else if (was) {
            resource.close();
            vitals.registered(false);
        }
        return substituting;
    }

    /**
     * Looks once a minute for branches that the active agent of another process leaves prepared, and finishes them. Two
     * agents at once do no harm.
     */
    private void finishNeglected(boolean suspended) throws GroupUnreachableException, InterruptedException {
        long nowNanos = host.nanoTime();
        if (!resource.mayBeMistaken() || nowNanos - lookedNanos < LOOK_INTERVAL_NANOS) {
            return;
        }
        lookedNanos = nowNanos;
        try {
            if (neglected.areIn(resource, answers, nowNanos)) {
                round(suspended);
            }
        } catch (ResourceUnreachableException silent) {
            LOG.debug("resource {} could not be scanned by this standby agent", resource.name(), silent);
        } finally {
            resource.close();
            if (aside.isEmpty()) {
                vitals.registered(false);
            }
        }
    }

    private GroupId askGroupId() throws GroupUnreachableException, InterruptedException {
        Answer.Group known = group.queryIfKnown(new Query.Group(), Answer.Group.class);
        return known != null
                ? known.group()
                : group.query(new Query.Status(), Answer.Status.class).group();
    }

    /**
     * Checks whether the database was set back, first of all over a new connection. Even then decided branches are
     * finished.
     */
    private SetBack.Finding seeWhetherSetBack()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        unchecked |= resource.mayBeSetBack();
        checkable |= unchecked;
        if (!unchecked) {
            return SetBack.Finding.WELL;
        }
        Position<ResourceUnreachableException> position = resource.evidenceOfCommits();
        if (position == null) {
            position = resource.isNumbered() ? new ResourcePosition(resource) : new PlacePosition<>(resource::place);
        }
        SetBack.Finding found = new SetBack(group, port).look(resource.name(), position);
        otherDatabase = found.otherDatabase();
        unchecked = !otherDatabase.isEmpty();
        if (!found.suspended().isEmpty() && answers.isNew("suspended", found.suspended())) {
            LOG.warn(found.suspended());
        }
        return found;
    }

    private boolean isSetBack() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!checkable) {
            return new SetBack(group, port).openIncident(resource.name()) != 0;
        }
        unchecked = true;
        return !seeWhetherSetBack().refusal().isEmpty();
    }

    long suspension() {
        return suspension;
    }

    /** See {@link ParticipantAgent#otherDatabase}. */
    String otherDatabase() {
        return otherDatabase;
    }

    /** Deregisters, so that an agent that may be able to do what this one can't becomes the active one. */
    private void stepAside(String why) throws GroupUnreachableException, InterruptedException {
        LOG.warn(
                "resource {} is left to the agents of other processes, because this agent can't recover it: {}",
                resource.name(),
                why);
        aside = why;
        asideNanos = host.nanoTime();
        mustRegister = true;
        active = false;
        vitals.registered(false);
        vitals.resourceSilent(why);
        group.request(new SessionCommand.UnregisterAgent(resource.name(), numbers.getAsLong()));
    }

    /** Checks whether the reason to leave the resource to others still holds. */
    private boolean staysAside() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (host.nanoTime() - asideNanos < ASIDE_MIN_NANOS) {
            return true;
        }
        String why = resource.hindrance();
        if (why.isEmpty()) {
            why = seeWhetherSetBack().otherDatabase();
        }
        if (why.isEmpty()) {
            LOG.info("resource {}: this agent can recover it again", resource.name());
        }
        aside = why;
        return !why.isEmpty();
    }

    /** The next complete scan closes this incident; an agent that can finish the branches does one. */
    private SessionCommand incidentOf(String hindrance) {
        return SessionCommand.OpenIncident.of(
                IncidentKind.RESOURCE_NOT_SCANNED,
                resource.name(),
                "",
                "a recovery agent can't finish the branches of this resource: " + hindrance);
    }

    /** Whether a periodic task is to run now. It is postponed while branches with locks may need this agent. */
    private boolean isDue(long lastNanos, long intervalNanos, RecoveryRound round) {
        boolean needed = notified.get() || round.awaitsLastResource();
        return needed ? isOverdue(lastNanos, intervalNanos) : host.nanoTime() - lastNanos >= intervalNanos;
    }

    private boolean isOverdue(long lastNanos, long intervalNanos) {
        return host.nanoTime() - lastNanos >= POSTPONED_INTERVALS_MAX * intervalNanos;
    }

    private void countPreparedNowAndThen(RecoveryRound round) throws ResourceUnreachableException {
        if (isDue(countedNanos, COUNT_INTERVAL_NANOS, round)) {
            countedNanos = host.nanoTime();
            countPrepared(round.listed());
        }
    }

    /** @param listed number of prepared branches in the last scan, for a resource that does not count them */
    private void countPrepared(int listed) throws ResourceUnreachableException {
        PreparedUse use = resource.preparedUse();
        vitals.prepared(use == null ? PreparedUse.withoutLimit(listed) : use);
        vitals.undo(resource.undoUse());
    }

    /** Deletes what is no longer needed, if it is time. Returns whether there is more. */
    private boolean sweepNowAndThen(RecoveryRound round)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        long nowNanos = host.nanoTime();
        if (sweep == null || !isDue(sweptNanos, SWEEP_INTERVAL_NANOS, round)) {
            return false;
        }
        boolean more = removeOld(sweep);
        if (!more) {
            sweptNanos = nowNanos;
        }
        return more;
    }

    private boolean removeOld(WitnessSweep witnesses)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        boolean more = resource.tidy();
        more |= sweepGivesWay() || decisions != null && decisions.sweep();
        more |= sweepGivesWay() || witnesses.run();
        return more;
    }

    private boolean sweepGivesWay() {
        return notified.get() && !isOverdue(sweptNanos, SWEEP_INTERVAL_NANOS);
    }

    /** Waits a few seconds at most for a call of the driver, which is never interrupted. */
    @Override
    public void close() {
        closed = true;
        CompletableFuture<Void> stopped = job.cancel();
        try {
            host.await(stopped, TimeUnit.MILLISECONDS.toNanos(CLOSE_WAIT_MS));
        } catch (ExecutionException | TimeoutException stillRuns) {
            LOG.debug("resource {}: its agent closes while a round is still running", resource.name());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (shipping != null) {
            shipping.close();
        }
        if (stopped.isDone()) {
            resource.close();
        } else {
            abandoned = true;
            host.start("nemcon-close-" + resource.name(), resource::close); // some drivers wait for the hung call
        }
    }

    /**
     * Deregisters this agent, so that one of another process becomes the active one: this process's session goes on, so
     * the group would not notice. To be called after {@link #close}. Waits for the group's answer for two seconds at
     * most.
     */
    void signOff() {
        if (!asked) {
            return;
        }
        CompletableFuture<Result> signedOff =
                port.request(new SessionCommand.UnregisterAgent(resource.name(), numbers.getAsLong()));
        try {
            host.await(signedOff, TimeUnit.MILLISECONDS.toNanos(SIGN_OFF_WAIT_MS));
        } catch (ExecutionException | TimeoutException unheard) {
            LOG.warn(
                    "resource {}: could not tell the group that this agent has closed; agents of other processes take"
                            + " over when this client closes: {}",
                    resource.name(),
                    unheard.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
