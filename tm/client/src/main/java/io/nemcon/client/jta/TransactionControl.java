package io.nemcon.client.jta;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.Lifecycle;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.Savepoints;
import io.nemcon.client.transaction.TransactionWork;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What a framework's transaction manager needs of a transaction, and Jakarta Transactions lacks: an isolation level, a
 * read-only mode and savepoints. They apply to the JDBC branches of this process. A savepoint can't undo messages, or
 * the work of other services and of the application's XAResources, so after those a rollback to it marks the whole
 * transaction for rollback. Thread-safe.
 */
public final class TransactionControl {

    /** A savepoint of the transaction, which consists of one JDBC savepoint in each branch. */
    public static final class Point {

        private final Savepoints.Point point;

        private Point(Savepoints.Point point) {
            this.point = point;
        }
    }

    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final TransactionWork work;

    TransactionControl(GlobalTransaction transaction) {
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.work = transaction.work();
    }

    /**
     * Returns the control of a transaction.
     *
     * @throws IllegalArgumentException if it is not one of Nemcon's
     */
    public static TransactionControl of(Transaction transaction) {
        if (transaction instanceof NemconTransaction ours) {
            return ours.control();
        }
        throw new IllegalArgumentException(transaction + " is not a transaction of Nemcon");
    }

    /**
     * Sets how branches begin, and lets the transaction accept statements after {@code setRollbackOnly()}, as a local
     * transaction does. Call it before the first connection is taken.
     */
    public void configure(BranchSettings wanted) {
        work.requestedSettings().configure(wanted);
        lifecycle.allowWorkWhenRollbackOnly();
    }

    /** Returns what {@link #configure} has set. */
    public BranchSettings settings() {
        return work.requestedSettings().configured();
    }

    /**
     * Says that the transaction has been begun around methods that have settings of their own, and that one thread runs
     * them all. Call it before the first connection is taken.
     */
    public void surroundMethods() {
        work.surroundMethods();
    }

    /**
     * Applies the settings of a method that begins after the transaction, to the work of the calling thread. Branches
     * that begin meanwhile get its isolation level. Those that are open at a lower one refuse statements, because a
     * database can't change it afterwards. If the method is read-only, its writes are refused.
     *
     * @param resources tests the {@linkplain ResourceName#hash hash} of each resource to which the settings may apply
     * @return what to run, once, when the method has ended
     */
    public Runnable beginMethod(BranchSettings wanted, LongPredicate resources) {
        if (wanted.isolation() != BranchSettings.DEFAULT_ISOLATION) {
            work.releaseIdleConnections();
        }
        lifecycle.allowWorkWhenRollbackOnly();
        return work.requestedSettings().beginMethod(wanted, resources);
    }

    /**
     * Lets the transaction time out if a method takes longer than this. It can't extend the transaction's own timeout.
     *
     * @return what to run when the method has ended
     */
    public Runnable limitMethod(String name, int seconds) {
        long nanos = TimeUnit.SECONDS.toNanos(seconds);
        AtomicReference<@Nullable GlobalTransaction> running = new AtomicReference<>(transaction);
        if (nanos < transaction.deadline().nanosLeft()) {
            transaction.environment().workers().schedule(() -> timeOut(running.get(), name, seconds), nanos);
        }
        return () -> running.set(null);
    }

    private static void timeOut(@Nullable GlobalTransaction running, String method, int seconds) {
        if (running != null) {
            String why = "its method " + method + " timed out after " + seconds + " s";
            running.terminator().rollBackAsynchronously(new RollbackCause(Reason.TIMEOUT, why));
        }
    }

    /** Whether this process has sent a statement that changes rows in the transaction. */
    public boolean hasChangedRows() {
        return work.hasChanges();
    }

    /** Returns why the transaction can only roll back, worded to follow a colon; null if it may commit. */
    public @Nullable String rollbackReason() {
        RollbackCause cause = lifecycle.rollbackCause();
        return cause == null ? null : cause.describe();
    }

    /** Whether any resource of this process takes part in the transaction. */
    public boolean hasBranches() {
        return !transaction.branches().all().isEmpty();
    }

    /** Whether the transaction consists of one branch, and would commit without a lock now. */
    public boolean hasOneParticipant() {
        return work.isOnlyParticipant();
    }

    /**
     * Lets work that is held in memory reach its database before a savepoint is set there, by whatever means.
     *
     * @return false if a savepoint has been set already, so that the action will never run
     */
    public boolean beforeFirstSavepoint(Runnable action) {
        return work.beforeFirstSavepoint(action);
    }

    /** Whether the transaction has been stopped by its timeout. */
    public boolean hasTimedOut() {
        RollbackCause cause = lifecycle.rollbackCause();
        return cause != null && cause.reason() == Reason.TIMEOUT;
    }

