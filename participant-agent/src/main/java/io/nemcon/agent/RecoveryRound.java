package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Heuristic;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.RecoveryProtocol;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.core.recovery.RecoveryStep;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.core.text.Durations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the steps that {@link RecoveryProtocol} requests in one recovery round. Agent thread only. */
final class RecoveryRound {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryRound.class);

    /** The maximum number of commit markers that are checked in one batch, if the resource supports batches. */
    private static final int MARKER_BATCH_MAX = 1_000;

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final RecoveryProtocol protocol;
    private final AgentHealthTracker health;
    private final DuplicateLogFilter logFilter;
    private final MarkerCheckLimiter markerCheckLimiter;
    private final ForeignBranchReports foreignReports;
    private final RestoreHolds holds;

    /** Whether the database is known to have been restored to an earlier state. */
    private final boolean databaseRestored;

    private final Deque<RecoveryStep> pendingSteps = new ArrayDeque<>();
    private int remainingBranchCount;
    private boolean fullScanRequested;
    private boolean markerChecksDeferred;
    private boolean awaitsLastResource;
    private boolean finishedBranches;

    /**
     * Branches for which this round has sent a commit or rollback. Their marker checks are never deferred, because if
     * the resource does not know the marker, its acknowledgement proves the commit only in this round.
     */
    private final Set<BranchId> completionAttempted = new HashSet<>();

    /** Branches whose markers this round has found in a batch; null before its first check. */
    private @Nullable Set<BranchId> branchesWithMarker;

    /** Branches whose commits this round must not send; null before its first commit. */
    private @Nullable Set<BranchId> heldBranches;

    /** The first list of prepared branches in this round that is not empty. */
    private List<Listed> firstNonEmptyScan = List.of();

    /** Number of prepared branches that the resource has listed. */
    private int preparedCount;

    /** The unfinished branches that were passed to the protocol. */
    private List<Answer.UnfinishedBranch> verifiableBranches = List.of();

    private List<Answer.UnfinishedBranch> unfinishedBranches = List.of();

    RecoveryRound(
            AgentPort port,
            RecoverableResource resource,
            RecoveryProtocol protocol,
            AgentHealthTracker health,
            DuplicateLogFilter logFilter,
            MarkerCheckLimiter markerCheckLimiter,
            ForeignBranchReports foreignReports,
            RestoreHolds holds,
            boolean databaseRestored) {
        this.port = port;
        this.coordinator = new CoordinatorCalls(port);
        this.resource = resource;
        this.protocol = protocol;
        this.health = health;
        this.logFilter = logFilter;
        this.markerCheckLimiter = markerCheckLimiter;
        this.foreignReports = foreignReports;
        this.holds = holds;
        this.databaseRestored = databaseRestored;
    }

    /**
     * Runs the round. Returns how many branches need another round soon.
     *
     * @param disconnected the sessions whose connection to the leader has just closed
     */
    int run(Set<SessionId> disconnected)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        boolean completed = false;
        boolean hadCommitMarkers = hasCommitMarkers(resource);
        try {
            pendingSteps.addAll(protocol.beginRound(
                    TimeUnit.NANOSECONDS.toMillis(port.host().nanoTime()), disconnected));
            while (!pendingSteps.isEmpty()) {
                RecoveryStep step = pendingSteps.remove();
                pendingSteps.addAll(executeStep(step));
                if (step instanceof RecoveryStep.ListPrepared
                        && (hadCommitMarkers != hasCommitMarkers(resource)
                                || !verifiableBranches.equals(selectVerifiable()))) {
                    return 1; // The scan has found other modes than the round has assumed, so the next one starts over.
                }
            }
            completed = true;
            return remainingBranchCount;
        } finally {
            if (!completed) {
                protocol.abandonRound();
            }
        }
    }

    static boolean hasCommitMarkers(RecoverableResource resource) {
        return resource.hasWitness() || resource.otherModes().hasWitness();
    }

    /** Explains why the resource may have branches that this agent cannot finish; empty if it has none. */
    String obstacle() {
        String obstacle = resource.otherModes().obstacle();
        return obstacle.isEmpty()
                ? unfinishedBranches.stream()
                        .map(this::obstacleTo)
                        .filter(found -> !found.isEmpty())
                        .findFirst()
                        .orElse("")
                : obstacle;
    }

    private String obstacleTo(Answer.UnfinishedBranch branch) {
        return resource.otherModes().obstacleTo(branch.witness());
    }

    /** A branch of a mode that cannot be read is not listed, but must count neither as finished nor as lost. */
    private List<Answer.UnfinishedBranch> selectVerifiable() {
        return unfinishedBranches.stream()
                .filter(branch -> obstacleTo(branch).isEmpty())
                .toList();
    }

    private List<RecoveryStep> executeStep(RecoveryStep step)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        return switch (step) {
            case RecoveryStep.QueryUnfinished _ -> protocol.onUnfinishedBranches(queryUnfinishedBranches());
            case RecoveryStep.ListPrepared _ -> protocol.onPreparedBranches(listPrepared());
            case RecoveryStep.QueryOutcomes outcomes -> protocol.onOutcomes(queryOutcomes(outcomes));
            case RecoveryStep.Settle settle -> protocol.onLastResourceOutcomes(resolveViaLastResources(settle));
            case RecoveryStep.QueryTransactions transactions ->
                protocol.onUnfinishedOfTransactions(queryTransactions(transactions));
            case RecoveryStep.WaitExpired expired -> {
                warnOfExpiredWait(expired);
                yield List.of();
            }
            case RecoveryStep.Commit commit -> isHeld(commit) ? protocol.onCommitHeld(commit) : commit(commit);
            case RecoveryStep.Rollback rollback -> rollback(rollback);
            case RecoveryStep.AskWitness markerCheck -> checkCommitMarker(markerCheck);
            case RecoveryStep.Inquire inquire -> {
                coordinator.inquire(inquire.gtrids());
                yield List.of();
            }
            case RecoveryStep.Report report -> {
                boolean suppressed = report.command() instanceof SessionCommand.OpenIncident incident
                        && (foreignReports.deferIfForeignBranch(incident, firstNonEmptyScan)
                                || (incident.kind() == IncidentKind.LOST_BRANCH
                                        && wasReportedAsRolledBack(incident.branch())));
                boolean incompleteScan = report.command() instanceof SessionCommand.Scanned
                        && !obstacle().isEmpty();
                if (!suppressed && !incompleteScan) {
                    sendToCoordinator(coordinator, report.command());
                    finishedBranches |= report.command() instanceof SessionCommand.Finished;
                }
                yield List.of();
            }
            case RecoveryStep.Forget forget -> {
                forget(forget.branch());
                yield List.of();
            }
            case RecoveryStep.RoundEnded ended -> {
                remainingBranchCount = ended.remainingBranches();
                holds.keepExamining(heldBranches == null ? Set.of() : heldBranches);
                health.recordOldestPreparedAge(protocol.oldestPreparedAgeMs());
                yield List.of();
            }
        };
    }

    /**
     * Returns whether the coordinator has requested a full recovery scan. It also does so when it awaits a report from
     * this resource.
     */
    boolean wasFullScanRequested() {
        return fullScanRequested;
    }

    /** Whether this round has reported branches as finished, in place of their application. */
    boolean hasFinishedBranches() {
        return finishedBranches;
    }

    /** Whether checks of commit markers were left to the next round, which can begin at once. */
    boolean hasDeferredMarkerChecks() {
        return markerChecksDeferred;
    }

    /** Whether a prepared branch waits for the answer of its last resource. */
    boolean awaitsLastResource() {
        return awaitsLastResource;
    }

    /** Whether the resource had prepared branches, or the coordinator had work for this round. */
    boolean hadWork() {
        return preparedCount > 0 || fullScanRequested || !unfinishedBranches.isEmpty();
    }

    /** Returns how many prepared branches the resource has listed. */
    int preparedCount() {
        return preparedCount;
    }

    private Answer.Unfinished queryUnfinishedBranches() throws GroupUnreachableException, InterruptedException {
        Answer.Unfinished answer = coordinator.queryUnfinished(resource.name());
        health.recordUnfinishedBranches(answer);
        markerCheckLimiter.beginRound(answer);
        fullScanRequested = answer.scanWanted();
        unfinishedBranches = answer.branches();
        verifiableBranches = selectVerifiable();
        return new Answer.Unfinished(answer.index(), answer.scanWanted(), verifiableBranches);
    }

    private List<Listed> listPrepared() throws ResourceUnreachableException {
        List<Listed> prepared = listPreparedIn(resource);
        preparedCount = prepared.size();
        firstNonEmptyScan = firstNonEmptyScan.isEmpty() ? prepared : firstNonEmptyScan;
        health.recordScan();
        return prepared;
    }

    /** Returns the branches that are prepared in the resource. */
    static List<Listed> listPreparedIn(RecoverableResource resource) throws ResourceUnreachableException {
        return resource.prepared();
    }

    /** Asks the coordinator once for all commits of this round. */
    private boolean isHeld(RecoveryStep.Commit step)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (heldBranches == null) {
            List<Listed> commits = new ArrayList<>(List.of(step.prepared()));
            for (RecoveryStep later : pendingSteps) {
                if (later instanceof RecoveryStep.Commit next) {
                    commits.add(next.prepared());
                }
            }
            heldBranches = holds.heldAmong(commits);
        }
        return heldBranches.contains(step.prepared().branch());
    }

    private List<RecoveryStep> commit(RecoveryStep.Commit step) throws ResourceUnreachableException {
        String message = resource.commit(step.prepared(), step.ownerAlive());
        return onCompletionResult(step, "commit", step.prepared(), message);
    }

    private List<RecoveryStep> rollback(RecoveryStep.Rollback step) throws ResourceUnreachableException {
        String message = resource.rollback(step.prepared(), step.ownerAlive());
        String obstacle = message.isEmpty() ? "" : resource.stoppedBy(step.prepared());
        if (!obstacle.isEmpty()) {
            logCommandResult("rollback", step.prepared(), message);
            return protocol.onUndoBlocked(step, obstacle);
        }
        return onCompletionResult(step, "rollback", step.prepared(), message);
    }

    private void forget(Listed ended) throws ResourceUnreachableException {
        logCommandResult("forget", ended, resource.forget(ended));
    }

    private List<RecoveryStep> checkCommitMarker(RecoveryStep.AskWitness step)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (branchesWithMarker == null) {
            branchesWithMarker = !databaseRestored && resource instanceof BatchedMarkers batched
                    ? checkMarkerBatch(batched, step)
                    : Set.of();
        }
        if (branchesWithMarker.contains(step.branch())) {
            return protocol.onCommitMarkerStatus(step.branch(), Testimony.COMMITTED);
        }
        if (!completionAttempted.contains(step.branch()) && !markerCheckLimiter.tryAdmitCheck(step.branch())) {
            markerChecksDeferred = true;
            return protocol.onCommitMarkerStatus(step.branch(), Testimony.IN_PROGRESS);
        }
        // A restored database reuses the numbers of its lost transactions, so it would report the status of an
        // unrelated transaction.
        boolean mayBeReused = databaseRestored
                && step.commitMarker().number() > 0
                && !step.commitMarker().isUndo();
        Testimony status = mayBeReused ? Testimony.UNKNOWN : resource.ask(step.branch(), markerWithTimeline(step));
        if (status == Testimony.UNKNOWN && step.commitMarker().number() > 0) {
            status = askWithPosition(step.branch());
        }
        return protocol.onCommitMarkerStatus(step.branch(), status);
    }

    /** After a failover a transaction's number proves something only together with its position in the log. */
    private Testimony askWithPosition(BranchId branch)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Query question = new Query.RestoreQuery.Marker(resource.name(), branch.gtrid(), branch.number());
        return !databaseRestored
                        && coordinator.queryIfKnown(question) instanceof Answer.Marker(Witness whole)
                        && !whole.equals(whole.withoutPosition())
                ? resource.ask(branch, whole)
                : Testimony.UNKNOWN;
    }

    /** Checks the markers of this step and the following ones together. Returns the branches that have committed. */
    private Set<BranchId> checkMarkerBatch(BatchedMarkers markers, RecoveryStep.AskWitness first)
            throws ResourceUnreachableException {
        List<BranchId> branches = new ArrayList<>(List.of(first.branch()));
        for (RecoveryStep step : pendingSteps) {
            if (step instanceof RecoveryStep.AskWitness next && branches.size() < MARKER_BATCH_MAX) {
                branches.add(next.branch());
            }
        }
        return branches.size() == 1 ? Set.of() : markers.committedAmong(branches);
    }

    /** Returns the commit marker including its database timeline, which the list of unfinished branches omits. */
    private Witness markerWithTimeline(RecoveryStep.AskWitness markerCheck)
            throws GroupUnreachableException, InterruptedException {
        if (markerCheck.commitMarker().number() == 0) {
            return markerCheck.commitMarker();
        }
        Query transaction = new Query.Transaction(markerCheck.branch().gtrid());
        return coordinator.query(transaction, Answer.TransactionDetail.class).left().stream()
                .filter(decided -> decided.id(markerCheck.branch().gtrid()).equals(markerCheck.branch()))
                .map(DecidedBranch::witness)
                .findFirst()
                .orElse(markerCheck.commitMarker());
    }

    /**
     * Whether an open incident already says that this seemingly lost branch was rolled back. A database remembers a
     * rollback only for a limited time, which may end before an operator closes that incident.
     */
    private boolean wasReportedAsRolledBack(String branch) throws GroupUnreachableException, InterruptedException {
        Gtrid gtrid = Objects.requireNonNull(BranchId.parse(branch)).gtrid();
        return coordinator.query(new Query.Transaction(gtrid), Answer.TransactionDetail.class).incidents().stream()
                .anyMatch(incident -> incident.kind() == IncidentKind.HEURISTIC_ROLLBACK
                        && incident.closing() == null
                        && incident.branch().equals(branch));
    }

    static void sendToCoordinator(CoordinatorCalls coordinator, SessionCommand command)
            throws GroupUnreachableException, InterruptedException {
        coordinator.request(command);
    }

    /** Queries the outcomes of transactions, in batches if there are many. */
    private List<Answer.OutcomeOf> queryOutcomes(RecoveryStep.QueryOutcomes step)
            throws GroupUnreachableException, InterruptedException {
        List<Answer.OutcomeOf> outcomes = new ArrayList<>();
        for (int from = 0; from < step.gtrids().size(); from += QueryCodec.GTRIDS_MAX) {
            int to = Math.min(step.gtrids().size(), from + QueryCodec.GTRIDS_MAX);
            Query.Outcomes part = new Query.Outcomes(step.gtrids().subList(from, to));
            outcomes.addAll(coordinator.query(part, Answer.Outcomes.class).outcomes());
        }
        return outcomes;
    }

    private Map<Gtrid, List<DecidedBranch>> queryTransactions(RecoveryStep.QueryTransactions step)
            throws GroupUnreachableException, InterruptedException {
        Map<Gtrid, List<DecidedBranch>> unfinished = new HashMap<>();
        for (Gtrid gtrid : step.gtrids()) {
            unfinished.put(
                    gtrid,
                    coordinator
                            .query(new Query.Transaction(gtrid), Answer.TransactionDetail.class)
                            .left());
        }
        return unfinished;
    }

    private void warnOfExpiredWait(RecoveryStep.WaitExpired expired) {
        if (logFilter.isNewMessage("wait of " + expired.branch().text(), "expired")) {
            LOG.warn(
                    "resource {}: the messages of branch {} have waited {} for {} to commit, and wait no longer. Their"
                            + " receivers may not find the transaction's rows yet",
                    resource.name(),
                    expired.branch().text(),
                    Durations.exact(RecoverySettings.BROKER_WAIT_MAX_MS),
                    expired.databases().isEmpty() ? "its databases" : expired.databases());
        }
    }

    /** Requests, in batches, outcomes that the coordinator may first have to look up in last resources. */
    private List<Outcome> resolveViaLastResources(RecoveryStep.Settle step)
            throws GroupUnreachableException, InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        for (int from = 0; from < step.gtrids().size(); from += DeciderCommand.Settle.GTRIDS_MAX) {
            int to = Math.min(step.gtrids().size(), from + DeciderCommand.Settle.GTRIDS_MAX);
            List<Gtrid> gtrids = step.gtrids().subList(from, to);
            Result result = coordinator.request(new DeciderCommand.Settle(
                    resource.name(), gtrids, step.lastResources().subList(from, to)));
            if (!(result instanceof Result.Outcomes part) || part.outcomes().size() != to - from) {
                throw new GroupUnreachableException(
                        "the agent asked the group to query the last resources, and got an unexpected answer: "
                                + result);
            }
            outcomes.addAll(part.outcomes());
        }
        awaitsLastResource = outcomes.contains(Outcome.PENDING);
        return outcomes;
    }

    private List<RecoveryStep> onCompletionResult(RecoveryStep step, String command, Listed branch, String message) {
        logCommandResult(command, branch, message);
        if (branch.branch() != null) {
            completionAttempted.add(branch.branch());
        }
        if (message.isEmpty()) {
            health.recordBranchFinished(step instanceof RecoveryStep.Commit);
            warnIfMessagesWereHeldBack(branch);
        }
        Heuristic heuristic = resource.endedByItself(branch);
        return heuristic == null
                ? protocol.onCommandCompleted(step, message.isEmpty())
                : protocol.onHeuristicOutcome(step, heuristic, message);
    }

    private void warnIfMessagesWereHeldBack(Listed finished) {
        BranchId branch = finished.branch();
        if (branch != null && BranchId.isOfBroker(branch.number())) {
            LOG.warn(
                    "resource {}: the broker held the messages of tx {} back until its recovery, so later messages of"
                            + " their queues and groups may have overtaken them",
                    resource.name(),
                    branch.gtrid());
        }
    }

    private void logCommandResult(String command, Listed branch, String message) {
        if (message.isEmpty()) {
            LOG.info(
                    "resource {}: the recovery agent's {} of branch {} was acknowledged",
                    resource.name(),
                    command,
                    branch.text());
        } else if (logFilter.isNewMessage(command + " " + branch.text(), message)) {
            LOG.info(
                    "resource {}: the recovery agent's {} of branch {} returned an error: {}",
                    resource.name(),
                    command,
                    branch.text(),
                    message);
        }
    }
}
