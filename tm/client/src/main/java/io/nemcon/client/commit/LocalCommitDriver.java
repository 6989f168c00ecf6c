package io.nemcon.client.commit;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.session.Deciders;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.commit.CommitProtocol;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Step;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the commit or rollback of a transaction that began in this process. It gets the next steps from {@link
 * CommitProtocol}, and executes each with the branches ({@link BranchCalls}), the {@link LastResource} or the
 * coordinator.
 *
 * <p>Used by one thread at a time: first the application's, and then a background thread for any steps that remain
 * after {@code commit()} has returned.
 */
final class LocalCommitDriver {

    private static final Logger LOG = LoggerFactory.getLogger(LocalCommitDriver.class);

    /**
     * The minimum time to wait for the coordinator to log the decision, even if the transaction is about to time out.
     */
    private static final long DECISION_WAIT_MIN_NANOS = 1_000_000_000L;

    /** The extra time to wait for the coordinator's decision after the deadline for the votes of joined processes. */
    private static final long JOINED_VOTES_GRACE_NANOS = 2_000_000_000L;

    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    private final Environment environment;
    private final IntConsumer statusListener;
    private final CommitProtocol protocol;
    private final BranchCalls branches;
    private final boolean propagated;

    /** The start index that the transaction's calls have carried; 0 if it was not propagated. */
    private final long startIndex;

    private final TransactionLocks locks;
    private final LastResource lastResource;

    /** Completes when this process has nothing more to do for the transaction. */
    private final CompletableFuture<Void> slotClosed = new CompletableFuture<>();

    private @Nullable Told applicationResult;

    /** Whether the only branch was asked to commit in one phase, so that the ledger never learns the outcome. */
    private boolean onePhase;

    /**
     * Whether a last resource is to commit under locks that outlive the transaction, which are first registered with
     * the coordinator.
     */
    private boolean locksNeedAnnouncement;

    /**
     * Whether the transaction's slot in the session stays open until the coordinator has acknowledged a report, because
     * recovery agents finish the branches or because locks wait for that report.
     */
    private boolean closeSlotAfterCoordinatorAck;

    /**
     * The decision request whose response did not arrive in time, and which a background thread follows up; null if
     * there is none.
     */
    private @Nullable CompletableFuture<Result> pendingDecision;

    /** The phase two that runs after {@code commit()} has returned; null if there is none. */
    private Step.@Nullable Commit asyncCommitStep;

    /** The JTA status to report for a mixed outcome without a coordinator decision: the outcome that was intended. */
    private int statusIfMixed = Status.STATUS_ROLLEDBACK;

    /** The outcome that the coordinator has logged; PENDING until its response arrives. */
    private Outcome loggedOutcome = Outcome.PENDING;

    /**
     * Closes the transaction to new branches.
     *
     * @param description why the transaction accepts no more work
     * @param locks the locks that the transaction depends on
     * @param statusListener receives each change of the transaction's JTA status
     */
    LocalCommitDriver(
            TransactionSlot slot,
            GlobalTransaction transaction,
            String description,
            TransactionLocks locks,
            IntConsumer statusListener) {
        this.slot = slot;
        this.deadline = transaction.deadline();
        this.environment = transaction.environment();
        this.statusListener = statusListener;
        this.locks = locks;
        this.lastResource = new LastResource(environment.host(), slot, deadline, locks);
        this.protocol = new CommitProtocol(slot.gtrid());
        this.branches = new BranchCalls(protocol, transaction, description, statusListener);
        // Completion has begun, so the transaction can no longer be propagated after this read.
        this.propagated = transaction.calls().isPropagated();
        this.startIndex = propagated ? transaction.calls().context().startIndex() : 0;
        if (propagated) {
            protocol.markPropagated();
        }
    }

    /**
     * Commits the transaction, and returns the result for the application. The branches are released, unless the
     * outcome is still being resolved.
     *
     * @param tokens the fencing tokens of the locks that the transaction depends on
     */
    Told commit(List<Long> tokens) {
        if (!tokens.isEmpty()) {
            protocol.setFencingTokens(tokens);
            branches.enableImmediateReports();
        }
        locksNeedAnnouncement = lastResource.mustAnnounceLocks(branches.enlistments());
        if (locksNeedAnnouncement) {
            protocol.requireLockAnnouncement();
        }
        LastResource.CommitPlan plan =
                lastResource.planCommit(branches.enlistments(), !tokens.isEmpty(), locksNeedAnnouncement, propagated);
        if (plan.coordinatorRetainsLocks()) {
            protocol.markLocksRetainedByCoordinator();
        }
        return runToResult(
                plan.refusal().isPresent()
                        ? protocol.rollback(
                                plan.participants(),
                                Reason.VOTED_NO,
                                plan.refusal().get())
                        : protocol.commit(plan.participants()));
    }

