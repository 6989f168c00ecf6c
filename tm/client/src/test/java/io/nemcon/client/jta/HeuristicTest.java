package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.HeuristicCommitException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how heuristic outcomes of resources are reported to the application and the coordinator (XA 3.3, and the
 * heuristic exceptions of JTA 2.0).
 */
class HeuristicTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final FakeXa orders = new FakeXa();
    private final FakeXa stock = new FakeXa();

    @AfterEach
    void close() {
        fixture.close();
    }

    private Transaction beginAndEnlist(XAResource... resources) throws Exception {
        manager.begin();
        Transaction transaction = manager.getTransaction();
        for (XAResource resource : resources) {
            assertThat(transaction.enlistResource(resource)).isTrue();
        }
        return transaction;
    }

    private List<SessionCommand.Decide> decideRequests() {
        return fixture.group.sentCommands(SessionCommand.Decide.class);
    }

    private static int afterCompletionStatus(List<String> events) {
        return Integer.parseInt(events.get(events.size() - 1).replaceAll("\\D", ""));
    }

    @Test
    void heuristicCommitDuringCommitSucceedsAndLeavesForgetToRecovery() throws Exception {
        orders.failNext("commit", XAException.XA_HEURCOM);
        beginAndEnlist(orders, stock);
        manager.commit();

        // If forgotten before its report, the branch would seem lost.
        assertThat(orders.calls).endsWith("commit");
        Awaitility.await().until(() -> fixture.group.unfinishedTransactionCount() == 0);
    }

    @Test
    void heuristicRollbackOfOneOfTwoBranchesThrowsHeuristicMixedAndIsNotForgotten() throws Exception {
        List<String> events = new ArrayList<>();
        orders.failNext("commit", XAException.XA_HEURRB);
        beginAndEnlist(orders, stock).registerSynchronization(new RecordingSynchronization("s", events));

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);
        assertThat(orders.calls).doesNotContain("forget"); // An operator must resolve the branch first.
        Awaitility.await()
                .until(() -> !fixture.group
                        .sentCommands(SessionCommand.Finished.class)
                        .isEmpty());
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1); // A recovery agent will open an incident.
        assertThat(afterCompletionStatus(events)).isEqualTo(Status.STATUS_COMMITTED); // The decision was COMMIT.
    }

    @Test
    void heuristicRollbackOfAllBranchesThrowsHeuristicRollback() throws Exception {
        List<String> events = new ArrayList<>();
        orders.failNext("commit", XAException.XA_HEURRB);
        stock.failNext("commit", XAException.XA_HEURRB);
        beginAndEnlist(orders, stock).registerSynchronization(new RecordingSynchronization("s", events));

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicRollbackException.class);
        assertThat(afterCompletionStatus(events)).isEqualTo(Status.STATUS_ROLLEDBACK);
        assertThat(orders.calls).doesNotContain("forget");
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1);
    }

    @Test
    void readOnlyBranchDoesNotTurnHeuristicRollbackIntoMixed() throws Exception {
        orders.failNext("commit", XAException.XA_HEURRB);
        beginAndEnlist(orders, stock.withVote(XAResource.XA_RDONLY));

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicRollbackException.class);
    }

    @Test
    void heuristicMixOrHazardAtCommitThrowsHeuristicMixedAndIsNotForgotten() throws Exception {
        for (int code : new int[] {XAException.XA_HEURMIX, XAException.XA_HEURHAZ}) {
            FakeXa heuristic = new FakeXa().failNext("commit", code);
            beginAndEnlist(heuristic, new FakeXa());
            assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);
            assertThat(heuristic.calls).endsWith("commit");
        }
        Awaitility.await().until(() -> fixture.group.unfinishedTransactionCount() == 2);
    }

    @Test
    void heuristicRollbackDuringRollbackSucceedsAndLeavesForgetToRecovery() throws Exception {
        orders.failNext("rollback", XAException.XA_HEURRB);
        beginAndEnlist(orders, stock);
        manager.rollback();

        assertThat(orders.calls).endsWith("rollback");
    }

    @Test
    void rollbackReportsHeuristicCommitIfAllBranchesCommitted() throws Exception {
        List<String> events = new ArrayList<>();
        orders.failNext("rollback", XAException.XA_HEURCOM);
        beginAndEnlist(orders).registerSynchronization(new RecordingSynchronization("s", events));

        assertThatThrownBy(manager::rollback)
                .isInstanceOf(SystemException.class)
                .hasCauseInstanceOf(HeuristicCommitException.class);
        assertThat(manager.getTransaction()).isNull();
        assertThat(afterCompletionStatus(events)).isEqualTo(Status.STATUS_COMMITTED);
        assertThat(orders.calls).doesNotContain("forget");
    }

    @Test
    void rollbackReportsHeuristicMixedIfOneOfTwoBranchesCommitted() throws Exception {
        orders.failNext("rollback", XAException.XA_HEURCOM);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(manager::rollback)
                .isInstanceOf(SystemException.class)
                .hasCauseInstanceOf(HeuristicMixedException.class);
    }

    @Test
    void heuristicMixOrHazardAtRollbackIsReportedAsHeuristicMixed() throws Exception {
        for (int code : new int[] {XAException.XA_HEURMIX, XAException.XA_HEURHAZ}) {
            FakeXa heuristic = new FakeXa().failNext("rollback", code);
            beginAndEnlist(heuristic);
            assertThatThrownBy(manager::rollback)
                    .isInstanceOf(SystemException.class)
                    .hasCauseInstanceOf(HeuristicMixedException.class);
        }
    }

    @Test
    void commitOfRollbackOnlyTransactionReportsHeuristicCommitOfBranch() throws Exception {
        orders.failNext("rollback", XAException.XA_HEURCOM);
        beginAndEnlist(orders);
        manager.setRollbackOnly();

        assertThatThrownBy(manager::commit)
                .isInstanceOf(SystemException.class)
                .hasCauseInstanceOf(HeuristicCommitException.class);
    }

    @Test
    void heuristicallyCommittedPreparedBranchIsListedInAbortDecision() throws Exception {
        orders.failNext("rollback", XAException.XA_HEURCOM);
        stock.failNext("prepare", XAException.XA_RBINTEGRITY);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);
        assertThat(decideRequests())
                .singleElement()
                .matches(decide ->
                        decide.decision() == Decision.ABORT && decide.branches().size() == 1);
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1);
    }

    @Test
    void onePhaseCommitMapsEachHeuristicCodeToMatchingResult() throws Exception {
        FakeXa committed = new FakeXa().failNextAfterEffect("commit one", XAException.XA_HEURCOM);
        beginAndEnlist(committed);
        manager.commit();
        assertThat(committed.calls).endsWith("commit one", "forget");

        FakeXa rolledBack = new FakeXa().failNext("commit one", XAException.XA_HEURRB);
        beginAndEnlist(rolledBack);
        assertThatThrownBy(manager::commit)
                .isInstanceOf(HeuristicRollbackException.class)
                .hasMessageContaining("XA_HEURRB")
                .hasCauseInstanceOf(XAException.class);
        assertThat(rolledBack.calls).endsWith("commit one", "forget");

        for (int code : new int[] {XAException.XA_HEURMIX, XAException.XA_HEURHAZ}) {
            FakeXa heuristic = new FakeXa().failNext("commit one", code);
            beginAndEnlist(heuristic);
            assertThatThrownBy(manager::commit)
                    .isInstanceOf(HeuristicMixedException.class)
                    .hasCauseInstanceOf(XAException.class);
            assertThat(heuristic.calls).endsWith("commit one");
        }
    }

    @Test
    void failedForgetDoesNotFailCommit() throws Exception {
        for (int code : new int[] {XAException.XAER_RMFAIL, FakeXa.THROW_UNCHECKED}) {
            FakeXa only =
                    new FakeXa().failNext("commit one", XAException.XA_HEURCOM).failNext("forget", code);
            beginAndEnlist(only);
            manager.commit();

            assertThat(only.calls).endsWith("forget");
        }
    }
}
