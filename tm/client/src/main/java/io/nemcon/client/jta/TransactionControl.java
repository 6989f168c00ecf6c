package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.JdbcBranch;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a framework's transaction manager needs of a transaction, and Jakarta Transactions lacks: an isolation level, a
 * read-only mode and savepoints. They apply to the JDBC branches of this process. A savepoint can't undo messages, or
 * the work of other services and of the application's XAResources, so after those a rollback to it marks the whole
 * transaction for rollback. Thread-safe.
 */
public final class TransactionControl {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionControl.class);

    /** The maximum number of savepoints that may be open in one transaction at the same time. */
    static final int SAVEPOINTS_MAX = 1_000;

    /** A savepoint of the transaction, which consists of one JDBC savepoint in each branch. */
    public static final class Point {
        private final Map<JdbcBranch, Savepoint> savepointsByBranch = new LinkedHashMap<>();

        /** The idle periods in which the branches of XAResources were when the savepoint was set. */
        private final Map<XaBranch, OptionalInt> idlePeriods = new HashMap<>();

        /** How often the transaction was rolled back to here. Guarded by the lock, like the next field. */
        private int rollbacks;

        /** Names work since the savepoint that it can't undo; null if there is none. */
        private @Nullable String lastingWork;

        private Point() {}
    }

    private final NemconTransaction transaction;
    private final Lifecycle lifecycle;
    private final BranchList branches;
    private final ReentrantLock lock = new ReentrantLock();

    /** The open savepoints, oldest first. Guarded by the lock. */
    private final List<Point> openSavepoints = new ArrayList<>(0);

    private volatile BranchSettings settings = BranchSettings.DEFAULTS;
    private volatile boolean hasFailedCall;

    /** The isolation levels that running methods have asked for. */
    private final List<Integer> requiredLevels = new CopyOnWriteArrayList<>();

    TransactionControl(NemconTransaction transaction, Lifecycle lifecycle, BranchList branches) {
        this.transaction = transaction;
        this.lifecycle = lifecycle;
        this.branches = branches;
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
        settings = wanted;
        lifecycle.allowWorkWhenRollbackOnly();
    }

    /** Returns how the next branch will begin. */
    public BranchSettings settings() {
        return settings;
    }

    /**
     * Applies an isolation level to the method that serves a call. Branches that begin meanwhile get that level, and
     * those that are open at a lower one refuse statements, because a database can't change it afterwards.
     *
     * @return what to run, once, when the method has ended
     */
    public Runnable requireIsolation(int level) {
        transaction.releaseIdleConnections();
        requiredLevels.add(level);
        return () -> requiredLevels.remove(Integer.valueOf(level));
    }

    int requiredIsolation() {
        return requiredLevels.isEmpty()
                ? BranchSettings.DEFAULT_ISOLATION
                : requiredLevels.stream().reduce(BranchSettings.DEFAULT_ISOLATION, Math::max);
    }

    BranchSettings settingsOfNextBranch() {
        BranchSettings configured = settings;
        int required = requiredIsolation();
        return required > configured.isolation() ? new BranchSettings(required, configured.readOnly()) : configured;
    }

    /** Whether any resource of this process takes part in the transaction. */
    public boolean hasBranches() {
        return !branches.all().isEmpty();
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
        return lifecycle.isRollbackOnlyByApplication() && !hasFailedCall;
    }

    /** Marks the transaction for rollback. If a savepoint is open, a rollback to it removes the mark. */
    public void setRollbackOnlyUntilSavepoint() {
        setRollbackOnlyUntilSavepoint("it was marked for rollback by the application");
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
        transaction.markRollbackOnlyOrThrow(
                Lifecycle.RollbackMark.BY_APPLICATION, new RollbackCause(Reason.APPLICATION, reason));
        hasFailedCall = true;
    }

    /** Like {@link #setRollbackOnlyUntilSavepoint()}, with a reason that is reported to the committing process. */
    public void setRollbackOnlyUntilSavepoint(String reason) {
        lock.lock();
        try {
            transaction.markRollbackOnlyOrThrow(
                    openSavepoints.isEmpty()
                            ? Lifecycle.RollbackMark.BY_APPLICATION
                            : Lifecycle.RollbackMark.UNTIL_SAVEPOINT_ROLLBACK,
                    new RollbackCause(Reason.APPLICATION, reason));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns how often a thread of this process has joined the transaction to serve a call. When that number changes,
     * rows that a framework has cached may be out of date.
     */
    public int joinCount() {
        return transaction.joinCount().get();
    }

    /**
     * Whether a service call of this transaction has had no reply, because it is still running or has failed. An
     * incoming call may then come from that service.
     */
    public boolean awaitsService() {
        return transaction.outgoingCalls().hasUnansweredCall();
    }

    /**
     * Notes that a framework may hold changes that it has not yet sent to a database, as a persistence context does.
     * Other instances of this service then refuse the transaction's calls, as they do after a write.
     */
    public void holdChangesInMemory() {
        transaction.outgoingCalls().participants().markUnflushedChanges();
        transaction.onPossibleWrite(true);
    }

    /**
     * Returns a test for whether the transaction may have written from now on, in this process or in a service that it
     * calls. The test may ask the databases. It sees the writes of a query's functions only while calls are served.
     */
    public BooleanSupplier watchWrites() {
        return transaction.writeCounts().watch();
    }

    /** Whether another process began the transaction. */
    public boolean isJoined() {
        return transaction instanceof JoinedTransaction;
    }

    /**
     * Sets a savepoint in every branch. A branch that begins later gets it before its first statement.
     *
     * @throws SQLException if the transaction is marked for rollback, or a database refuses
     */
    public Point setSavepoint() throws SQLException {
        lock.lock();
        try {
            if (lifecycle.isRollingBack()) {
                throw new SQLException(transaction + " is marked for rollback, so no savepoint can be set", "25000");
            }
            if (openSavepoints.size() >= SAVEPOINTS_MAX) {
                throw new SQLException(
                        transaction + ": limit savepointsMax of " + SAVEPOINTS_MAX + " reached", "54000");
            }
            Point point = new Point();
            for (Enlistment enlisted : branches.all()) {
                setSavepointInBranch(point, enlisted.branch());
                if (enlisted.branch() instanceof XaBranch xa) {
                    point.idlePeriods.put(xa, xa.idlePeriod());
                }
            }
            openSavepoints.add(point);
            return point;
        } finally {
            lock.unlock();
        }
    }

    /** Sets the open savepoints in a new branch. Called before the application gets a connection of that branch. */
    void onBranchEnlisted(Branch branch) throws SQLException {
        lock.lock();
        try {
            for (Point point : openSavepoints) {
                setSavepointInBranch(point, branch);
            }
        } finally {
            lock.unlock();
        }
    }

    private static void setSavepointInBranch(Point point, Branch branch) throws SQLException {
        if (branch instanceof JdbcBranch jdbc && !point.savepointsByBranch.containsKey(jdbc)) {
            try (Connection connection = jdbc.newHandle()) {
                point.savepointsByBranch.put(jdbc, connection.setSavepoint());
            }
        }
    }

    /**
     * Called by an adapter before work that no savepoint can undo.
     *
     * @param work names it in a message, such as "a JMS message"
     * @return what to run, on any thread, if the work has had an effect
     */
    public Runnable beginWorkBeyondSavepoints(String work) {
        Map<Point, Integer> rollbacksBefore = new HashMap<>();
        lock.lock();
        try {
            openSavepoints.forEach(point -> rollbacksBefore.put(point, point.rollbacks));
        } finally {
            lock.unlock();
        }
        return () -> {
            transaction.onPossibleWrite(true);
            rollbacksBefore.forEach((point, rollbacks) -> noteLastingWork(point, rollbacks, work));
        };
    }

    /** The reply to an asynchronous call may arrive only after the rollback to the savepoint. */
    private void noteLastingWork(Point point, int rollbacksBefore, String work) {
        lock.lock();
        try {
            point.lastingWork = work;
            if (point.rollbacks != rollbacksBefore) {
                markRollbackOnlyIfWorkLasts(point);
            }
        } finally {
            lock.unlock();
        }
    }

    /** An XAResource may have worked unless it has been delisted ever since the savepoint. */
    private void noteHiddenWork(Point point) {
        for (Enlistment enlisted : branches.all()) {
            if (enlisted.branch() instanceof XaBranch xa && xa.hidesItsWork()) {
                OptionalInt now = xa.idlePeriod();
                if (now.isEmpty() || !now.equals(point.idlePeriods.get(xa))) {
                    point.lastingWork = "the work of the XAResource " + xa.name();
                }
            }
        }
    }

    private void markRollbackOnlyIfWorkLasts(Point point) {
        if (point.lastingWork != null) {
            String reason = "a savepoint, such as that of a NESTED transaction, can't undo " + point.lastingWork;
            LOG.warn("{} can only roll back: {}", transaction, reason);
            lifecycle.markRollbackOnly(new RollbackCause(Reason.APPLICATION, reason));
        }
    }

    /**
     * Undoes the work of every branch since the savepoint, which stays open. Later savepoints end. If messages were sent or
     * received since, another service has written, or an XAResource of the application has been enlisted, the whole
     * transaction is marked for rollback.
     *
     * @throws SQLException if that fails in any branch. The whole transaction can then only roll back
     */
    public void rollbackTo(Point point) throws SQLException {
        lock.lock();
        try {
            openSavepoints.subList(indexOf(point) + 1, openSavepoints.size()).clear();
            for (Map.Entry<JdbcBranch, Savepoint> entry : point.savepointsByBranch.entrySet()) {
                rollbackTo(entry.getKey(), entry.getValue());
            }
            lifecycle.clearMarkAfterSavepointRollback();
            point.rollbacks++;
            noteHiddenWork(point);
            markRollbackOnlyIfWorkLasts(point);
        } catch (SQLException | RuntimeException failed) {
            lifecycle.markRollbackOnly(
                    new RollbackCause(Reason.APPLICATION, "its rollback to a savepoint failed", failed));
            throw failed;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Rolls one branch back to a savepoint. If a deadlock has destroyed the savepoint, the caller gets the deadlock
     * error, so that it can retry the transaction.
     */
    private static void rollbackTo(JdbcBranch branch, Savepoint savepoint) throws SQLException {
        SQLException earlier = branch.failure();
        try (Connection connection = branch.newHandle()) {
            connection.rollback(savepoint);
        } catch (SQLException failed) {
            if (earlier == null || !String.valueOf(earlier.getSQLState()).startsWith("40")) {
                throw failed;
            }
            SQLException lost = new SQLTransactionRollbackException(
                    "the savepoint is gone, because the database has rolled back the whole branch: "
                            + earlier.getMessage(),
                    earlier.getSQLState(),
                    earlier.getErrorCode(),
                    earlier);
            lost.addSuppressed(failed);
            throw lost;
        }
    }

    /** Releases the savepoint and all later ones, without undoing any work. */
    public void release(Point point) throws SQLException {
        lock.lock();
        try {
            openSavepoints.subList(indexOf(point), openSavepoints.size()).clear();
            for (Map.Entry<JdbcBranch, Savepoint> entry : point.savepointsByBranch.entrySet()) {
                release(entry.getKey(), entry.getValue());
            }
        } finally {
            lock.unlock();
        }
    }

    private static void release(JdbcBranch branch, Savepoint savepoint) throws SQLException {
        try (Connection connection = branch.newHandle()) {
            connection.releaseSavepoint(savepoint);
        } catch (SQLFeatureNotSupportedException unsupported) {
            // Some databases release savepoints only when the transaction completes.
        }
    }

    private int indexOf(Point point) throws SQLException {
        int index = openSavepoints.indexOf(point);
        if (index < 0) {
            throw new SQLException("this savepoint is not open in " + transaction, "3B001");
        }
        return index;
    }
}
