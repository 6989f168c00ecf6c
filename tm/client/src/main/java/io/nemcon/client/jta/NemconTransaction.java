package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A global transaction (JTA 2.0, Transaction). Thread-safe, because application threads and the timeout may use it
 * concurrently. {@link Lifecycle} chooses the thread that completes it, and any other thread gets the actual result.
 */
public class NemconTransaction implements Transaction {

    /** How long after its timeout a transaction counts as left open, unless its thread has ended it by then. */
    private static final long LEFT_OPEN_SECONDS = 30;

    private final Gtrid gtrid;
    private final ThreadTransactions threadTransactions;
    private final TransactionDeadline deadline;
    private final TransactionMetrics metrics;
    private final Lifecycle lifecycle;
    private final BranchList branches;
    private final Environment environment;
    private final Synchronizations synchronizations = new Synchronizations();
    private final TransactionScopedValues values = new TransactionScopedValues();
    private final Context context = new Context();
    private final Terminator terminator;
    private final TransactionWaits lockWaits;
    private final TransactionParts parts;
    private final SessionId session;
    private final AtomicInteger joinCount = new AtomicInteger();

    /** The transaction's service calls; null until one is sent or served. Written under the lock. */
    private volatile @Nullable OutgoingCalls outgoingCalls;

    private final Object lock = new Object();

    /** The number of threads that are associated with this transaction. Guarded by the lock. */
    private int associatedThreadCount;

    /**
     * Whether the application has received the result of the commit or rollback. After that no thread is associated
     * with the transaction.
     */
    private volatile boolean resultDelivered;

    private volatile @Nullable TransactionControl control;

    /** Null until somebody watches for writes. Written under the lock. */
    private volatile @Nullable WriteCounts writeCounts;

    /** Null until an XAResource is enlisted or delisted. Guarded by the lock. */
    private @Nullable XaResourceEnlister xaEnlister;

    /** Whether the transaction was propagated to other processes, which may have joined it. */
    private volatile boolean propagated;

    /** The resources in which processes without a service name have written, according to the latest incoming call. */
    private volatile List<ResourceName> writtenByUnnamedServices = List.of();

    /**
     * Creates a transaction that began in this process, or that this process has joined.
     *
     * @param session the session under which this process takes part
     * @param joinIndex the session's position in the transaction; see {@link BranchNumbers}
     * @param terminatorFactory creates the object that commits or rolls back the transaction
     */
    NemconTransaction(
            Gtrid gtrid,
            SessionId session,
            int joinIndex,
            TransactionDeadline deadline,
            Environment environment,
            Function<TransactionParts, Terminator> terminatorFactory) {
        this.gtrid = gtrid;
        this.threadTransactions = environment.threadTransactions();
        this.deadline = deadline;
        this.lifecycle = new Lifecycle(environment.host(), gtrid);
        this.metrics = environment.metrics().begun(gtrid, joinIndex > 0);
        if (metrics != TransactionMetrics.NONE) {
            lifecycle.whenCompleted(() -> metrics.ended(requireResult()));
        }
        this.branches = new BranchList(
                environment.host(),
                new BranchNumbers(gtrid, joinIndex, joinIndex == 0 && environment.isLastResourceCommitAvailable()),
                environment.config().branchesMax(),
                metrics);
        if (joinIndex > 0) {
            branches.requireTwoPhaseBranches();
        }
        this.environment = environment;
        this.session = session;
        this.parts = new TransactionParts(this, deadline, branches, lifecycle, synchronizations, values, environment);
        this.lockWaits = new TransactionWaits(parts);
        this.terminator = terminatorFactory.apply(parts);
    }

    /** Creates a transaction that begins in this process. */
    static NemconTransaction begin(TransactionSlot slot, TransactionDeadline deadline, Environment environment) {
        NemconTransaction transaction = new NemconTransaction(
                slot.gtrid(),
                slot.gtrid().session(),
                0,
                deadline,
                environment,
                parts -> new LocalTerminator(slot, parts));
        transaction.associatedThreadCount = 1; // It is associated with the calling thread.
        slot.attach(transaction.lockWaits);
        slot.onTimeout(transaction.terminator::onTimeout); // Must be last: it publishes the transaction.
        return transaction;
    }

