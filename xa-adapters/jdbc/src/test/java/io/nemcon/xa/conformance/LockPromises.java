package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.AgentPort;
import io.nemcon.client.lock.Locks;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** The tests of the promises about distributed locks and deadlocks. */
final class LockPromises {

    private LockPromises() {}

    /** Takes one kind of lock in the thread's transaction. */
    private interface LockAction {
        void lock(String name) throws Exception;
    }

    static void commitsOnlyWhileTransactionLocksAreHeld(ContractCase test) throws Exception {
        try (ContractApplication first = test.open()) {
            // The ledger treats the locks of a session's first transaction differently.
            assertThatThrownBy(() -> transferUnderLock(first, first.transaction()::lock, "first", true))
                    .isInstanceOf(RollbackException.class);
            test.awaitNothingPrepared();
        }
        ContractApplication application = test.open();
        assertCommitRequiresLock(
                test, application, List.of(application.transaction()::lock, application.transaction()::lockShared));
        Product product = test.combination().product();
        if (product == Product.MYSQL || product == Product.MARIADB) {
            new LockAfterStatementChecks(test, application).verify();
        }
    }

    static void commitsOnlyWhileProcessLocksAreHeld(ContractCase test) throws Exception {
        try (ContractApplication application = test.open()) {
            assertCommitRequiresLock(test, application, processLockActions(application));
        }
    }

    private static List<LockAction> processLockActions(ContractApplication application) {
        Locks locks = application.nemcon().locks();
        return List.of(
                name -> locks.lock(name).lock(),
                name -> locks.all(name, name + "/too").lock(),
                name -> locks.readWriteLock(name).readLock().lock(),
                name -> locks.readWriteLock(name).writeLock().lock(),
                name -> assertThat(locks.tryLockFor(name, Duration.ZERO, Duration.ofMinutes(10)))
                        .isNotNull(),
                name -> application
                        .transaction()
                        .dependOn(locks.semaphore(name, 2).acquire(1)),
                name -> application
                        .transaction()
                        .dependOn(locks.election(name).stand("here").get()));
    }

    /** Each transaction has a thread of its own, because a commit depends on all locks that its thread holds. */
    private static void assertCommitRequiresLock(
            ContractCase test, ContractApplication application, List<LockAction> kinds) throws Exception {
        int committed = 0;
        for (LockAction kind : kinds) {
            String name = "lock-" + committed;
            resultOf(startInNewThread(() -> transferUnderLock(application, kind, name + "-kept", false)));
            test.assertTransferred(1, ++committed);

            assertThatThrownBy(() -> resultOf(
                            startInNewThread(() -> transferUnderLock(application, kind, name + "-lost", true))))
                    .isInstanceOf(RollbackException.class);
            test.awaitNothingPrepared();
            test.assertTransferred(1, committed);
        }
    }

    private static String transferUnderLock(
            ContractApplication application, LockAction kind, String name, boolean loseLock) throws Exception {
        application.transaction().begin();
        kind.lock(name);
        application.withdraw(1);
        application.deposit(1);
        if (loseLock) {
            forceReleaseLock(application, name);
        }
        application.transaction().commit();
        return "";
    }

    /**
     * Releases the lock in the ledger as an operator would, and waits until it is free. The holder is not notified, as
     * if it had been paused when it lost the lock.
     */
    private static void forceReleaseLock(ContractApplication application, String name) throws Exception {
        AgentPort ledger = application.nemcon().agentPort();
        LockAnswer.Claimant holder = holders(ledger, name).get(0);
        Gtrid transaction = Gtrid.parse(
                String.valueOf(application.nemcon().synchronizationRegistry().getTransactionKey()));
        ledger.request(
                        holder.sequence() == 0
                                ? new LockCommand.Release(List.of(holder.claim()))
                                : new SessionCommand.Decide(
                                        transaction, Decision.ABORT, Reason.OWNER_UNKNOWN, List.of()))
                .get();
        ContractCase.eventually().until(() -> holders(ledger, name).isEmpty());
    }

    static List<LockAnswer.Claimant> holders(AgentPort ledger, String name) throws Exception {
        LockAnswer.Locks all = (LockAnswer.Locks)
                ledger.query(new LockQuery.Locks("", "", 100)).get();
        return all.locks().stream()
                .filter(lock -> lock.lock().value().endsWith(name))
                .flatMap(lock -> lock.holders().stream())
                .toList();
    }

    private interface Update {
        void run(int account) throws SQLException;
    }

    static void breaksADeadlock(ContractCase test) throws Exception {
        ContractApplication application = test.open();
        CyclicBarrier bothHoldARow = new CyclicBarrier(2);
        FutureTask<String> one = startInNewThread(
                () -> runUpdatesInOrder(application, application::withdraw, bothHoldARow, application::deposit));
        FutureTask<String> other = startInNewThread(
                () -> runUpdatesInOrder(application, application::deposit, bothHoldARow, application::withdraw));

        assertThat(List.of(resultOf(one), resultOf(other))).containsExactlyInAnyOrder("committed", "40001 deadlock");
        test.assertTransferred(1, 1);
    }

    /** Connector/J reports a lock timeout with SQLSTATE 40001 too, so the result says whether it was a deadlock. */
    private static String runUpdatesInOrder(
            ContractApplication application, Update first, CyclicBarrier between, Update second) throws Exception {
        application.transaction().begin();
        try {
            first.run(1);
            between.await(1, TimeUnit.MINUTES);
            second.run(1);
        } catch (SQLException e) {
            application.transaction().rollback();
            return e.getSQLState() + " " + (e.getMessage().contains("deadlock") ? "deadlock" : e.getMessage());
        }
        application.transaction().commit();
        return "committed";
    }

    private static FutureTask<String> startInNewThread(Callable<String> work) {
        FutureTask<String> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    private static String resultOf(FutureTask<String> task) throws Exception {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
