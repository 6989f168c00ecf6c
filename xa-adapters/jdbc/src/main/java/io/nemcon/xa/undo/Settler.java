package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.UndoLog.State;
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
 * Commits voted branches in batches. One thread at a time commits for all, over the settler's own connection; the
 * others queue up meanwhile, and the first of them takes over. So phase two costs a transaction a fraction of a round
 * trip, and while a database is down only one connection at a time tries to reach it. Thread-safe.
 */
public final class Settler implements AutoCloseable {

    /** Most branches in one statement. */
    static final int BATCH_MAX = 500;

    private final UndoLog log;
    private final LeftReports reports;

    /** Used by the working thread only, and by {@link #close} if there is none. */
    private final SideConnection connection;

    private final SideConnections undos;

    private final AsyncPhaseTwo late;

    /** Waiting threads, without the working one. Guards itself and the two flags below. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    private boolean working;
    private boolean closed;

    public Settler(AdapterSettings settings, UndoLog log) {
        this(settings, log, Duration.ZERO);
    }

    /**
     * @param gathersFor how long branches for whose commit nobody waits come together; zero if votes take them along
     */
    public Settler(AdapterSettings settings, UndoLog log, Duration gathersFor) {
        this.log = log;
        this.reports = new LeftReports(settings.url());
        this.connection = new SideConnection(settings, log);
        this.undos = new SideConnections(settings, log);
        this.late = new AsyncPhaseTwo(
                this,
                gathersFor,
                settings.name().toString(),
                settings.verifyTimeout().toMillis());
    }

    /**
     * State of a branch after {@link #commit}.
     *
     * @param left whether the agent has to report the branch finished, because it first copies the branch's changes
     */
    public record Settled(State state, boolean left) {}

    /** Branches, and the thread that waits for their commit. */
    private static final class Waiting {
        final List<BranchId> branches;
        final Thread thread = Thread.currentThread();

        /** Set when it is this thread's turn to work. */
        volatile boolean next;

        /** Results or failure; both null until the branches are done. */
        volatile @Nullable List<Settled> ends;

        volatile @Nullable SQLException failure;

        Waiting(List<BranchId> branches) {
            this.branches = branches;
        }

        boolean isDone() {
            return ends != null || failure != null;
        }
    }

    /**
     * Commits the branch if it has voted; see {@link UndoLog#commit}. An interrupt is deferred until this returns: the
     * wait is bounded, and a driver may close the database when its thread is interrupted.
     *
     * @return the branch's state after that
     * @throws SQLException if the state is unknown; the call may be repeated
     */
    public Settled commit(BranchId branch) throws SQLException {
        return commit(List.of(branch)).get(0);
    }

    /** The same for several, {@link #BATCH_MAX} at most. */
    List<Settled> commit(List<BranchId> branches) throws SQLException {
        boolean interrupted = Thread.interrupted();
        try {
            Waiting mine = new Waiting(branches);
            if (!isFirst(mine)) {
                interrupted |= await(mine);
            }
            if (!mine.isDone()) {
                work(mine);
            }
            List<Settled> ends = mine.ends;
            if (ends != null) {
                return ends;
            }
            SQLException failure = Objects.requireNonNull(mine.failure);
            throw new SQLException(failure.getMessage(), failure.getSQLState(), failure.getErrorCode(), failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Makes the caller the working thread if there is none. Otherwise queues it and returns false. */
    private boolean isFirst(Waiting mine) {
        synchronized (queue) {
            if (working) {
                queue.add(mine);
                return false;
            }
            working = true;
            return true;
        }
    }

    /** Waits for a result or for the thread's turn to work. Returns whether the thread was interrupted meanwhile. */
    private static boolean await(Waiting mine) {
        boolean interrupted = false;
        while (!mine.isDone() && !mine.next) {
            LockSupport.park(mine);
            interrupted |= Thread.interrupted();
        }
        return interrupted;
    }

    private void work(Waiting mine) {
        List<Waiting> batch = new ArrayList<>();
        batch.add(mine);
        int size = mine.branches.size();
        synchronized (queue) {
            while (!queue.isEmpty() && size + queue.element().branches.size() <= BATCH_MAX) {
                size += queue.element().branches.size();
                batch.add(queue.remove());
            }
        }
        SQLException failure = null;
        List<Settled> ends = List.of();
        try {
            ends = connection.ask(open -> settle(open, batch));
        } catch (SQLException e) {
            failure = e;
        } finally {
            handOn();
            undos.closeOld();
            int from = 0;
            for (Waiting one : batch) {
                int to = from + one.branches.size();
                answer(one, ends.isEmpty() ? null : ends.subList(from, to), failure);
                from = to;
            }
        }
    }

    private static void answer(Waiting one, @Nullable List<Settled> ends, @Nullable SQLException failure) {
        if (ends == null) {
            one.failure = failure == null
                    ? new SQLException("the thread that was committing this branch as part of a" + " batch failed")
                    : failure;
        } else {
            one.ends = ends;
        }
        if (one.thread != Thread.currentThread()) {
            LockSupport.unpark(one.thread);
        }
    }

    private List<Settled> settle(Connection open, List<Waiting> batch) throws SQLException {
        List<BranchId> branches =
                batch.stream().flatMap(one -> one.branches.stream()).toList();
        boolean all = log.commit(open, branches) == branches.size();
        boolean left = leftToAgent(open);
        List<Settled> ends = new ArrayList<>();
        for (BranchId branch : branches) {
            ends.add(new Settled(all ? State.COMMITTED : log.stateOf(open, branch), left));
        }
        return ends;
    }

    /**
     * Makes the first thread in the queue the working one. If there is none after {@link #close}, closes the
     * connection.
     */
    private void handOn() {
        synchronized (queue) {
            Waiting next = queue.poll();
            if (next != null) {
                next.next = true;
                LockSupport.unpark(next.thread);
                return;
            }
            working = false;
            if (closed) {
                connection.close();
            }
        }
    }

    /**
     * Whether the agent has to report committed branches finished.
     *
     * @param open lent, in auto-commit mode and without a transaction; used at most once a second
     */
    boolean leftToAgent(Connection open) {
        return reports.leftToAgent(open);
    }

    /** The last answer of {@link #leftToAgent}. */
    boolean wereLeftToAgent() {
        return reports.wereLeft();
    }

    /** Branches for whose commit nobody waits. */
    AsyncPhaseTwo late() {
        return late;
    }

    /**
     * Waits until the work of each transaction whose commit has returned is committed in this database too: see
     * {@link UndoSession#othersMax}.
     */
    public void settle() {
        late.settle();
    }

    String message(SQLException error) {
        return log.words(error);
    }

    /** Connections for undos. They are separate because an undo may wait for locked rows. */
    SideConnections undos() {
        return undos;
    }

    /** Number of branches queued for the next statement. */
    public int waiting() {
        synchronized (queue) {
            return queue.size();
        }
    }

    /** Called when the pool is closed. Transactions that are still under way may commit after it. */
    @Override
    public void close() {
        late.close();
        synchronized (queue) {
            closed = true;
            if (!working) {
                connection.close();
            }
        }
        undos.close();
    }
}
