package io.nemcon.client.jta;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.node.host.Host;
import jakarta.transaction.Status;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The state of one transaction, and which thread may end it: the application's threads and the timeout compete for that
 * here. Thread-safe.
 *
 * <pre>
 * ACTIVE             -commit->                  BEFORE_COMPLETION
 *                    -rollback, timeout->       ENDING
 * BEFORE_COMPLETION  -synchronizations told->   ENDING
 *                    -rollback, timeout->       ENDING, which the committing thread finds when it comes back
 * ENDING             -ended->                   DONE
 * </pre>
 *
 * <p>A thread that waits for the end also waits until the synchronizations have been told.
 *
 * <p>Before ENDING the transaction may be marked: then it can only roll back, for the first reason given. An exception
 * that comes later is added to a reason without one. Only the rollback to a savepoint removes a mark, see {@link Mark}.
 */
final class Lifecycle {

    private enum Stage {
        ACTIVE,
        BEFORE_COMPLETION,
        ENDING,
        DONE
    }

    /** How binding a mark for rollback is. The strongest one that was set counts. */
    enum Mark {
        NONE,
        /** A part of the transaction has failed, and a rollback to the savepoint before it removes the mark. */
        UNTIL_SAVEPOINT,
        /** The application asked for it. All branches are intact, so further work is harmless. */
        BY_APPLICATION,
        /** A timeout or a failure: a further statement might run outside of the transaction. */
        FINAL
    }

    /** Answer to a thread that wants to end the transaction. */
    enum Claim {
        /** This thread has to end it. */
        MINE,
        /** Another thread was ending it, and has finished by now. */
        ENDED_MEANWHILE,
        /** It had ended before. */
        WAS_OVER
    }

    private final Host host;
    private final Gtrid gtrid;

    /** Completes when the end is known. Null until somebody waits for that. Guarded by this, like the next two. */
    private @Nullable CompletableFuture<Void> done;

    /** Completes when all who registered for the end have been told. Null until somebody waits for that. */
    private @Nullable CompletableFuture<Void> allTold;

    private boolean areAllTold;

    private Stage stage = Stage.ACTIVE;

    /** The thread that ends it, and calls what applications have registered. */
    private volatile @Nullable Thread endedBy;

    /** Whether another thread rolls it back while the committing one still calls synchronizations. */
    private volatile boolean taken;

    private Mark mark = Mark.NONE;
    private volatile boolean worksWhenMarked;
    private volatile @Nullable RollbackCause cause;
    private volatile @Nullable Told told;
    private volatile int status = Status.STATUS_ACTIVE;

    Lifecycle(Host host, Gtrid gtrid) {
        this.host = host;
        this.gtrid = gtrid;
    }

    /** Returns the JTA status. */
    int status() {
        return status;
    }

    void status(int next) {
        status = next;
    }

    /** Marks it for rollback; false if its end has begun. */
    boolean mark(RollbackCause why) {
        return mark(why, Mark.FINAL);
    }

    synchronized boolean mark(RollbackCause why, Mark how) {
        return markLocked(why, how);
    }

    /** Removes a mark that was set {@link Mark#UNTIL_SAVEPOINT}, unless a stronger one was set too. */
    synchronized void unmark() {
        if (mark == Mark.UNTIL_SAVEPOINT && stage == Stage.ACTIVE) {
            mark = Mark.NONE;
            cause = null;
            status = Status.STATUS_ACTIVE;
        }
    }

    /** Lets it accept work although the application has marked it. */
    void allowWorkWhenMarked() {
        worksWhenMarked = true;
    }

    /** Whether it is marked, by nobody but the application, and its end has not begun. */
    synchronized boolean isMarkedByApplication() {
        return stage == Stage.ACTIVE && (mark == Mark.UNTIL_SAVEPOINT || mark == Mark.BY_APPLICATION);
    }

    private boolean markLocked(RollbackCause why, Mark how) {
        if (stage != Stage.ACTIVE && stage != Stage.BEFORE_COMPLETION) {
            return false;
        }
        mark = how.compareTo(mark) > 0 ? how : mark;
        RollbackCause first = cause;
        if (first == null) {
            cause = why;
            status = Status.STATUS_MARKED_ROLLBACK;
        } else {
            cause = first.explainedBy(why);
        }
        return true;
    }

    /** Returns why it can only roll back; null if it may commit. */
    @Nullable
    RollbackCause cause() {
        return cause;
    }

    /** Returns how it ended; null before. */
    @Nullable
    Told told() {
        return told;
    }

    /**
     * Claims the end for a commit. After {@link Claim#MINE} come the synchronizations, then {@link #startEnding}.
     *
     * @throws IllegalStateException if it is called within this transaction's own end, or if another commit has begun
     */
    Claim claimCommit() {
        boolean over;
        synchronized (this) {
            if (stage == Stage.BEFORE_COMPLETION) {
                throw new IllegalStateException("tx " + gtrid + ": its commit has begun already, on thread "
                        + nameOf(endedBy) + ": only one thread may end it");
            }
            if (stage == Stage.ACTIVE) {
                stage = Stage.BEFORE_COMPLETION;
                endedBy = Thread.currentThread();
                return Claim.MINE;
            }
            over = isOver();
        }
        return awaitEnd(over);
    }

    /**
     * Begins the end after the synchronizations. If there is a {@link #cause} now, it must be a rollback.
     *
     * @return false if another thread is rolling it back: then {@link #awaitEnded} comes next
     */
    synchronized boolean startEnding() {
        if (!taken) {
            becomeEnding(cause == null ? Status.STATUS_PREPARING : Status.STATUS_ROLLING_BACK);
        }
        return !taken;
    }

