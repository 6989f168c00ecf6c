package io.nemcon.xa.undo;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.undo.Settler.Settled;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs phase two of committed transactions without making the application wait. Thread-safe.
 *
 * <p>While several transactions run concurrently, their commits are piggybacked: the next prepare on any connection of
 * the data source also commits the queued branches in its own local transaction, which needs no extra round trip,
 * commit or thread. While only one transaction runs at a time, a background thread commits the branches in batches
 * instead, because piggybacking would delay that transaction. The thread also commits branches that no prepare has
 * picked up in time, or whose piggybacked commit has failed.
 */
final class AsyncPhaseTwo {

    private static final Logger LOG = LoggerFactory.getLogger(AsyncPhaseTwo.class);

    /**
     * The bounds of the time that a queued commit waits to be piggybacked on a prepare. The maximum applies if prepares
     * are rare, because the database is slow or far away.
     */
    private static final long PIGGYBACK_WAIT_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long PIGGYBACK_WAIT_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How long the background thread collects commits into a batch while they are not being piggybacked. */
    private static final long DEFAULT_BATCH_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** For this long after two prepares have overlapped, the workload counts as concurrent. */
    private static final long CONCURRENCY_WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * A prepare carries no commits until this many are queued, or the oldest has waited for half its time, because a
     * single one costs nearly as much as several.
     */
    private static final int PIGGYBACK_BATCH_MIN = 4;

    /** The maximum number of unfinished asynchronous commits. Beyond it, phase two is synchronous. */
    static final int PENDING_COMMITS_MAX = 1_000;

    /** The delay after an attempt that left branches uncommitted, so that retries do not flood the database. */
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * The bounds of the time for which phase two is synchronous after a transaction was blocked by a branch that
     * awaited its commit. The time doubles while this keeps happening.
     */
    private static final long SUSPENSION_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long SUSPENSION_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The polling interval of a thread that waits for branches which other threads are committing. */
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long THREAD_KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Settler batchCommitter;

    /**
     * How long the background thread collects commits into a batch; zero if commits are preferably piggybacked on
     * prepares.
     */
    private final long batchDelayNanos;

    private final String resource;
    private final long timeoutNanos;

    /**
     * The commits that the next prepare may carry, oldest first. Also the lock for itself and for all non-volatile
     * fields below.
     */
    private final Deque<PendingCommit> commitQueue = new ArrayDeque<>();

    /** The commits whose earlier attempt failed. They are no longer piggybacked on prepares. */
    private final Deque<PendingCommit> retryQueue = new ArrayDeque<>();

    /** All unfinished commits, whether they are queued or in progress. */
    private final Set<PendingCommit> unfinishedCommits = new HashSet<>();

    private volatile long suspendedUntilNanos = System.nanoTime();
    private long suspensionNanos = SUSPENSION_MIN_NANOS;
    private long lastPrepareNanos = System.nanoTime();

    private int preparesInFlight;

    /** The last time at which several prepares were in progress at once. */
    private long lastConcurrentPrepareNanos = System.nanoTime() - CONCURRENCY_WINDOW_NANOS;

    /** The moving average of the time from one prepare to the next. */
    private long averagePrepareIntervalNanos = PIGGYBACK_WAIT_MIN_NANOS / (2 * PIGGYBACK_BATCH_MIN);

    private @Nullable Thread thread;

    /**
     * The number of completion callbacks that are still running. {@link #close} waits for them, because the client
     * needs their results before it closes too.
     */
    private final AtomicInteger callbacksInProgress = new AtomicInteger();

    /** Whether the background thread is parked until new work arrives. */
    private boolean threadIdle;

    /** Whether a commit was queued since the background thread last checked. */
    private boolean hasNewWork;

    private boolean closed;

    /**
     * Calls {@link #awaitPendingCommits} if the process exits without a {@link #close}. Null until the first
     * asynchronous commit.
     */
    private @Nullable Thread shutdownHook;

