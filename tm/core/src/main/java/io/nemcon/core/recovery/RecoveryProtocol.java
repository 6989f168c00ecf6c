package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.OutcomeOf;
import io.nemcon.core.protocol.Answer.Unfinished;
import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state machine with which a recovery agent recovers one resource, in rounds. Each method takes a response and
 * returns the next steps. Times are passed in, as milliseconds of a monotonic clock. Not thread-safe.
 *
 * <pre>
 * IDLE           -beginRound->                   ask the coordinator for decided but unfinished branches
 * UNFINISHED     -onUnfinishedBranches->         list the prepared branches
 * LISTING        -onPreparedBranches->           ask the coordinator for their outcomes
 * OUTCOMES       -onOutcomes->                   commit or roll back; ask applications about old pending ones
 * SETTLING       -onLastResourceOutcomes->       commit or roll back as the last resources decided
 * ORDERING       -onUnfinishedOfTransactions->   leave out the brokers' commits that wait for databases
 * COMMANDING     -onCommandCompleted (each)->    list the prepared branches again
 * LISTING_AGAIN  -onPreparedBranches->           check the commit markers of decided branches that are gone
 * WITNESS        -onCommitMarkerStatus (each)->  send the reports; IDLE
 * any            -abandonRound->                 IDLE, after a missing response; the next round starts over
 * </pre>
 *
 * <p><b>Safety depends on the order.</b> The decision is read before the list of prepared branches, and that list
 * before the commit marker. The response to a commit is trusted only if the resource has no commit markers, or does not
 * know the marker: a promoted standby knows nothing of branches that were prepared before the failover.
 *
 * <p><b>Heuristic outcomes</b> arrive through {@code onHeuristicOutcome} instead of {@code onCommandCompleted}. A
 * branch that completed as decided is finished, and the resource may forget it. Any other is an incident, and the
 * resource must remember it while the coordinator lists it as unfinished, because nothing else distinguishes it from a
 * lost branch.
 *
 * <p><b>Branches in undo mode</b> make their changes visible before the decision. An aborted one must be rolled back
 * even if it is not listed, because it may still try to prepare. Its resource then refuses the prepare, and only the
 * commit marker confirms that.
 *
 * <p><b>A disconnected owner</b> (the application that began the transaction) has probably died, but its session lasts
 * for a grace period. During that period recovery does only what is safe with a live owner: it finishes decided
 * branches, and asks the coordinator to resolve those that a last resource may have decided. Everything else waits
 * until the session ends, because the owner may reconnect and still commit.
 *
 * <p><b>A branch is reported as lost</b> only if two rounds find no proof of its commit. While this agent was paused,
 * another one may have reported the branch and deleted its commit marker.
 */
public final class RecoveryProtocol {

    private enum Phase {
        IDLE,
        UNFINISHED,
        LISTING,
        OUTCOMES,
        SETTLING,
        ORDERING,
        COMMANDING,
        LISTING_AGAIN,
        WITNESS
    }

    /**
     * How long after the decision a live application has to report the commit of a branch without a commit marker.
     * After that, such a branch counts as lost if it is no longer prepared.
     */
    private static final long PRESUMED_LOST_AFTER_MS = 30_000;

    /**
     * The age at which recovery takes over a branch of a disconnected application. A live application has finished it
     * by then.
     */
    private static final long EARLY_TAKEOVER_AGE_MS = 100;

    private final GroupId group;
    private final ResourceName resource;
    private final boolean hasCommitMarkers;
    private final RecoverySettings settings;

    private final BranchAges ages = new BranchAges();

    private final RoundReports reports;
    private final BranchesAwaitingLastResource awaitingLastResource = new BranchesAwaitingLastResource();
    private final BranchesAwaitingDatabases awaitingDatabases = new BranchesAwaitingDatabases();
    private final ForeignBranchMonitor foreignBranches = new ForeignBranchMonitor();
    private final ForgottenBranches forgottenBranches = new ForgottenBranches();

