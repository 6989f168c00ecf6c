package io.nemcon.client.transaction;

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
public final class Synchronizations {

    /** A generous limit, which stops synchronizations that register further ones endlessly. */
    static final int SYNCHRONIZATIONS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Synchronizations.class);

    private final List<Synchronization> ordinary = new ArrayList<>();
    private final List<Synchronization> interposed = new ArrayList<>();
    private int nextOrdinaryIndex;
    private int nextInterposedIndex;

    /** Whether any synchronization is registered. If none is, the transaction completes without taking the lock. */
    private volatile boolean anyRegistered;

    public synchronized void add(Synchronization synchronization, boolean asInterposed) {
        if (ordinary.size() + interposed.size() >= SYNCHRONIZATIONS_MAX) {
            throw new IllegalStateException("limit synchronizationsMax of " + SYNCHRONIZATIONS_MAX
                    + " reached: no more synchronizations can be registered with this transaction");
        }
        (asInterposed ? interposed : ordinary).add(synchronization);
        anyRegistered = true;
    }

    /**
     * Calls {@code beforeCompletion} on each synchronization, with the transaction associated with the calling thread.
     * If one throws, the transaction is marked for rollback and the others are not called.
     */
    public void runBeforeCompletion(GlobalTransaction transaction, Lifecycle lifecycle, ThreadTransactions threads) {
        if (!anyRegistered) {
            return;
        }
        GlobalTransaction previous = threads.current();
        try {
            while (lifecycle.rollbackCause() == null) { // A rollback-only transaction skips beforeCompletion.
                Synchronization next = nextForBeforeCompletion();
                if (next == null) {
                    return;
                }
                threads.associateTemporarily(transaction);
                try {
                    next.beforeCompletion();
                } catch (RuntimeException | Error thrown) {
                    lifecycle.markRollbackOnly(
                            new RollbackCause(Reason.APPLICATION, "beforeCompletion threw " + thrown, thrown));
                }
            }
        } finally {
            threads.restoreAssociation(transaction, previous);
        }
    }

    private synchronized @Nullable Synchronization nextForBeforeCompletion() {
        if (nextOrdinaryIndex < ordinary.size()) {
            return ordinary.get(nextOrdinaryIndex++);
        }
        return nextInterposedIndex < interposed.size() ? interposed.get(nextInterposedIndex++) : null;
    }

    /**
     * Calls {@code afterCompletion} on every synchronization, even if some throw, which cannot change the outcome (JTA
     * 2.0, Synchronization).
     */
    public void runAfterCompletion(int status, GlobalTransaction transaction) {
        if (!anyRegistered) {
            return;
        }
        for (Synchronization synchronization : inAfterCompletionOrder()) {
            try {
                synchronization.afterCompletion(status);
            } catch (RuntimeException | Error thrown) {
                LOG.error("{}: afterCompletion of {} threw an exception", transaction, synchronization, thrown);
            }
        }
    }

    private synchronized List<Synchronization> inAfterCompletionOrder() {
        List<Synchronization> all = new ArrayList<>(interposed);
        all.addAll(ordinary);
        return all;
    }
}