    /** Called at the timeout. A thread that was only slow ends its transaction soon, and so learns of the rollback. */
    void reportIfLeftOpen() {
        if (!context.hasChanges) {
            return;
        }
        environment
                .workers()
                .schedule(
                        () -> {
                            if (!resultDelivered && lifecycle.status() == Status.STATUS_ROLLEDBACK) {
                                environment
                                        .risks()
                                        .report(
                                                RiskKind.UNFINISHED_TRANSACTION,
                                                "",
                                                this
                                                        + " has written and has timed out, and its thread has called neither commit nor rollback in the "
                                                        + LEFT_OPEN_SECONDS + " seconds since");
                            }
                        },
                        TimeUnit.SECONDS.toNanos(LEFT_OPEN_SECONDS));
    }

    public final Gtrid gtrid() {
        return gtrid;
    }

    /**
     * Returns the context with which other processes can join this transaction.
     *
     * @throws IllegalStateException if its commit or rollback has begun, or if one of its branches cannot be prepared
     * @throws RiskRefusedException if a risk of one of its resources is refused
     */
    TransactionContext propagate() {
        branches.requireTwoPhaseBranches();
        Risk unsafe = refuseUnsafeResources();
        if (unsafe != null) {
            throw new RiskRefusedException(unsafe);
        }
        onCoordinated();
        TransactionContext context = callContext();
        // Set before the check, because the completing thread reads it once completion has begun.
        propagated = true;
        requireOpen("it can't be propagated to another service");
        return context.withMillisLeft(Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline.nanosLeft())));
    }

    TransactionContext callContext() {
        return terminator.callContext();
    }

    /** Returns the tracker of this transaction's service calls, which is created on first use. */
    OutgoingCalls outgoingCalls() {
        synchronized (lock) {
            OutgoingCalls current = outgoingCalls;
            if (current == null) {
                current = new OutgoingCalls(parts, session);
                outgoingCalls = current;
            }
            return current;
        }
    }

    /** Waits for the checks that called services have joined; see {@link OutgoingCalls#awaitChecks}. */
    void awaitServiceCallChecks(boolean commits) {
        OutgoingCalls current = outgoingCalls;
        if (current != null) {
            current.awaitChecks(commits);
        }
    }

    /** Returns the counter of how often a thread of this process has joined the transaction. */
    AtomicInteger joinCount() {
        return joinCount;
    }

    TransactionMetrics metrics() {
        return metrics;
    }

    /** Marks the transaction rollback-only, unless its commit or rollback has begun. */
    void markForRollback(RollbackCause cause) {
        lifecycle.markRollbackOnly(cause);
    }

    TransactionWaits lockWaits() {
        return lockWaits;
    }

    /** Starts a rollback on background threads; see {@link Terminator#rollBackAsynchronously}. */
    boolean rollBackAsynchronously(RollbackCause cause) {
        return terminator.rollBackAsynchronously(cause);
    }

    /** Whether the transaction was propagated to other processes, which may have joined it. */
    boolean isPropagated() {
        return propagated;
    }

    @Override
    public int getStatus() {
        return lifecycle.status();
    }

    /** Commits on the calling thread. The transaction manager then dissociates the transaction from the thread. */
    @Override
    public void commit()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        awaitServiceCallChecks(true);
        switch (lifecycle.claimCommit()) {
            case GRANTED -> deliverResult(terminator.commit()).throwUnlessCommitted();
            case COMPLETED_CONCURRENTLY -> deliverResult(requireResult()).throwUnlessCommitted();
            case ALREADY_COMPLETED -> {
                if (resultDelivered) {
                    throw alreadyCompletedException();
                }
                deliverResult(requireResult()).throwUnlessCommitted();
            }
        }
    }

    @Override
    public void rollback() throws SystemException {
        awaitServiceCallChecks(false);
        RollbackCause cause = new RollbackCause(Reason.APPLICATION, "it was rolled back by the application");
        switch (lifecycle.claimRollback(cause)) {
            case GRANTED -> deliverResult(terminator.rollback(cause)).throwUnlessRolledBack();
            case COMPLETED_CONCURRENTLY -> deliverResult(requireResult()).throwUnlessRolledBack();
            case ALREADY_COMPLETED -> {
                if (resultDelivered) {
                    throw alreadyCompletedException();
                }
                deliverResult(requireResult()).throwUnlessRolledBack();
            }
        }
    }

    private IllegalStateException alreadyCompletedException() {
        return new IllegalStateException("tx " + gtrid() + " has already ended: "
                + requireResult().kind() + "; end a transaction only once, where it was begun");
    }

    private Told requireResult() {
        Told result = lifecycle.result();
        if (result == null) {
            throw new IllegalStateException("tx " + gtrid() + " has not ended yet");
        }
        return result;
    }

    private CompletionResult deliverResult(Told result) {
        resultDelivered = true;
        return new CompletionResult(gtrid(), result, terminator.failureCause());
    }

    /** Marks the transaction rollback-only. Does nothing if it is already being rolled back. */
    @Override
    public void setRollbackOnly() {
        markRollbackOnlyOrThrow(Lifecycle.RollbackMark.BY_APPLICATION);
    }

    void markRollbackOnlyOrThrow(Lifecycle.RollbackMark mark) {
        markRollbackOnlyOrThrow(
                mark, new RollbackCause(Reason.APPLICATION, "it was marked for rollback by the application"));
    }

    void markRollbackOnlyOrThrow(Lifecycle.RollbackMark mark, RollbackCause cause) {
        if (!lifecycle.markRollbackOnly(cause, mark) && (resultDelivered || !lifecycle.isRollingBack())) {
            throw new IllegalStateException(
                    "tx " + gtrid() + " can't be marked for rollback: its commit or rollback has begun");
        }
    }

    @Override
    public void registerSynchronization(Synchronization synchronization) throws RollbackException {
        Objects.requireNonNull(synchronization, "synchronization");
        requireOpen("a synchronization can't be registered");
        throwIfRollbackOnly();
        synchronizations.add(synchronization, false);
    }

    /**
     * Registers an interposed synchronization (JTA 2.0, TransactionSynchronizationRegistry). That is allowed even if it
     * is marked for rollback.
     */
    void registerInterposed(Synchronization synchronization) {
        requireOpen("a synchronization can't be registered");
        synchronizations.add(synchronization, true);
    }

    @Override
    public boolean enlistResource(XAResource resource) throws RollbackException, SystemException {
        Objects.requireNonNull(resource, "resource");
        requireOpen("a resource can't be enlisted");
        if (resource instanceof NamedXa named && named.isBroker()) {
            try {
                checkRisksOfChange();
            } catch (SQLException refused) {
                context.setRollbackOnly("the use of a broker was refused", refused);
            }
        }
        throwIfRollbackOnly();
        try {
            onPossibleWrite(true); // What is done with an XAResource is not seen.
            RollbackCause cause = xaEnlister().enlist(resource, context);
            if (cause != null) {
                lifecycle.markRollbackOnly(cause);
                throw rollbackException(cause);
            }
            if (isCoordinated()) {
                onCoordinated();
            }
            return true;
        } catch (SystemException refused) {
            throwIfRollbackOnly(); // If the transaction was marked meanwhile, report that as the reason.
            requireOpen("a resource can't be enlisted");
            throw refused;
        }
    }

    /**
     * Returns true if the resource's association was ended or suspended; false if it had none, or if its driver cannot
     * suspend.
     */
    @Override
    public boolean delistResource(XAResource resource, int flag) throws SystemException {
        Objects.requireNonNull(resource, "resource");
        requireOpen("a resource can't be delisted");
        XaResourceEnlister.DelistResult delisted = xaEnlister().delist(resource, flag);
        RollbackCause failed = delisted.cause();
        if (failed != null) {
            lifecycle.markRollbackOnly(failed);
        }
        return delisted.delisted();
    }

    private XaResourceEnlister xaEnlister() {
        synchronized (lock) {
            if (xaEnlister == null) {
                xaEnlister = new XaResourceEnlister(environment.host(), branches, environment.missingAgentWarning());
            }
            return xaEnlister;
        }
    }

    /** Returns the branch of this resource, and opens it if there is none. */
    Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        context.requireActive();
        boolean isNew = !hasBranchOf(resource);
        if (isNew) {
            checkNotWrittenByUnnamedService(resource);
        }
        Branch branch;
        try {
            branch =
                    branches.enlist(resource, resource, false, factory, context).branch();
        } catch (SQLException refused) {
            RollbackCause cause = lifecycle.rollbackCause();
            if (cause != null && cause.reason() == Reason.DEADLOCK) {
                context.requireActive(); // A victim that has waited for the pool gets the error on which it retries.
            }
            throw refused;
        }
        Risk unsafe = isNew ? refuseUnsafeResources() : null;
        if (unsafe != null) {
            throw RiskRegistry.refusalOfStatement(unsafe);
        }
        OutgoingCalls calls = outgoingCalls;
        if (calls != null) {
            calls.checkNotShared(resource, branch);
        }
        terminator.checkLocksBeforeWork();
        if (isNew && isCoordinated()) {
            onCoordinated();
        }
        TransactionControl current = control;
        if (current != null) {
            current.onBranchEnlisted(branch);
        }
        return branch;
    }

    /** Whether it has a second resource, a service or a lock. The calling thread's locks count. */
    private boolean isCoordinated() {
        return branches.hasSeveralParticipants() || terminator.dependsOnOthers();
    }

    private void onCoordinated() {
        branches.all().forEach(Enlistment::onCoordinated);
    }

    /**
     * Marks a coordinated transaction for rollback if a risk of one of its resources is refused, and returns that risk;
     * otherwise null.
     */
    @Nullable
    Risk refuseUnsafeResources() {
        if (!isCoordinated()) {
            return null;
        }
        boolean alone = !branches.hasSeveralParticipants();
        for (Enlistment branch : branches.all()) {
            Risk risk = environment.risks().refusalOfResource(branch.resource().value(), alone);
            if (risk != null) {
                context.setRollbackOnly(risk.message(), new RiskRefusedException(risk));
                return risk;
            }
        }
        return null;
    }

    void setWrittenByUnnamedServices(List<ResourceName> resources) {
        writtenByUnnamedServices = resources;
    }

    private void checkNotWrittenByUnnamedService(ResourceName resource) throws SQLException {
        if (!writtenByUnnamedServices.contains(resource)) {
            return;
        }
        try {
            environment
                    .risks()
                    .checkStatement(
                            RiskKind.SHARED_DATABASE,
                            resource.value(),
                            "A process with another client name has written in the resource " + resource + " in the"
                                    + " same transaction. If both are instances of one service, give them the same name"
                                    + " with propagation().setServiceName() or spring.application.name");
        } catch (SQLException refused) {
            context.setRollbackOnly("the use of " + resource + " was refused", refused);
            throw refused;
        }
    }

    private boolean hasBranchOf(ResourceName resource) {
        for (Enlistment enlisted : branches.all()) {
            if (enlisted.resource().equals(resource)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the counts of possible writes, which begin with the first call of this method. */
    WriteCounts writeCounts() {
        synchronized (lock) {
            WriteCounts counts = writeCounts;
            if (counts == null) {
                counts = new WriteCounts(branches);
                writeCounts = counts;
            }
            return counts;
        }
    }

    /** Throws if a write of the calling thread in this transaction is a risk that is refused. Cheap. */
    void checkRisksOfChange() throws SQLException {
        if (!context.servesCalls()) {
            environment.risks().writes().beforeWriteInOwnTransaction();
            onPossibleWrite(true); // The branches report their statements only if the transaction serves calls.
        }
    }

    /** See {@link BranchContext#onPossibleWrite}. */
    void onPossibleWrite(boolean writes) {
        WriteCounts counts = writeCounts;
        if (counts != null && writes) {
            counts.countWrite();
        } else if (counts != null) {
            counts.countUnclearQuery();
        }
    }

    /** Gives back the connections that hold nothing, if the calling thread is the only one that serves a call. */
    void releaseIdleConnections() {
        terminator.releaseIdleConnections();
    }

    /** Returns the object through which frameworks set savepoints and isolation, which is created on first use. */
    TransactionControl control() {
        synchronized (lock) {
            TransactionControl current = control;
            if (current == null) {
                current = new TransactionControl(this, lifecycle, branches);
                control = current;
            }
            return current;
        }
    }

    /**
     * Acquires distributed locks for the transaction. Returns false if they are not granted in time.
     *
     * @throws IllegalStateException if its commit or rollback has begun
     */
    boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        requireOpen("a lock can't be taken");
        onCoordinated();
        return terminator.lock(wants, timeoutNanos);
    }

    /** Makes the commit depend on a lock, permit or leadership that this process holds. */
    void dependOn(HeldClaim held) {
        requireOpen("it can't be made dependent on a lock");
        terminator.dependOn(held);
        onCoordinated();
    }

    /**
     * Throws {@link LockException} if the transaction is open, and could not commit under a lock that a thread owns.
     */
    void checkMayDependOnThreadLock() {
        if (lifecycle.isOpen()) {
            LocalModeLocks.checkBeforeLock(gtrid(), branches.all());
            onCoordinated();
        }
    }

    /**
     * Throws {@link LockException} if the transaction is open, and reads from a snapshot that may be older than this
     * lock.
     */
    void checkNoSnapshotBeforeLock(LockWant want) {
        if (lifecycle.isOpen()) {
            TransactionLocks.refuseIfSnapshotTaken(gtrid(), branches, List.of(want));
        }
    }

    private void requireOpen(String refusal) {
        if (!lifecycle.isOpen()) {
            RollbackCause cause = lifecycle.rollbackCause();
            throw new IllegalStateException("tx " + gtrid() + ": " + refusal + ": "
                    + (cause == null ? "its commit or rollback has begun, or it has ended" : cause.describe()));
        }
    }

    private void throwIfRollbackOnly() throws RollbackException {
        RollbackCause cause = lifecycle.rollbackCause();
        if (cause != null) {
            throw rollbackException(cause);
        }
    }

    private RolledBackException rollbackException(RollbackCause cause) {
        return new RolledBackException(
                "tx " + gtrid() + " can only roll back: " + cause.describe(), cause.reason(), cause.exception());
    }

    /**
     * Runs the action when the transaction completes, on the completing thread and before {@code commit()} or {@code
     * rollback()} returns; at once if it has already completed. The action must not block.
     */
    void whenCompleted(Runnable action) {
        lifecycle.whenCompleted(action);
    }

    /** Counts a thread that is now associated with the transaction. The first one resumes the suspended branches. */
    void associateThread() {
        synchronized (lock) {
            associatedThreadCount++;
            if (associatedThreadCount > 1) {
                return;
            }
        }
        branches.all().forEach(Enlistment::resume);
    }

    /** Counts a thread that has suspended the transaction. The last one suspends the branches. */
    void dissociateThread() {
        synchronized (lock) {
            associatedThreadCount--;
            if (associatedThreadCount > 0) {
                return;
            }
        }
        branches.all().forEach(Enlistment::suspend);
    }

    void putValue(Object key, @Nullable Object value) {
        if (!values.put(key, value)) {
            throw valuesClearedException();
        }
    }

    @Nullable
    Object getValue(Object key) {
        if (values.isCleared()) {
            throw valuesClearedException();
        }
        return values.get(key);
    }

    private IllegalStateException valuesClearedException() {
        RollbackCause cause = lifecycle.rollbackCause();
        return new IllegalStateException("tx " + gtrid() + " can no longer store values: "
                + (cause == null ? "it has ended" : cause.describe()));
    }

    /**
     * Whether the transaction has completed and the application has its result, so that no thread is associated with it
     * any more.
     */
    boolean isResultDelivered() {
        return resultDelivered && isCompleted();
    }

    /** Whether the transaction belongs to the given client, and not to another client in this process. */
    boolean belongsTo(ThreadTransactions owner) {
        return threadTransactions == owner;
    }

    boolean isCompleted() {
        return lifecycle.result() != null;
    }

    /** Marks the transaction for rollback, because the caller may swallow the refusal. */
    void onRefusedWrite(SQLException refusal) {
        context.setRollbackOnly("a write was refused", refusal);
    }

    boolean isRollingBack() {
        return lifecycle.isRollingBack();
    }

    @Override
    public String toString() {
        return "tx " + gtrid();
    }

    private final class Context implements BranchContext {

        private volatile boolean hasChanges;

        @Override
        public long millisLeft() {
            return TimeUnit.NANOSECONDS.toMillis(deadline.nanosLeft());
        }

        @Override
        public void requireActive() throws SQLException {
            long nowNanos = environment.host().nanoTime();
            lockWaits.onStatementStart(nowNanos);
            if (deadline.expiresAtNanos() - nowNanos <= 0
                    && (lifecycle.status() == Status.STATUS_ACTIVE || lifecycle.isRollbackOnlyByApplication())) {
                terminator.onTimeout();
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
                checkRisksOfChange();
            } catch (SQLException refused) {
                setRollbackOnly("a write was refused", refused);
                throw refused;
            }
            hasChanges = true;
        }

        @Override
        public BranchSettings settings() {
            TransactionControl current = control;
            return current == null ? BranchSettings.DEFAULTS : current.settingsOfNextBranch();
        }

        @Override
        public boolean reliesOnLocks() {
            return terminator.reliesOnLocks();
        }

        @Override
        public boolean isOnlyParticipant() {
            return branches.all().size() == 1 && !propagated && !terminator.dependsOnOthers();
        }

        @Override
        public void onPossibleWrite(boolean writes) {
            NemconTransaction.this.onPossibleWrite(writes);
        }

        @Override
        public int requiredIsolation() {
            TransactionControl current = control;
            return current == null ? BranchSettings.DEFAULT_ISOLATION : current.requiredIsolation();
        }

        @Override
        public boolean servesCalls() {
            return joinCount.get() > 0;
        }

        @Override
        public Branch successorOf(BranchId ended) throws SQLException {
            Enlistment before = branches.endedEarly(ended);
            return before == null
                    ? BranchContext.super.successorOf(ended)
                    : enlist(before.resource(), before.factory());
        }

        @Override
        public void setRollbackOnly(String reason, Throwable cause) {
            lifecycle.markRollbackOnly(new RollbackCause(Reason.APPLICATION, reason, cause));
        }
    }
}
