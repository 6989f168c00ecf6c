package io.nemcon.client.jta;

import io.nemcon.client.lock.OpenTransaction;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.LockWant;
import org.jspecify.annotations.Nullable;

/** The transaction of each thread, and the timeout that the thread asked for. Thread-safe. */
final class ThreadTransactions {

    /**
     * Not static: each client has its own transactions, and a thread may have one of each. Null between transactions,
     * so that a thread of a container does not keep the application's class loader.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable NemconTransaction> transactions = new ThreadLocal<>();

    /** Null or 0 for the default. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Integer> timeoutsSeconds = new ThreadLocal<>();

    /** Why the thread may not work outside of a joined transaction; null if it may. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable String> refusals = new ThreadLocal<>();

    /** Null until {@link #keepLocksOf} is called. */
    private volatile @Nullable ThreadHolds locks;

    /** Keeps locks that threads give back in a transaction until that has ended. */
    void keepLocksOf(ThreadHolds holds) {
        locks = holds;
        holds.withTransactions(this::forLocks);
    }

    private @Nullable OpenTransaction forLocks() {
        NemconTransaction transaction = current();
        return transaction == null || transaction.isOver() ? null : new Open(transaction);
    }

    /**
     * Returns the calling thread's transaction, or null. One that is over, and whose application was told, is taken off
     * the thread.
     */
    @Nullable
    NemconTransaction current() {
        NemconTransaction transaction = transactions.get();
        if (transaction != null && transaction.isBehind()) {
            transaction.metrics().left();
            transactions.set(null);
            return null;
        }
        return transaction;
    }

    /**
     * Takes the transaction off the calling thread if it is over and the application was told. If the thread has got
     * another one meanwhile, that stays.
     */
    void dropIfBehind() {
        current();
    }

    /** Sets the calling thread's transaction; null for none. */
    void set(@Nullable NemconTransaction transaction) {
        NemconTransaction left = transactions.get();
        transactions.set(transaction);
        if (left != transaction) {
            tell(left, transaction);
        }
        ThreadHolds holds = locks;
        if (holds != null && left != null && left != transaction && !left.isOver()) {
            holds.left(new Open(left));
        }
    }

    /**
     * Makes the transaction the calling thread's own, for a synchronization. That is needed if the thread has another
     * one or none, or if a synchronization has suspended it (JTA 2.0, 3.3.2).
     */
    void lend(NemconTransaction transaction) {
        if (current() != transaction) {
            set(transaction);
            transaction.associate();
        }
    }

    /** Gives the calling thread back what it had before {@link #lend}; null for none. */
    void giveBack(NemconTransaction lent, @Nullable NemconTransaction before) {
        if (before != lent) {
            if (current() == lent) {
                lent.dissociate();
            }
            set(before);
        }
    }

    private static void tell(@Nullable NemconTransaction left, @Nullable NemconTransaction entered) {
        if (left != null) {
            left.metrics().left();
        }
        if (entered != null) {
            entered.metrics().entered();
        }
    }

    void refuseWork(@Nullable String why) {
        refusals.set(why);
    }

    @Nullable
    String refusalOfWork() {
        return refusals.get();
    }

    int timeoutSeconds() {
        Integer seconds = timeoutsSeconds.get();
        return seconds == null ? 0 : seconds;
    }

    void timeoutSeconds(int seconds) {
        timeoutsSeconds.set(seconds);
    }

    /** An open transaction, as locks see it. */
    private record Open(NemconTransaction transaction) implements OpenTransaction {

        @Override
        public Gtrid gtrid() {
            return transaction.gtrid();
        }

        @Override
        public void onLockRequest(LockClaim claim) {
            transaction.waits().onLockRequest(claim);
        }

        @Override
        public void checkMayDependOnThreadLock() {
            transaction.checkMayDependOnThreadLock();
        }

        @Override
        public void checkReadsAreFresh(LockWant want) {
            transaction.checkReadsAreFresh(want);
        }

        @Override
        public void whenOver(Runnable action) {
            transaction.whenOver(action);
        }
    }
}