    /** Whether the transaction is marked for rollback, is rolling back, or has rolled back. */
    public boolean isRollingBack() {
        return lifecycle.isRollingBack();
    }

    /** Whether the transaction is marked for rollback only because the application asked for that. */
    public boolean isMarkedByApplication() {
        return lifecycle.isRollbackOnlyByApplication() && !transaction.calls().hasFailedCall();
    }

    /** Marks the transaction for rollback. If a savepoint is open, a rollback to it removes the mark. */
    public void setRollbackOnlyUntilSavepoint() {
        setRollbackOnlyUntilSavepoint(RollbackCause.MARKED_BY_APPLICATION.message());
    }

    /**
     * Marks the transaction for rollback, with a reason that is reported to the committing process. Does nothing once
     * its commit or rollback has begun.
     */
    public void setRollbackOnly(String reason, @Nullable Throwable failure) {
        lifecycle.markRollbackOnly(
                new RollbackCause(Reason.APPLICATION, reason, failure), Lifecycle.RollbackMark.BY_APPLICATION);
    }

    /**
     * Marks the transaction for rollback, because a risk was refused in it. The commit then fails with that refusal,
     * even if the application has caught it. Does nothing once the commit or rollback has begun.
     */
    public void setRollbackOnlyAfterRefusal(Exception refusal) {
        lifecycle.markRollbackOnly(
                new RollbackCause(Reason.APPLICATION, String.valueOf(refusal.getMessage()), refusal));
    }

    /**
     * Marks the transaction for rollback, because a call of a service has failed.
     *
     * @throws IllegalStateException if its commit has begun
     */
    public void setRollbackOnlyAfterFailedCall(String reason) {
        transaction.calls().onFailedCall(reason);
    }

    /** Like {@link #setRollbackOnlyUntilSavepoint()}, with a reason that is reported to the committing process. */
    public void setRollbackOnlyUntilSavepoint(String reason) {
        work.savepoints().setRollbackOnlyUntilSavepoint(reason);
    }

    /**
     * Returns how often a thread of this process has joined the transaction to serve a call. When that number changes,
     * rows that a framework has cached may be out of date.
     */
    public int joinCount() {
        return transaction.calls().joinCount();
    }

    /**
     * Whether a service call of this transaction has had no reply, because it is still running or has failed. An
     * incoming call may then come from that service.
     */
    public boolean awaitsService() {
        return transaction.calls().outgoing().hasUnansweredCall();
    }

    /**
     * Notes that a framework may hold changes that it has not yet sent to a database, as a persistence context does.
     * Other instances of this service then refuse the transaction's calls, as they do after a write.
     */
    public void holdChangesInMemory() {
        transaction.calls().outgoing().participants().markUnflushedChanges();
        work.onPossibleWrite(true);
    }

    /**
     * Returns a test for whether the transaction may have written from now on, in this process or in a service that it
     * calls. The test may ask the databases. It sees the writes of a query's functions only while calls are served.
     */
    public BooleanSupplier watchWrites() {
        return work.writeCounts().watch();
    }

    /** Whether another process began the transaction. */
    public boolean isJoined() {
        return transaction.isJoined();
    }

    /**
     * Sets a savepoint in every branch. A branch that begins later gets it before its first statement.
     *
     * @throws SQLException if the transaction is marked for rollback, or a database refuses
     */
    public Point setSavepoint() throws SQLException {
        return new Point(work.savepoints().setSavepoint());
    }

    /**
     * Called by an adapter before work that no savepoint can undo.
     *
     * @param work names it in a message, such as "a JMS message"
     * @return what to run, on any thread, if the work has had an effect
     */
    public Runnable beginWorkBeyondSavepoints(String work) {
        return transaction.work().savepoints().beginWorkBeyondSavepoints(work);
    }

    /** Like {@link #beginWorkBeyondSavepoints}, for work that has just ended and whose writes the branches have seen. */
    public void noteWorkBeyondSavepoints(String what) {
        work.savepoints().noteWorkBeyondSavepoints(what);
    }

    /**
     * Undoes the work of every branch since the savepoint, which stays open. Later savepoints end. If messages were sent or
     * received since, another service has written, or an XAResource of the application has been enlisted, the whole
     * transaction is marked for rollback.
     *
     * @throws SQLException if that fails in any branch. The whole transaction can then only roll back
     */
    public void rollbackTo(Point point) throws SQLException {
        work.savepoints().rollbackTo(point.point);
    }

    /** Releases the savepoint and all later ones, without undoing any work. */
    public void release(Point point) throws SQLException {
        work.savepoints().release(point.point);
    }
}
