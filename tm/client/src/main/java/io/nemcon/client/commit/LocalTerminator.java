package io.nemcon.client.commit;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.Lifecycle;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.Terminator;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.client.transaction.Workers;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.Status;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a transaction that began in this process: calls the synchronizations before and after {@link
 * LocalCommitDriver}, and rolls back on a timeout, which may happen at any time. The synchronizations run on the
 * committing thread, with the transaction associated with it.
 *
 * <p>{@link #commit} or {@link #rollback} is called once, by the thread that {@link Lifecycle} has chosen. Any thread
 * may call {@link #onTimeout}.
 */
public final class LocalTerminator implements Terminator {

    private static final Logger LOG = LoggerFactory.getLogger(LocalTerminator.class);

    private static final String COMMIT_HAS_BEGUN = "its commit has begun";

    /** How long the application has to roll back a deadlock victim itself, before a background thread does. */
    private static final long APPLICATION_ROLLBACK_GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final TransactionSlot slot;
    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final TransactionLocks locks;
    private volatile @Nullable LocalCommitDriver commitDriver;
    private volatile @Nullable Throwable unexpectedFailure;

    /** Null until the transaction is propagated. Guarded by this. */
    private @Nullable TransactionContext callContext;

    private LocalTerminator(TransactionSlot slot, GlobalTransaction transaction) {
        this.slot = slot;
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.locks = new TransactionLocks(slot, transaction);
    }

    /** Creates a transaction that the calling thread begins, with its terminator. */
    public static GlobalTransaction begin(TransactionSlot slot, TransactionDeadline deadline, Environment environment) {
        GlobalTransaction transaction = new GlobalTransaction(
                slot.gtrid(),
                slot.gtrid().session(),
                0,
                deadline,
                environment,
                begun -> new LocalTerminator(slot, begun));
        slot.attach(transaction.lockWaits());
        slot.onTimeout(transaction.terminator()::onTimeout); // Must be last: it publishes the transaction.
        return transaction;
    }

    @Override
    public Told commit() {
        transaction
                .synchronizations()
                .runBeforeCompletion(
                        transaction, lifecycle, transaction.environment().threadTransactions());
        transaction
                .coordination()
                .refuseUnsafeResources(); // A lock or an XAResource may have come after the last database.
        if (!lifecycle.startCompletion()) {
            Told result = lifecycle.awaitResult(); // Another thread has taken over to roll back.
            runAfterCompletion();
            return result;
        }
        RollbackCause cause = lifecycle.rollbackCause();
        return completeTransaction(() -> awaitJoinedServices(
                cause == null
                        ? commitBranches()
                        : createCommitDriver(COMMIT_HAS_BEGUN).rollback(cause.reason(), cause.message())));
    }

    /**
     * Waits until joined services have finished phase two. Only the application's thread does so; after a timeout
     * nobody needs to see the outcome at once.
     */
    private Told awaitJoinedServices(Told result) {
        LocalCommitDriver driver = commitDriver;
        return driver != null && driver.shouldAwaitJoinedServices(result)
                ? new ServicesPhaseTwo(transaction).await(result)
                : result;
    }

    /**
     * Commits. A single branch, in a transaction that neither locks nor other processes depend on, is committed in one
     * phase right here: that is the most common transaction, and it needs no protocol unless it fails.
     */
    private Told commitBranches() {
        List<Enlistment> branches = transaction.branches().freeze(COMMIT_HAS_BEGUN);
        List<Long> tokens = locks.captureTokensForCommit();
        if (branches.size() != 1 || !tokens.isEmpty() || transaction.calls().isPropagated()) {
            return createCommitDriver(COMMIT_HAS_BEGUN).commit(tokens);
        }
        Enlistment only = branches.get(0);
        setStatus(Status.STATUS_COMMITTING);
        OnePhaseEnd result = only.commitOnePhase();
        if (result.ended() != Ended.COMMITTED) {
            return createCommitDriver(COMMIT_HAS_BEGUN).onOnePhaseCommitFailed(result);
        }
        setStatus(Status.STATUS_COMMITTED);
        only.release();
        locks.onTransactionCompleted();
        slot.close();
        return Told.COMMITTED;
    }

    @Override
    public Told rollback(RollbackCause reason) {
        if (!lifecycle.isTakenOverForRollback()) {
            return completeTransaction(() -> awaitJoinedServices(rollBackBranches(reason)));
        }
        cancelStatements(); // Cancels the statements of the synchronization that is blocking the commit.
        Told result = rollBackAndComplete(reason);
        lifecycle.awaitAfterCompletion();
        return result;
    }

    private Told rollBackAndComplete(RollbackCause reason) {
        return completeTransaction(() -> rollBackBranches(reason));
    }

    private Told rollBackBranches(RollbackCause reason) {
        RollbackCause first = lifecycle.rollbackCause();
        RollbackCause cause = first == null ? reason : first;
        return createCommitDriver(cause.message()).rollback(cause.reason(), cause.message());
    }

    private Told completeTransaction(Supplier<Told> steps) {
        Told result;
        try {
            result = steps.get();
        } catch (RuntimeException | Error failure) { // Threads that wait for the completion must get a result.
            LOG.error("{}: its commit or rollback failed unexpectedly", transaction, failure);
            unexpectedFailure = failure;
            lifecycle.setStatus(Status.STATUS_UNKNOWN);
            result = new Told(Told.Kind.UNKNOWN, Reason.NONE, "its commit or rollback failed unexpectedly: " + failure);
            handOverToRecovery();
        }
        lifecycle.setResult(result);
        if (result.kind() == Told.Kind.UNKNOWN) {
            reportEndOfDoubt();
        }
        if (!lifecycle.isTakenOverForRollback()) {
            runAfterCompletion();
        }
        return result;
    }

    private void reportEndOfDoubt() {
        TransactionMetrics metrics = transaction.metrics();
        if (metrics == TransactionMetrics.NONE) {
            return;
        }
        LocalCommitDriver driver = commitDriver;
        if (driver == null || unexpectedFailure != null) {
            metrics.doubtEnded(false); // A database may have committed without the ledger's knowledge.
        } else {
            driver.reportEndOfDoubt(metrics);
        }
    }

    private void runAfterCompletion() {
        transaction.synchronizations().runAfterCompletion(lifecycle.status(), transaction);
        transaction.values().clear();
        lifecycle.markAfterCompletionDone();
    }

    /**
     * Leaves the transaction to the coordinator after an unexpected failure. Its state is unknown, so this process
     * rolls back nothing that may be prepared. The coordinator logs ABORT unless it has already decided, recovery
     * agents finish the prepared branches, and the session's watermark can advance.
     */
    private void handOverToRecovery() {
        for (Enlistment branch : transaction.branches().freeze("its commit or rollback has failed")) {
            branch.release();
        }
        SessionCommand.Decide abort =
                new SessionCommand.Decide(slot.gtrid(), Decision.ABORT, Reason.OWNER_FAILED, List.of());
        slot.decide(abort).whenComplete((outcome, closed) -> {
            locks.onTransactionCompleted();
            slot.close();
        });
    }

    private void setStatus(int next) {
        lifecycle.setStatus(next);
        transaction.metrics().status(next);
    }

    private LocalCommitDriver createCommitDriver(String reason) {
        LocalCommitDriver driver = new LocalCommitDriver(slot, transaction, reason, locks, this::setStatus);
        commitDriver = driver;
        return driver;
    }

    @Override
    public boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        return locks.lock(wants, timeoutNanos);
    }

    @Override
    public void dependOn(HeldClaim held) {
        locks.dependOn(held);
    }

    @Override
    public void checkLocksBeforeWork() throws SQLException {
        locks.checkBeforeWork();
    }

    @Override
    public synchronized TransactionContext callContext() {
        if (callContext == null) {
            long startIndex =
                    transaction.environment().sessions().joinRequests().committedIndex();
            callContext = new TransactionContext(slot.gtrid(), 0, slot.joinKey(), Math.max(1, startIndex));
        }
        return callContext;
    }

    @Override
    public boolean dependsOnOthers() {
        return locks.hasLocks();
    }

    @Override
    public boolean reliesOnLocks() {
        return locks.hasLocksAtCommit();
    }

    @Override
    public @Nullable Throwable failureCause() {
        RollbackCause cause = lifecycle.rollbackCause();
        LocalCommitDriver driver = commitDriver;
        if (unexpectedFailure != null) {
            return unexpectedFailure;
        }
        return cause == null ? driver == null ? null : driver.firstFailure() : cause.exception();
    }

    @Override
    public void onTimeout() {
        LocalCommitDriver driver = commitDriver;
        boolean spansServices = transaction.calls().isPropagated();
        RollbackCause cause = spansServices
                ? RollbackCause.timeoutAcrossServices(transaction.deadline())
                : new RollbackCause(Reason.TIMEOUT, transaction.deadline().describe());
        if (lifecycle.markRollbackOnly(cause)) {
            // Logged because a thread that is calling a service sees only that service's error.
            if (spansServices) {
                LOG.warn("{} is rolled back: {}", transaction, cause.message());
            }
            cancelStatementsAndRollBack();
            transaction.work().watchWhetherLeftOpen();
        } else if (driver != null) {
            transaction.environment().workers().phaseExecutor().tryRun(driver::cancelVoting);
        }
    }

    /**
     * Cancels the statements, but gives the application's thread some time to roll back, because Hibernate expects its
     * synchronization to be called on that thread.
     */
    @Override
    public boolean rollBackAsynchronously(RollbackCause reason) {
        if (!lifecycle.markRollbackOnly(reason)) {
            return false;
        }
        Workers workers = transaction.environment().workers();
        if (!workers.phaseExecutor().tryRun(this::cancelStatements)) {
            workers.runInBackground(this::cancelStatements);
        }
        workers.schedule(
                () -> {
                    if (lifecycle.isOpen()) {
                        cancelStatementsAndRollBack();
                    }
                },
                APPLICATION_ROLLBACK_GRACE_NANOS);
        return true;
    }

    /** Cancels statements first, so that the rollback does not wait for them. Uses whichever pool has a thread free. */
    private void cancelStatementsAndRollBack() {
        Workers workers = transaction.environment().workers();
        boolean begun = workers.phaseExecutor().tryRun(() -> {
            cancelStatements();
            workers.runInBackground(this::rollBackIfMarked);
        });
        if (!begun) {
            workers.runInBackground(() -> {
                cancelStatements();
                rollBackIfMarked();
            });
        }
    }

    private void cancelStatements() {
        transaction.branches().all().forEach(Enlistment::cancel);
    }

    /**
     * Rolls back even while a synchronization is blocking the commit, so that database locks are not held until it
     * returns.
     */
    private void rollBackIfMarked() {
        RollbackCause cause = lifecycle.rollbackCause();
        if (cause != null && lifecycle.claimRollbackIfMarked()) {
            rollBackAndComplete(cause);
        }
    }
}
