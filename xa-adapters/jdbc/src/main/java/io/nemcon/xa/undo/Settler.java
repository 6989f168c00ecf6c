package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.SideConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The batch committer, which runs phase two of prepared branches in undo mode. One thread at a time, the leader,
 * commits for all threads over a dedicated connection. The others queue up meanwhile, and the first of them becomes the
 * next leader. Phase two therefore costs a transaction only a fraction of a round trip, and only one connection at a
 * time tries to reach a database that is down. Thread-safe.
 */
public final class Settler implements AutoCloseable {

    /** The maximum number of branches committed by one statement. */
    static final int BATCH_MAX = 500;

    private final UndoLog undoLog;
    private final LeftReports completionReporting;

    /** Used only by the thread that commits the current batch, or by {@link #close} if there is no such thread. */
    private final AuxiliaryConnection connection;

    private final AuxiliaryConnectionPool undoConnections;

    private final AsyncPhaseTwo asyncPhaseTwo;

    /** The requests of the threads that wait for the next batch. Also the lock for itself and the two flags below. */
    private final Deque<CommitRequest> requestQueue = new ArrayDeque<>();

    private boolean batchInProgress;
    private boolean closed;

    public Settler(AdapterSettings settings, UndoLog undoLog) {
        this(settings, undoLog, Duration.ZERO);
    }

    /**
     * @param batchDelay how long asynchronous commits are collected into a batch; zero if they are piggybacked on
     *     prepares
     */
    public Settler(AdapterSettings settings, UndoLog undoLog, Duration batchDelay) {
        this.undoLog = undoLog;
        this.completionReporting = new LeftReports(settings.url());
        this.connection = new AuxiliaryConnection(settings, undoLog, SideConnections.Purpose.RECOVERY);
        this.undoConnections = new AuxiliaryConnectionPool(settings, undoLog);
        this.asyncPhaseTwo = new AsyncPhaseTwo(
                this,
                batchDelay,
                settings.name().toString(),
                settings.verifyTimeout().toMillis());
    }

    /**
     * The result of {@link #commit} for one branch.
     *
     * @param reportedByAgent whether the recovery agent has to report the branch as finished, because it first copies
     *     the branch's changes to the redo log
     */
    public record Settled(UndoState state, boolean reportedByAgent) {}

    /** The branches to commit, and the thread that waits for the result. */
    private static final class CommitRequest {
        final List<BranchId> branches;
        final Thread thread = Thread.currentThread();

        /** Set when it is this thread's turn to commit a batch. */
        volatile boolean isBatchLeader;

        /** The result for each branch. This and {@code failure} are null until the request is done. */
        volatile @Nullable List<Settled> results;

        volatile @Nullable SQLException failure;

        CommitRequest(List<BranchId> branches) {
            this.branches = branches;
        }

        boolean isDone() {
            return results != null || failure != null;
        }
    }

    /**
     * Commits the branch if it is prepared; see {@link UndoLog#commit}. An interrupt is deferred until this returns,
     * because the wait is bounded, and a driver may close the database when its thread is interrupted.
     *
     * @return the branch's resulting state
     * @throws SQLException if the state is unknown; the call may be repeated
     */
    public Settled commit(BranchId branch) throws SQLException {
        return commit(List.of(branch)).get(0);
    }