    /** Continues after the one-phase commit of the only branch did not report success. */
    Told onOnePhaseCommitFailed(OnePhaseEnd result) {
        protocol.commit(branches.participants()); // The returned step is ignored: that commit was already sent.
        return runToResult(onOnePhaseResult(branches.enlistments().get(0), result));
    }

    /** Rolls back branches that were never prepared, and returns the result for the application. */
    Told rollback(Reason reason, String description) {
        protocol.setFencingTokens(locks.heldFencingTokens());
        return runToResult(protocol.rollback(branches.participants(), reason, description));
    }

    /** Whether other processes may have joined, and the coordinator has logged an outcome that they must apply. */
    boolean shouldAwaitJoinedServices(Told result) {
        return propagated
                && result.kind() != Told.Kind.UNKNOWN
                && (loggedOutcome == Outcome.COMMITTED || loggedOutcome == Outcome.ABORTED);
    }

    /** Tells the metrics when the transaction is no longer in doubt, after its outcome was reported as unknown. */
    void reportEndOfDoubt(TransactionMetrics metrics) {
        slotClosed.thenRun(() -> {
            if (onePhase) {
                metrics.doubtEnded(false);
            } else if (loggedOutcome == Outcome.COMMITTED || loggedOutcome == Outcome.ABORTED) {
                metrics.doubtEnded(true);
            } else {
                new DoubtWatch(environment, slot.gtrid(), metrics).askLater();
            }
        });
    }

    /** Cancels the running prepare calls and read-only checks, after the transaction has timed out. */
    void cancelVoting() {
        branches.cancelVoting();
    }

    /** Returns the first exception that a database driver threw, or null. May be called by any thread. */
    @Nullable
    Throwable firstFailure() {
        return branches.firstFailure();
    }

    private Told runToResult(List<Step> first) {
        executeSteps(first);
        Told result = applicationResult;
        if (result == null) {
            throw new IllegalStateException("internal error: tx " + slot.gtrid() + " ended without a result");
        }
        if (asyncCommitStep != null) {
            statusListener.accept(Status.STATUS_COMMITTED);
            startAsyncPhaseTwo(asyncCommitStep);
            return result;
        }
        CompletableFuture<Result> response = pendingDecision;
        if (response != null || mayRecoveryStillChangeRows()) {
            locks.releaseThreadAndSessionLocks();
        }
        if (response == null) {
            statusListener.accept(finalStatus(result));
            close();
        } else {
            statusListener.accept(Status.STATUS_UNKNOWN);
            response.whenComplete(this::onDelayedDecision); // Must be last: a background thread now owns this object.
        }
        return result;
    }

    /** Whether a recovery agent may still commit or undo a branch, and so change what the holder of a lock reads. */
    private boolean mayRecoveryStillChangeRows() {
        boolean unfinished =
                loggedOutcome == Outcome.COMMITTED ? !protocol.isCompletedAsDecided() : protocol.mayHaveChangesToUndo();
        return unfinished && !branches.areAllPreparedBranchesCommitted();
    }

    private void executeSteps(List<Step> first) {
        Deque<Step> steps = new ArrayDeque<>(first);
        while (!steps.isEmpty()) {
            steps.addAll(executeStep(steps.remove()));
        }
    }

    /**
     * Whether phase two can run in the background. The application has to wait for it if locks or other processes
     * depend on its completion.
     */
    private boolean canCommitAsynchronously(Step.Commit commit) {
        return applicationResult == null
                && !propagated
                && !locks.hasLocksAtCommit()
                && branches.canCommitAsynchronously(commit);
    }

    /**
     * Starts phase two in the background. The connections are released first, so that the application can begin its
     * next transaction.
     */
    private void startAsyncPhaseTwo(Step.Commit commit) {
        branches.releaseBranches();
        slot.makeRoom();
        branches.commitAsynchronously(commit, this::finishAsyncPhaseTwo);
    }

    /** Executes the steps that follow an asynchronous phase two. */
    private void finishAsyncPhaseTwo(Supplier<List<Step>> remainingSteps) {
        try {
            executeSteps(remainingSteps.get());
        } catch (RuntimeException | Error failure) { // The commit is decided, so recovery agents finish it.
            LOG.error(
                    "tx {} is committed, but phase two failed unexpectedly in this process; recovery agents will finish"
                            + " its branches",
                    slot.gtrid(),
                    failure);
        } finally {
            close();
        }
    }

    private void close() {
        branches.releaseBranches();
        if (closeSlotAfterCoordinatorAck) {
            slot.makeRoom();
        } else {
            closeSlot();
        }
    }

    private void closeSlot() {
        locks.onTransactionCompleted();
        slot.close();
        slotClosed.complete(null);
    }

