package io.nemcon.client.transaction;

import io.nemcon.client.lock.OpenTransaction;
import io.nemcon.client.lock.ThreadHolds;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transaction of each thread, and the timeout that the thread asked for. Thread-safe. */
public final class ThreadTransactions {

    /** The place of a thread's transaction while that thread works in a transaction of another manager. */
    public interface Association {

        @Nullable
        GlobalTransaction transaction();

        void setTransaction(@Nullable GlobalTransaction transaction);

        /** Returns why nothing may be done without a transaction; null if it may. */
        @Nullable
        String refusal();
    }

    /**
     * Each thread's transaction. Not static, because a thread may have one transaction for each client. Null between
     * transactions, so that a container's thread does not retain the application's class loader.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable GlobalTransaction> transactions = new ThreadLocal<>();

    /** Each thread's transaction timeout; null or 0 for the default. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Integer> timeoutsSeconds = new ThreadLocal<>();

    /** Why the thread may not work outside of a joined transaction; null if it may. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable String> workRefusalReasons = new ThreadLocal<>();

    private final ThreadGuards guards = new ThreadGuards();

    /** The distributed locks that threads hold. */
    private final ThreadHolds locks;

    private volatile Supplier<@Nullable Association> outer = () -> null;

    /** Makes locks that a thread unlocks during a transaction stay held until that transaction completes. */
    public ThreadTransactions(ThreadHolds locks) {
        this.locks = locks;
        locks.withTransactions(this::currentOpenTransaction);
    }

    /** @param associations returns null for a thread that has no transaction of the other manager */
    public void followOuterTransactions(Supplier<@Nullable Association> associations) {
        outer = associations;
    }

    public ThreadGuards guards() {
        return guards;
    }

    private @Nullable OpenTransaction currentOpenTransaction() {
        GlobalTransaction transaction = current();
        return transaction == null || transaction.isCompleted() ? null : transaction.coordination();
    }

    /**
     * Returns the calling thread's transaction, or null. A completed transaction whose result the application has
     * received is dissociated first.
     */
    public @Nullable GlobalTransaction current() {
        Association association = outer.get();
        GlobalTransaction transaction = get(association);
        if (transaction != null && transaction.isResultDelivered()) {
            transaction.metrics().left();
            set(association, null);
            return null;
        }
        return transaction;
    }

    private @Nullable GlobalTransaction get(@Nullable Association association) {
        return association == null ? transactions.get() : association.transaction();
    }

    private void set(@Nullable Association association, @Nullable GlobalTransaction transaction) {
        if (association == null) {
            transactions.set(transaction);
        } else {
            association.setTransaction(transaction);
        }
    }

    /**
     * Dissociates the calling thread's transaction if it has completed and the application has its result. A newer
     * transaction of the thread stays.
     */
    public void dissociateIfCompleted() {
        current();
    }

    /** Sets the calling thread's transaction; null for none. */
    public void setCurrent(@Nullable GlobalTransaction transaction) {
        Association association = outer.get();
        GlobalTransaction previous = get(association);
        set(association, transaction);
        if (previous != transaction) {
            notifyMetricsOfSwitch(previous, transaction);
        }
        if (previous != null && previous != transaction && !previous.isCompleted()) {
            locks.left(previous.coordination());
        }
    }

    /**
     * Associates the transaction with the calling thread while a synchronization runs. That is needed if the thread has
     * another transaction or none, or if a synchronization has suspended it (JTA 2.0, 3.3.2).
     */
    void associateTemporarily(GlobalTransaction transaction) {
        if (current() != transaction) {
            setCurrent(transaction);
            transaction.associateThread();
        }
    }

    /** Restores the transaction, or null, that the calling thread had before {@link #associateTemporarily}. */
    void restoreAssociation(GlobalTransaction temporary, @Nullable GlobalTransaction before) {
        if (before != temporary) {
            if (current() == temporary) {
                temporary.dissociateThread();
            }
            setCurrent(before);
        }
    }

    private static void notifyMetricsOfSwitch(
            @Nullable GlobalTransaction previous, @Nullable GlobalTransaction entered) {
        if (previous != null) {
            previous.metrics().left();
        }
        if (entered != null) {
            entered.metrics().entered();
        }
    }

    public void setWorkRefusalReason(@Nullable String reason) {
        workRefusalReasons.set(reason);
    }

    public @Nullable String workRefusalReason() {
        Association association = outer.get();
        return association == null ? workRefusalReasons.get() : association.refusal();
    }

    public int timeoutSeconds() {
        Integer seconds = timeoutsSeconds.get();
        return seconds == null ? 0 : seconds;
    }

    public void setTimeoutSeconds(int seconds) {
        timeoutsSeconds.set(seconds);
    }
}
