package io.nemcon.spring.joined;

import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends a {@link JoinedSynchronization} to each call that this process serves in one transaction, and completes them
 * with that transaction. There is more than one only if calls overlap. Thread-safe.
 */
final class ServedCalls implements Synchronization {

    /**
     * A reply is sent before its thread leaves the transaction, so the next call or the commit may overtake that
     * thread. A call waits only briefly, because the running one may be waiting for it.
     */
    private static final long CALL_WAITS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long COMMIT_WAITS_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * A rollback may overtake that thread too. It waits less than a commit, because it often follows the timeout of a
     * call that is still running. Such a call runs its callbacks itself when it ends.
     */
    private static final long ROLLBACK_WAITS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransactionManager transactions;
    private final Transaction transaction;
    private final CallResources resources;

    /** Those that no thread has. Guarded by this, like the fields below. */
    private final List<JoinedSynchronization> idle = new ArrayList<>(1);

    private int lent;

    /** The status with which the transaction has ended; null before. */
    private @Nullable Integer outcome;

    ServedCalls(TransactionManager transactions, Transaction transaction, CallResources resources) {
        this.resources = resources;
        this.transactions = transactions;
        this.transaction = transaction;
    }

    /** Opens synchronization on the calling thread. Returns what to run before that thread leaves the transaction. */
    Runnable enter() {
        JoinedSynchronization borrowed = borrow();
        Runnable leave = borrowed.enter();
        return () -> {
            try {
                leave.run();
            } finally {
                Integer ended = giveBack(borrowed);
                if (ended != null) {
                    borrowed.afterCompletion(ended);
                    closeResourcesIfUnused();
                }
            }
        };
    }

    private synchronized JoinedSynchronization borrow() {
        awaitReturn(CALL_WAITS_NANOS, () -> lent == 0 || !idle.isEmpty());
        lent++;
        return idle.isEmpty() ? new JoinedSynchronization(transactions, transaction, resources) : idle.remove(0);
    }

    /** Returns the outcome if the transaction has ended meanwhile. */
    private synchronized @Nullable Integer giveBack(JoinedSynchronization borrowed) {
        lent--;
        if (outcome == null) {
            idle.add(borrowed);
        }
        notifyAll();
        return outcome;
    }

    private synchronized void awaitReturn(long nanos, BooleanSupplier enough) {
        long deadline = System.nanoTime() + nanos;
        try {
            for (long left = nanos; left > 0 && !enough.getAsBoolean(); left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void beforeCompletion() {
        List<JoinedSynchronization> all;
        synchronized (this) {
            awaitReturn(COMMIT_WAITS_NANOS, () -> lent == 0);
            if (lent > 0) {
                throw new IllegalStateException(
                        "a call is still being served in " + transaction + ": wait for its answer before the commit");
            }
            all = List.copyOf(idle);
            idle.clear();
        }
        try {
            all.forEach(JoinedSynchronization::beforeCommit);
        } finally {
            synchronized (this) {
                idle.addAll(0, all);
            }
        }
    }

    @Override
    public void afterCompletion(int status) {
        List<JoinedSynchronization> all;
        synchronized (this) {
            awaitReturn(ROLLBACK_WAITS_NANOS, () -> lent == 0);
            outcome = status;
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(synchronization -> synchronization.afterCompletion(status));
        closeResourcesIfUnused();
    }

    private synchronized void closeResourcesIfUnused() {
        if (lent == 0) {
            resources.close();
        }
    }
}