    /** The heuristically completed branches. Each is kept until neither the resource nor the coordinator lists it. */
    private final Map<BranchId, HeuristicCompletion> heuristicCompletions = new LinkedHashMap<>();

    private final BlockedUndos blockedUndos = new BlockedUndos();

    private Phase phase = Phase.IDLE;
    private long nowMs;
    private Set<SessionId> disconnectedSessions = new HashSet<>();
    private Unfinished unfinished = new Unfinished(0, false, List.of());

    /** The branches that the coordinator lists as decided but unfinished. */
    private final Map<BranchId, UnfinishedBranch> unfinishedById = new HashMap<>();

    private List<Listed> scannedBranches = List.of();
    private int pendingResponses;

    /**
     * The branches that this agent has committed, but that the coordinator still lists as unfinished, perhaps because
     * the report was lost.
     */
    private final Set<BranchId> acknowledgedCommits = new HashSet<>();

    /**
     * The branches that this agent has committed in the current round. Only for these is the acknowledgement trusted if
     * the resource does not know the commit marker, because a failover may have lost an earlier commit.
     */
    private final Set<BranchId> committedThisRound = new HashSet<>();

    /** The unfinished branches for whose commit an earlier round found no proof. */
    private final Set<BranchId> possiblyLostBranches = new HashSet<>();

    /**
     * The prepared branches whose application's session has ended. The recovery scan is complete only when none
     * remains.
     */
    private final Set<BranchId> orphanedBranches = new LinkedHashSet<>();

    /**
     * The prepared branches that wait for an operator or another resource, so that another round would not complete the
     * recovery scan.
     */
    private final Set<BranchId> blockedBranches = new LinkedHashSet<>();

    /** The blocked branches that are held after a restore. */
    private final Set<BranchId> heldBranches = new HashSet<>();

    /** The commits and rollbacks to issue in this round. */
    private final List<RecoveryStep> commands = new ArrayList<>();

    private int branchesNeedingRetry;

    public RecoveryProtocol(GroupId group, ResourceName resource, boolean hasCommitMarkers, RecoverySettings settings) {
        this.group = group;
        this.resource = resource;
        this.hasCommitMarkers = hasCommitMarkers;
        this.settings = settings;
        this.reports = new RoundReports(resource);
    }

    /** Starts a recovery round. */
    public List<RecoveryStep> beginRound(long monotonicMs) {
        return beginRound(monotonicMs, new HashSet<>());
    }

    /**
     * Starts a recovery round.
     *
     * @param disconnectedOwners the sessions whose connection to the coordinator has just closed
     */
    public List<RecoveryStep> beginRound(long monotonicMs, Set<SessionId> disconnectedOwners) {
        requirePhase(Phase.IDLE);
        disconnectedSessions = disconnectedOwners;
        nowMs = monotonicMs;
        scannedBranches = List.of();
        orphanedBranches.clear();
        committedThisRound.clear();
        blockedBranches.clear();
        heldBranches.clear();
        commands.clear();
        reports.beginRound(monotonicMs);
        awaitingLastResource.beginRound();
        forgottenBranches.beginRound();
        blockedUndos.beginRound();
        branchesNeedingRetry = 0;
        phase = Phase.UNFINISHED;
        return List.of(new RecoveryStep.QueryUnfinished());
    }

    /**
     * Ends the round early because the resource or the coordinator did not respond. The round's incidents may not have
     * arrived, and will be reported again.
     */
    public void abandonRound() {
        phase = Phase.IDLE;
        reports.abandonRound();
        blockedUndos.abandonRound();
    }

