package io.nemcon.torture.app;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.torture.history.HistoryFile;
import io.nemcon.torture.history.Invocation;
import io.nemcon.torture.history.ListOp;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs transactions, one after the other. Each is written into the history before its end is requested, and after.
 * Thread-safe.
 */
final class RecordedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(RecordedTransactions.class);
    /** One transaction in this many is rolled back by the app itself. */
    private static final int GIVEN_UP_ONE_IN = 40;

    /**
     * One transaction in this many has a short timeout, so that it often expires while the transaction is being ended.
     */
    private static final int HASTY_ONE_IN = 4;

    private static final int HASTY_SECONDS = 2;
    private static final double TRANSFERS = 0.4;

    /** One transaction in this many uses a list that is protected by a lock only. */
    private static final int GUARDED_ONE_IN = 5;

    /** Longer than a transaction and shorter than most faults, since the thread does no other work while it waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Longer than a session's lease, so that somebody waits for the locks of a dead process. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(6);

    /** The work of a transaction before its end. */
    private interface Body {
        void run(Gtrid gtrid, List<ListOp> ops) throws SQLException, IOException, InterruptedException;
    }

    private final LockingTransaction transaction;
    private final TransactionSynchronizationRegistry registry;
    private final TortureWork work;
    private final HistoryFile history;
    private final Guard guard;

    RecordedTransactions(Nemcon nemcon, TortureWork work, Guard guard, HistoryFile history) {
        this.transaction = nemcon.userTransaction();
        this.registry = nemcon.synchronizationRegistry();
        this.work = work;
        this.guard = guard;
        this.history = history;
    }

    /**
     * Runs one transaction.
     *
     * @throws SystemException if none could be begun
     * @throws IOException if it could not be recorded; then nothing that this app does can be checked any more
     */
    ObservedOutcome once() throws NotSupportedException, SystemException, IOException, InterruptedException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        if (random.nextInt(GUARDED_ONE_IN) == 0) {
            return guarded(TIMEOUT);
        }
        return random.nextDouble() < TRANSFERS
                ? once(true, (gtrid, ops) -> work.transfer(gtrid))
                : once(false, (gtrid, ops) -> work.lists(ops));
    }

    /**
     * Runs one transaction under a lock, and waits for it until a dead holder must have lost it. Throws as
     * {@link #once()}.
     */
    ObservedOutcome onceGuarded() throws NotSupportedException, SystemException, IOException, InterruptedException {
        return guarded(LONG_TIMEOUT);
    }

    private ObservedOutcome guarded(Duration timeout)
            throws NotSupportedException, SystemException, IOException, InterruptedException {
        int number = work.anyGuarded();
        return ThreadLocalRandom.current().nextBoolean()
                ? underOwnLock(number, timeout)
                : underLockOfThread(number, timeout);
    }

    private ObservedOutcome underOwnLock(int number, Duration timeout)
            throws NotSupportedException, SystemException, IOException {
        AtomicReference<Guard.@Nullable Grant> had = new AtomicReference<>();
        AtomicLong workedNs = new AtomicLong();
        ObservedOutcome told = once(false, (gtrid, ops) -> {
            Guard.Grant grant = guard.enter(number, timeout, transaction, gtrid);
            if (grant != null) {
                had.set(grant);
                work.guarded(number, ops);
                workedNs.set(System.nanoTime());
            }
        });
        Guard.Grant grant = had.get();
        if (grant != null && told == ObservedOutcome.COMMITTED) {
            grant.committed(workedNs.get());
        }
        return told;
    }

    private ObservedOutcome underLockOfThread(int number, Duration timeout)
            throws NotSupportedException, SystemException, IOException, InterruptedException {
        try (Guard.Section section = guard.enter(number, timeout)) {
            AtomicLong workedNs = new AtomicLong();
            ObservedOutcome told = once(false, (gtrid, ops) -> {
                work.guarded(number, ops);
                workedNs.set(System.nanoTime());
            });
            if (told == ObservedOutcome.COMMITTED) {
                section.committed(workedNs.get());
            }
            return told;
        } catch (LockException notFree) {
            return once(true, (gtrid, ops) -> work.transfer(gtrid));
        }
    }

    private ObservedOutcome once(boolean transfer, Body body)
            throws NotSupportedException, SystemException, IOException {
        boolean hasty = ThreadLocalRandom.current().nextInt(HASTY_ONE_IN) == 0;
        transaction.setTransactionTimeout(hasty ? HASTY_SECONDS : 0);
        transaction.begin();
        Gtrid gtrid = TransactionCalls.current(registry);
        List<ListOp> ops = new ArrayList<>();
        boolean worked = work(gtrid, body, ops);
        history.invoke(
                transfer ? Invocation.ofTransfer(gtrid) : Invocation.ofLists(gtrid, ops), System.currentTimeMillis());
        TransactionCalls.Answer answer =
                worked ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction);
        history.told(gtrid, answer.told(), System.currentTimeMillis(), answer.message());
        return answer.told();
    }

    /** Returns false if a database refused, or if this transaction is to be rolled back. */
    private static boolean work(Gtrid gtrid, Body body, List<ListOp> ops) throws IOException {
        try {
            body.run(gtrid, ops);
        } catch (SQLException | LockException e) {
            LOG.debug("tx {} is given up", gtrid, e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return ThreadLocalRandom.current().nextInt(GIVEN_UP_ONE_IN) != 0;
    }
}
