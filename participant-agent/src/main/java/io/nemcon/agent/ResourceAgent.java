package io.nemcon.agent;

import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.agent.internal.OnlyResource;
import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.RecoveryProtocol;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recovery agent of one resource. It registers with the coordinator and, while it is the active agent, runs a
 * recovery round whenever it is woken and as {@link ScanPace} says. A failed round is repeated; only {@link #close} ends the
 * agent. It registers again only if its role may have changed, which {@link AgentPoll} detects.
 *
 * <p>A round first does the work that releases locks: it finishes prepared branches, and looks up the outcomes of
 * transactions for which this database was the last resource. Reports of old commits, counting and clean-up follow in
 * bounded batches, and yield to the next round when the coordinator sends a notification.
 *
 * <p>Rounds run one at a time on {@link AgentThreads}. "Agent thread" means the thread of the current round.
 */
final class ResourceAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceAgent.class);

    /** The interval between recovery rounds while some branches cannot be finished yet. */
    private static final long ROUND_INTERVAL_WHILE_BUSY_MS = 200;

    /**
     * The interval between recovery rounds during the second after an application has disconnected, when its rows are
     * probably locked.
     */
    private static final long ROUND_INTERVAL_AFTER_DISCONNECT_MS = 50;

    /** The interval at which an agent that has stepped down checks whether the reason still holds. */
    private static final long STEP_DOWN_RECHECK_INTERVAL_MS = 10_000;

    private static final long RETRY_DELAY_MS = 1_000;

    /**
     * The minimum time for which an agent stays stepped down, so that another agent can become active and try the
     * recovery.
     */
    private static final long STEP_DOWN_DURATION_MIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The minimum time between two purges of old commit markers and decision records, which run only when there is
     * nothing else to do.
     */
    private static final long PURGE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * How long a purge waits after the server may have been down, so that applications can look for the markers of their last
     * commits first. Those are old enough to be purged if the server was down for long.
     */
    private static final long PURGE_DELAY_AFTER_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Minimum time between two counts of the prepared transactions. */
    private static final long PREPARED_COUNT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(ScanPace.INTERVAL_MS);

    /** Counting and clean-up are postponed in favour of recovery for at most this many of their intervals. */
    private static final int POSTPONED_INTERVALS_MAX = 3;

    /** The interval at which a standby agent scans for branches that the active agent does not finish. */
    private static final long STANDBY_SCAN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Duration of a round after which another agent takes over, because not every driver has a network timeout. */
    private static final long ROUND_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private static final long DEREGISTER_TIMEOUT_MS = 2_000;

    private final Host host;
    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final DisconnectedSessions disconnectedSessions;
    private final RepeatedFailureLogger failureLogger;
    private final AgentHealthTracker health;
    private final ResourceReporter healthReporter;
    private final @Nullable RedoShippingWorker redoShipping;

    /** Ensures that a repeated error message from the resource is logged only once. */
    private final DuplicateLogFilter logFilter = new DuplicateLogFilter();

    private final MarkerCheckLimiter markerCheckLimiter = new MarkerCheckLimiter();
    private final NeglectedBranches neglectedBranches = new NeglectedBranches();
    private final ObstacleHandover obstacleHandover = new ObstacleHandover();
    private final EvidenceLookup evidenceLookup;
    private final ForeignBranchReports foreignReports;
    private final RestoreHolds holds;
    private final PrimaryWatch primaryWatch;

    /** Null if the resource is no database. */
    private final @Nullable OtherLedgers otherLedgers;

    /** Null unless the resource is a database of an application with a ledger folder. */
    private final @Nullable OtherLedgerCheck otherLedgerCheck;

    private final CounterRow counterRow;

    /** Null if the resource has no commit counters. */
    private final @Nullable CommitsOfOthers commitsOfOthers;

    /** Null unless an application in this process commits to the database. */
    private final @Nullable CommitCounter commitCounter;

    /** Supplies the sequence numbers of this agent's registration and deregistration requests. */
    private final LongSupplier registrationSequence;

    private final AgentThreads.Job job;
    private final ScanPace scanPace;

    /** Set by a notification, until the next round begins: there may be work, or this agent may be the active one now. */
    private final AtomicBoolean notificationPending = new AtomicBoolean();

    /** Set when the coordinator may have this agent in a different role (active or standby) than the agent assumes. */
    private final AtomicBoolean roleMayHaveChanged = new AtomicBoolean();

    /** The failure of the last poll of the coordinator, kept until a round has handled it. */
    private final AtomicReference<@Nullable Throwable> pollFailure = new AtomicReference<>();

    /** Whether this agent has to register before it does anything else. Agent thread only. */
    private boolean mustRegister = true;

    /** Whether the last round was run in place of a disconnected active agent. Agent thread only. */
    private boolean substitutingForActiveAgent;

    /** When the running round began; null between rounds. */
    private volatile @Nullable Long roundBeganNanos;

    private volatile boolean closed;
    private volatile boolean active;

    /** Set if {@link #close} gave up waiting for a round, which may open another connection before it ends. */
    private volatile boolean closeTimedOut;

    /**
     * Describes how this database differs from the one that the coordinator has recorded under its name; empty if no
     * mismatch is known.
     */
    private volatile String identityMismatch = "";

    /**
     * The latest incident that suspended the resource; 0 if there was none. See {@link ParticipantAgent#suspension}.
     */
    private volatile long suspendingIncidentId;

    /** Counts how often the process's session was replaced. */
    private volatile int sessionGeneration;

    /** Whether this agent ever tried to register. */
    private volatile boolean registrationAttempted;

    private volatile boolean hasRegistered;

    /** Created in the first round, because it needs the group's id. Agent thread only. */
    private @Nullable RecoveryProtocol protocol;

    private boolean protocolHasCommitMarkers;
    private @Nullable GroupId groupId;

    /** The value of {@link #sessionGeneration} when the coordinator group's id was last queried. */
    private int groupIdSessionGeneration;

    private @Nullable CommitMarkerPurge markerPurge;

    private @Nullable LastResourceRecovery lastResourceRecovery;

    /** Whether the database still has to be checked for a restore to an earlier state. Agent thread only. */
    private boolean restoreCheckPending;

    /** Whether the server has changed since a step that this process can repeat, for which other processes may wait. */
    private boolean mayHaveLostOwnStep;

    /** See {@link CounterCheck#intactWriters}; of the latest check. */
    private Set<SessionId> intactWriters = Set.of();

    /**
     * Whether the database may have been down since the last restore check, because a round has failed or this agent was
     * not the active one. Agent thread only.
     */
    private boolean mayHaveBeenDown = true;

    private long noPurgeBeforeNanos;

    /** Whether a restore or replacement of this database can be detected at all. Agent thread only. */
    private boolean restoreCheckSupported;

    /**
     * The reason why this agent leaves the recovery to other agents although it can reach both the resource and the
     * coordinator; empty if it has not stepped down.
     */
    private volatile String stepDownReason = "";

    private long steppedDownNanos;

    private long lastPurgeNanos;
    private long lastPreparedCountNanos;

    /** When this agent last scanned for branches that the active agent does not finish. */
    private long lastStandbyScanNanos;

    ResourceAgent(
            AgentPort port,
            RecoverableResource resource,
            Watching thresholds,
            LongSupplier registrationSequence,
            AgentThreads threads,
            DisconnectedSessions disconnectedSessions,
            ForeignBranches foreignBranches) {
        this.disconnectedSessions = disconnectedSessions;
        this.host = port.host();
        this.port = port;
        this.coordinator = new CoordinatorCalls(port);
        this.resource = resource;
        this.registrationSequence = registrationSequence;
        this.failureLogger = new RepeatedFailureLogger(host, LOG, "recovery of resource " + resource.name());
        this.health = new AgentHealthTracker(resource.name(), thresholds, host::nanoTime);
        this.healthReporter = new ResourceReporter(port);
        this.otherLedgers = resource instanceof OtherLedgers.Owner database ? database.otherLedgers() : null;
        this.redoShipping = RedoShippingWorker.of(port, resource, otherLedgers, () -> active, health);
        this.lastPurgeNanos = host.nanoTime() - PURGE_INTERVAL_NANOS;
        this.noPurgeBeforeNanos = host.nanoTime();
        this.lastPreparedCountNanos = host.nanoTime() - PREPARED_COUNT_INTERVAL_NANOS;
        this.lastStandbyScanNanos = host.nanoTime() - STANDBY_SCAN_INTERVAL_NANOS;
        this.scanPace =
                new ScanPace(host, port.isEmbedded(), resource instanceof OnlyResource only && only.isOnlyResource());
        this.evidenceLookup = new EvidenceLookup(host, resource, foreignBranches);
        this.foreignReports = new ForeignBranchReports(coordinator, resource, foreignBranches);
        this.holds = new RestoreHolds(coordinator, resource, foreignBranches, this::findIntactWriters);
        this.otherLedgerCheck = otherLedgers != null && OtherLedgerCheck.appliesTo(port)
                ? new OtherLedgerCheck(port, resource.name(), otherLedgers)
                : null;
        this.primaryWatch = new PrimaryWatch(port, coordinator, resource);
        CounterReader<?> counters = resource instanceof CounterReader.Owner<?> owner ? owner.counters() : null;
        CountedDatabase counted = counters == null ? null : counters.countedDatabase();
        CounterWriter writer = counters == null ? null : counters.writer();
        this.counterRow = new CounterRow(port, resource.name());
        this.commitsOfOthers =
                writer == null ? null : new CommitsOfOthers(coordinator, resource.name(), counterRow, writer);
        this.commitCounter =
                counted == null ? null : new CommitCounter(port, resource.name(), counterRow, counted, threads);
        this.job = threads.addJob(this::run);
    }

    /** Returns the latest published health of this agent. May be called by any thread. */
    VitalSigns health() {
        return health.publishedHealth();
    }

    ResourceName name() {
        return resource.name();
    }

    /** Whether the coordinator has ever answered a registration. Until then this agent repeats it by itself. */
    boolean hasRegistered() {
        return hasRegistered;
    }

    void start() {
        job.wake();
        if (redoShipping != null) {
            redoShipping.start();
        }
        if (commitCounter != null) {
            commitCounter.start(this::onActivity);
        }
    }

    @Nullable
    OtherLedgers otherLedgers() {
        return otherLedgers;
    }

    CounterRow counterRow() {
        return counterRow;
    }

    @Nullable
    CommitCounter commitCounter() {
        return commitCounter;
    }

    /** Starts the next round at once, because the coordinator has sent a notification. Never blocks. */
    void wake() {
        notificationPending.set(true);
        scanPace.recordActivity();
        job.wake();
    }

    /** Wakes this agent to run the evidence lookups that are pending in {@link ForeignBranches}. Never blocks. */
    void wakeForEvidenceLookup() {
        scanPace.recordActivity();
        job.wake();
    }

    /** Makes an idle agent scan frequently again, because a branch may be left prepared. Never blocks. */
    void onActivity() {
        if (scanPace.recordActivity()) {
            job.wake();
        }
    }

    /** Like {@link #wake}, for a notification that does not concern a standby agent. */
    void wakeIfActive() {
        if (active) {
            wake();
        }
    }

    /** Makes this agent register again, so that it learns whether it is active or on standby. Never blocks. */
    void registerAgain() {
        roleMayHaveChanged.set(true);
        scanPace.recordActivity();
        job.wake();
    }

    /** Handles the coordinator's response to a poll, and starts a round if the state has changed. Never blocks. */
    void onPollResponse(Answer.AgentState state, boolean onlyAgent) {
        if (state.active() && isRoundOverdue()) {
            stepDownUntilRoundEnds();
            return;
        }
        boolean noLongerIdle = scanPace.onPollResponse(state, onlyAgent);
        long incident = state.standing().incident();
        if (stepDownReason.isEmpty() && (!state.registered() || state.active() != active)) {
            registerAgain();
        } else if (noLongerIdle || (incident != 0 && incident != suspendingIncidentId)) {
            job.wake();
        }
    }

    private boolean isRoundOverdue() {
        Long beganNanos = roundBeganNanos;
        return beganNanos != null && host.nanoTime() - beganNanos >= ROUND_TIMEOUT_NANOS;
    }

    /**
     * Deregisters this agent while its overdue round continues, whose thread may be blocked in a driver. If the request
     * is lost, the next poll repeats it.
     */
    private void stepDownUntilRoundEnds() {
        LOG.warn(
                "resource {} is left to the agents of other processes, because this agent's recovery scan has not ended"
                        + " within {}",
                resource.name(),
                Durations.exact(TimeUnit.NANOSECONDS.toMillis(ROUND_TIMEOUT_NANOS)));
        var unused =
                port.request(new SessionCommand.UnregisterAgent(resource.name(), registrationSequence.getAsLong()));
        registerAgain();
    }

    /** Handles a failed poll of the coordinator, which a standby agent shows in its health. Never blocks. */
    void onPollFailure(Throwable cause) {
        if (!active) {
            pollFailure.set(cause);
        }
        registerAgain();
    }

    /** Called when the session that this agent registered with is gone. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread replaces sessions.
    void onSessionReplaced() {
        sessionGeneration++;
        active = false;
        registerAgain();
    }

    private long run() {
        if (closed) {
            return AgentThreads.UNTIL_WOKEN;
        }
        roundBeganNanos = host.nanoTime();
        long waitMs = runRoundOrStandBy();
        resource.otherModes().endRound();
        mayHaveBeenDown |= !active;
        roundBeganNanos = null;
        if (closeTimedOut) {
            resource.close();
        }
        health.publish();
        VitalSigns vitals = health.publishedHealth();
        healthReporter.reportIfDue(vitals);
        if (active && !vitals.isHealthy()) {
            onActivity(); // Only a full round notices that a fault has ended.
        }
        return waitMs;
    }

    /** Runs a round if this agent is the active one. Returns the milliseconds to wait before the next call. */
    private long runRoundOrStandBy() {
        try {
            boolean notified = processNotifications();
            long incident = new RestoreDetector(coordinator, port).findOpenRestoreIncident(resource.name());
            if (incident != 0) {
                scanPace.recordActivity();
                suspendingIncidentId = incident;
                counterRow.lossIsKnown();
                if (commitCounter != null) {
                    commitCounter.lossIsKnown();
                }
            }
            if (!stepDownReason.isEmpty() && mustStaySteppedDown()) {
                return STEP_DOWN_RECHECK_INTERVAL_MS;
            }
            boolean registers = mustRegister;
            if (registers) {
                int generation = sessionGeneration;
                active = register();
                mustRegister = false;
                if (generation != sessionGeneration) {
                    active = false; // The response was for the previous session.
                }
                health.recordRole(active);
                hasRegistered = true;
            }
            if (registers || notified) {
                reportOnPrimary();
            }
            ScanPace.Step step = scanPace.nextStep();
            if (active && step == ScanPace.Step.NOTHING) {
                return pause();
            }
            int remaining = active && !tryIdleScan(step) ? runRecoveryRound(incident != 0) : 0;
            if (!active && !maybeSubstituteForActiveAgent(incident != 0)) {
                repeatOwnStepIfLost();
                finishNeglectedBranches(incident != 0);
            }
            handleOtherLedgers(incident != 0);
            failureLogger.onSuccess();
            if (!active) {
                return substitutingForActiveAgent ? ROUND_INTERVAL_AFTER_DISCONNECT_MS : standbyWaitMs();
            }
            health.recordRoundCompleted();
            scanPace.recordScan();
            if (remaining == 0) {
                return nextWaitMs();
            }
            scanPace.recordActivity();
            return disconnectedSessions.recentlyDisconnected().isEmpty()
                    ? ROUND_INTERVAL_WHILE_BUSY_MS
                    : ROUND_INTERVAL_AFTER_DISCONNECT_MS;
        } catch (ResourceUnreachableException unreachable) {
            if (scanPace.recordFailedScan()) {
                LOG.debug(
                        "resource {}: its agent replaces a connection that it has not used for long",
                        name(),
                        unreachable);
                mayHaveBeenDown = true;
                return 0;
            }
            health.recordResourceFailure(String.valueOf(unreachable.getMessage()));
            failureLogger.onFailure(unreachable);
        } catch (GroupUnreachableException unreachable) {
            active = false;
            mustRegister = true; // The coordinator may have dropped this agent's registration.
            health.recordCoordinatorFailure(String.valueOf(unreachable.getMessage()));
            failureLogger.onFailure(unreachable);
        } catch (InterruptedException interrupted) {
            // The interrupt comes from close().
            LOG.debug("resource {}: the round of its agent was interrupted", resource.name());
        } catch (RuntimeException fault) {
            failureLogger.onFailure(fault); // One bad branch must not stop the agent.
        }
        mayHaveBeenDown = true;
        health.recordRoundFailed();
        scanPace.recordActivity();
        return RETRY_DELAY_MS;
    }

    /** Leaves the resource alone, except for the signs that protect an embedded ledger's locks. */
    private long pause() {
        health.recordNoScanDue();
        if (groupId != null && otherLedgerCheck != null && otherLedgerCheck.takesLocks()) {
            otherLedgerCheck.runIfDue(groupId);
        }
        return nextWaitMs();
    }

    private long nextWaitMs() {
        boolean renewsSigns = otherLedgerCheck != null && otherLedgerCheck.takesLocks();
        return renewsSigns ? Math.min(scanPace.nextWaitMs(), OtherLedgerCheck.INTERVAL_MS) : scanPace.nextWaitMs();
    }

    /**
     * Reports foreign branches and looks up evidence about them. This runs after the recovery round, because that round
     * releases this ledger's locks and checks a new connection before its first use.
     */
    private void handleOtherLedgers(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!stepDownReason.isEmpty()) {
            return;
        }
        boolean standby = !active && !substitutingForActiveAgent;
        boolean needed = foreignReports.hasForeignBranches() || evidenceLookup.hasDueLookups();
        try {
            foreignReports.sendWithEvidence();
            boolean connected = evidenceLookup.runDueLookups(suspended || !identityMismatch.isEmpty());
            if (connected && active && groupId != null && otherLedgerCheck != null) {
                otherLedgerCheck.runIfDue(groupId);
            }
        } finally {
            if (standby && needed) {
                resource.close();
            }
        }
    }

    /**
     * Returns the warning that another ledger uses this database; empty if there is none. See {@link
     * ParticipantAgent#warnings}.
     */
    String warning() {
        String warning = otherLedgerCheck == null ? "" : otherLedgerCheck.warning();
        if (!foreignReports.hasForeignBranches()) {
            return warning;
        }
        return (warning.isEmpty() ? "" : warning + "; ")
                + "another group or ledger has left a branch prepared, which holds its locks until it is finished:"
                + " see the FOREIGN_BRANCH incident";
    }

    /** See {@link OtherLedgerCheck#beforeLock}. May be called by any thread. */
    void beforeLock() {
        if (otherLedgerCheck != null) {
            otherLedgerCheck.beforeLock();
        }
    }

    /** This may open the connection, whose restore check must not be lost. */
    private void reportOnPrimary() throws GroupUnreachableException, InterruptedException {
        restoreCheckPending |= resource.tellsServer() && resource.mayBeSetBack();
        if (primaryWatch.report()) {
            restoreCheckPending |= restoreCheckSupported;
            mayHaveLostOwnStep = counterRow.hasRepeatableStep();
            if (!active && !substitutingForActiveAgent) {
                resource.close();
            }
        }
    }

    /** Returns whether the coordinator has sent a notification since the last round began. */
    private boolean processNotifications() throws GroupUnreachableException {
        boolean notified = notificationPending.getAndSet(false);
        mustRegister |= roleMayHaveChanged.getAndSet(false) || notified && !active;
        Throwable cause = pollFailure.getAndSet(null);
        if (cause != null && !active) {
            throw new GroupUnreachableException("the group did not answer", cause);
        }
        return notified;
    }

    /** Returns true if the step was to list the prepared branches and there are none, so that no full round is needed. */
    private boolean tryIdleScan(ScanPace.Step step) throws ResourceUnreachableException {
        if (step != ScanPace.Step.LIST_PREPARED
                || obstacleHandover.isObstructed()
                || !RecoveryRound.listPreparedIn(resource).isEmpty()
                || !resource.otherModes().obstacle().isEmpty()) {
            return false;
        }
        health.recordScan();
        return true;
    }

    private long standbyWaitMs() {
        if (!stepDownReason.isEmpty()) {
            return STEP_DOWN_RECHECK_INTERVAL_MS;
        }
        if (foreignReports.hasForeignBranches()) {
            return ScanPace.INTERVAL_MS;
        }
        if (!resource.mayBeMistaken()) {
            return AgentThreads.UNTIL_WOKEN;
        }
        return Math.max(
                        0,
                        TimeUnit.NANOSECONDS.toMillis(
                                lastStandbyScanNanos + STANDBY_SCAN_INTERVAL_NANOS - host.nanoTime()))
                + 1;
    }

    private boolean register() throws GroupUnreachableException, InterruptedException {
        registrationAttempted = true;
        boolean wasActive = active;
        Result result = coordinator.request(
                new SessionCommand.RegisterAgent(resource.name(), registrationSequence.getAsLong()));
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

    /**
     * Returns the recovery protocol for the current session's coordinator group. A new session may belong to another
     * group, to which the former group's branches are foreign.
     */
    private RecoveryProtocol protocolForCurrentGroup() throws GroupUnreachableException, InterruptedException {
        boolean hasCommitMarkers = RecoveryRound.hasCommitMarkers(resource);
        RecoveryProtocol current = hasCommitMarkers == protocolHasCommitMarkers ? protocol : null;
        int generation = sessionGeneration;
        if (current != null && groupIdSessionGeneration == generation) {
            return current;
        }
        GroupId id = coordinator.queryGroupId();
        groupIdSessionGeneration = generation;
        if (current == null || !id.equals(groupId)) {
            groupId = id;
            current = new RecoveryProtocol(id, resource.name(), hasCommitMarkers, RecoverySettings.DEFAULTS);
            protocolHasCommitMarkers = hasCommitMarkers;
            resource.otherModes().limitTo(id);
            protocol = current;
            markerPurge = new CommitMarkerPurge(port, resource, id, notificationPending::get);
            lastResourceRecovery = new LastResourceRecovery(port, resource, id, logFilter, notificationPending::get);
        }
        return current;
    }

    /**
     * Runs one recovery round. Returns a positive number if work remains, so that another round is needed soon.
     *
     * @param suspended whether an open incident says that the database was restored to an earlier state
     */
    private int runRecoveryRound(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        RecoveryProtocol currentProtocol = protocolForCurrentGroup();
        RestoreDetector.Finding found = runRestoreCheckIfNeeded();
        if (!found.identityMismatch().isEmpty()) {
            stepDown(found.identityMismatch()); // This agent's reports would be about the wrong database.
            return 0;
        }
        boolean restored = suspended || !found.suspensionReason().isEmpty();
        RecoveryRound round = new RecoveryRound(
                port,
                resource,
                currentProtocol,
                health,
                logFilter,
                markerCheckLimiter,
                foreignReports,
                holds,
                restored);
        // Taking over early is safe only if the branches of the configured mode have commit markers too.
        int remaining = round.run(resource.hasWitness() ? disconnectedSessions.recentlyDisconnected() : Set.of());
        if (round.hadWork()) {
            scanPace.recordActivity();
        }
        if (commitsOfOthers != null) {
            commitsOfOthers.onRound(round);
        }
        if (round.hasDeferredMarkerChecks()) {
            job.wake();
        }
        String hindrance = resource.hindrance();
        if (!hindrance.isEmpty()) {
            RecoveryRound.sendToCoordinator(coordinator, cannotRecoverIncident(hindrance));
            stepDown(hindrance);
            return 0;
        }
        if (reportObstacle(round.obstacle())) {
            return 0;
        }
        if (lastResourceRecovery != null) {
            remaining += lastResourceRecovery.resolveAndReportOutcomes(
                    this::isRestoredOrReplaced, round.wasFullScanRequested());
            String handoverReason = lastResourceRecovery.takeHandoverReasonIfDue();
            if (!handoverReason.isEmpty()) {
                stepDown(handoverReason); // This lasts only seconds, because mustStaySteppedDown() ignores this reason.
                return 0;
            }
        }
        if (substitutingForActiveAgent && !active) {
            return remaining;
        }
        if (commitsOfOthers != null && remaining == 0 && !restored) {
            restoreCheckPending |= !commitsOfOthers.countIfDue(this::isRestoredOrReplaced) && restoreCheckSupported;
        }
        countPreparedIfDue(round);
        // A restored database keeps its commit markers and decision rows, as evidence about held branches.
        boolean morePurging = remaining == 0 && !restored && purgeIfDue(round);
        return morePurging ? 1 : remaining;
    }

    /**
     * Runs a round if this standby agent was woken because the active agent's connection has closed. This agent becomes
     * active only when the other agent's session ends. Returns whether a round was run.
     */
    private boolean maybeSubstituteForActiveAgent(boolean suspended)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        boolean wasSubstituting = substitutingForActiveAgent;
        substitutingForActiveAgent = stepDownReason.isEmpty()
                && !disconnectedSessions.recentlyDisconnected().isEmpty();
        if (substitutingForActiveAgent) {
            runRecoveryRound(suspended);
        } else if (wasSubstituting) {
            resource.close();
            health.recordRole(false);
        }
        return substitutingForActiveAgent;
    }

    /**
     * Scans once a minute for branches that the active agent of another process leaves prepared, and finishes them. Two
     * agents that run at the same time do no harm.
     */
    private void finishNeglectedBranches(boolean suspended) throws GroupUnreachableException, InterruptedException {
        long nowNanos = host.nanoTime();
        if (!resource.mayBeMistaken() || nowNanos - lastStandbyScanNanos < STANDBY_SCAN_INTERVAL_NANOS) {
            return;
        }
        lastStandbyScanNanos = nowNanos;
        try {
            if (neglectedBranches.existIn(resource, logFilter, nowNanos)) {
                runRecoveryRound(suspended);
            }
        } catch (ResourceUnreachableException unreachable) {
            LOG.debug("resource {} could not be scanned by this standby agent", resource.name(), unreachable);
        } finally {
            resource.close();
            if (stepDownReason.isEmpty()) {
                health.recordRole(false);
            }
        }
    }

    /**
     * Checks whether the database was restored to an earlier state or replaced, before any other use of a new
     * connection. A restored database still gets its round, in which {@link RestoreHolds} withholds the commits.
     */
    private RestoreDetector.Finding runRestoreCheckIfNeeded()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        restoreCheckPending |= resource.mayBeSetBack();
        restoreCheckSupported |= restoreCheckPending;
        if (!restoreCheckPending) {
            return RestoreDetector.Finding.OK;
        }
        Position<ResourceUnreachableException> position = resource.evidenceOfCommits();
        if (position == null) {
            position = resource.isNumbered() ? new ResourcePosition(resource) : new PlacePosition<>(resource::place);
        }
        PrimaryCheck<ResourceUnreachableException> primary = primaryWatch.newCheck();
        RestoreDetector detector = new RestoreDetector(coordinator, port);
        CounterCheck<ResourceUnreachableException> counters =
                new CounterCheck<>(port, coordinator, resource.name(), resource, counterRow);
        RestoreDetector.Finding found = detector.checkResource(resource.name(), position, primary, counters);
        if (mayHaveBeenDown && counters.foundLivingWriter()) {
            noPurgeBeforeNanos = host.nanoTime() + PURGE_DELAY_AFTER_OUTAGE_NANOS;
        }
        mayHaveBeenDown = false;
        mayHaveLostOwnStep = false;
        intactWriters = found.refusalReason().isEmpty() ? counters.intactWriters() : Set.of();
        primaryWatch.onChecked(primary);
        identityMismatch = found.identityMismatch();
        restoreCheckPending = !identityMismatch.isEmpty();
        if (!found.suspensionReason().isEmpty() && logFilter.isNewMessage("suspended", found.suspensionReason())) {
            LOG.warn(found.suspensionReason());
        }
        return found;
    }

    /** A standby agent checks no server otherwise, and its application may be idle. */
    private void repeatOwnStepIfLost()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (mayHaveLostOwnStep) {
            try {
                restoreCheckPending = true;
                runRestoreCheckIfNeeded();
            } finally {
                resource.close();
            }
        }
    }

    /** The id of a called service's branch does not name its writer, so any process that has crashed may be that. */
    private Predicate<BranchId> findIntactWriters()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Set<SessionId> intact = !restoreCheckSupported || isRestoredOrReplaced() ? Set.of() : intactWriters;
        boolean areAllIntact = !intact.isEmpty() && commitsOfOthers != null && commitsOfOthers.areCounted();
        return branch -> branch.isJoined()
                ? areAllIntact
                : intact.contains(branch.gtrid().session());
    }

    private boolean isRestoredOrReplaced()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!restoreCheckSupported) {
            return new RestoreDetector(coordinator, port).findOpenRestoreIncident(resource.name()) != 0;
        }
        restoreCheckPending = true;
        return !runRestoreCheckIfNeeded().refusalReason().isEmpty();
    }

    long primaryChanges() {
        return primaryWatch.changes();
    }

    long suspendingIncidentId() {
        return suspendingIncidentId;
    }

    /**
     * Describes how the database differs from the recorded one; empty if it does not. See {@link
     * ParticipantAgent#otherDatabase}.
     */
    String identityMismatch() {
        return identityMismatch;
    }

    /** Deregisters this agent so that another one, which may be able to recover the resource, becomes active. */
    private void stepDown(String reason) throws GroupUnreachableException, InterruptedException {
        LOG.warn(
                "resource {} is left to the agents of other processes, because this agent can't recover it: {}",
                resource.name(),
                reason);
        scanPace.recordActivity();
        stepDownReason = reason;
        steppedDownNanos = host.nanoTime();
        mustRegister = true;
        active = false;
        health.recordRole(false);
        health.recordResourceFailure(reason);
        coordinator.request(new SessionCommand.UnregisterAgent(resource.name(), registrationSequence.getAsLong()));
    }

    /** Shows an obstacle in this agent's health. Returns whether the agent has stepped down because of it. */
    private boolean reportObstacle(String obstacle) throws GroupUnreachableException, InterruptedException {
        if (!obstacle.isEmpty()) {
            health.recordResourceFailure(obstacle);
            if (logFilter.isNewMessage("obstacle", obstacle)) {
                LOG.warn("resource {}: {}", resource.name(), obstacle);
            }
        }
        boolean stepsDown = obstacleHandover.onRound(!obstacle.isEmpty(), host.nanoTime()) && active;
        if (stepsDown) {
            stepDown(obstacle); // This lasts only seconds, because mustStaySteppedDown() ignores this reason.
        }
        return stepsDown;
    }

    /** Checks whether the reason for which this agent stepped down still holds. */
    private boolean mustStaySteppedDown()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (host.nanoTime() - steppedDownNanos < STEP_DOWN_DURATION_MIN_NANOS) {
            return true;
        }
        String reason = resource.hindrance();
        if (reason.isEmpty()) {
            reason = runRestoreCheckIfNeeded().identityMismatch();
        }
        if (reason.isEmpty()) {
            LOG.info("resource {}: this agent can recover it again", resource.name());
        }
        stepDownReason = reason;
        return !reason.isEmpty();
    }

    /**
     * Builds the incident which says that this agent cannot finish branches. It is closed by the next complete scan of
     * an agent that can.
     */
    private SessionCommand cannotRecoverIncident(String hindrance) {
        return SessionCommand.OpenIncident.of(
                IncidentKind.RESOURCE_NOT_SCANNED,
                resource.name(),
                "",
                "a recovery agent can't finish the branches of this resource: " + hindrance);
    }

    /** Whether a periodic task is to run now. It is postponed while branches with locks may need this agent. */
    private boolean isDue(long lastNanos, long intervalNanos, RecoveryRound round) {
        boolean needed = notificationPending.get() || round.awaitsLastResource();
        return needed ? isOverdue(lastNanos, intervalNanos) : host.nanoTime() - lastNanos >= intervalNanos;
    }

    private boolean isOverdue(long lastNanos, long intervalNanos) {
        return host.nanoTime() - lastNanos >= POSTPONED_INTERVALS_MAX * intervalNanos;
    }

    private void countPreparedIfDue(RecoveryRound round) throws ResourceUnreachableException {
        if (isDue(lastPreparedCountNanos, PREPARED_COUNT_INTERVAL_NANOS, round)) {
            lastPreparedCountNanos = host.nanoTime();
            countPrepared(round.preparedCount());
        }
    }

    /** @param listed number of prepared branches in the last scan, for a resource that does not count them */
    private void countPrepared(int listed) throws ResourceUnreachableException {
        PreparedUse use = resource.preparedUse();
        health.recordPreparedTxUsage(use == null ? PreparedUse.withoutLimit(listed) : use);
        health.recordUndoLogState(resource.undoUse());
    }

    /** Deletes obsolete commit markers and records if a purge is due. Returns whether there are more to delete. */
    private boolean purgeIfDue(RecoveryRound round)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        long nowNanos = host.nanoTime();
        if (markerPurge == null
                || nowNanos - noPurgeBeforeNanos < 0
                || !isDue(lastPurgeNanos, PURGE_INTERVAL_NANOS, round)) {
            return false;
        }
        boolean more = purgeObsoleteRecords(markerPurge);
        if (!more) {
            lastPurgeNanos = nowNanos;
        }
        return more;
    }

    private boolean purgeObsoleteRecords(CommitMarkerPurge markers)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        boolean more = resource.tidy();
        more |= shouldPostponePurge() || lastResourceRecovery != null && lastResourceRecovery.tryPurgeOldDecisions();
        more |= shouldPostponePurge() || markers.run();
        return more;
    }

    private boolean shouldPostponePurge() {
        return notificationPending.get() && !isOverdue(lastPurgeNanos, PURGE_INTERVAL_NANOS);
    }

    /** Stops the agent. Waits at most a few seconds for a running driver call, which is never interrupted. */
    @Override
    public void close() {
        if (commitCounter != null) {
            commitCounter.close();
        }
        closed = true;
        CompletableFuture<Void> stopped = job.cancel();
        try {
            host.await(stopped, TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS));
        } catch (ExecutionException | TimeoutException stillRuns) {
            LOG.debug("resource {}: its agent closes while a round is still running", resource.name());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (redoShipping != null) {
            redoShipping.close();
        }
        if (otherLedgers != null) {
            otherLedgers.close();
        }
        if (stopped.isDone()) {
            resource.close();
        } else {
            closeTimedOut = true;
            // Some drivers block in close() until the hung call returns.
            host.start("nemcon-close-" + resource.name(), resource::close);
        }
    }

    /**
     * Deregisters this agent, so that an agent of another process becomes active. The coordinator would not notice
     * otherwise, because this process's session continues. Call this after {@link #close}. Waits at most two seconds
     * for the response.
     */
    void deregister() {
        if (!registrationAttempted) {
            return;
        }
        CompletableFuture<Result> response =
                port.request(new SessionCommand.UnregisterAgent(resource.name(), registrationSequence.getAsLong()));
        try {
            host.await(response, TimeUnit.MILLISECONDS.toNanos(DEREGISTER_TIMEOUT_MS));
        } catch (ExecutionException | TimeoutException failed) {
            LOG.warn(
                    "resource {}: could not tell the group that this agent has closed; agents of other processes take"
                            + " over when this client closes: {}",
                    resource.name(),
                    failed.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
