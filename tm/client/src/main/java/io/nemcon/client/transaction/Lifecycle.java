package io.nemcon.client.transaction;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.node.host.Host;
import jakarta.transaction.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The state of one transaction. It determines which thread commits or rolls back, when application threads and the
 * timeout compete. Thread-safe.
 *
 * <pre>
 * ACTIVE             -commit->                   BEFORE_COMPLETION
 *                    -rollback, timeout->        COMPLETING
 * BEFORE_COMPLETION  -synchronizations called->  COMPLETING
 *                    -rollback, timeout->        COMPLETING, taken over from the committing thread
 * COMPLETING         -result known->             DONE
 * </pre>
 *
 * <p>A thread that waits for the completion also waits for the {@code afterCompletion} callbacks.
 *
 * <p>Before COMPLETING the transaction can be marked rollback-only. The first reason is kept, and a later exception is
 * added if that reason has none. Only a rollback to a savepoint removes a mark; see {@link RollbackMark}.
 */
public final class Lifecycle {

    private enum Stage {
        ACTIVE,
        BEFORE_COMPLETION,
        COMPLETING,
        DONE
    }

    /** The kinds of rollback-only mark, from weakest to strongest. The strongest one that was set applies. */
    public enum RollbackMark {
        NONE,
        /** A nested part of the transaction has failed. A rollback to the preceding savepoint removes the mark. */
        UNTIL_SAVEPOINT_ROLLBACK,
        /** The application asked for the rollback. All branches are intact, so further work is harmless. */
        BY_APPLICATION,
        /**
         * The transaction timed out or failed. Further statements are refused, because they might run outside the
         * transaction.
         */
        BY_TIMEOUT_OR_FAILURE
    }

    /** The result of a thread's attempt to become the one that commits or rolls back the transaction. */
    public enum CompletionClaim {
        /** The calling thread must commit or roll back the transaction. */
        GRANTED,
        /** Another thread was completing the transaction, and has now finished. */
        COMPLETED_CONCURRENTLY,
        /** The transaction had completed before the attempt. */
        ALREADY_COMPLETED
    }

    private final Host host;
    private final Gtrid gtrid;

    /**
     * Completes when the transaction's result is known. Created when first needed. Guarded by this, like the next two
     * fields.
     */
    private @Nullable CompletableFuture<Void> resultFuture;

    /** Completes when all {@code afterCompletion} callbacks have run. Created when first needed. */
    private @Nullable CompletableFuture<Void> afterCompletionFuture;

    private boolean afterCompletionDone;

    private Stage stage = Stage.ACTIVE;

    /** The thread that commits or rolls back the transaction, and calls its synchronizations. */
    private volatile @Nullable Thread completingThread;

    /**
     * Whether another thread took over to roll back while the committing thread was still in {@code beforeCompletion}.
     */
    private volatile boolean takenOverForRollback;

    private RollbackMark rollbackMark = RollbackMark.NONE;
    private volatile boolean allowsWorkWhenRollbackOnly;
    private volatile @Nullable RollbackCause rollbackCause;
    private volatile @Nullable Told result;
    private volatile boolean resultDelivered;
    private volatile int status = Status.STATUS_ACTIVE;

    Lifecycle(Host host, Gtrid gtrid) {
        this.host = host;
        this.gtrid = gtrid;
    }

    /** Returns the JTA status. */
    public int status() {
        return status;
    }

    public void setStatus(int next) {
        status = next;
    }

    /** Marks the transaction rollback-only. Returns false if its commit or rollback has begun. */
    public boolean markRollbackOnly(RollbackCause cause) {
        return markRollbackOnly(cause, RollbackMark.BY_TIMEOUT_OR_FAILURE);
    }

    /**
     * Marks the transaction rollback-only. Does nothing if it is already being rolled back.
     *
     * @throws IllegalStateException if its commit has begun, or the application has its result
     */
    public void markRollbackOnlyOrThrow(RollbackCause cause, RollbackMark mark) {
        if (!markRollbackOnly(cause, mark) && (resultDelivered || !isRollingBack())) {
            throw new IllegalStateException(
                    "tx " + gtrid + " can't be marked for rollback: its commit or rollback has begun");
        }
    }

    /** Removes a mark of the kind {@link RollbackMark#UNTIL_SAVEPOINT_ROLLBACK}, unless a stronger one was set too. */
    synchronized void clearMarkAfterSavepointRollback() {
        if (rollbackMark == RollbackMark.UNTIL_SAVEPOINT_ROLLBACK && stage == Stage.ACTIVE) {
            rollbackMark = RollbackMark.NONE;
            rollbackCause = null;
            status = Status.STATUS_ACTIVE;
        }
    }

    /** Lets the transaction accept work even after the application has marked it rollback-only. */
    public void allowWorkWhenRollbackOnly() {
        allowsWorkWhenRollbackOnly = true;
    }