    private List<Step> executeStep(Step step) {
        return switch (step) {
            case Step.Decide decide -> requestDecision(decide.command());
            case Step.CommitOnePhase commit -> {
                statusListener.accept(Status.STATUS_COMMITTING);
                Enlistment only = branches.branch(commit.number());
                yield onOnePhaseResult(only, only.commitOnePhase());
            }
            case Step.DecideThere lastResourceStep ->
                commitLastResource(branches.branch(lastResourceStep.number()), lastResourceStep.prepared());
            case Step.Prepare _
            when propagated -> {
                requestVotesOfServices();
                yield branches.executeStep(step);
            }
            case Step.Announce announce -> branches.awaitAnnouncement(slot.announce(announce.command()));
            case Step.Commit commit
            when canCommitAsynchronously(commit) -> {
                statusListener.accept(Status.STATUS_COMMITTING);
                applicationResult = Told.COMMITTED;
                asyncCommitStep = commit;
                yield List.of();
            }
            case Step.CarriedOut report -> {
                reportLastResourceCommit(report);
                yield List.of();
            }
            case Step.LeaveToTheAgents leave -> {
                closeSlotAfterCoordinatorAck = true;
                if (locksNeedAnnouncement) {
                    // The last resource's commit may still take effect. If the thread kept these locks, it could read
                    // rows
                    // under them that this commit then changes.
                    locks.releaseThreadAndSessionLocks();
                }
                reportLastResourceAfterAbort(leave.command(), slot.decide(leave.command()))
                        .whenComplete((settled, closed) -> closeSlot());
                yield List.of();
            }
            case Step.Tell tell -> {
                applicationResult = tell.result();
                yield List.of();
            }
            default -> branches.executeStep(step);
        };
    }