    public List<RecoveryStep> onUnfinishedBranches(Unfinished answer) {
        requirePhase(Phase.UNFINISHED);
        unfinished = answer;
        unfinishedById.clear();
        answer.branches().forEach(entry -> unfinishedById.put(entry.branch(), entry));
        ages.updateDecisionAges(answer.branches());
        acknowledgedCommits.retainAll(unfinishedById.keySet());
        possiblyLostBranches.retainAll(unfinishedById.keySet());
        phase = Phase.LISTING;
        return List.of(new RecoveryStep.ListPrepared());
    }

    public List<RecoveryStep> onPreparedBranches(List<Listed> prepared) {
        if (phase == Phase.LISTING_AGAIN) {
            scannedBranches = prepared;
            reportBranchesWithForgottenDecision();
            return checkCommitMarkers();
        }
        requirePhase(Phase.LISTING);
        scannedBranches = prepared;
        dropStateOfVanishedBranches();
        foreignBranches.reportOverdueBranches(scannedBranches, nowMs, group, resource, settings, reports);
        Set<Gtrid> ownTransactions = new LinkedHashSet<>();
        for (Listed entry : prepared) {
            if (isOwnBranch(entry)) {
                ownTransactions.add(entry.requireBranchId().gtrid());
            }
        }
        if (ownTransactions.isEmpty()) {
            return queryLastResources();
        }
        phase = Phase.OUTCOMES;
        return List.of(new RecoveryStep.QueryOutcomes(List.copyOf(ownTransactions)));
    }

    private void reportBranchesWithForgottenDecision() {
        for (Listed entry : forgottenBranches.stillPrepared(scannedBranchIds())) {
            blockedBranches.add(entry.requireBranchId());
            reports.addIncident(
                    IncidentKind.FORGOTTEN_BRANCH,
                    entry.requireBranchId().toString(),
                    IncidentMessages.decisionForgotten(entry));
        }
    }

    public List<RecoveryStep> onOutcomes(List<OutcomeOf> outcomes) {
        requirePhase(Phase.OUTCOMES);
        Map<Gtrid, OutcomeOf> byGtrid = new LinkedHashMap<>();
        outcomes.forEach(outcome -> byGtrid.put(outcome.gtrid(), outcome));
        Set<Gtrid> inquiries = new LinkedHashSet<>();
        for (Listed entry : scannedBranches) {
            if (!isOwnBranch(entry)) {
                continue;
            }
            OutcomeOf outcome = byGtrid.get(entry.requireBranchId().gtrid());
            if (outcome == null) {
                // The outcome was not requested, or the response was truncated. The next round asks again.
                branchesNeedingRetry++;
            } else if (!entry.atWork() || !outcome.ownerAlive()) {
                planBranchRecovery(entry, outcome, inquiries);
            }
        }
        if (!inquiries.isEmpty()) {
            reports.add(new RecoveryStep.Inquire(List.copyOf(inquiries)));
        }
        return queryLastResources();
    }

    private List<RecoveryStep> queryLastResources() {
        List<RecoveryStep> request = awaitingLastResource.requestOutcomes();
        if (request.isEmpty()) {
            return queryDatabasesOfBrokers();
        }
        phase = Phase.SETTLING;
        return request;
    }

    /**
     * Handles the outcomes from the last resources, in the order of the request. PENDING means that a last resource has
     * not responded yet.
     */
    public List<RecoveryStep> onLastResourceOutcomes(List<Outcome> outcomes) {
        requirePhase(Phase.SETTLING);
        commands.addAll(awaitingLastResource.onOutcomes(outcomes));
        awaitingLastResource.unresolvedOrphanedBranches().forEach(entry -> markBlocked(entry.requireBranchId()));
        return queryDatabasesOfBrokers();
    }

    private List<RecoveryStep> queryDatabasesOfBrokers() {
        List<Gtrid> gtrids = BranchesAwaitingDatabases.transactionsOf(commands);
        if (gtrids.isEmpty()) {
            return issueCommitsAndRollbacks();
        }
        phase = Phase.ORDERING;
        return List.of(new RecoveryStep.QueryTransactions(gtrids));
    }