    /** Like {@link #commit(BranchId)}, for up to {@link #BATCH_MAX} branches. */
    List<Settled> commit(List<BranchId> branches) throws SQLException {
        boolean interrupted = Thread.interrupted();
        try {
            CommitRequest ownRequest = new CommitRequest(branches);
            if (!becomeLeaderOrEnqueue(ownRequest)) {
                interrupted |= awaitResultOrTurn(ownRequest);
            }
            if (!ownRequest.isDone()) {
                commitBatchAsLeader(ownRequest);
            }
            List<Settled> results = ownRequest.results;
            if (results != null) {
                return results;
            }
            SQLException failure = Objects.requireNonNull(ownRequest.failure);
            throw new SQLException(failure.getMessage(), failure.getSQLState(), failure.getErrorCode(), failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Makes the caller the thread that commits the next batch, if there is none. Otherwise queues the request and
     * returns false.
     */
    private boolean becomeLeaderOrEnqueue(CommitRequest ownRequest) {
        synchronized (requestQueue) {
            if (batchInProgress) {
                requestQueue.add(ownRequest);
                return false;
            }
            batchInProgress = true;
            return true;
        }
    }

    /**
     * Waits for the result, or for this thread's turn to commit a batch. Returns whether the thread was interrupted
     * meanwhile.
     */
    private static boolean awaitResultOrTurn(CommitRequest ownRequest) {
        boolean interrupted = false;
        while (!ownRequest.isDone() && !ownRequest.isBatchLeader) {
            LockSupport.park(ownRequest);
            interrupted |= Thread.interrupted();
        }
        return interrupted;
    }

    private void commitBatchAsLeader(CommitRequest ownRequest) {
        List<CommitRequest> batch = new ArrayList<>();
        batch.add(ownRequest);
        int size = ownRequest.branches.size();
        synchronized (requestQueue) {
            while (!requestQueue.isEmpty()
                    && size + requestQueue.element().branches.size() <= BATCH_MAX) {
                size += requestQueue.element().branches.size();
                batch.add(requestQueue.remove());
            }
        }
        SQLException failure = null;
        List<Settled> results = List.of();
        try {
            results = connection.execute(open -> commitInUndoLog(open, batch));
        } catch (SQLException e) {
            failure = e;
        } finally {
            handOverToNextThread();
            undoConnections.closeExpired();
            int from = 0;
            for (CommitRequest request : batch) {
                int to = from + request.branches.size();
                completeRequest(request, results.isEmpty() ? null : results.subList(from, to), failure);
                from = to;
            }
        }
    }

    private static void completeRequest(
            CommitRequest request, @Nullable List<Settled> results, @Nullable SQLException failure) {
        if (results == null) {
            request.failure = failure == null
                    ? new SQLException("the thread that was committing this branch as part of a" + " batch failed")
                    : failure;
        } else {
            request.results = results;
        }
        if (request.thread != Thread.currentThread()) {
            LockSupport.unpark(request.thread);
        }
    }

    private List<Settled> commitInUndoLog(Connection open, List<CommitRequest> batch) throws SQLException {
        List<BranchId> branches =
                batch.stream().flatMap(request -> request.branches.stream()).toList();
        boolean allCommitted = undoLog.commit(open, branches) == branches.size();
        boolean reportedByAgent = isCompletionReportedByAgent(open);
        List<Settled> results = new ArrayList<>();
        for (BranchId branch : branches) {
            results.add(
                    new Settled(allCommitted ? UndoState.COMMITTED : undoLog.stateOf(open, branch), reportedByAgent));
        }
        return results;
    }

    /**
     * Lets the first waiting thread commit the next batch. If no thread is waiting and {@link #close} has been called,
     * closes the connection.
     */
    private void handOverToNextThread() {
        synchronized (requestQueue) {
            CommitRequest next = requestQueue.poll();
            if (next != null) {
                next.isBatchLeader = true;
                LockSupport.unpark(next.thread);
                return;
            }
            batchInProgress = false;
            if (closed) {
                connection.close();
            }
        }
    }

    /**
     * Whether the recovery agent, and not the application, has to report committed branches as finished.
     *
     * @param open a borrowed connection in auto-commit mode, without a transaction; used at most once a second
     */
    boolean isCompletionReportedByAgent(Connection open) {
        return completionReporting.isCompletionReportedByAgent(open);
    }

    /** Returns the last result of {@link #isCompletionReportedByAgent}, without a query. */
    boolean wasCompletionReportedByAgent() {
        return completionReporting.wasCompletionReportedByAgent();
    }

    AsyncPhaseTwo asyncPhaseTwo() {
        return asyncPhaseTwo;
    }

    /**
     * Waits until the asynchronous phase two of every transaction whose commit has returned is complete in this
     * database; see {@link UndoSession#piggybackedCommitsMax}.
     */
    public void awaitPendingCommits() {
        asyncPhaseTwo.awaitPendingCommits();
    }

    String errorMessage(SQLException error) {
        return undoLog.errorMessage(error);
    }

    /**
     * Returns the connections for undos. They are separate from the one for commits, because an undo may wait for
     * locked rows.
     */
    AuxiliaryConnectionPool undoConnections() {
        return undoConnections;
    }

    /** Returns the number of commit requests that wait for the next batch. */
    public int queuedRequestCount() {
        synchronized (requestQueue) {
            return requestQueue.size();
        }
    }

    /** Called when the pool is closed. Transactions that are still in progress may commit afterwards. */
    @Override
    public void close() {
        asyncPhaseTwo.close();
        synchronized (requestQueue) {
            closed = true;
            if (!batchInProgress) {
                connection.close();
            }
        }
        undoConnections.close();
    }
}