    private void requestVotesOfServices() {
        environment.sessions().joinRequests().requestVotes(slot.gtrid()).whenComplete((response, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: its services prepare only after this process", slot.gtrid(), failure);
            }
        });
    }

    private List<Step> onOnePhaseResult(Enlistment only, OnePhaseEnd result) {
        onePhase = true;
        branches.recordOnePhaseResult(only, result);
        String description = BranchIncidents.describeResult(only, result);
        if (result.ended() == Ended.MIXED) {
            branches.incidents().reportMixedOnePhaseOutcome(only, description);
            // After a procedure's own commit, the work that followed it may be lost.
            statusIfMixed = only.describeImplicitCommit().isEmpty() ? Status.STATUS_COMMITTED : Status.STATUS_UNKNOWN;
        }
        return protocol.onOnePhaseResult(result.ended(), description);
    }

    private List<Step> commitLastResource(Enlistment lastBranch, List<DecidedBranch> prepared) {
        statusListener.accept(Status.STATUS_COMMITTING);
        OnePhaseEnd result = lastResource.commit(lastBranch, prepared);
        branches.recordOnePhaseResult(lastBranch, result);
        if (result.ended() == Ended.COMMITTED) {
            statusIfMixed = Status.STATUS_COMMITTED;
        }
        return protocol.onLastResourceResult(
                lastBranch.number(), result.ended(), BranchIncidents.describeResult(lastBranch, result));
    }

    /** Queues the report of a last resource commit to the coordinator. */
    private void reportLastResourceCommit(Step.CarriedOut report) {
        Enlistment lastBranch = branches.branch(report.lastResourceNumber());
        List<DecidedBranch> writers = LastResource.branchesWithCommitMarkers(report, lastBranch);
        Consumer<Boolean> onReported = lastResource.commitReportCallback(
                lastBranch, report.unfinished().isEmpty());
        if (!report.unfinished().isEmpty()) {
            onReported = onReported.andThen(acknowledged -> environment
                    .sessions()
                    .reportDatabases(slot.gtrid(), branches.incidents().resourceNames()));
        }
        Deciders lastResources = environment.sessions().deciders();
        if (!locks.hasLocksAtCommit()) {
            lastResources.report(slot.gtrid(), report.unfinished(), writers, onReported);
            return;
        }
        closeSlotAfterCoordinatorAck = true;
        CompletableFuture<Boolean> reported = new CompletableFuture<>();
        lastResources.reportUnderLocks(
                slot.gtrid(),
                report.unfinished(),
                writers,
                onReported.andThen(acknowledged -> closeSlot()).andThen(reported::complete));
        if (!locksNeedAnnouncement) {
            locks.renewThreadLockOwnerId();
        } else if (!report.unfinished().isEmpty() && !branches.areAllPreparedBranchesCommitted()
                || locks.isAnyOwnedByTransaction() && !awaitReportAcknowledged(reported)) {
            locks.releaseThreadAndSessionLocks();
        }
    }

    /**
     * Waits until the coordinator has acknowledged the commit, which releases the transaction's own locks. The thread
     * keeps its lock owner id because it holds other locks, so until then a new request for one of the transaction's
     * locks would look like a deadlock with itself.
     */
    private boolean awaitReportAcknowledged(CompletableFuture<Boolean> reported) {
        long timeoutNanos = Math.max(deadline.nanosLeft(), DECISION_WAIT_MIN_NANOS);
        try {
            return deadline.awaitUninterruptibly(reported, environment.host().nanoTime() + timeoutNanos);
        } catch (TimeoutException | ExecutionException unanswered) {
            return false;
        }
    }

    /**
     * After the response to an ABORT, tells the coordinator which last resource, if any, recovery has to ask before it
     * rolls back.
     */
    private CompletableFuture<Result> reportLastResourceAfterAbort(
            SessionCommand.Decide command, CompletableFuture<Result> response) {
        if (command.decision() == Decision.ABORT) {
            response.thenRun(() -> slot.askOnly(command, lastResource.possibleCommitter()));
        }
        return response;
    }

    private List<Step> requestDecision(SessionCommand.Decide command) {
        boolean commits = command.decision() == Decision.COMMIT;
        statusListener.accept(commits ? Status.STATUS_PREPARED : Status.STATUS_ROLLING_BACK);
        boolean needsJoinedVotes = propagated && commits;
        CompletableFuture<Result> response = needsJoinedVotes
                ? slot.decideWithJoined(command, deadline.expiresAtNanos(), startIndex)
                : reportLastResourceAfterAbort(command, slot.decideAwaited(command));
        long timeoutNanos = Math.max(deadline.nanosLeft(), DECISION_WAIT_MIN_NANOS)
                + (needsJoinedVotes ? JOINED_VOTES_GRACE_NANOS : 0);
        try {
            return onDecisionResponse(
                    deadline.awaitUninterruptibly(response, environment.host().nanoTime() + timeoutNanos));
        } catch (TimeoutException timedOut) {
            pendingDecision = response;
        } catch (ExecutionException closed) {
            LOG.warn(
                    "tx {}: the client was closed before the group confirmed the commit or rollback decision",
                    slot.gtrid(),
                    closed);
        }
        return protocol.onDecisionTimeout();
    }

    private List<Step> onDecisionResponse(Result result) {
        if (result instanceof Result.Refused refused) {
            return protocol.onDecisionRefused(refused.why());
        } else if (result instanceof Result.Decided response) {
            loggedOutcome = response.outcome();
            return protocol.onDecisionLogged(response.outcome(), response.reason());
        }
        throw new IllegalStateException("internal error: tx " + slot.gtrid()
                + ": unexpected answer to the request to record its decision: " + result);
    }

    /**
     * Passes the coordinator's delayed response to a background thread. Runs on the network thread, which must not
     * block.
     */
    private void onDelayedDecision(@Nullable Result result, @Nullable Throwable closed) {
        boolean accepted = environment.workers().runInBackground(() -> applyDelayedDecision(result, closed));
        if (!accepted) {
            LOG.warn(
                    "tx {}: recovery agents will finish its branches, because this client is closed or overloaded",
                    slot.gtrid());
            close();
        }
    }

    private void applyDelayedDecision(@Nullable Result result, @Nullable Throwable closed) {
        pendingDecision = null;
        if (result == null) {
            LOG.warn(
                    "tx {}: this client has stopped trying to find out whether it was committed: {}",
                    slot.gtrid(),
                    closed == null ? "" : closed.getMessage());
            close();
            return;
        }
        try {
            runToResult(onDecisionResponse(result));
            LOG.info("tx {}: the outcome, first reported as unknown, is {}", slot.gtrid(), loggedOutcome);
        } catch (RuntimeException
                | Error failure) { // The transaction is decided, so recovery agents finish its prepared branches.
            LOG.error(
                    "tx {} is {}, but finishing it failed unexpectedly; recovery agents will finish its branches",
                    slot.gtrid(),
                    loggedOutcome,
                    failure);
            close();
        }
    }

    private int finalStatus(Told result) {
        return switch (result.kind()) {
            case COMMITTED, HEURISTIC_COMMIT -> Status.STATUS_COMMITTED;
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> Status.STATUS_ROLLEDBACK;
            case MIXED, UNKNOWN ->
                switch (loggedOutcome) {
                    case COMMITTED -> Status.STATUS_COMMITTED;
                    case ABORTED -> Status.STATUS_ROLLEDBACK;
                    case FORGOTTEN -> Status.STATUS_UNKNOWN;
                    case PENDING -> result.kind() == Told.Kind.MIXED ? statusIfMixed : Status.STATUS_UNKNOWN;
                };
        };
    }
}