    /** Handles the unfinished branches, in all resources, of the transactions that were asked about. */
    public List<RecoveryStep> onUnfinishedOfTransactions(Map<Gtrid, List<DecidedBranch>> branches) {
        requirePhase(Phase.ORDERING);
        List<RecoveryStep> released = awaitingDatabases.release(commands, branches, nowMs, reports);
        commands.clear();
        commands.addAll(released);
        return issueCommitsAndRollbacks();
    }

    private List<RecoveryStep> issueCommitsAndRollbacks() {
        Set<BranchId> listedIds = scannedBranchIds();
        for (UnfinishedBranch entry : unfinished.branches()) {
            boolean mayStillPrepare = entry.isToBeUndone() && !listedIds.contains(entry.branch());
            if (mayStillPrepare && isDueForRecovery(entry)) {
                Listed unlisted = new Listed(entry.branch(), entry.branch().toString(), 0);
                commands.add(new RecoveryStep.Rollback(unlisted, entry.ownerAlive()));
            }
        }
        if (commands.isEmpty()) {
            return forgottenBranches.isEmpty() ? checkCommitMarkers() : rescanPreparedBranches();
        }
        phase = Phase.COMMANDING;
        pendingResponses = commands.size();
        List<RecoveryStep> issued = List.copyOf(commands);
        commands.clear();
        return issued;
    }

    private void planBranchRecovery(Listed entry, OutcomeOf outcome, Set<Gtrid> inquiries) {
        // The coordinator has no record of a one-phase commit, so its presumed abort does not apply. The branch must
        // commit, because the application may have been told that it did.
        Outcome effectiveOutcome = entry.onePhase() && !unfinishedById.containsKey(entry.requireBranchId())
                ? Outcome.COMMITTED
                : outcome.outcome();
        boolean earlyTakeover = outcome.ownerAlive() && shouldTakeOverEarly(entry, effectiveOutcome);
        boolean leftToOwner = outcome.ownerAlive()
                && !earlyTakeover
                && effectiveOutcome != Outcome.PENDING
                && ages.timeSinceDecisionMs(entry.requireBranchId(), entry, effectiveOutcome, nowMs)
                        < settings.takeOverAfterMs();
        if (effectiveOutcome != Outcome.FORGOTTEN && !outcome.ownerAlive()) {
            orphanedBranches.add(entry.requireBranchId());
        }
        if (heuristicCompletions.containsKey(entry.requireBranchId())) {
            markBlocked(entry.requireBranchId());
            return; // Another attempt would only return the same heuristic outcome.
        }
        switch (effectiveOutcome) {
            case COMMITTED, ABORTED -> {
                if (!leftToOwner) {
                    commands.add(
                            effectiveOutcome == Outcome.COMMITTED
                                    ? new RecoveryStep.Commit(entry, outcome.ownerAlive())
                                    : new RecoveryStep.Rollback(entry, outcome.ownerAlive()));
                }
            }
            case PENDING -> {
                long preparedMs = ages.timeSincePrepareMs(entry.requireBranchId(), entry, nowMs);
                boolean overdue = !outcome.ownerAlive() || earlyTakeover || preparedMs >= settings.takeOverAfterMs();
                if (overdue && entry.requireBranchId().mayBeDecidedElsewhere()) {
                    awaitingLastResource.add(entry, outcome.ownerAlive());
                }
                if (earlyTakeover || preparedMs >= settings.inquireAfterMs()) {
                    inquiries.add(outcome.gtrid());
                }
            }
            case FORGOTTEN -> forgottenBranches.add(entry);
        }
    }