    /**
     * Whether only the application has marked the transaction rollback-only, and its commit or rollback has not begun.
     */
    public synchronized boolean isRollbackOnlyByApplication() {
        return stage == Stage.ACTIVE
                && (rollbackMark == RollbackMark.UNTIL_SAVEPOINT_ROLLBACK
                        || rollbackMark == RollbackMark.BY_APPLICATION);
    }

    public synchronized boolean markRollbackOnly(RollbackCause cause, RollbackMark mark) {
        if (!isOpen()) {
            return false;
        }
        rollbackMark = mark.compareTo(rollbackMark) > 0 ? mark : rollbackMark;
        RollbackCause first = rollbackCause;
        if (first == null) {
            rollbackCause = cause;
            status = Status.STATUS_MARKED_ROLLBACK;
        } else {
            rollbackCause = first.withExceptionFrom(cause);
        }
        return true;
    }

    /** Returns why the transaction can only roll back; null if it may commit. */
    public @Nullable RollbackCause rollbackCause() {
        return rollbackCause;
    }

    /** Returns the result of the commit or rollback; null until the transaction has completed. */
    @Nullable
    Told result() {
        return result;
    }

    public Told requireResult() {
        Told known = result;
        if (known == null) {
            throw new IllegalStateException("tx " + gtrid + " has not ended yet");
        }
        return known;
    }

    /** Notes that the application has received the result. After that no thread is associated with the transaction. */
    public void markResultDelivered() {
        resultDelivered = true;
    }

    public boolean isResultDelivered() {
        return resultDelivered;
    }

    /**
     * Tries to make the calling thread the one that commits. After {@link CompletionClaim#GRANTED} it must call the
     * synchronizations, and then {@link #startCompletion}.
     *
     * @throws IllegalStateException if called from within this transaction's own completion, or if another commit has
     *     begun
     */
    public CompletionClaim claimCommit() {
        boolean completed;
        synchronized (this) {
            if (stage == Stage.BEFORE_COMPLETION) {
                throw new IllegalStateException("tx " + gtrid + ": its commit has begun already, on thread "
                        + nameOf(completingThread) + ": only one thread may end it");
            }
            if (stage == Stage.ACTIVE) {
                stage = Stage.BEFORE_COMPLETION;
                completingThread = Thread.currentThread();
                return CompletionClaim.GRANTED;
            }
            completed = isCompleted();
        }
        return awaitCompletingThread(completed);
    }

    /**
     * Starts the completion after the {@code beforeCompletion} callbacks. If there is a {@link #rollbackCause} by now,
     * the caller must roll back.
     *
     * @return false if another thread is rolling the transaction back; then call {@link #awaitResult}
     */
    public synchronized boolean startCompletion() {
        if (!takenOverForRollback) {
            becomeCompleting(rollbackCause == null ? Status.STATUS_PREPARING : Status.STATUS_ROLLING_BACK);
        }
        return !takenOverForRollback;
    }

    /** Waits until another thread has completed the transaction, and returns the result. */
    public Told awaitResult() {
        host.awaitDone(resultFuture());
        return requireResult();
    }

    /**
     * Tries to make the calling thread the one that rolls back. After {@link CompletionClaim#GRANTED} the rollback has
     * begun.
     *
     * @throws IllegalStateException if called from within this transaction's own completion
     */
    public CompletionClaim claimRollback(RollbackCause cause) {
        boolean completed;
        synchronized (this) {
            if (stage == Stage.ACTIVE) {
                markRollbackOnly(cause, RollbackMark.BY_TIMEOUT_OR_FAILURE);
                becomeCompleting(Status.STATUS_ROLLING_BACK);
                return CompletionClaim.GRANTED;
            }
            if (stage == Stage.BEFORE_COMPLETION && completingThread != Thread.currentThread()) {
                markRollbackOnly(cause, RollbackMark.BY_TIMEOUT_OR_FAILURE);
                takeOverForRollback();
                return CompletionClaim.GRANTED;
            }
            completed = isCompleted();
        }
        return awaitCompletingThread(completed);
    }

    /**
     * Tries to make the calling background thread the one that rolls back. Succeeds only if the transaction is marked
     * rollback-only and its completion has not begun. Never waits.
     */
    public synchronized boolean claimRollbackIfMarked() {
        if (rollbackCause == null || stage == Stage.COMPLETING || stage == Stage.DONE) {
            return false;
        }
        if (stage == Stage.BEFORE_COMPLETION) {
            takeOverForRollback();
        } else {
            becomeCompleting(Status.STATUS_ROLLING_BACK);
        }
        return true;
    }

    /**
     * Like {@link #claimRollbackIfMarked}, but succeeds only while the committing thread is in {@code
     * beforeCompletion}.
     */
    public synchronized boolean takeOverIfRollbackOnly() {
        boolean takesOver = rollbackCause != null && stage == Stage.BEFORE_COMPLETION;
        if (takesOver) {
            takeOverForRollback();
        }
        return takesOver;
    }

