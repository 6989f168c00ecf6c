package io.nemcon.client.jta;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.session.TransactionSlot;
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
 * Calls the synchronizations before and after {@link LocalCommitDriver}, and rolls back on a timeout, for a transaction
 * that began in this process. The synchronizations run on the committing thread, with the transaction as that thread's
 * own. The timeout may come at any time.
 *
 * <p>{@link #commit} and {@link #rollback} are called once, by the thread that {@link Lifecycle} gave the end to;
 * {@link #timeUp} by any thread.
 */
final class LocalTerminator implements Terminator {

    private static final Logger LOG = LoggerFactory.getLogger(LocalTerminator.class);

    private static final String COMMIT_HAS_BEGUN = "its commit has begun";

    /** Time in which the application can roll back the victim of a deadlock itself. */
    private static final long OWN_ROLLBACK_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final TransactionSlot slot;
    private final TransactionParts parts;
    private final NemconTransaction transaction;
    private final Lifecycle lifecycle;
    private final TransactionLocks locks;
    private volatile @Nullable LocalCommitDriver completion;
    private volatile @Nullable Throwable unexpected;

    LocalTerminator(TransactionSlot slot, TransactionParts parts) {
        this.slot = slot;
        this.parts = parts;
        this.transaction = parts.transaction();
        this.lifecycle = parts.lifecycle();
        this.locks = new TransactionLocks(slot, parts);
    }

    @Override
    public Told commit() {
        parts.synchronizations()
                .before(transaction, lifecycle, parts.environment().threads());
        if (!lifecycle.startEnding()) {
            Told told = lifecycle.awaitEnded(); // rolled back meanwhile, which does not wait for the synchronizations
            tellAfter();
            return told;
        }
        RollbackCause cause = lifecycle.cause();
        return end(() -> awaitServices(
                cause == null ? commitBranches() : begin(COMMIT_HAS_BEGUN).rollback(cause.reason(), cause.why())));
    }

    /** Only the application's own thread waits: after a timeout nobody needs to see the end at once. */
    private Told awaitServices(Told told) {
        LocalCommitDriver driver = completion;
        return driver != null && driver.isDecidedForServices(told) ? new ServicesPhaseTwo(parts).await(told) : told;
    }

    /**
     * Commits. A single branch, in a transaction that neither locks nor other processes depend on, is committed in one
     * phase right here: that is the most common transaction, and it needs no protocol unless it fails.
     */
    private Told commitBranches() {
        List<Enlistment> branches = parts.branches().freeze(COMMIT_HAS_BEGUN);
        List<Long> tokens = locks.rely();
        if (branches.size() != 1 || !tokens.isEmpty() || transaction.isPropagated()) {
            return begin(COMMIT_HAS_BEGUN).commit(tokens);
        }
        Enlistment only = branches.get(0);
        status(Status.STATUS_COMMITTING);
        OnePhaseEnd end = only.commitOnePhase();
        if (end.ended() != Ended.COMMITTED) {
            return begin(COMMIT_HAS_BEGUN).onePhaseFailed(end);
        }
        status(Status.STATUS_COMMITTED);
        only.release();
        locks.ended();
        slot.close();
        return Told.COMMITTED;
    }

    @Override
    public Told rollback(RollbackCause why) {
        if (!lifecycle.isTaken()) {
            return end(() -> awaitServices(rollBackBranches(why)));
        }
        cancelAll(); // stops what a synchronization is doing, for that holds up the commit
        Told told = rollBack(why);
        lifecycle.awaitAllTold();
        return told;
    }

    private Told rollBack(RollbackCause why) {
        return end(() -> rollBackBranches(why));
    }

    private Told rollBackBranches(RollbackCause why) {
        RollbackCause first = lifecycle.cause();
        RollbackCause cause = first == null ? why : first;
        return begin(cause.why()).rollback(cause.reason(), cause.why());
    }

    private Told end(Supplier<Told> steps) {
        Told told;
        try {
            told = steps.get();
        } catch (RuntimeException | Error broken) { // outer edge: threads that wait for this end must be told
            LOG.error("{}: its commit or rollback failed unexpectedly", transaction, broken);
            unexpected = broken;
            lifecycle.status(Status.STATUS_UNKNOWN);
            told = new Told(Told.Kind.UNKNOWN, Reason.NONE, "its commit or rollback failed unexpectedly: " + broken);
            leaveToTheGroup();
        }
        lifecycle.ended(told);
        if (!lifecycle.isTaken()) {
            tellAfter();
        }
        return told;
    }

    private void tellAfter() {
        parts.synchronizations().after(lifecycle.status(), transaction);
        parts.values().clear();
        lifecycle.allTold();
    }

    /**
     * Leaves the end to the group after an unexpected failure. It is not known here what was done, so nothing that may
     * be prepared is rolled back here. The ledger decides ABORT unless it has decided already, agents end what is
     * prepared, and the session's watermark can go on.
     */
    private void leaveToTheGroup() {
        for (Enlistment branch : parts.branches().freeze("its commit or rollback has failed")) {
            branch.release();
        }
        SessionCommand.Decide abort =
                new SessionCommand.Decide(slot.gtrid(), Decision.ABORT, Reason.OWNER_FAILED, List.of());
        slot.decide(abort).whenComplete((outcome, closed) -> {
            locks.ended();
            slot.close();
        });
    }

    private void status(int next) {
        lifecycle.status(next);
        transaction.metrics().status(next);
    }

    private LocalCommitDriver begin(String why) {
        LocalCommitDriver begun = new LocalCommitDriver(slot, parts, why, locks, this::status);
        completion = begun;
        return begun;
    }

    @Override
    public boolean lock(List<LockWant> wants, long nanos) throws InterruptedException {
        return locks.lock(wants, nanos);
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
    public boolean reliesOnLocks() {
        return locks.isReliedOn();
    }

    @Override
    public @Nullable Throwable thrown() {
        RollbackCause cause = lifecycle.cause();
        LocalCommitDriver end = completion;
        if (unexpected != null) {
            return unexpected;
        }
        return cause == null ? end == null ? null : end.thrown() : cause.exception();
    }

    @Override
    public void timeUp() {
        LocalCommitDriver end = completion;
        boolean spansServices = transaction.isPropagated();
        RollbackCause cause = spansServices
                ? RollbackCause.timeoutAcrossServices(parts.deadline())
                : new RollbackCause(Reason.TIMEOUT, parts.deadline().describe());
        if (lifecycle.mark(cause)) {
            if (spansServices) { // a thread that waits for a service sees only that service's error
                LOG.warn("{} is rolled back: {}", transaction, cause.why());
            }
            stopAndRollBack();
        } else if (end != null) {
            parts.environment().workers().phases().tryRun(end::cancelVoting);
        }
    }

    /**
     * The application's thread gets the first turn to roll back, because Hibernate expects its synchronization to be
     * called there.
     */
    @Override
    public boolean rollBackSoon(RollbackCause why) {
        if (!lifecycle.mark(why)) {
            return false;
        }
        Workers workers = parts.environment().workers();
        if (!workers.phases().tryRun(this::cancelAll)) {
            workers.resolve(this::cancelAll);
        }
        workers.later(
                () -> {
                    if (lifecycle.beforeEnd()) {
                        stopAndRollBack();
                    }
                },
                OWN_ROLLBACK_NANOS);
        return true;
    }

    /** Cancels statements first, so that the rollback does not wait for them. Uses whichever pool has a thread free. */
    private void stopAndRollBack() {
        Workers workers = parts.environment().workers();
        boolean begun = workers.phases().tryRun(() -> {
            cancelAll();
            workers.resolve(this::rollBackMarked);
        });
        if (!begun) {
            workers.resolve(() -> {
                cancelAll();
                rollBackMarked();
            });
        }
    }

    private void cancelAll() {
        parts.branches().all().forEach(Enlistment::cancel);
    }

    /** Rolls back even if a synchronization holds up the commit: databases and their locks must not wait for that. */
    private void rollBackMarked() {
        RollbackCause cause = lifecycle.cause();
        if (cause != null && lifecycle.claimMarked()) {
            rollBack(cause);
        }
    }
}