    AsyncPhaseTwo(Settler batchCommitter, Duration batchDelay, String resource, long timeoutMs) {
        this.batchDelayNanos = batchDelay.toNanos();
        this.batchCommitter = batchCommitter;
        this.resource = resource;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    private static final class PendingCommit {
        final BranchId branch;
        final Consumer<BranchEnd> onCompletion;
        final long queuedAtNanos = System.nanoTime();

        PendingCommit(BranchId branch, Consumer<BranchEnd> onCompletion) {
            this.branch = branch;
            this.onCompletion = onCompletion;
        }
    }

    /**
     * The commits that are sent along with another branch's prepare. The caller must report their result with {@link
     * #onPiggybackCommitted} or {@link #onPiggybackFailed}.
     */
    static final class PiggybackedCommits {
        private static final PiggybackedCommits NONE = new PiggybackedCommits(List.of());

        private final List<PendingCommit> commits;

        private PiggybackedCommits(List<PendingCommit> commits) {
            this.commits = commits;
        }

        boolean isEmpty() {
            return commits.isEmpty();
        }

        List<BranchId> branches() {
            return commits.isEmpty()
                    ? List.of()
                    : commits.stream().map(pending -> pending.branch).toList();
        }
    }

    /**
     * Whether a branch may be committed asynchronously now. The caller may then call {@link #enqueueCommit}, but does
     * not have to.
     */
    boolean canAcceptCommit() {
        if (System.nanoTime() - suspendedUntilNanos < 0) {
            return false;
        }
        synchronized (commitQueue) {
            return !closed && unfinishedCommits.size() < PENDING_COMMITS_MAX && tryRegisterShutdownHook();
        }
    }

    /** Queues the commit of a decided branch. The callback receives the result on an arbitrary thread. */
    void enqueueCommit(BranchId branch, Consumer<BranchEnd> onCompletion) {
        PendingCommit pending = new PendingCommit(branch, onCompletion);
        synchronized (commitQueue) {
            unfinishedCommits.add(pending);
            if (!closed) {
                commitQueue.add(pending);
                hasNewWork = true;
                startOrWakeThread();
                return;
            }
        }
        scheduleRetry(List.of(pending));
    }

    private void startOrWakeThread() {
        Thread worker = thread;
        if (worker == null) {
            worker = new Thread(this::runBackgroundThread, "nemcon-late-" + resource);
            worker.setDaemon(true);
            thread = worker;
            worker.start();
        } else if (threadIdle) {
            threadIdle = false;
            LockSupport.unpark(worker);
        }
    }

    /**
     * Returns up to {@code max} queued commits for a prepare that is about to be sent. The caller must call {@link
     * #onPrepareCompleted} afterwards.
     */
    PiggybackedCommits takeCommitsToPiggyback(int max) {
        synchronized (commitQueue) {
            long nowNanos = System.nanoTime();
            preparesInFlight++;
            if (preparesInFlight > 1) {
                lastConcurrentPrepareNanos = nowNanos;
            }
            long sinceNanos = Math.min(nowNanos - lastPrepareNanos, PIGGYBACK_WAIT_MAX_NANOS);
            averagePrepareIntervalNanos += (sinceNanos - averagePrepareIntervalNanos) / 8;
            lastPrepareNanos = nowNanos;
            if (max == 0 || commitQueue.isEmpty() || !hasConcurrentLoad(nowNanos)) {
                return PiggybackedCommits.NONE;
            }
            if (commitQueue.size() < Math.min(max, PIGGYBACK_BATCH_MIN)
                    && nowNanos - commitQueue.element().queuedAtNanos < piggybackWaitNanos() / 2) {
                return PiggybackedCommits.NONE;
            }
            return new PiggybackedCommits(dequeueOldest(max, Long.MAX_VALUE));
        }
    }

    /** Called when a prepare has received its response, or has failed. */
    void onPrepareCompleted() {
        synchronized (commitQueue) {
            preparesInFlight--;
        }
    }

    private boolean hasConcurrentLoad(long nowNanos) {
        return nowNanos - lastConcurrentPrepareNanos < CONCURRENCY_WINDOW_NANOS;
    }

    /**
     * Returns how long a commit currently waits to be piggybacked, which is longer than a full batch normally takes to
     * accumulate.
     */
    private long piggybackWaitNanos() {
        return Math.min(
                Math.max(2 * PIGGYBACK_BATCH_MIN * averagePrepareIntervalNanos, PIGGYBACK_WAIT_MIN_NANOS),
                PIGGYBACK_WAIT_MAX_NANOS);
    }

    private List<PendingCommit> dequeueOldest(int max, long queuedBeforeNanos) {
        List<PendingCommit> taken = new ArrayList<>(Math.min(max, commitQueue.size()));
        while (taken.size() < max && !commitQueue.isEmpty()) {
            if (queuedBeforeNanos != Long.MAX_VALUE && commitQueue.element().queuedAtNanos - queuedBeforeNanos > 0) {
                break;
            }
            taken.add(commitQueue.remove());
        }
        return taken;
    }

    /**
     * Called when the prepare's local commit was acknowledged, and these branches were committed with it.
     *
     * @param reportedByAgent whether the recovery agent has to report the branches as finished
     */
    void onPiggybackCommitted(PiggybackedCommits piggybacked, boolean reportedByAgent) {
        for (PendingCommit pending : piggybacked.commits) {
            completeCommit(
                    pending,
                    UndoCommands.statusOf(pending.branch, new Settled(UndoState.COMMITTED, reportedByAgent))
                            .asEndOf(pending.branch, Decision.COMMIT));
        }
    }

    /** Called if the prepare failed, its response was lost, or it did not commit all of these branches. */
    void onPiggybackFailed(PiggybackedCommits piggybacked) {
        scheduleRetry(piggybacked.commits);
    }

    private void scheduleRetry(List<PendingCommit> branches) {
        if (branches.isEmpty()) {
            return;
        }
        synchronized (commitQueue) {
            retryQueue.addAll(branches);
            if (!closed) {
                hasNewWork = true;
                startOrWakeThread();
                return;
            }
        }
        commitRemainingOrLeaveToRecovery();
    }

    private void completeCommit(PendingCommit pending, BranchEnd result) {
        synchronized (commitQueue) {
            if (!unfinishedCommits.remove(pending)) {
                return;
            }
            callbacksInProgress.incrementAndGet();
        }
        try {
            pending.onCompletion.accept(result);
            // The callback's exceptions are caught, because this thread may be working for another transaction.
        } catch (RuntimeException | Error broken) {
            LOG.error(
                    "resource {}: processing the commit result of branch {} failed; the recovery agent will finish"
                            + " the branch",
                    resource,
                    pending.branch,
                    broken);
        } finally {
            callbacksInProgress.decrementAndGet();
        }
    }

    /**
     * Makes phase two synchronous for a while, because a transaction had to wait for a branch whose commit may have
     * been queued here. The period is short if that happens rarely, because each synchronous commit costs a round trip.
     */
    void suspendTemporarily() {
        synchronized (commitQueue) {
            long nowNanos = System.nanoTime();
            long sinceNanos = nowNanos - suspendedUntilNanos;
            if (sinceNanos >= 0) {
                suspensionNanos = sinceNanos < SUSPENSION_MAX_NANOS
                        ? Math.min(2 * suspensionNanos, SUSPENSION_MAX_NANOS)
                        : SUSPENSION_MIN_NANOS;
                suspendedUntilNanos = nowNanos + suspensionNanos;
            }
        }
    }

    /**
     * Waits until every transaction whose commit has returned is also committed in this database. Without this, a
     * caller could find its own rows still guarded, or not yet visible. Gives up after the timeout, because one
     * unresponsive connection must not keep other threads from using the database.
     */
    void awaitPendingCommits() {
        List<PendingCommit> awaited;
        synchronized (commitQueue) {
            if (unfinishedCommits.isEmpty()) {
                return;
            }
            awaited = List.copyOf(unfinishedCommits);
        }
        // Clears the interrupt flag, since parking would otherwise return at once.
        boolean interrupted = Thread.interrupted();
        long begunNanos = System.nanoTime();
        while (isAnyUnfinished(awaited) && System.nanoTime() - begunNanos < timeoutNanos) {
            List<PendingCommit> batch = takeBatch();
            if (batch.isEmpty() || !commitBatch(batch)) {
                LockSupport.parkNanos(this, batch.isEmpty() ? POLL_INTERVAL_NANOS : RETRY_DELAY_NANOS);
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isAnyUnfinished(List<PendingCommit> awaited) {
        synchronized (commitQueue) {
            return awaited.stream().anyMatch(unfinishedCommits::contains);
        }
    }

    private List<PendingCommit> takeBatch() {
        synchronized (commitQueue) {
            List<PendingCommit> commits = dequeueOldest(Settler.BATCH_MAX, Long.MAX_VALUE);
            while (!retryQueue.isEmpty() && commits.size() < Settler.BATCH_MAX) {
                commits.add(retryQueue.remove());
            }
            return commits;
        }
    }

    /**
     * Commits these branches in one statement. Returns false if some are still uncommitted. Those are queued for a
     * retry, or reported as in doubt after the timeout.
     */
    private boolean commitBatch(List<PendingCommit> batch) {
        List<PendingCommit> uncommitted = new ArrayList<>();
        String failureReason = "the undo log does not show the branch as committed yet";
        try {
            List<Settled> results = sendCommits(batch);
            for (int i = 0; i < batch.size(); i++) {
                PendingCommit pending = batch.get(i);
                BranchStatus status = UndoCommands.statusOf(pending.branch, results.get(i));
                if (status.isPending()) {
                    uncommitted.add(pending);
                } else {
                    completeCommit(pending, status.asEndOf(pending.branch, Decision.COMMIT));
                }
            }
        } catch (SQLException e) {
            failureReason = batchCommitter.errorMessage(e);
            uncommitted.addAll(batch);
            // Catches everything, so that no branch of the batch is dropped.
        } catch (RuntimeException | Error broken) {
            LOG.error(
                    "resource {}: committing {} failed unexpectedly",
                    resource,
                    Plurals.count(batch.size(), "branch", "branches"),
                    broken);
            failureReason = broken.toString();
            uncommitted.addAll(batch);
        }
        List<PendingCommit> retryable = new ArrayList<>();
        for (PendingCommit pending : uncommitted) {
            if (System.nanoTime() - pending.queuedAtNanos < timeoutNanos) {
                retryable.add(pending);
            } else {
                completeCommit(
                        pending,
                        BranchEnd.unsettled("commit of " + pending.branch + " was not acknowledged: " + failureReason));
            }
        }
        synchronized (commitQueue) {
            retryQueue.addAll(retryable);
            if (!retryable.isEmpty() && !closed) {
                hasNewWork = true;
                startOrWakeThread(); // The calling thread might not retry them.
            }
        }
        return uncommitted.isEmpty();
    }

    private List<Settled> sendCommits(List<PendingCommit> batch) throws SQLException {
        return batchCommitter.commit(
                batch.stream().map(pending -> pending.branch).toList());
    }

    /**
     * Commits the branches that no prepare has picked up. The thread parks while there is no work, and exits after its
     * keep-alive time.
     */
    private void runBackgroundThread() {
        long pauseNanos = batchDelayNanos == 0 ? PIGGYBACK_WAIT_MIN_NANOS : batchDelayNanos;
        while (true) {
            sleepUnlessClosed(pauseNanos);
            List<PendingCommit> batch;
            synchronized (commitQueue) {
                long nowNanos = System.nanoTime();
                boolean prefersPiggyback = batchDelayNanos == 0 && hasConcurrentLoad(nowNanos);
                pauseNanos = prefersPiggyback
                        ? piggybackWaitNanos()
                        : batchDelayNanos == 0 ? DEFAULT_BATCH_DELAY_NANOS : batchDelayNanos;
                batch = dequeueOldest(Settler.BATCH_MAX, prefersPiggyback ? nowNanos - pauseNanos : Long.MAX_VALUE);
                while (!retryQueue.isEmpty() && batch.size() < Settler.BATCH_MAX) {
                    batch.add(retryQueue.remove());
                }
                if (batch.isEmpty() && commitQueue.isEmpty() && !hasNewWork) {
                    if (threadIdle || closed) {
                        thread = null;
                        return;
                    }
                    threadIdle = true;
                }
                hasNewWork = false;
            }
            if (batch.isEmpty()) {
                parkWhileIdle();
            } else if (!commitBatch(batch)) {
                pauseNanos = RETRY_DELAY_NANOS;
            }
        }
    }

    /** Parks the background thread until a commit is queued, or the keep-alive time has passed. */
    private void parkWhileIdle() {
        long untilNanos = System.nanoTime() + THREAD_KEEP_ALIVE_NANOS;
        while (isThreadIdle() && untilNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, untilNanos - System.nanoTime());
        }
    }

    private boolean isThreadIdle() {
        synchronized (commitQueue) {
            return threadIdle && !closed;
        }
    }

    /** Sleeps for the full time, even if the thread is unparked, unless this object is closed. */
    private void sleepUnlessClosed(long nanos) {
        long untilNanos = System.nanoTime() + nanos;
        while (!isClosed() && untilNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, untilNanos - System.nanoTime());
        }
    }

    private boolean isClosed() {
        synchronized (commitQueue) {
            return closed;
        }
    }

    /**
     * Makes sure that pending commits finish at exit, and returns false if the JVM is already shutting down. A process
     * may exit, together with its recovery agent, as soon as commit() has returned, and the rows would then stay
     * guarded.
     */
    private boolean tryRegisterShutdownHook() {
        if (shutdownHook == null) {
            Thread hook = new Thread(this::awaitPendingCommits, "nemcon-late-commit");
            try {
                Runtime.getRuntime().addShutdownHook(hook);
            } catch (IllegalStateException alreadyShuttingDown) {
                return false;
            }
            shutdownHook = hook;
        }
        return true;
    }

    /** Commits the remaining branches. From now on phase two is synchronous. */
    void close() {
        synchronized (commitQueue) {
            closed = true;
            if (shutdownHook != null) {
                try {
                    Runtime.getRuntime().removeShutdownHook(shutdownHook);
                } catch (IllegalStateException alreadyShuttingDown) {
                    closed = true; // The shutdown hook will find nothing to do.
                }
                shutdownHook = null;
            }
            if (thread != null) {
                LockSupport.unpark(thread);
            }
        }
        commitRemainingOrLeaveToRecovery();
        long begunNanos = System.nanoTime();
        while (callbacksInProgress.get() > 0 && System.nanoTime() - begunNanos < timeoutNanos) {
            LockSupport.parkNanos(this, POLL_INTERVAL_NANOS);
        }
    }

    /**
     * There are no retries after {@link #close}, so branches that cannot be committed now are left to the recovery
     * agent.
     */
    private void commitRemainingOrLeaveToRecovery() {
        awaitPendingCommits();
        List<PendingCommit> remaining = takeBatch();
        while (!remaining.isEmpty()) {
            remaining.forEach(pending -> completeCommit(
                    pending, BranchEnd.unsettled("commit of " + pending.branch + " was not acknowledged in time")));
            remaining = takeBatch();
        }
    }
}