    /**
     * Whether this round takes the branch over because its application is disconnected. That requires commit markers,
     * or an application that reconnects could not determine its branch's outcome. An undecided transaction without a
     * last resource is not taken over, because its application may reconnect and still commit it.
     */
    private boolean shouldTakeOverEarly(Listed entry, Outcome effectiveOutcome) {
        if (!hasCommitMarkers
                || !disconnectedSessions.contains(
                        entry.requireBranchId().gtrid().session())) {
            return false;
        }
        boolean mayHaveLastResource = entry.requireBranchId().mayBeDecidedElsewhere()
                && !entry.decider().equals(DeciderTag.GROUP);
        if (effectiveOutcome == Outcome.PENDING && !mayHaveLastResource) {
            return false;
        }
        if (ages.timeSincePrepareMs(entry.requireBranchId(), entry, nowMs) < EARLY_TAKEOVER_AGE_MS) {
            branchesNeedingRetry++;
            return false;
        }
        return true;
    }

    /** Returns the age of this coordinator group's oldest prepared branch in the latest scan; -1 if there is none. */
    public long oldestPreparedAgeMs() {
        return scannedBranches.stream()
                .filter(entry -> isOwnBranch(entry) && !entry.atWork())
                .mapToLong(entry -> ages.timeSincePrepareMs(entry.requireBranchId(), entry, nowMs))
                .max()
                .orElse(-1);
    }

    private Set<BranchId> scannedBranchIds() {
        Set<BranchId> branches = new HashSet<>();
        scannedBranches.stream().filter(this::isOwnBranch).forEach(entry -> branches.add(entry.requireBranchId()));
        return branches;
    }

    private void dropStateOfVanishedBranches() {
        Set<BranchId> listedIds = scannedBranchIds();
        ages.retainOnly(listedIds);
        awaitingDatabases.retainOnly(listedIds);
        heuristicCompletions.keySet().removeIf(branch -> !listedIds.contains(branch) && !isUnfinished(branch));
    }

    /**
     * Whether the coordinator still lists the branch as unfinished. Also true if its list was truncated, and may
     * therefore lack the branch.
     */
    private boolean isUnfinished(BranchId branch) {
        return unfinished.branches().size() >= AnswerCodec.ROWS_MAX || unfinishedById.containsKey(branch);
    }

    /**
     * Whether an operator has closed the branch's incident. A COMMIT decision lists every prepared branch, and only an
     * operator finishes one that contradicts it. An agent that runs before the resource has forgotten the branch must
     * not report it again.
     */
    private boolean isIncidentClosed(HeuristicCompletion completion) {
        return completion.decision() == Decision.COMMIT
                && !isUnfinished(completion.branch().requireBranchId());
    }

    private void markBlocked(BranchId branch) {
        orphanedBranches.remove(branch);
        blockedBranches.add(branch);
    }

    /**
     * Handles the completion of a commit or rollback.
     *
     * @param acknowledged whether the resource confirmed the command without an error
     */
    public List<RecoveryStep> onCommandCompleted(RecoveryStep command, boolean acknowledged) {
        requirePhase(Phase.COMMANDING);
        if (acknowledged && command instanceof RecoveryStep.Commit commit) {
            acknowledgedCommits.add(commit.prepared().requireBranchId());
            committedThisRound.add(commit.prepared().requireBranchId());
        }
        return rescanAfterLastResponse();
    }

    /**
     * Handles the response that the resource had already completed the branch heuristically.
     *
     * @param message the resource's own message
     */
    public List<RecoveryStep> onHeuristicOutcome(RecoveryStep command, Heuristic outcome, String message) {
        requirePhase(Phase.COMMANDING);
        if (command instanceof RecoveryStep.Commit commit) {
            recordHeuristicCompletion(new HeuristicCompletion(commit.prepared(), Decision.COMMIT, outcome, message));
        } else if (command instanceof RecoveryStep.Rollback rollback) {
            recordHeuristicCompletion(new HeuristicCompletion(rollback.prepared(), Decision.ABORT, outcome, message));
        }
        return rescanAfterLastResponse();
    }