    /**
     * Starts a rollback while the committing thread is in {@code beforeCompletion}. That thread remains the {@link
     * #completingThread}, so that it never waits for its own completion.
     */
    private void takeOverForRollback() {
        takenOverForRollback = true;
        stage = Stage.COMPLETING;
        status = Status.STATUS_ROLLING_BACK;
    }

    /**
     * Whether another thread took over to roll back during {@code beforeCompletion}. The committing thread still calls
     * {@code afterCompletion} when it returns.
     */
    public boolean isTakenOverForRollback() {
        return takenOverForRollback;
    }

    private void becomeCompleting(int firstStatus) {
        stage = Stage.COMPLETING;
        completingThread = Thread.currentThread();
        status = firstStatus;
    }

    /**
     * Whether the transaction has completed. Throws if the calling thread is itself completing it. Called with the
     * monitor held.
     */
    private boolean isCompleted() {
        if (stage != Stage.DONE && completingThread == Thread.currentThread()) {
            throw new IllegalStateException(
                    "tx " + gtrid + ": commit() or rollback() was called from within its own commit or rollback");
        }
        return stage == Stage.DONE;
    }

    /**
     * Waits for the completing thread, which takes a bounded time. That thread itself, which may get here from a
     * synchronization, does not wait.
     */
    private CompletionClaim awaitCompletingThread(boolean completed) {
        if (Thread.currentThread() != completingThread) {
            host.awaitDone(afterCompletionFuture());
        }
        return completed ? CompletionClaim.ALREADY_COMPLETED : CompletionClaim.COMPLETED_CONCURRENTLY;
    }

    /**
     * Runs the action on the completing thread when the result is known, before {@code afterCompletion}. If the result
     * is already known, runs it at once.
     */
    void whenCompleted(Runnable action) {
        resultFuture().thenRun(action);
    }

    /** Sets the transaction's result. {@link #markAfterCompletionDone} must follow. */
    public void setResult(Told finalResult) {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            result = finalResult;
            stage = Stage.DONE;
            awaited = resultFuture;
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    private synchronized CompletableFuture<Void> resultFuture() {
        if (resultFuture == null) {
            resultFuture = stage == Stage.DONE ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        }
        return resultFuture;
    }

    /** Waits until all {@code afterCompletion} callbacks have run. */
    public void awaitAfterCompletion() {
        host.awaitDone(afterCompletionFuture());
    }

    /** Notes that all {@code afterCompletion} callbacks have run, and wakes the waiting threads. */
    public void markAfterCompletionDone() {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            afterCompletionDone = true;
            awaited = afterCompletionFuture;
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    private synchronized CompletableFuture<Void> afterCompletionFuture() {
        if (afterCompletionFuture == null) {
            afterCompletionFuture =
                    afterCompletionDone ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
        }
        return afterCompletionFuture;
    }

    /** Returns why the transaction accepts no more work; empty if it does accept work. */
    Optional<String> workRefusalReason() {
        if (status == Status.STATUS_ACTIVE) {
            return Optional.empty();
        }
        synchronized (this) {
            if (status == Status.STATUS_ACTIVE
                    || isRollbackOnlyByApplication()
                            && (allowsWorkWhenRollbackOnly || rollbackMark == RollbackMark.UNTIL_SAVEPOINT_ROLLBACK)) {
                return Optional.empty();
            }
            if (rollbackCause != null) {
                return Optional.of("tx " + gtrid + " takes no more work: " + rollbackCause.describe());
            }
            return Optional.of(
                    stage == Stage.DONE
                            ? "tx " + gtrid + " takes no more work: it was ended by thread " + nameOf(completingThread)
                                    + "; finish all work before the transaction ends"
                            : "tx " + gtrid + " takes no more work: its commit has begun, on thread "
                                    + nameOf(completingThread)
                                    + "; other threads must finish their work in it before the commit");
        }
    }

    private static String nameOf(@Nullable Thread thread) {
        return thread == null || thread.getName().isEmpty() ? "(unnamed)" : thread.getName();
    }

    /** Whether the transaction is marked rollback-only, is rolling back, or has rolled back. */
    public boolean isRollingBack() {
        int now = status;
        return now == Status.STATUS_MARKED_ROLLBACK
                || now == Status.STATUS_ROLLING_BACK
                || now == Status.STATUS_ROLLEDBACK;
    }

    /**
     * Whether the commit or rollback of the branches has not begun, so that synchronizations may still be registered.
     */
    public synchronized boolean isOpen() {
        return stage == Stage.ACTIVE || stage == Stage.BEFORE_COMPLETION;
    }

    /** Throws {@link IllegalStateException} with this refusal unless the transaction {@link #isOpen}. */
    public void requireOpen(String refusal) {
        if (!isOpen()) {
            RollbackCause cause = rollbackCause;
            throw new IllegalStateException("tx " + gtrid + ": " + refusal + ": "
                    + (cause == null ? "its commit or rollback has begun, or it has ended" : cause.describe()));
        }
    }
}
