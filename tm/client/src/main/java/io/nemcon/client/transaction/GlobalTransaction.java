package io.nemcon.client.transaction;

import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.util.function.Function;

/**
 * This process's share of one transaction, which it has begun or joined. It connects the components that hold the state,
 * and counts the threads that work in it. Applications see it through {@link #jta}. Thread-safe, because application
 * threads and the timeout may use it concurrently.
 */
public class GlobalTransaction {

    private final Gtrid gtrid;
    private final boolean joined;
    private final TransactionDeadline deadline;
    private final Environment environment;
    private final TransactionMetrics metrics;
    private final Lifecycle lifecycle;
    private final BranchList branches;
    private final Synchronizations synchronizations = new Synchronizations();
    private final TransactionScopedValues values = new TransactionScopedValues();
    private final TransactionWork work;
    private final Coordination coordination;
    private final ServiceCalls calls;
    private final TransactionWaits lockWaits;
    private final Transaction jta;
    private final Terminator terminator;

    /** The number of threads that are associated with this transaction. Guarded by this. */
    private int associatedThreadCount;

    /**
     * Creates a transaction that the calling thread begins, or that this process has joined.
     *
     * @param session the session under which this process takes part
     * @param joinIndex the session's position in the transaction; see {@link BranchNumbers}
     * @param terminatorFactory creates the object that commits or rolls back the transaction
     */
    public GlobalTransaction(
            Gtrid gtrid,
            SessionId session,
            int joinIndex,
            TransactionDeadline deadline,
            Environment environment,
            Function<GlobalTransaction, Terminator> terminatorFactory) {
        this.gtrid = gtrid;
        this.joined = joinIndex > 0;
        this.deadline = deadline;
        this.environment = environment;
        this.associatedThreadCount = joined ? 0 : 1;
        this.lifecycle = new Lifecycle(environment.host(), gtrid);
        this.metrics = environment.metrics().begun(gtrid, joined);
        if (metrics != TransactionMetrics.NONE) {
            lifecycle.whenCompleted(() -> metrics.ended(lifecycle.requireResult()));
        }
        this.branches = new BranchList(
                environment.host(),
                new BranchNumbers(
                        gtrid, joinIndex, !joined && environment.config().lastResourceCommit()),
                environment.config().branchesMax(),
                metrics);
        if (joined) {
            branches.requireTwoPhaseBranches();
        }
        this.work = new TransactionWork(this);
        this.coordination = new Coordination(this);
        this.calls = new ServiceCalls(this, session);
        this.lockWaits = new TransactionWaits(this);
        this.jta = environment.jtaFactory().apply(this);
        this.terminator = terminatorFactory.apply(this);
    }

    public Gtrid gtrid() {
        return gtrid;
    }

    /** Whether another process began the transaction. */
    public boolean isJoined() {
        return joined;
    }

    public TransactionDeadline deadline() {
        return deadline;
    }

    public Environment environment() {
        return environment;
    }

    public TransactionMetrics metrics() {
        return metrics;
    }

    public Lifecycle lifecycle() {
        return lifecycle;
    }

    public BranchList branches() {
        return branches;
    }

    public Synchronizations synchronizations() {
        return synchronizations;
    }

    public TransactionScopedValues values() {
        return values;
    }

    public TransactionWork work() {
        return work;
    }

    public Coordination coordination() {
        return coordination;
    }

    public ServiceCalls calls() {
        return calls;
    }

    public TransactionWaits lockWaits() {
        return lockWaits;
    }

    public Terminator terminator() {
        return terminator;
    }

    /** Returns the object that applications see, which is always the same one. */
    public Transaction jta() {
        return jta;
    }

    /** Throws if a write of the calling thread in this transaction is a risk that is refused. Cheap. */
    public void checkRisksOfChange() throws SQLException {
        if (calls().joinCount() == 0) {
            environment.risks().writes().beforeWriteInOwnTransaction();
            work.onPossibleWrite(true); // Otherwise the branches report their statements.
        }
    }

    /** Marks the transaction rollback-only for the application; see {@link Lifecycle#markRollbackOnlyOrThrow}. */
    public void setRollbackOnly() {
        lifecycle.markRollbackOnlyOrThrow(RollbackCause.MARKED_BY_APPLICATION, Lifecycle.RollbackMark.BY_APPLICATION);
    }

    /** Marks the transaction rollback-only, unless its commit or rollback has begun. */
    public void markForRollback(RollbackCause cause) {
        lifecycle.markRollbackOnly(cause);
    }

    /**
     * Runs the action when the transaction completes, on the completing thread and before {@code commit()} or {@code
     * rollback()} returns; at once if it has already completed. The action must not block.
     */
    public void whenCompleted(Runnable action) {
        lifecycle.whenCompleted(action);
    }

    public boolean isCompleted() {
        return lifecycle.result() != null;
    }

    /**
     * Whether the transaction has completed and the application has its result, so that no thread is associated with it
     * any more.
     */
    public boolean isResultDelivered() {
        return lifecycle.isResultDelivered() && isCompleted();
    }

    /** Counts a thread that is now associated with the transaction. The first one resumes the suspended branches. */
    public void associateThread() {
        synchronized (this) {
            associatedThreadCount++;
            if (associatedThreadCount > 1) {
                return;
            }
        }
        branches.all().forEach(Enlistment::resume);
    }

    /** Counts a thread that has suspended the transaction. The last one suspends the branches. */
    public void dissociateThread() {
        synchronized (this) {
            associatedThreadCount--;
            if (associatedThreadCount > 0) {
                return;
            }
        }
        branches.all().forEach(Enlistment::suspend);
    }

    @Override
    public String toString() {
        return "tx " + gtrid;
    }
}