    /**
     * Handles the response that an undo-mode branch cannot be rolled back until an operator fixes the problem that the
     * message describes. Every round tries again.
     */
    public List<RecoveryStep> onUndoBlocked(RecoveryStep.Rollback command, String message) {
        requirePhase(Phase.COMMANDING);
        BranchId branch = command.prepared().requireBranchId();
        blockedUndos.add(branch);
        markBlocked(branch);
        reports.addIncident(IncidentKind.HEURISTIC_COMMIT, branch.toString(), IncidentInfo.NOT_UNDONE + message);
        return rescanAfterLastResponse();
    }

    /**
     * Handles a commit that was not sent, because the coordinator holds the branch after a restore. Every round asks
     * again.
     */
    public List<RecoveryStep> onCommitHeld(RecoveryStep.Commit command) {
        requirePhase(Phase.COMMANDING);
        markBlocked(command.prepared().requireBranchId());
        heldBranches.add(command.prepared().requireBranchId());
        return rescanAfterLastResponse();
    }

    private void recordHeuristicCompletion(HeuristicCompletion completion) {
        BranchId branch = completion.branch().requireBranchId();
        heuristicCompletions.put(branch, completion);
        markBlocked(branch);
    }

    private List<RecoveryStep> rescanAfterLastResponse() {
        return --pendingResponses > 0 ? List.of() : rescanPreparedBranches();
    }

    private List<RecoveryStep> rescanPreparedBranches() {
        phase = Phase.LISTING_AGAIN;
        return List.of(new RecoveryStep.ListPrepared());
    }

    private List<RecoveryStep> checkCommitMarkers() {
        Set<BranchId> prepared = scannedBranchIds();
        List<RecoveryStep> markerChecks = new ArrayList<>();
        for (UnfinishedBranch entry : unfinished.branches()) {
            HeuristicCompletion completion = heuristicCompletions.get(entry.branch());
            if (completion != null) {
                if (completion.agreesWithDecision()) {
                    reports.addFinishedBranch(entry.branch());
                }
            } else if (!prepared.contains(entry.branch()) && isDueForRecovery(entry)) {
                resolveBranchNoLongerPrepared(entry, markerChecks);
            } else if (isDueForRecovery(entry)
                    && !orphanedBranches.contains(entry.branch())
                    && !heldBranches.contains(entry.branch())
                    && !blockedUndos.contains(entry.branch())) {
                branchesNeedingRetry++;
            }
        }
        orphanedBranches.retainAll(prepared);
        if (awaitingLastResource.tryPostponeMarkerChecks(markerChecks.size()) || markerChecks.isEmpty()) {
            branchesNeedingRetry += markerChecks.size();
            return endRound();
        }
        phase = Phase.WITNESS;
        pendingResponses = markerChecks.size();
        return markerChecks;
    }

    private boolean isDueForRecovery(UnfinishedBranch entry) {
        return !entry.ownerAlive() || entry.decidedAgoMs() >= settings.takeOverAfterMs();
    }

    private void resolveBranchNoLongerPrepared(UnfinishedBranch entry, List<RecoveryStep> markerChecks) {
        boolean hasMarker = hasCommitMarkers && entry.witness().isPresent();
        if (hasMarker) {
            markerChecks.add(new RecoveryStep.AskWitness(entry.branch(), entry.witness()));
        } else if (entry.isToBeUndone()) {
            return; // This agent has no undo log, so it cannot verify the rollback.
        } else if (entry.decision() == Decision.ABORT || acknowledgedCommits.contains(entry.branch())) {
            reports.addFinishedBranch(entry.branch());
        } else if (!entry.ownerAlive() && entry.witness().isOfBroker()) {
            // A living owner knows more: it reports the commit, or has been told that the branch is gone.
            markerChecks.add(new RecoveryStep.AskWitness(entry.branch(), entry.witness()));
        } else if (!entry.ownerAlive() || entry.decidedAgoMs() >= PRESUMED_LOST_AFTER_MS) {
            reportLostOnSecondFinding(entry.branch(), IncidentMessages.noCommitMarker(entry));
        }
    }