    /** Waits until another thread has ended it. */
    Told awaitEnded() {
        host.awaitDone(done());
        Told ended = told();
        if (ended == null) {
            throw new IllegalStateException("internal error: tx " + gtrid + " has ended without a result");
        }
        return ended;
    }

    /**
     * Claims the end for a rollback. After {@link Claim#MINE} the end has begun.
     *
     * @throws IllegalStateException if it is called within this transaction's own end
     */
    Claim claimRollback(RollbackCause why) {
        boolean over;
        synchronized (this) {
            if (stage == Stage.ACTIVE) {
                markLocked(why, Mark.FINAL);
                becomeEnding(Status.STATUS_ROLLING_BACK);
                return Claim.MINE;
            }
            if (stage == Stage.BEFORE_COMPLETION && endedBy != Thread.currentThread()) {
                markLocked(why, Mark.FINAL);
                take();
                return Claim.MINE;
            }
            over = isOver();
        }
        return awaitEnd(over);
    }

    /**
     * Claims the end for the timeout. True only if the transaction is marked and its end has not begun. Never waits.
     */
    synchronized boolean claimMarked() {
        if (cause == null || stage == Stage.ENDING || stage == Stage.DONE) {
            return false;
        }
        if (stage == Stage.BEFORE_COMPLETION) {
            take();
        } else {
            becomeEnding(Status.STATUS_ROLLING_BACK);
        }
        return true;
    }

    /** Like {@link #claimMarked}, but only while the committing thread calls synchronizations. */
    synchronized boolean takeMarked() {
        boolean takes = cause != null && stage == Stage.BEFORE_COMPLETION;
        if (takes) {
            take();
        }
        return takes;
    }

    /**
     * Begins a rollback beside the committing thread. {@link #endedBy} stays that thread: it is in the middle of the
     * end, so it must not wait for it.
     */
    private void take() {
        taken = true;
        stage = Stage.ENDING;
        status = Status.STATUS_ROLLING_BACK;
    }

    /**
     * Whether it is rolled back while the committing thread calls synchronizations. That thread tells them the result
     * when it comes back.
     */
    boolean isTaken() {
        return taken;
    }

    private void becomeEnding(int firstStatus) {
        stage = Stage.ENDING;
        endedBy = Thread.currentThread();
        status = firstStatus;
    }

    /** Whether it is over. Throws if the calling thread itself is ending it. Called with the monitor held. */
    private boolean isOver() {
        if (stage != Stage.DONE && endedBy == Thread.currentThread()) {
            throw new IllegalStateException(
                    "tx " + gtrid + ": commit() or rollback() was called from within its own commit or rollback");
        }
        return stage == Stage.DONE;
    }

    /**
     * Waits for the thread that ends it, whose time is bounded. That thread itself, which may come here from a
     * synchronization, does not wait.
     */
    private Claim awaitEnd(boolean over) {
        if (Thread.currentThread() != endedBy) {
            host.awaitDone(whenAllTold());
        }
        return over ? Claim.WAS_OVER : Claim.ENDED_MEANWHILE;
    }

    /**
     * Runs the action once the end is known, on the thread that ended it and before anybody else is told; at once if it
     * is known.
     */
    void whenOver(Runnable action) {
        done().thenRun(action);
    }

    /** Sets how it ended. {@link #allTold} comes next. */
    void ended(Told verdict) {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            told = verdict;
            stage = Stage.DONE;
            awaited = done;
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    private synchronized CompletableFuture<Void> done() {
        if (done == null) {
            done = stage == Stage.DONE ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        }
        return done;
    }

    /** Waits until all who registered for the end have been told. */
    void awaitAllTold() {
        host.awaitDone(whenAllTold());
    }

    /** All who registered for the end have been told. */
    void allTold() {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            areAllTold = true;
            awaited = allTold;
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    private synchronized CompletableFuture<Void> whenAllTold() {
        if (allTold == null) {
            allTold = areAllTold ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        }
        return allTold;
    }

    /** Returns why it accepts no more work, as text; empty if it does. */
    String refusalOfWork() {
        if (status == Status.STATUS_ACTIVE) {
            return "";
        }
        synchronized (this) {
            if (status == Status.STATUS_ACTIVE
                    || isMarkedByApplication() && (worksWhenMarked || mark == Mark.UNTIL_SAVEPOINT)) {
                return "";
            }
            if (cause != null) {
                return "tx " + gtrid + " takes no more work: " + cause.describe();
            }
            return stage == Stage.DONE
                    ? "tx " + gtrid + " takes no more work: it was ended by thread " + nameOf(endedBy)
                            + "; finish all work before the transaction ends"
                    : "tx " + gtrid + " takes no more work: its commit has begun, on thread " + nameOf(endedBy)
                            + "; other threads must finish their work in it before the commit";
        }
    }

    private static String nameOf(@Nullable Thread thread) {
        return thread == null || thread.getName().isEmpty() ? "(unnamed)" : thread.getName();
    }

    /** Whether it is marked for rollback, rolls back or has rolled back. */
    boolean isRollingBack() {
        int now = status;
        return now == Status.STATUS_MARKED_ROLLBACK
                || now == Status.STATUS_ROLLING_BACK
                || now == Status.STATUS_ROLLEDBACK;
    }

    /** Whether its end has not begun, so that synchronizations may still be registered. */
    synchronized boolean beforeEnd() {
        return stage == Stage.ACTIVE || stage == Stage.BEFORE_COMPLETION;
    }
}
