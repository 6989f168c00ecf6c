package io.nemcon.client.jta;

import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Synchronization;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The synchronizations of one transaction, in the order that JTA 2.0 asks for: before completion interposed ones come
 * after the others, and after completion before them. Within a kind it is the order of registration. Thread-safe.
 */
final class Synchronizations {

    /** More than anybody needs: the limit stops a synchronization that registers another one for ever. */
    static final int SYNCHRONIZATIONS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Synchronizations.class);

    private final List<Synchronization> ordinary = new ArrayList<>();
    private final List<Synchronization> interposed = new ArrayList<>();
    private int ordinaryDone;
    private int interposedDone;

    /** Whether one was added. Lets a transaction without any end without the lock. */
    private volatile boolean any;

    synchronized void add(Synchronization synchronization, boolean asInterposed) {
        if (ordinary.size() + interposed.size() >= SYNCHRONIZATIONS_MAX) {
            throw new IllegalStateException("limit synchronizationsMax of " + SYNCHRONIZATIONS_MAX
                    + " reached: no more synchronizations can be registered with this transaction");
        }
        (asInterposed ? interposed : ordinary).add(synchronization);
        any = true;
    }

    /**
     * Calls {@code beforeCompletion} of one after another, on the calling thread and with the transaction as that
     * thread's own. If one throws, the transaction is marked for rollback and the others are not called.
     */
    void before(NemconTransaction transaction, Lifecycle lifecycle, ThreadTransactions threads) {
        if (!any) {
            return;
        }
        NemconTransaction callers = threads.current();
        try {
            while (lifecycle.cause() == null) { // a marked transaction is only rolled back
                Synchronization next = nextBefore();
                if (next == null) {
                    return;
                }
                threads.lend(transaction);
                try {
                    next.beforeCompletion();
                } catch (RuntimeException | Error thrown) {
                    lifecycle.mark(new RollbackCause(Reason.APPLICATION, "beforeCompletion threw " + thrown, thrown));
                }
            }
        } finally {
            threads.giveBack(transaction, callers);
        }
    }

    private synchronized @Nullable Synchronization nextBefore() {
        if (ordinaryDone < ordinary.size()) {
            return ordinary.get(ordinaryDone++);
        }
        return interposedDone < interposed.size() ? interposed.get(interposedDone++) : null;
    }

    /** Calls {@code afterCompletion} of all, even if some throw: the outcome stands (JTA 2.0, Synchronization). */
    void after(int status, NemconTransaction transaction) {
        if (!any) {
            return;
        }
        for (Synchronization synchronization : inOrderAfter()) {
            try {
                synchronization.afterCompletion(status);
            } catch (RuntimeException | Error thrown) {
                LOG.error("{}: afterCompletion of {} threw an exception", transaction, synchronization, thrown);
            }
        }
    }

    private synchronized List<Synchronization> inOrderAfter() {
        List<Synchronization> all = new ArrayList<>(interposed);
        all.addAll(ordinary);
        return all;
    }
}
