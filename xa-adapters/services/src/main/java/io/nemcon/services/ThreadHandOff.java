package io.nemcon.services;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets other threads call services in one thread's transaction, while that thread waits for them. Only their calls are
 * part of the transaction: the databases that they use themselves are not. Thread-safe.
 *
 * <pre>{@code
 * try (ThreadHandOff handOff = called.handOff()) {
 *     return CompletableFuture.supplyAsync(handOff.wrap(() -> stock.take(42)), executor).join();
 * }
 * }</pre>
 */
public final class ThreadHandOff implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadHandOff.class);

    /** Static, because it holds for all {@link CalledServices} of one client. Set only while wrapped work runs. */
    private static final ThreadLocal<@Nullable ThreadHandOff> OF_THREAD = new ThreadLocal<>();

    private final Thread origin = Thread.currentThread();
    private final TransactionManager transactions;
    private final @Nullable Transaction transaction;
    private final @Nullable ThreadHandOff outer;
    private final Object lock = new Object();

    /** Number of wrapped tasks that are running. Guarded by the lock, like the fields below. */
    private int running;

    private boolean succeeded;
    private boolean called;
    private boolean closed;

    /**
     * @param transaction null if the thread has none
     * @param outer the hand-off by which the thread has the transaction; null if it is the thread's own
     */
    ThreadHandOff(TransactionManager transactions, @Nullable Transaction transaction, @Nullable ThreadHandOff outer) {
        this.transactions = transactions;
        this.transaction = transaction;
        this.outer = outer;
    }

    /** Returns the hand-off that the calling thread works for, if it is one of this transaction manager's. */
    static @Nullable ThreadHandOff ofThread(TransactionManager transactions) {
        ThreadHandOff handOff = OF_THREAD.get();
        return handOff != null && handOff.transactions == transactions ? handOff : null;
    }

    @Nullable
    Transaction transaction() {
        return transaction;
    }

    /** Returns the same work, whose calls of services carry the transaction on whichever thread it runs. */
    public <T> Supplier<T> wrap(Supplier<T> work) {
        return transaction == null ? work : () -> Thread.currentThread() == origin ? work.get() : runElsewhere(work);
    }

    private <T> T runElsewhere(Supplier<T> work) {
        ThreadHandOff before = OF_THREAD.get();
        boolean returned = false;
        count(1, false);
        OF_THREAD.set(this);
        try {
            T result = work.get();
            returned = true;
            return result;
        } finally {
            OF_THREAD.set(before);
            count(-1, returned);
        }
    }

    private void count(int tasks, boolean returned) {
        synchronized (lock) {
            running += tasks;
            succeeded |= returned;
        }
    }

    /**
     * Notes that wrapped work calls a service.
     *
     * @throws IllegalStateException if nobody waits for that work any more
     */
    void calls(String service) {
        synchronized (lock) {
            if (closed) {
                throw new IllegalStateException(service + " is not called: the thread of " + transaction
                        + " no longer waits for the work that makes this call");
            }
            called = true;
        }
        if (outer != null) {
            outer.calls(service);
        }
    }

    /**
     * Like {@link #close}, for a thread that goes on without the result of the work, as after a time limit. The
     * transaction is also marked for rollback if the work has called a service and succeeded too late.
     */
    public void abandon() {
        end(true);
    }

    /**
     * Refuses further calls. If work has called a service and is still running, the transaction is marked for rollback,
     * because nobody knows what the service has done. Idempotent.
     */
    @Override
    public void close() {
        end(false);
    }

    private void end(boolean abandoned) {
        boolean unaccounted;
        synchronized (lock) {
            unaccounted = !closed && called && (running > 0 || (abandoned && succeeded));
            closed = true;
        }
        if (!unaccounted || transaction == null) {
            return;
        }
        try {
            transaction.setRollbackOnly();
            LOG.warn(
                    "{} can only roll back: another thread has called a service in it, and its result was not awaited",
                    transaction);
        } catch (SystemException | IllegalStateException itsEndHasBegun) {
            LOG.warn("{} has ended while another thread called a service in it", transaction, itsEndHasBegun);
        }
    }
}
