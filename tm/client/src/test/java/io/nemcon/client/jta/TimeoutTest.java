package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the effects of a transaction timeout on the application, the branches and the session. */
class TimeoutTest {

    private final JtaFixture fixture = new JtaFixture(Duration.ofMillis(200), 64, NemconConfig.TRANSACTIONS_MAX);
    private final NemconTransactionManager manager = fixture.manager;

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void timeoutRollsBackIdleTransactionAndReleasesBranches() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        orders.awaitCall("release");

        assertThat(orders.calls())
                .containsSubsequence("open", "cancel")
                .containsSubsequence("open", "rollback", "release");
        Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
        assertThat(fixture.sessions.open()).isZero();
        manager.rollback();
    }

    @Test
    void statementEnlistBeginAndCommitThrowAfterTimeout() throws Exception {
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        orders.awaitCall("release");

        assertThatThrownBy(() -> orders.context().requireActive())
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("timed out after 200 ms")
                .hasMessageContaining(gtrid.toString());
        assertThatThrownBy(() -> fixture.enlist("stock")).hasMessageContaining("timed out after 200 ms");
        assertThatThrownBy(manager::begin)
                .isInstanceOf(NotSupportedException.class)
                .hasMessageContaining("rollback()");
        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out after 200 ms")
                .hasMessageContaining(gtrid.toString());
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void rollbackAfterTimeoutSucceeds() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        orders.awaitCall("release");
        manager.rollback();

        assertThat(orders.calls()).containsOnlyOnce("rollback");
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void suspendedTransactionTimesOut() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        NemconTransaction transaction = (NemconTransaction) manager.suspend();
        orders.awaitCall("release");
        Awaitility.await().until(transaction.global()::isCompleted);
        manager.resume(transaction);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out");
    }

    @Test
    void timeoutCallsAfterCompletionWithStatusRolledBack() throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        manager.begin();
        fixture.currentTransaction().registerSynchronization(new RecordingSynchronization("s", events));
        Awaitility.await().until(() -> events.contains("s after 4"));
        manager.rollback();

        assertThat(events).containsExactly("s after 4");
    }

    @Test
    void timeoutRollsBackBranchesWhileBeforeCompletionIsBlocked() throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        transaction.registerSynchronization(new RecordingSynchronization("s", events).onBeforeCompletion(() -> {
            awaitCall(orders, "release");
            Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
            events.add("s goes on");
        }));
        transaction.registerSynchronization(new RecordingSynchronization("t", events));

        assertThatThrownBy(manager::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        exception -> assertThat(exception.reason()).isEqualTo(Reason.TIMEOUT));
        assertThat(orders.calls()).contains("cancel", "rollback").doesNotContain("commitOnePhase");
        assertThat(events).containsExactly("s before", "s goes on", "s after 4", "t after 4");
        assertThat(manager.getTransaction()).isNull();
        assertThat(fixture.sessions.open()).isZero();
    }

    @Test
    void rollbackInBeforeCompletionAfterTimeoutDoesNotDeadlock() throws Exception {
        manager.setTransactionTimeout(2); // The commit has to begin before the timeout, also on a busy machine.
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        List<String> events = new ArrayList<>();
        transaction.registerSynchronization(new RecordingSynchronization("s", events).onBeforeCompletion(() -> {
            awaitCall(orders, "release");
            Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
            try {
                transaction.rollback();
            } catch (SystemException unexpected) {
                events.add("threw " + unexpected);
            }
        }));

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(events).containsExactly("s before", "s after 4");
    }

    private static void awaitCall(FakeBranch branch, String call) {
        try {
            branch.awaitCall(call);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void commitAndRollbackAfterTimeoutWaitForAfterCompletion() throws Exception {
        for (boolean commits : new boolean[] {true, false}) {
            List<String> events = Collections.synchronizedList(new ArrayList<>());
            Thread application = Thread.currentThread();
            manager.begin();
            NemconTransaction transaction = fixture.currentTransaction();
            transaction.registerSynchronization(new RecordingSynchronization("s", events).onAfterCompletion(() -> {
                Awaitility.await().until(() -> application.getState() == Thread.State.TIMED_WAITING);
                events.add("s is told");
            }));
            while (transaction.getStatus() != Status.STATUS_ROLLEDBACK) {
                Thread.onSpinWait();
            }

            if (commits) {
                assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
            } else {
                manager.rollback();
            }
            assertThat(events).containsExactly("s after 4", "s is told");
        }
    }

    @Test
    void timeoutDoesNotCancelRunningOnePhaseCommit() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch slow = new FakeBranch("orders").onOnePhaseCommit(() -> {
            awaitTimeout();
            return OnePhaseEnd.COMMITTED;
        });
        fixture.enlist(slow, "orders");
        manager.commit();

        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_COMMITTED);
        assertThat(slow.calls()).doesNotContain("cancel", "rollback");
    }

    /** Waits until another transaction, begun later, has timed out. */
    private void awaitTimeout() {
        try {
            Thread later = new Thread(() -> {
                try {
                    manager.begin();
                    fixture.enlist("later").awaitCall("release");
                    manager.rollback();
                } catch (Exception failed) {
                    throw new AssertionError(failed);
                }
            });
            later.start();
            later.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void timeoutCancelsHangingPrepareAndRollsBackAllBranches() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stuck = fixture.enlist(new FakeBranch("stock").prepareHangsUntilCancelled(), "stock");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out after 200 ms: branch stock voted NO: cancelled");
        assertThat(stuck.calls()).contains("cancel");
        assertThat(orders.calls()).containsSubsequence("prepare", "rollback", "release");
    }

    @Test
    void timeoutDuringBeforeCompletionMakesCommitRollBack() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        transaction.registerSynchronization(new RecordingSynchronization("s", new ArrayList<>())
                .onBeforeCompletion(
                        () -> Awaitility.await().until(() -> transaction.getStatus() != Status.STATUS_ACTIVE)));

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out");
        assertThat(orders.calls()).contains("rollback").doesNotContain("commitOnePhase");
    }

    @Test
    void unansweredDecideRequestThrowsOutcomeUnknownAndCommitsInBackground() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        List<String> events = new ArrayList<>();
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        transaction.registerSynchronization(new RecordingSynchronization("s", events));
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist("stock");

        OutcomeUnknownException exception = catchThrowableOfType(OutcomeUnknownException.class, manager::commit);
        assertThat(exception)
                .hasMessageContaining("in the background until it does; before you repeat its work")
                .hasMessageContaining(transaction.gtrid().toString());
        assertThat(events).containsExactly("s before", "s after " + Status.STATUS_UNKNOWN);
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_UNKNOWN);
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(orders.calls()).doesNotContain("commit", "rollback", "release");
        assertThat(fixture.sessions.open()).isEqualTo(1); // The watermark must not pass this transaction.

        fixture.group.deliverHeldRequests();
        orders.awaitCall("release");
        stock.awaitCall("release");
        assertThat(orders.calls()).containsSubsequence("commit", "release");
        Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_COMMITTED);
        assertThat(fixture.group.outcome(transaction.gtrid())).isEqualTo(Outcome.COMMITTED);
        Awaitility.await().until(() -> fixture.sessions.open() == 0);
    }

    @Test
    void unansweredDecideRequestThatEndsInAbortRollsBackInBackground() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist("stock");
        assertThatThrownBy(manager::commit).isInstanceOf(OutcomeUnknownException.class);

        fixture.group.endSession(fixture.sessions.id());
        fixture.group.deliverHeldRequests();
        orders.awaitCall("release");
        assertThat(orders.calls()).containsSubsequence("rollback", "release").doesNotContain("commit");
        Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
    }

    @Test
    void unansweredAbortRequestThrowsRollbackExceptionInsteadOfOutcomeUnknown() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.unanswered("connection lost")), "stock");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("connection lost");
        fixture.group.deliverHeldRequests();
        orders.awaitCall("release");
        assertThat(orders.calls()).containsSubsequence("prepare", "rollback", "release");
    }

    @Test
    void interruptWhileAwaitingDecisionThrowsOutcomeUnknownWithoutRollback() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.yes(Witness.NONE)), "stock");
        Thread.currentThread().interrupt();

        assertThatThrownBy(manager::commit).isInstanceOf(OutcomeUnknownException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(orders.calls()).doesNotContain("rollback");
        fixture.group.deliverHeldRequests();
        orders.awaitCall("release");
    }

    @Test
    void branchOpenedDuringTimeoutIsRolledBackAndReleased() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch late =
                new FakeBranch("orders").onOpen(() -> Awaitility.await().until(transaction.global()::isCompleted));

        assertThatThrownBy(() -> fixture.enlist(late, "orders"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("timed out");
        assertThat(late.calls()).containsExactly("open", "rollback", "release");
        manager.rollback();
    }

    @Test
    void commitDuringTimeoutRollbackThrowsRollbackException() throws Exception {
        CountDownLatch rollingBack = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        manager.begin();
        fixture.enlist(
                new FakeBranch("orders").onRollback(() -> {
                    rollingBack.countDown();
                    FakeBranch.await(proceed);
                    return BranchEnd.ROLLED_BACK;
                }),
                "orders");
        rollingBack.await();
        Thread helper = new Thread(proceed::countDown);
        helper.start();

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out");
        helper.join();
    }

    @Test
    void commitsRacingWithTimeoutsReportActualOutcome() throws Exception {
        List<String> violations = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 8; t++) {
            int delayMs = 150 + t * 15;
            threads.add(new Thread(() -> raceCommitsAgainstTimeout(delayMs, violations)));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(violations).isEmpty();
        Awaitility.await().until(() -> fixture.sessions.open() == 0);
    }

    private void raceCommitsAgainstTimeout(int delayMs, List<String> violations) {
        for (int i = 0; i < 4; i++) {
            FakeBranch a = new FakeBranch("a");
            FakeBranch b = new FakeBranch("b");
            try {
                manager.begin();
                Gtrid gtrid = fixture.gtrid();
                fixture.enlist(a, "a");
                fixture.enlist(b, "b");
                Thread.sleep(delayMs); // Close to the timeout, so that either the commit or the timeout may win.
                boolean committed = tryCommit();
                a.awaitCall("release");
                b.awaitCall("release");
                boolean matchesResult = a.calls().contains(committed ? "commit" : "rollback")
                        && b.calls().contains(committed ? "commit" : "rollback")
                        && !a.calls().contains(committed ? "rollback" : "commit")
                        && (fixture.group.outcome(gtrid) == Outcome.COMMITTED) == committed;
                if (!matchesResult || a.wasCalledConcurrently() || b.wasCalledConcurrently()) {
                    violations.add("told " + committed + ", a " + a.calls() + ", b " + b.calls());
                }
            } catch (SQLException timedOutBeforeWork) {
                rollBack();
            } catch (Exception failed) {
                violations.add(failed.toString());
            }
        }
    }

    private boolean tryCommit() throws Exception {
        try {
            manager.commit();
            return true;
        } catch (RollbackException timedOut) {
            return false;
        }
    }

    private void rollBack() {
        try {
            manager.rollback();
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    @Test
    void timeoutCancelsStatementOfOtherThreadAndReportsTimeoutToIt() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        NemconTransaction transaction = fixture.currentTransaction();
        try (OtherThread worker = new OtherThread()) {
            String message = worker.call(() -> {
                manager.resume(transaction);
                orders.awaitCall("cancel"); // Blocks like a statement that runs until it is cancelled.
                return catchThrowableOfType(
                                SQLException.class, () -> orders.context().requireActive())
                        .getMessage();
            });
            assertThat(message).contains("timed out after 200 ms");
        }
        orders.awaitCall("release");
        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out");
    }

    @Test
    void simultaneousTimeoutsCancelRollBackAndReleaseEveryBranch() throws Exception {
        List<FakeBranch> all = new ArrayList<>();
        for (int i = 0; i < 50; i++) { // More transactions than there are threads for branch calls.
            manager.begin();
            all.add(fixture.enlist("orders"));
            manager.suspend();
        }

        for (FakeBranch branch : all) {
            branch.awaitCall("release");
            List<String> events = branch.calls();
            assertThat(events)
                    .containsSubsequence("cancel", "rollback", "release")
                    .endsWith("release");
        }
        Awaitility.await().until(() -> fixture.sessions.open() == 0);
    }

    @Test
    void setTransactionTimeoutTakesSeconds() throws Exception {
        manager.setTransactionTimeout(1);
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        orders.awaitCall("release");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out after 1 s");
    }

    @Test
    void timeoutAppliesOnlyToLaterTransactionsOfSameThread() throws Exception { // JTA 2.0, TransactionManager
        manager.begin();
        FakeBranch before = fixture.enlist("orders");
        manager.setTransactionTimeout(1_000);
        assertThat(before.context().millisLeft()).isLessThanOrEqualTo(200);
        manager.rollback();

        for (int i = 0; i < 3; i++) {
            assertThat(timeoutOfNextTransactionMs(manager)).isBetween(900_000L, 1_000_000L);
        }
        try (OtherThread other = new OtherThread()) {
            assertThat(other.call(() -> timeoutOfNextTransactionMs(manager))).isLessThanOrEqualTo(200);
        }
    }

    @Test
    void timeoutOfZeroRestoresDefault() throws Exception {
        manager.setTransactionTimeout(1_000);
        manager.setTransactionTimeout(0);

        assertThat(timeoutOfNextTransactionMs(manager)).isLessThanOrEqualTo(200);
    }

    @Test
    void aNegativeTimeoutIsRefusedAndChangesNothing() throws Exception {
        manager.setTransactionTimeout(1_000);
        assertThatThrownBy(() -> manager.setTransactionTimeout(-1)).isInstanceOf(SystemException.class);
        assertThatThrownBy(() -> manager.userTransaction().setTransactionTimeout(-1))
                .isInstanceOf(SystemException.class);

        assertThat(timeoutOfNextTransactionMs(manager)).isBetween(900_000L, 1_000_000L);
    }

    @Test
    void timeoutSetOnUserTransactionAppliesToTransactionManager() throws Exception {
        manager.userTransaction().setTransactionTimeout(1_000);

        assertThat(timeoutOfNextTransactionMs(manager)).isBetween(900_000L, 1_000_000L);
    }

    @Test
    void timeoutOfIntegerMaxValueIsAccepted() throws Exception {
        manager.setTransactionTimeout(Integer.MAX_VALUE);

        assertThat(timeoutOfNextTransactionMs(manager)).isGreaterThan(2_000_000_000_000L);
    }

    private long timeoutOfNextTransactionMs(NemconTransactionManager transactionManager) throws Exception {
        transactionManager.begin();
        long remainingMs = fixture.enlist("orders").context().millisLeft();
        transactionManager.rollback();
        return remainingMs;
    }
}
