package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.JdbcBranch;
import io.nemcon.client.xa.XaBranch;
import io.nemcon.core.protocol.Reason;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The savepoints of one transaction, across its JDBC branches in this process. {@code TransactionControl} states the
 * contract of each operation. Thread-safe.
 */
public final class Savepoints {

    private static final Logger LOG = LoggerFactory.getLogger(Savepoints.class);

    /** The maximum number of savepoints that may be open in one transaction at the same time. */
    static final int SAVEPOINTS_MAX = 1_000;

    /** A savepoint of the transaction, which consists of one JDBC savepoint in each branch. */
    public static final class Point {
        private final Map<JdbcBranch, Savepoint> savepointsByBranch = new LinkedHashMap<>();

        /** The idle periods in which the branches of XAResources were when the savepoint was set. */
        private final Map<XaBranch, OptionalInt> idlePeriods = new HashMap<>();

        /** How often the transaction was rolled back to here. Guarded by the enclosing object, like the next field. */
        private int rollbacks;

        /** Names work since the savepoint that it can't undo; null if there is none. */
        private @Nullable String lastingWork;

        private Point() {}
    }

    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final BranchList branches;

    /** The open savepoints, oldest first. Guarded by this. */
    private final List<Point> openSavepoints = new ArrayList<>(0);

    Savepoints(GlobalTransaction transaction) {
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.branches = transaction.branches();
    }

    public synchronized void setRollbackOnlyUntilSavepoint(String reason) {
        lifecycle.markRollbackOnlyOrThrow(
                new RollbackCause(Reason.APPLICATION, reason),
                openSavepoints.isEmpty()
                        ? Lifecycle.RollbackMark.BY_APPLICATION
                        : Lifecycle.RollbackMark.UNTIL_SAVEPOINT_ROLLBACK);
    }

    public synchronized Point setSavepoint() throws SQLException {
        if (lifecycle.isRollingBack()) {
            throw new SQLException(transaction + " is marked for rollback, so no savepoint can be set", "25000");
        }
        if (openSavepoints.size() >= SAVEPOINTS_MAX) {
            throw new SQLException(transaction + ": limit savepointsMax of " + SAVEPOINTS_MAX + " reached", "54000");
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
    }

    /** Sets the open savepoints in a new branch. Called before the application gets a connection of that branch. */
    synchronized void onBranchEnlisted(Branch branch) throws SQLException {
        for (Point point : openSavepoints) {
            setSavepointInBranch(point, branch);
        }
    }

    private static void setSavepointInBranch(Point point, Branch branch) throws SQLException {
        if (branch instanceof JdbcBranch jdbc && !point.savepointsByBranch.containsKey(jdbc)) {
            try (Connection connection = jdbc.newHandle()) {
                point.savepointsByBranch.put(jdbc, connection.setSavepoint());
            }
        }
    }

    public Runnable beginWorkBeyondSavepoints(String work) {
        Map<Point, Integer> rollbacksBefore = new HashMap<>();
        synchronized (this) {
            openSavepoints.forEach(point -> rollbacksBefore.put(point, point.rollbacks));
        }
        return () -> {
            transaction.work().onPossibleWrite(true);
            rollbacksBefore.forEach((point, rollbacks) -> noteLastingWork(point, rollbacks, work));
        };
    }

    /** Notes that the savepoints which are open can't undo some work that has just ended. */
    public synchronized void noteWorkBeyondSavepoints(String work) {
        List.copyOf(openSavepoints).forEach(point -> noteLastingWork(point, point.rollbacks, work));
    }

    /** The reply to an asynchronous call may arrive only after the rollback to the savepoint. */
    private synchronized void noteLastingWork(Point point, int rollbacksBefore, String work) {
        point.lastingWork = work;
        if (point.rollbacks != rollbacksBefore) {
            markRollbackOnlyIfWorkLasts(point);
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

    public synchronized void rollbackTo(Point point) throws SQLException {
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

    public synchronized void release(Point point) throws SQLException {
        openSavepoints.subList(indexOf(point), openSavepoints.size()).clear();
        for (Map.Entry<JdbcBranch, Savepoint> entry : point.savepointsByBranch.entrySet()) {
            release(entry.getKey(), entry.getValue());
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