    public List<RecoveryStep> onCommitMarkerStatus(BranchId branch, Testimony status) {
        requirePhase(Phase.WITNESS);
        UnfinishedBranch entry = unfinishedById.get(branch);
        if (entry != null) {
            compareMarkerWithDecision(entry, status);
        }
        return --pendingResponses > 0 ? List.of() : endRound();
    }

    private void compareMarkerWithDecision(UnfinishedBranch entry, Testimony status) {
        boolean commit = entry.decision() == Decision.COMMIT;
        switch (status) {
            case COMMITTED -> {
                if (commit) {
                    reports.addFinishedBranch(entry.branch());
                } else {
                    reports.addIncident(
                            IncidentKind.HEURISTIC_COMMIT,
                            entry.branch().toString(),
                            IncidentMessages.heuristicCommit(entry));
                }
            }
            case ROLLED_BACK -> {
                if (commit) {
                    reports.addIncident(
                            IncidentKind.HEURISTIC_ROLLBACK,
                            entry.branch().toString(),
                            IncidentMessages.heuristicRollback(entry));
                } else {
                    reports.addFinishedBranch(entry.branch());
                }
            }
            case IN_PROGRESS -> branchesNeedingRetry++;
            case UNKNOWN -> {
                if (commit && !committedThisRound.contains(entry.branch())) {
                    reportLostOnSecondFinding(entry.branch(), IncidentMessages.unknownCommitMarker(entry));
                    // The next case excludes an aborted undo-mode branch, which may still prepare. It stays unfinished,
                    // so that a later round rolls it back again.
                } else if (!entry.isToBeUndone()) {
                    reports.addFinishedBranch(entry.branch());
                }
            }
        }
    }

    private void reportLostOnSecondFinding(BranchId branch, String reason) {
        if (possiblyLostBranches.add(branch)) {
            branchesNeedingRetry++;
            return;
        }
        reports.addIncident(
                IncidentKind.LOST_BRANCH, branch.toString(), IncidentMessages.lostBranch(reason, hasCommitMarkers));
    }

    private List<RecoveryStep> endRound() {
        phase = Phase.IDLE;
        blockedUndos.removeUnlisted(scannedBranchIds()).forEach(reports::addFinishedBranch);
        for (HeuristicCompletion entry : heuristicCompletions.values()) {
            if (!entry.agreesWithDecision() && !isIncidentClosed(entry)) {
                reports.addIncident(
                        entry.outcome().incidentKind(),
                        entry.branch().requireBranchId().toString(),
                        entry.incidentMessage());
            }
        }
        List<RecoveryStep> steps = reports.toSteps();
        for (HeuristicCompletion entry : heuristicCompletions.values()) {
            boolean canForget =
                    entry.agreesWithDecision() || !isUnfinished(entry.branch().requireBranchId());
            if (canForget && entry.isForgetDue(nowMs)) {
                steps.add(new RecoveryStep.Forget(entry.branch()));
            }
        }
        if (unfinished.scanWanted()
                && orphanedBranches.isEmpty()
                && blockedBranches.isEmpty()
                && branchesNeedingRetry == 0) {
            steps.add(new RecoveryStep.Report(new SessionCommand.Scanned(resource, unfinished.index())));
        }
        steps.add(new RecoveryStep.RoundEnded(branchesNeedingRetry + orphanedBranches.size()));
        return steps;
    }

    /**
     * Whether the branch belongs to this coordinator group and, according to its branch qualifier, to this resource.
     */
    private boolean isOwnBranch(Listed entry) {
        BranchId branch = entry.branch();
        return branch != null && branch.gtrid().group().equals(group) && branch.resourceHash() == resource.hash();
    }

    private void requirePhase(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException(
                    "internal error: recovery of " + resource + " is " + phase + ", not " + expected);
        }
    }
}
