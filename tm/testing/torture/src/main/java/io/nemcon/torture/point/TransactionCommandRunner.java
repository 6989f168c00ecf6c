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
 * Runs the transactions that the parent process requests, each on its own thread, and reports their outcomes.
 * Thread-safe.
 */
final class TransactionCommandRunner {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionCommandRunner.class);

    /**
     * The number of accounts for requested transactions. The background load uses higher account numbers, so that it
     * never waits for their in-doubt branches.
     */
    private static final int FOREGROUND_ACCOUNT_COUNT = 100;

    private static final int BACKGROUND_ACCOUNT_COUNT = 400;
    private static final long BACKGROUND_PAUSE_MS = 25;
    private static final String BACKGROUND_REQUEST_ID = "loop";
    private static final String LOCK_NAME = "matrix";

    /** A placeholder that ignores all commands, used until the client and the data sources are open. */
    static final TransactionCommandRunner NO_OP = new TransactionCommandRunner(null, null);

    private final @Nullable Nemcon nemcon;
    private final @Nullable TransferWork work;
    private final ExecutorService threads = Executors.newCachedThreadPool(body -> {
        Thread thread = new Thread(body, "order");
        thread.setDaemon(true);
        return thread;
    });
    private volatile boolean backgroundLoadRunning;
    private volatile CountDownLatch releaseLatch = new CountDownLatch(1);

    TransactionCommandRunner(@Nullable Nemcon nemcon, @Nullable TransferWork work) {
        this.nemcon = nemcon;
        this.work = work;
    }

    /** Executes a command of the parent process, without waiting for the transactions that it starts. */
    void handleCommand(String line) {
        Nemcon client = nemcon;
        TransferWork transferWork = work;
        if (client == null || transferWork == null) {
            return;
        }
        String[] tokens = line.split(" ");
        switch (tokens[0]) {
            case CrashTestApp.RUN_TRANSACTION -> {
                WorkKind kind = WorkKind.valueOf(tokens[2]);
                if (kind.staysOpenUntilReleased()) {
                    releaseLatch = new CountDownLatch(1);
                }
                threads.execute(() -> {
                    if (kind == WorkKind.UNDER_LOCK) {
                        runUnderThreadOwnedLock(client, transferWork, tokens[1]);
                    } else {
                        runTransaction(
                                client, transferWork, tokens[1], kind, randomAccount(0, FOREGROUND_ACCOUNT_COUNT));
                    }
                });
            }
            case CrashTestApp.RELEASE_HELD_TRANSACTIONS -> releaseLatch.countDown();
            case CrashTestApp.START_BACKGROUND_LOAD -> {
                int timeoutSeconds = Integer.parseInt(tokens[1]);
                backgroundLoadRunning = true;
                // The load does not use the pool, because a transaction timeout stays set on its thread.
                Thread load = new Thread(() -> runBackgroundLoad(client, transferWork, timeoutSeconds), "load");
                load.setDaemon(true);
                load.start();
            }
            case CrashTestApp.STOP_BACKGROUND_LOAD -> backgroundLoadRunning = false;
            default -> LOG.error("unknown command: {}", line);
        }
    }

    private static int randomAccount(int above, int count) {
        return above + ThreadLocalRandom.current().nextInt(1, count);
    }

    private void runBackgroundLoad(Nemcon client, TransferWork transferWork, int timeoutSeconds) {
        try {
            client.userTransaction().setTransactionTimeout(timeoutSeconds);
        } catch (SystemException e) {
            throw new IllegalArgumentException("invalid transaction timeout: " + timeoutSeconds, e);
        }
        while (backgroundLoadRunning) {
            runTransaction(
                    client,
                    transferWork,
                    BACKGROUND_REQUEST_ID,
                    WorkKind.TRANSFER,
                    randomAccount(FOREGROUND_ACCOUNT_COUNT, BACKGROUND_ACCOUNT_COUNT));
            try {
                Thread.sleep(BACKGROUND_PAUSE_MS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void runUnderThreadOwnedLock(Nemcon client, TransferWork transferWork, String requestId) {
        DistributedLock lock = client.locks().lock(LOCK_NAME);
        lock.lock();
        try {
            runTransaction(
                    client, transferWork, requestId, WorkKind.UNDER_LOCK, randomAccount(0, FOREGROUND_ACCOUNT_COUNT));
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

    private void runTransaction(
            Nemcon client, TransferWork transferWork, String requestId, WorkKind kind, int account) {
        LockingTransaction transaction = client.userTransaction();
        Gtrid gtrid;
        try {
            transaction.begin();
            gtrid = TransactionCalls.current(client.synchronizationRegistry());
        } catch (SystemException | NotSupportedException | RuntimeException notBegun) {
            LOG.warn("{}: none could be begun: {}", requestId, notBegun.getMessage());
            ControlProtocol.sendToParent("none " + requestId);
            return;
        }
        OpenTransactionCounter.onBegin();
        ControlProtocol.sendToParent("began " + requestId + " " + gtrid + " " + kind);
        boolean workSucceeded = tryWork(transaction, transferWork, kind, gtrid, account);
        boolean commits = workSucceeded && kind.shouldCommit();
        ObservedOutcome outcome =
                (commits ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction)).told();
        ControlProtocol.sendToParent("told " + requestId + " " + gtrid + " " + outcome);
        OpenTransactionCounter.onOutcomeReported();
    }

    private boolean tryWork(
            LockingTransaction transaction, TransferWork transferWork, WorkKind kind, Gtrid gtrid, int account) {
        try {
            if (kind == WorkKind.LOCKED || kind == WorkKind.LOCK_HELD) {
                transaction.lock(LOCK_NAME);
            }
            transferWork.execute(kind, gtrid, account);
            if (kind.staysOpenUntilReleased()) {
                releaseLatch.await();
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
