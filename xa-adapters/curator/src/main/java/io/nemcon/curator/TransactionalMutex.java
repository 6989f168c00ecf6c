package io.nemcon.curator;

import io.nemcon.client.Nemcon;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link InterProcessMutex} that guards the commit of the calling thread's transaction. No other process gets the
 * lock until the transaction has ended in every database, even if this process is paused or dies, and a transaction
 * that has lost the lock cannot commit. So the next holder reads everything that this one wrote. Other holders of the
 * same lock can go on using {@code InterProcessMutex}. Thread-safe.
 *
 * <p>The lock guards the transaction in which it is acquired, and each one that the thread begins before it releases the
 * lock. Curator has to be connected to the ZooKeeper port of the group that the transaction uses.
 *
 * <pre>{@code
 * InterProcessMutex lock = new TransactionalMutex(curator, "/locks/account-42", nemcon);
 * tx.begin();
 * lock.acquire(); // before the transaction's first statement
 * try {
 *     withdraw(42);
 * } finally {
 *     lock.release(); // takes effect when the transaction has ended
 * }
 * tx.commit();
 * }</pre>
 */
public final class TransactionalMutex extends InterProcessMutex {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionalMutex.class);

    private final CuratorFramework client;
    private final Nemcon nemcon;
    private final TransactionSynchronizationRegistry transactions;

    /** Not static: each mutex has its own holders. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Hold> holds = new ThreadLocal<>();

    /** @param path the same as for {@code InterProcessMutex} */
    public TransactionalMutex(CuratorFramework client, String path, Nemcon nemcon) {
        super(client, path);
        this.client = client;
        this.nemcon = nemcon;
        this.transactions = nemcon.synchronizationRegistry();
    }

    /**
     * Acquires the lock. If the thread has a transaction, {@linkplain #guardTransaction guards} it; if that fails, the
     * lock is released again.
     */
    @Override
    public void acquire() throws Exception {
        forgetEndedHold();
        if (holds.get() == null) {
            super.acquire();
        }
        acquired();
    }

    /** Like {@link #acquire()}, but returns false if the lock is not free in time. */
    @Override
    public boolean acquire(long time, TimeUnit unit) throws Exception {
        forgetEndedHold();
        if (holds.get() == null && !super.acquire(time, unit)) {
            return false;
        }
        acquired();
        return true;
    }

    private void acquired() throws Exception {
        Hold hold = holds.get();
        if (hold == null || !hold.enter()) {
            if (hold != null) { // its transaction has timed out since it was looked at
                throw new IllegalStateException("the thread's transaction has ended, and its lock with it");
            }
            hold = new Hold(getLockPath());
            holds.set(hold);
        }
        hold.guardLaterTransactions();
        if (transactions.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            return;
        }
        boolean guarded = false;
        try {
            guardTransaction();
            guarded = true;
        } finally {
            if (!guarded) {
                release();
            }
        }
    }

    /**
     * Makes the lock guard the thread's transaction. That is needed only for a transaction that the thread resumes or
     * joins after it has acquired the lock, before that transaction's first statement. If it fails, the transaction is
     * marked for rollback.
     *
     * @throws io.nemcon.client.lock.LockLostException if the lock was lost before
     * @throws IllegalMonitorStateException if the thread does not hold the lock
     * @throws IllegalStateException if the thread has no transaction, or Curator is connected to another server
     */
    public void guardTransaction() throws Exception {
        if (transactions.getResource(this) instanceof Exception earlier) {
            throw earlier;
        }
        boolean guarded = false;
        try {
            pin();
            guarded = true;
        } finally {
            if (!guarded && transactions.getTransactionStatus() == Status.STATUS_ACTIVE) {
                transactions.setRollbackOnly();
            }
        }
    }

    private void pin() throws Exception {
        if (transactions.getResource(this) == null) {
            Hold hold = ownHold();
            NodePin.take(client, hold.node, nemcon.userTransaction());
            hold.joinTransaction();
            transactions.putResource(this, hold);
        }
    }

    /** Keeps a failure for {@link #guardTransaction}, whose caller expects it there. */
    private void pinAtBegin() throws Exception {
        try {
            pin();
        } catch (Exception failed) { // declared by Curator
            transactions.putResource(this, failed);
            throw failed;
        }
    }

    /** Undoes one {@code acquire}. While a transaction that the lock guards is open, the thread keeps the lock. */
    @Override
    public void release() throws Exception {
        ownHold().leave();
        forgetEndedHold();
    }

    @Override
    public boolean isOwnedByCurrentThread() {
        Hold hold = holds.get();
        return hold != null && !hold.hasEnded();
    }

    private Hold ownHold() {
        Hold hold = holds.get();
        if (hold == null || !hold.isAcquired()) {
            throw new IllegalMonitorStateException("this thread does not hold the lock");
        }
        return hold;
    }

    /** Releases Curator's own hold, which only the thread that acquired it can do. */
    private void forgetEndedHold() throws Exception {
        Hold hold = holds.get();
        if (hold != null && hold.hasEnded()) {
            holds.remove();
            super.release();
        }
    }

    /** One thread's hold. It ends when the thread has released it and the transactions that it guards have ended. */
    private final class Hold implements Synchronization {

        private final Thread owner = Thread.currentThread();
        private final String node;

        /** This and the next field are guarded by this object's monitor. */
        private int acquires = 1;

        private int openTransactions;

        /** Null while the thread has not acquired the lock. Used by that thread alone. */
        private @Nullable Runnable stopGuarding;

        private Hold(String node) {
            this.node = node;
        }

        /** Returns false if the hold has ended. */
        synchronized boolean enter() {
            if (hasEnded()) {
                return false;
            }
            acquires++;
            return true;
        }

        void guardLaterTransactions() {
            if (stopGuarding == null) {
                stopGuarding = nemcon.userTransaction().guardLaterTransactions(TransactionalMutex.this::pinAtBegin);
            }
        }

        synchronized void leave() {
            if (--acquires == 0 && stopGuarding != null) {
                stopGuarding.run();
                stopGuarding = null;
            }
        }

        synchronized boolean isAcquired() {
            return acquires > 0;
        }

        synchronized boolean hasEnded() {
            return acquires == 0 && openTransactions == 0;
        }

        /** Counts afterwards, because a transaction that refuses the synchronization never calls it. */
        void joinTransaction() {
            transactions.registerInterposedSynchronization(this);
            count(1);
        }

        /** Returns whether the hold has ended. */
        private synchronized boolean count(int transactionsAdded) {
            openTransactions += transactionsAdded;
            return hasEnded();
        }

        @Override
        public void beforeCompletion() {}

        /** A timeout ends the transaction on another thread, which can delete the node but not release it. */
        @Override
        public void afterCompletion(int status) {
            if (!count(-1)) {
                return;
            }
            try {
                if (Thread.currentThread().equals(owner)) {
                    forgetEndedHold();
                } else {
                    client.delete().guaranteed().inBackground().forPath(node);
                }
            } catch (Exception failed) { // declared by Curator, which goes on trying
                if (failed instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                LOG.warn("the lock node {} could not be deleted after its transaction", node, failed);
            }
        }
    }
}
