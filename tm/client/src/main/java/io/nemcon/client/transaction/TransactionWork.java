package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Status;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Admits the branches and statements of one transaction, and keeps track of whether they write. Thread-safe. */
public final class TransactionWork implements BranchContext {

    /** How long after its timeout a transaction counts as left open, unless its thread has ended it by then. */
    private static final long LEFT_OPEN_SECONDS = 30;

    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final BranchList branches;
    private volatile boolean hasChanges;
    private volatile boolean surroundsMethods;

    /** What has to run before the first savepoint; null once one has been set. Guarded by this object. */
    private @Nullable List<Runnable> beforeFirstSavepoint = List.of();

    /** Null until it is first used, like the next two fields. They are written under this object's lock. */
    private volatile @Nullable RequestedSettings requestedSettings;

    private volatile @Nullable Savepoints savepoints;
    private volatile @Nullable WriteCounts writeCounts;

    TransactionWork(GlobalTransaction transaction) {
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.branches = transaction.branches();
    }

    /** Returns the branch of this resource, and opens it if there is none. */
    public Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        requireActive();
        boolean isNew = !hasBranchOf(resource);
        if (isNew) {
            transaction.calls().checkNotWrittenByUnnamedService(resource);
        }
        Branch branch;
        try {
            branch = branches.enlist(resource, resource, false, factory, this).branch();
        } catch (SQLException refused) {
            RollbackCause cause = lifecycle.rollbackCause();
            if (cause != null && cause.reason() == Reason.DEADLOCK) {
                requireActive(); // A victim that has waited for the pool gets the error on which it retries.
            }
            throw refused;
        }
        Risk unsafe = isNew ? transaction.coordination().refuseUnsafeResources() : null;
        if (unsafe != null) {
            throw RiskRegistry.refusalOfStatement(unsafe);
        }
        transaction.calls().checkNotShared(resource, branch);
        transaction.terminator().checkLocksBeforeWork();
        if (isNew) {
            transaction.coordination().onNewBranch();
        }
        Savepoints current = savepoints;
        if (current != null) {
            current.onBranchEnlisted(branch);
        }
        return branch;
    }

    private boolean hasBranchOf(ResourceName resource) {
        for (Enlistment enlisted : branches.all()) {
            if (enlisted.resource().equals(resource)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the isolation level and read-only mode that frameworks ask for. */
    public synchronized RequestedSettings requestedSettings() {
        RequestedSettings current = requestedSettings;
        if (current == null) {
            current = new RequestedSettings();
            requestedSettings = current;
        }
        return current;
    }

    /** Returns the transaction's savepoints. */
    public synchronized Savepoints savepoints() {
        Savepoints current = savepoints;
        if (current == null) {
            current = new Savepoints(transaction);
            savepoints = current;
        }
        return current;
    }

    /** Returns the counts of possible writes, which begin with the first call of this method. */
    public synchronized WriteCounts writeCounts() {
        WriteCounts current = writeCounts;
        if (current == null) {
            current = new WriteCounts(branches);
            writeCounts = current;
        }
        return current;
    }

    @Override
    public Branch successorOf(BranchId ended) throws SQLException {
        Enlistment before = branches.endedEarly(ended);
        return before == null ? BranchContext.super.successorOf(ended) : enlist(before.resource(), before.factory());
    }

    @Override
    public long millisLeft() {
        return TimeUnit.NANOSECONDS.toMillis(transaction.deadline().nanosLeft());
    }

    @Override
    public void requireActive() throws SQLException {
        long nowNanos = transaction.environment().host().nanoTime();
        transaction.lockWaits().onStatementStart(nowNanos);
        if (transaction.deadline().expiresAtNanos() - nowNanos <= 0
                && (lifecycle.status() == Status.STATUS_ACTIVE || lifecycle.isRollbackOnlyByApplication())) {
            transaction.terminator().onTimeout();
        }
        Optional<String> refusal = lifecycle.workRefusalReason();
        if (refusal.isPresent()) {
            RollbackCause cause = lifecycle.rollbackCause();
            boolean victim = cause != null && cause.reason() == Reason.DEADLOCK;
            throw new SQLTransactionRollbackException(
                    refusal.get(), victim ? RollbackCause.DEADLOCK_SQL_STATE : "40000");
        }
    }

    @Override
    public void beforeChange() throws SQLException {
        try {
            transaction.checkRisksOfChange();
        } catch (SQLException refused) {
            onRefusedWrite(refused);
            throw refused;
        }
        hasChanges = true;
    }

    @Override
    public BranchSettings settings() {
        RequestedSettings current = requestedSettings;
        return current == null ? BranchSettings.DEFAULTS : current.configured();
    }

    @Override
    public @Nullable BranchSettings settingsOfMethod(BranchId branch) {
        RequestedSettings current = requestedSettings;
        return current == null ? null : current.ofMethod(branch);
    }

    @Override
    public void atEndOfMethod(BranchId branch, Runnable action) {
        requestedSettings().atEndOfMethod(branch, action);
    }

    /** Has the action run before a branch sets a savepoint. Returns false instead if one has done so already. */
    public synchronized boolean beforeFirstSavepoint(Runnable action) {
        if (beforeFirstSavepoint != null) {
            beforeFirstSavepoint = Stream.concat(beforeFirstSavepoint.stream(), Stream.of(action))
                    .toList();
        }
        return beforeFirstSavepoint != null;
    }

    @Override
    public void beforeSavepoint() {
        List<Runnable> actions;
        synchronized (this) {
            actions = Objects.requireNonNullElse(beforeFirstSavepoint, List.of());
            beforeFirstSavepoint = null;
        }
        actions.forEach(Runnable::run);
    }

    /** Whether a statement that changes rows has been admitted. */
    public boolean hasChanges() {
        return hasChanges;
    }

    /** Makes the transaction treat the methods that one thread runs in it like calls that it serves. */
    public void surroundMethods() {
        surroundsMethods = true;
    }

    /** Gives back the connections that hold no write, lock or snapshot, unless another thread may be using them. */
    public void releaseIdleConnections() {
        if (surroundsMethods && !transaction.calls().isPropagated() && lifecycle.status() == Status.STATUS_ACTIVE) {
            branches.releaseIdleBranches();
        } else {
            transaction.terminator().releaseIdleConnections();
        }
    }

    @Override
    public boolean reliesOnLocks() {
        return transaction.terminator().reliesOnLocks();
    }

    @Override
    public boolean isOnlyParticipant() {
        return branches.all().size() == 1
                && !transaction.calls().isPropagated()
                && !transaction.terminator().dependsOnOthers();
    }

    @Override
    public boolean servesCalls() {
        return surroundsMethods || transaction.calls().joinCount() > 0;
    }

    @Override
    public void setRollbackOnly(String reason, Throwable cause) {
        lifecycle.markRollbackOnly(new RollbackCause(Reason.APPLICATION, reason, cause));
    }

    /** Marks the transaction for rollback, because the caller may swallow the refusal. */
    public void onRefusedWrite(SQLException refusal) {
        setRollbackOnly("a write was refused", refusal);
    }

    @Override
    public void onPossibleWrite(boolean writes) {
        WriteCounts counts = writeCounts;
        if (counts != null && writes) {
            counts.countWrite();
        } else if (counts != null) {
            counts.countUnclearQuery();
        }
    }

    /** Called at the timeout. A thread that was only slow ends its transaction soon, and so learns of the rollback. */
    public void watchWhetherLeftOpen() {
        if (hasChanges) {
            transaction
                    .environment()
                    .workers()
                    .schedule(this::reportIfLeftOpen, TimeUnit.SECONDS.toNanos(LEFT_OPEN_SECONDS));
        }
    }

    private void reportIfLeftOpen() {
        if (!lifecycle.isResultDelivered() && lifecycle.status() == Status.STATUS_ROLLEDBACK) {
            String detail = transaction + " has written and has timed out, and its thread has called neither commit nor"
                    + " rollback in the " + LEFT_OPEN_SECONDS + " seconds since";
            transaction.environment().risks().report(RiskKind.UNFINISHED_TRANSACTION, "", detail);
        }
    }
}
