package io.nemcon.client.joined;

import io.nemcon.client.commit.BranchCalls;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.Terminator;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.commit.JoinProtocol;
import io.nemcon.core.commit.Step;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Vote;
import io.nemcon.node.host.HostLock;
import jakarta.transaction.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives two-phase commit for this process's branches in a transaction that another process began. Threads enter the
 * transaction, work and leave; then the coordinator requests the vote, and finally sends the outcome. One pool thread
 * at a time executes the resulting steps. Thread-safe.
 *
 * <p>The driver is kept until the outcome is known, even after a rollback, so that a later call cannot join the
 * transaction afresh.
 */
final class JoinedCommitDriver implements Terminator {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedCommitDriver.class);

    private final SessionId session;
    private final Environment environment;
    private final JoinedTransactions joinedTransactions;
    private final TransactionDeadline deadline;
    private final JoinedTransaction transaction;
    private final JoinProtocol protocol;
    private final JoinedLocks locks;
    private final TransactionContext context;
    private final LoggedJoin loggedJoin;

    /** Keeps threads from entering the transaction while idle connections are given back. Taken before the monitor. */
    private final HostLock entryLock;

    private volatile @Nullable BranchCalls branchCalls;

    /**
     * Completes when another thread has rolled back the branches while the preparing thread was blocked in a
     * synchronization.
     */
    private final CompletableFuture<Void> concurrentRollbackDone = new CompletableFuture<>();

    /** The number of threads working in the transaction. Guarded by this, like the fields below. */
    private int activeThreadCount;

    private boolean voteRequested;
    private boolean rollbackRequested;
    private @Nullable Outcome outcome;

    /** Whether a pool thread is executing a step. */
    private boolean stepRunning;

    /** Whether a step failed unexpectedly. The vote is then NO, unless this process had already voted. */
    private boolean failed;

    private boolean completed;

    /**
     * Creates the driver and its transaction.
     *
     * @param joinIndex the session's position among those that joined the transaction
     */
    JoinedCommitDriver(
            JoinedTransactions joinedTransactions,
            TransactionContext context,
            SessionId session,
            int joinIndex,
            Environment environment) {
        this.joinedTransactions = joinedTransactions;
        this.session = session;
        this.environment = environment;
        this.deadline = TransactionDeadline.fromNow(context.millisLeft(), environment.host());
        this.entryLock = new HostLock(environment.host());
        this.protocol = new JoinProtocol(session, context.gtrid());
        this.context = context;
        this.loggedJoin = new LoggedJoin(
                session, context, deadline, environment.sessions().joinRequests());
        this.transaction =
                new JoinedTransaction(context.gtrid(), session, joinIndex, deadline, environment, created -> this);
        this.locks = new JoinedLocks(session, transaction, loggedJoin);
    }

    GlobalTransaction transaction() {
        return transaction;
    }

    @Override
    public TransactionContext callContext() {
        return context;
    }

    SessionId session() {
        return session;
    }

    /**
     * Registers a thread that starts working in the transaction. Returns false if the transaction accepts no more work.
     */
    boolean tryEnterTransaction() {
        entryLock.lock();
        try {
            return enterIfOpen();
        } finally {
            entryLock.unlock();
        }
    }

    private synchronized boolean enterIfOpen() {
        boolean open = isProtocolActive() && !voteRequested && !rollbackRequested && outcome == null;
        if (open) {
            activeThreadCount++;
        }
        return open;
    }

    @Override
    public void releaseIdleConnections() {
        entryLock.lock();
        try {
            if (isOnlyThread() && transaction.lifecycle().status() == Status.STATUS_ACTIVE) {
                transaction.branches().releaseIdleBranches();
            }
        } finally {
            entryLock.unlock();
        }
    }

    private synchronized boolean isOnlyThread() {
        return activeThreadCount == 1;
    }

    private boolean isProtocolActive() {
        return !stepRunning && !completed && protocol.phase() == JoinProtocol.Phase.ACTIVE;
    }

    /** Unregisters a thread that has finished working in the transaction. */
    void leaveTransaction() {
        locks.awaitWithdrawals();
        entryLock.lock();
        try {
            releaseIdleConnections();
        } finally {
            synchronized (this) {
                activeThreadCount--;
            }
            entryLock.unlock();
        }
        scheduleNextStep();
    }

    /** Handles the coordinator's request for the vote, which may be a repetition. */
    void onVoteRequested() {
        synchronized (this) {
            voteRequested = true;
        }
        scheduleNextStep();
    }

    /** Handles the outcome from the coordinator: COMMITTED, ABORTED or FORGOTTEN. */
    void onOutcome(Outcome decided) {
        synchronized (this) {
            if (outcome == null) {
                outcome = decided;
            }
        }
        if (decided == Outcome.ABORTED && transaction.lifecycle().markRollbackOnly(alreadyDecidedCause(decided))) {
            rollBackIfInBeforeCompletion();
        }
        scheduleNextStep();
    }

    /** Called periodically: starts steps that found no free thread, and checks the timeout. */
    void tick() {
        if (deadline.nanosLeft() <= 0) {
            onTimeout();
        }
        scheduleNextStep();
    }

    @Override
    public void onTimeout() {
        BranchCalls calls = branchCalls;
        if (!rollBackAsynchronously(timeoutCause()) && calls != null) {
            environment.workers().phaseExecutor().tryRun(calls::cancelVoting);
        }
    }

    @Override
    public boolean rollBackAsynchronously(RollbackCause reason) {
        if (!transaction.lifecycle().markRollbackOnly(reason)) {
            return false;
        }
        synchronized (this) {
            rollbackRequested = true;
        }
        rollBackIfInBeforeCompletion();
        scheduleNextStep();
        return true;
    }

    private RollbackCause timeoutCause() {
        return RollbackCause.timeoutAcrossServices(deadline);
    }

    private static RollbackCause alreadyDecidedCause(Outcome decided) {
        return new RollbackCause(Reason.NONE, "its outcome is already " + decided);
    }

    private void scheduleNextStep() {
        Runnable next;
        synchronized (this) {
            next = stepRunning || completed ? null : chooseNextStep();
            stepRunning |= next != null;
        }
        if (next != null && !joinedTransactions.tryExecute(() -> runStep(next))) {
            markStepFinished(); // No thread is free, so the next tick tries again.
        }
    }

    private @Nullable Runnable chooseNextStep() {
        Outcome decided = outcome;
        if (failed && decided != null) {
            return () -> completeAndUnregister(decided);
        } else if (failed) {
            return voteRequested ? this::sendVote : null;
        }
        JoinProtocol.Phase phase = protocol.phase();
        if (phase == JoinProtocol.Phase.ACTIVE) {
            if (decided != null || rollbackRequested) {
                return this::rollBackBeforeVote;
            }
            return voteRequested && activeThreadCount == 0 ? this::prepareAndVote : null;
        } else if (phase == JoinProtocol.Phase.GIVEN_UP || phase == JoinProtocol.Phase.VOTED) {
            if (decided != null) {
                return this::runPhaseTwo;
            }
            return voteRequested ? this::sendVote : null;
        }
        return this::onUnexpectedFailure; // An earlier step has failed halfway.
    }

    private void runStep(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error failure) { // The coordinator and recovery agents finish the transaction.
            LOG.error(
                    "{}: the work of this process in it failed unexpectedly in phase {}",
                    transaction,
                    protocol.phase(),
                    failure);
            onUnexpectedFailure(); // A retry would fail in the same way.
        } finally {
            markStepFinished();
        }
        scheduleNextStep();
    }

    private synchronized void markStepFinished() {
        stepRunning = false;
    }

    private void prepareAndVote() {
        transaction.calls().awaitChecks(true);
        transaction.lifecycle().claimCommit();
        transaction
                .synchronizations()
                .runBeforeCompletion(transaction, transaction.lifecycle(), environment.threadTransactions());
        if (!transaction.lifecycle().startCompletion()) {
            environment.host().awaitDone(concurrentRollbackDone);
            return;
        }
        RollbackCause cause = transaction.lifecycle().rollbackCause();
        BranchCalls calls = createBranchCalls("the process that began it has started to commit it");
        if (cause == null) {
            executeSteps(calls, protocol.prepare(calls.participants()));
        } else {
            executeSteps(calls, protocol.rollBackAndVoteNo(calls.participants(), cause.message()));
        }
        updateStatusAfterVote(calls);
        sendVote();
    }

    /**
     * Rolls back on another thread if the preparing thread is still in a synchronization, so that database locks are
     * not held until it returns. Otherwise does nothing.
     */
    private void rollBackIfInBeforeCompletion() {
        environment.workers().runInBackground(() -> {
            if (transaction.lifecycle().takeOverIfRollbackOnly()) {
                try {
                    rollBackBranches();
                    sendVote();
                } finally {
                    concurrentRollbackDone.complete(null);
                }
            }
        });
    }

    /** Rolls back the branches, with the first reason for which the transaction was marked. */
    private void rollBackBranches() {
        transaction.branches().all().forEach(Enlistment::cancel); // The rollback must not wait for a running statement.
        RollbackCause first = transaction.lifecycle().rollbackCause();
        String reason = first == null ? "this process has abandoned its work in it" : first.message();
        BranchCalls calls = createBranchCalls(reason);
        executeSteps(calls, protocol.rollBackAndVoteNo(calls.participants(), reason));
        updateStatusAfterVote(calls);
    }

    private void rollBackBeforeVote() {
        Outcome decided = knownOutcome();
        transaction.lifecycle().claimRollback(decided == null ? timeoutCause() : alreadyDecidedCause(decided));
        rollBackBranches();
    }

    private BranchCalls createBranchCalls(String reason) {
        BranchCalls calls = new BranchCalls(protocol, transaction, reason, transaction.lifecycle()::setStatus);
        if (locks.hasLocks()) {
            calls.enableImmediateReports();
        }
        branchCalls = calls;
        return calls;
    }

    private void executeSteps(BranchCalls branches, List<Step> first) {
        Deque<Step> steps = new ArrayDeque<>(first);
        while (!steps.isEmpty()) {
            Step step = steps.remove();
            steps.addAll(
                    step instanceof Step.Announce announce
                            ? branches.awaitAnnouncement(announce(announce))
                            : branches.executeStep(step));
        }
    }

    private CompletableFuture<Result> announce(Step.Announce step) {
        Result refusal = loggedJoin.awaitOrRefusal();
        return refusal == null
                ? environment.sessions().joinRequests().announce(session, step.command())
                : CompletableFuture.completedFuture(refusal);
    }

    private void updateStatusAfterVote(BranchCalls calls) {
        JoinedVote vote = protocol.vote();
        if (vote == null) {
            throw new IllegalStateException(transaction + ": this process has not voted yet");
        }
        if (vote.vote() != Vote.YES) {
            calls.releaseBranches();
        }
        boolean rolledBack = vote.vote() == Vote.NO;
        transaction.lifecycle().setStatus(rolledBack ? Status.STATUS_ROLLEDBACK : Status.STATUS_PREPARED);
    }

    private void sendVote() {
        synchronized (this) {
            voteRequested = false;
        }
        JoinedVote vote = protocol.vote();
        joinedTransactions.sendVote(
                vote == null
                        ? new JoinedVote(
                                session,
                                transaction.gtrid(),
                                Vote.NO,
                                List.of(),
                                "its work in the transaction failed unexpectedly")
                        : vote);
    }

    private void runPhaseTwo() {
        Outcome decided = knownOutcome();
        BranchCalls calls = branchCalls;
        if (decided == null || calls == null) {
            throw new IllegalStateException(transaction + ": the branches of this process can't be finished yet");
        }
        if (decided == Outcome.COMMITTED && protocol.phase() == JoinProtocol.Phase.GIVEN_UP) {
            LOG.error(
                    "{} was committed without the vote of this process (session {}), so the work that this process did"
                            + " in it is rolled back",
                    transaction,
                    session);
            calls.incidents().reportCommitWithoutVote();
        } else {
            executeSteps(calls, protocol.onDecisionLogged(decided));
        }
        completeAndUnregister(decided);
    }

    /**
     * Releases the branches after an unexpected failure. The vote is NO unless this process had already voted, and
     * prepared branches are left to the recovery agents.
     */
    private void onUnexpectedFailure() {
        synchronized (this) {
            failed = true;
        }
        releaseBranches();
    }

    private void releaseBranches() {
        BranchCalls calls = branchCalls;
        if (calls == null) {
            calls = createBranchCalls("it has ended");
        }
        calls.releaseBranches();
    }

    private void completeAndUnregister(Outcome decided) {
        synchronized (this) {
            completed = true;
        }
        try {
            releaseAndRunAfterCompletion(decided);
        } finally {
            boolean visible = !failed && protocol.isOutcomeVisible();
            // The caller learns of a heuristic outcome from its incident, so that precedes the acknowledgement.
            environment.sessions().incidentsReported().thenRun(() -> joinedTransactions.onCompleted(this, visible));
        }
    }

    private void releaseAndRunAfterCompletion(Outcome decided) {
        releaseBranches();
        Told result = resultOfOwnWork(decided);
        int status = switch (result.kind()) {
            case COMMITTED, HEURISTIC_COMMIT -> Status.STATUS_COMMITTED;
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> Status.STATUS_ROLLEDBACK;
            case MIXED, UNKNOWN -> Status.STATUS_UNKNOWN;
        };
        transaction.lifecycle().setStatus(status);
        transaction.lifecycle().setResult(result);
        transaction.synchronizations().runAfterCompletion(status, transaction);
        transaction.values().clear();
        transaction.lifecycle().markAfterCompletionDone();
    }

    /** Returns what became of this process's work. A decision to commit covers only work that it has voted for. */
    private Told resultOfOwnWork(Outcome decided) {
        if (decided == Outcome.ABORTED) {
            return new Told(Told.Kind.ROLLED_BACK, Reason.NONE, "the decision was ABORT");
        }
        JoinedVote vote = protocol.vote();
        if (vote != null && vote.vote() == Vote.NO) {
            return new Told(Told.Kind.ROLLED_BACK, Reason.NONE, "this process has rolled back its work in it");
        }
        BranchCalls calls = branchCalls;
        if (decided != Outcome.COMMITTED || vote == null || calls == null) {
            return new Told(Told.Kind.UNKNOWN, Reason.NONE, "this process does not know its outcome");
        }
        return calls.areAllPreparedBranchesLost()
                ? new Told(Told.Kind.HEURISTIC_ROLLBACK, Reason.NONE, "the branches of this process were rolled back")
                : Told.COMMITTED;
    }

    private synchronized @Nullable Outcome knownOutcome() {
        return outcome;
    }

    /** Always throws, because only the process that began a transaction may commit it. */
    @Override
    public Told commit() {
        throw new IllegalStateException(transaction + " can only be committed by the process that began it");
    }

    @Override
    public Told rollback(RollbackCause reason) {
        throw new IllegalStateException(transaction + " can only be rolled back by the process that began it");
    }

    @Override
    public boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        return locks.lock(wants, timeoutNanos);
    }

    @Override
    public void dependOn(HeldClaim held) {
        throw new LockException(
                LockException.Kind.REFUSED,
                transaction
                        + " was begun by another process, so it can't depend on a permit or a leadership of this one:"
                        + " call lock() on the transaction instead");
    }

    @Override
    public @Nullable Throwable failureCause() {
        BranchCalls calls = branchCalls;
        return calls == null ? null : calls.firstFailure();
    }
}
