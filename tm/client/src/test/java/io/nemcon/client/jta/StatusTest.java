package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The results of getStatus at each step, for each caller (JTA 2.0, Status). */
class StatusTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final OtherThread otherThread = new OtherThread();
    private final SynchronizationRegistry registry = manager.synchronizationRegistry();
    private final List<String> observedStatuses = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void close() {
        otherThread.close();
        fixture.close();
    }

    /**
     * Returns the name of the moment and three statuses: from the transaction manager, from the Transaction object on
     * another thread, and from the registry.
     */
    private String observeStatus(String moment, Transaction transaction) {
        try {
            int statusOnOtherThread = otherThread.call(transaction::getStatus);
            return moment + " " + manager.getStatus() + statusOnOtherThread + registry.getTransactionStatus();
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    private static String expectedStatus(String moment, int status) {
        return moment + " " + status + status + status;
    }

    private FakeBranch statusRecordingBranch(Transaction transaction) {
        return new FakeBranch("orders")
                .onPrepare(() -> {
                    observedStatuses.add(observeStatus("prepare", transaction));
                    return PrepareAnswer.yes(Witness.NONE);
                })
                .onCommit(() -> {
                    observedStatuses.add(observeStatus("commit", transaction));
                    return BranchEnd.COMMITTED;
                })
                .onRollback(() -> {
                    observedStatuses.add(observeStatus("rollback", transaction));
                    return BranchEnd.ROLLED_BACK;
                });
    }

    private Transaction beginAndRecordStatuses() throws Exception {
        manager.begin();
        Transaction transaction = manager.getTransaction();
        transaction.registerSynchronization(new RecordingSynchronization("s", new ArrayList<>())
                .onBeforeCompletion(() -> observedStatuses.add(observeStatus("before", transaction)))
                .onAfterCompletion(() -> observedStatuses.add(observeStatus("after", transaction))));
        fixture.group.onProposal(
                SessionCommand.Decide.class, () -> observedStatuses.add(observeStatus("decide", transaction)));
        return transaction;
    }

    @Test
    void statusIsNoTransactionBeforeBegin() {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(registry.getTransactionStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(manager.userTransaction().getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void twoPhaseCommitGoesThroughPreparingPreparedAndCommitting() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(statusRecordingBranch(transaction), "orders");
        fixture.enlist("stock");
        observedStatuses.add(observeStatus("work", transaction));
        manager.commit();

        assertThat(observedStatuses)
                .containsExactly(
                        expectedStatus("work", Status.STATUS_ACTIVE),
                        expectedStatus("before", Status.STATUS_ACTIVE),
                        expectedStatus("prepare", Status.STATUS_PREPARING),
                        expectedStatus("decide", Status.STATUS_PREPARED),
                        expectedStatus("commit", Status.STATUS_COMMITTING),
                        expectedStatus("after", Status.STATUS_COMMITTED));
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_COMMITTED);
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void statusIsCommittingDuringOnePhaseCommit() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(
                new FakeBranch("orders").onOnePhaseCommit(() -> {
                    observedStatuses.add(observeStatus("one", transaction));
                    return OnePhaseEnd.COMMITTED;
                }),
                "orders");
        manager.commit();

        assertThat(observedStatuses)
                .containsExactly(
                        expectedStatus("before", Status.STATUS_ACTIVE),
                        expectedStatus("one", Status.STATUS_COMMITTING),
                        expectedStatus("after", Status.STATUS_COMMITTED));
    }

    @Test
    void statusIsRollingBackDuringRollback() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(statusRecordingBranch(transaction), "orders");
        manager.rollback();

        assertThat(observedStatuses)
                .containsExactly(
                        expectedStatus("rollback", Status.STATUS_ROLLING_BACK),
                        expectedStatus("after", Status.STATUS_ROLLEDBACK));
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ROLLEDBACK);
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void statusIsMarkedRollbackFromSetRollbackOnlyUntilRollback() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(statusRecordingBranch(transaction), "orders");
        manager.setRollbackOnly();
        observedStatuses.add(observeStatus("marked", transaction));
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(observedStatuses)
                .containsExactly(
                        expectedStatus("marked", Status.STATUS_MARKED_ROLLBACK),
                        expectedStatus("rollback", Status.STATUS_ROLLING_BACK),
                        expectedStatus("after", Status.STATUS_ROLLEDBACK));
    }

    @Test
    void refusedPrepareChangesStatusFromPreparingToRollingBack() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(statusRecordingBranch(transaction), "orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.no("unique key")), "stock");
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(observedStatuses)
                .containsExactly(
                        expectedStatus("before", Status.STATUS_ACTIVE),
                        expectedStatus("prepare", Status.STATUS_PREPARING),
                        expectedStatus("rollback", Status.STATUS_ROLLING_BACK),
                        expectedStatus("after", Status.STATUS_ROLLEDBACK));
    }

    @Test
    void statusIsRollingBackWhileAbortDecisionIsLogged() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(statusRecordingBranch(transaction), "orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.unanswered("connection lost")), "stock");
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(observedStatuses)
                .contains(
                        expectedStatus("decide", Status.STATUS_ROLLING_BACK),
                        expectedStatus("rollback", Status.STATUS_ROLLING_BACK))
                .endsWith(expectedStatus("after", Status.STATUS_ROLLEDBACK));
    }

    @Test
    void statusIsUnknownAfterInDoubtOnePhaseCommit() throws Exception {
        Transaction transaction = beginAndRecordStatuses();
        fixture.enlist(new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.unknown("gone")), "orders");
        assertThatThrownBy(manager::commit).isInstanceOf(OutcomeUnknownException.class);

        assertThat(observedStatuses).endsWith(expectedStatus("after", Status.STATUS_UNKNOWN));
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_UNKNOWN);
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void statusChangesFromUnknownToCommittedWhenDecisionArrivesLate() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            shortTimeout.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
            shortTimeout.manager.begin();
            NemconTransaction transaction = shortTimeout.currentTransaction();
            shortTimeout.enlist("orders");
            shortTimeout.enlist("stock");
            assertThatThrownBy(shortTimeout.manager::commit).isInstanceOf(OutcomeUnknownException.class);
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_UNKNOWN);

            shortTimeout.group.deliverHeldRequests();
            Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_COMMITTED);
        }
    }

    @Test
    void statusAfterTimeoutIsRolledBackUntilThreadCallsRollback() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            shortTimeout.manager.begin();
            NemconTransaction transaction = shortTimeout.currentTransaction();
            Awaitility.await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
            assertThat(shortTimeout.manager.getStatus()).isEqualTo(Status.STATUS_ROLLEDBACK);
            assertThat(shortTimeout.manager.getTransaction()).isSameAs(transaction);
            assertThatThrownBy(shortTimeout.manager::begin).isInstanceOf(NotSupportedException.class);

            shortTimeout.manager.rollback();
            assertThat(shortTimeout.manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        }
    }
}
