package io.nemcon.torture.point;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockLostException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.TransactionCalls;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the transactions that the parent orders, each on a thread of its own, and reports their outcomes. Thread-safe.
 */
final class OrderedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(OrderedTransactions.class);

    /**
     * Number of accounts for ordered transactions. The loop uses others above them, so that it never waits for branches
     * in doubt.
     */
    private static final int ORDERED_ACCOUNTS = 100;

    private static final int LOOP_ACCOUNTS = 400;
    private static final long LOOP_PAUSE_MS = 25;
    private static final String OF_LOOP = "loop";
    private static final String LOCK = "matrix";

    /** In use until everything is open; ignores orders. */
    static final OrderedTransactions NONE = new OrderedTransactions(null, null);

    private final @Nullable Nemcon nemcon;
    private final @Nullable PointWork work;
    private final ExecutorService threads = Executors.newCachedThreadPool(body -> {
        Thread thread = new Thread(body, "order");
        thread.setDaemon(true);
        return thread;
    });
    private volatile boolean looping;
    private volatile CountDownLatch released = new CountDownLatch(1);

    OrderedTransactions(@Nullable Nemcon nemcon, @Nullable PointWork work) {
        this.nemcon = nemcon;
        this.work = work;
    }

    /** Starts the work and returns at once. */
    void take(String line) {
        Nemcon client = nemcon;
        PointWork what = work;
        if (client == null || what == null) {
            return;
        }
        String[] words = line.split(" ");
        switch (words[0]) {
            case PointApp.DO -> {
                WorkKind kind = WorkKind.valueOf(words[2]);
                if (kind.isHeld()) {
                    released = new CountDownLatch(1);
                }
                threads.execute(() -> {
                    if (kind == WorkKind.UNDER_LOCK) {
                        underLock(client, what, words[1]);
                    } else {
                        once(client, what, words[1], kind, anyOf(0, ORDERED_ACCOUNTS));
                    }
                });
            }
            case PointApp.RELEASE -> released.countDown();
            case PointApp.LOOP -> {
                looping = true;
                threads.execute(() -> loop(client, what));
            }
            case PointApp.REST -> looping = false;
            default -> LOG.error("an order that nobody knows: {}", line);
        }
    }

    private static int anyOf(int above, int count) {
        return above + ThreadLocalRandom.current().nextInt(1, count);
    }

    private void loop(Nemcon client, PointWork what) {
        while (looping) {
            once(client, what, OF_LOOP, WorkKind.TRANSFER, anyOf(ORDERED_ACCOUNTS, LOOP_ACCOUNTS));
            try {
                Thread.sleep(LOOP_PAUSE_MS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void underLock(Nemcon client, PointWork what, String id) {
        DistributedLock lock = client.locks().lock(LOCK);
        lock.lock();
        try {
            once(client, what, id, WorkKind.UNDER_LOCK, anyOf(0, ORDERED_ACCOUNTS));
        } finally {
            unlock(lock);
        }
    }

    private static void unlock(DistributedLock lock) {
        try {
            lock.unlock();
        } catch (LockLostException lost) {
            LOG.warn("the session that had the lock has ended: {}", lost.getMessage());
        }
    }

    private void once(Nemcon client, PointWork what, String id, WorkKind kind, int account) {
        LockingTransaction transaction = client.userTransaction();
        Gtrid gtrid;
        try {
            transaction.begin();
            gtrid = TransactionCalls.current(client.synchronizationRegistry());
        } catch (SystemException | NotSupportedException | RuntimeException notBegun) {
            LOG.warn("{}: none could be begun: {}", id, notBegun.getMessage());
            Parent.say("none " + id);
            return;
        }
        Unanswered.begun();
        Parent.say("began " + id + " " + gtrid + " " + kind);
        boolean worked = worked(transaction, what, kind, gtrid, account);
        boolean commits = worked && kind.isToCommit();
        ObservedOutcome told =
                (commits ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction)).told();
        Parent.say("told " + id + " " + gtrid + " " + told);
        Unanswered.told();
    }

    private boolean worked(LockingTransaction transaction, PointWork what, WorkKind kind, Gtrid gtrid, int account) {
        try {
            if (kind == WorkKind.LOCKED || kind == WorkKind.LOCK_HELD) {
                transaction.lock(LOCK);
            }
            what.of(kind, gtrid, account);
            if (kind.isHeld()) {
                released.await();
            }
            return true;
        } catch (SQLException | RuntimeException refused) {
            LOG.warn("tx {} is given up: {}", gtrid, refused.getMessage());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
