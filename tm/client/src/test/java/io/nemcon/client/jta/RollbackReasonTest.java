package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how an exception reports the reason for a rollback: in its message, its cause and its reason code. */
class RollbackReasonTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;

    @AfterEach
    void close() {
        fixture.close();
    }

    private RolledBackException commitExpectingRollback() {
        return catchThrowableOfType(RolledBackException.class, manager::commit);
    }

    @Test
    void refusedPrepareHasReasonVotedNoAndDriverExceptionAsCause() throws Exception {
        XAException refusal = new XAException(XAException.XA_RBINTEGRITY);
        FakeXa stock = new FakeXa() {
            @Override
            public int prepare(Xid xid) throws XAException {
                throw refusal;
            }
        };
        manager.begin();
        fixture.currentTransaction().enlistResource(new FakeXa());
        fixture.currentTransaction().enlistResource(stock);

        assertThat(commitExpectingRollback())
                .hasMessageContaining("voted NO: prepare failed with XA_RBINTEGRITY")
                .hasCause(refusal)
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.VOTED_NO);
    }

    @Test
    void refusedOnePhaseCommitHasReasonVotedNoAndDriverExceptionAsCause() throws Exception {
        SQLException refusal = new SQLException("duplicate key", "23505");
        manager.begin();
        fixture.enlist(
                new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.rolledBack("duplicate key", refusal)),
                "orders");

        assertThat(commitExpectingRollback())
                .hasMessageContaining("branch orders: duplicate key")
                .hasCause(refusal)
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.VOTED_NO);
    }

    @Test
    void lostPrepareResponseHasReasonPrepareUnanswered() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.unanswered("connection lost")), "stock");

        assertThat(commitExpectingRollback().reason()).isEqualTo(Reason.PREPARE_UNANSWERED);
    }

    @Test
    void setRollbackOnlyHasReasonApplication() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        manager.setRollbackOnly();

        assertThat(commitExpectingRollback())
                .hasMessageContaining("APPLICATION")
                .hasMessageContaining("marked for rollback by the application")
                .hasNoCause()
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.APPLICATION);
    }

    @Test
    void setRollbackOnlyInBeforeCompletionHasReasonApplication() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        fixture.enlist("stock");
        NemconTransaction transaction = fixture.currentTransaction();
        transaction.registerSynchronization(
                new RecordingSynchronization("s", new ArrayList<>()).onBeforeCompletion(transaction::setRollbackOnly));

        assertThat(commitExpectingRollback().reason()).isEqualTo(Reason.APPLICATION);
    }

    @Test
    void exceptionInBeforeCompletionIsCauseOfRollbackException() throws Exception {
        IllegalStateException thrown = new IllegalStateException("flush failed");
        manager.begin();
        fixture.enlist("orders");
        fixture.currentTransaction()
                .registerSynchronization(new RecordingSynchronization("s", new ArrayList<>()).onBeforeCompletion(() -> {
                    throw thrown;
                }));

        assertThat(commitExpectingRollback())
                .hasMessageContaining("flush failed")
                .hasCause(thrown)
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.APPLICATION);
    }

    @Test
    void reasonStaysTimeoutAfterLaterSetRollbackOnly() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            shortTimeout.manager.begin();
            FakeBranch orders = shortTimeout.enlist("orders");
            orders.awaitCall("release");
            shortTimeout.manager.setRollbackOnly();

            assertThat(catchThrowableOfType(RolledBackException.class, shortTimeout.manager::commit))
                    .hasMessageContaining("(TIMEOUT): it timed out after 100 ms")
                    .extracting(RolledBackException::reason)
                    .isEqualTo(Reason.TIMEOUT);
        }
    }

    @Test
    void prepareCancelledByTimeoutHasReasonTimeout() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            shortTimeout.manager.begin();
            shortTimeout.enlist("orders");
            shortTimeout.enlist(new FakeBranch("stock").prepareHangsUntilCancelled(), "stock");

            assertThat(catchThrowableOfType(RolledBackException.class, shortTimeout.manager::commit))
                    .hasMessageContaining("(TIMEOUT): it timed out after 100 ms: branch stock voted NO: cancelled")
                    .extracting(RolledBackException::reason)
                    .isEqualTo(Reason.TIMEOUT);
        }
    }

    @Test
    void commitAfterSessionEndHasReasonSessionEnded() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.group.endSession(fixture.sessions.id());

        assertThat(commitExpectingRollback().reason()).isEqualTo(Reason.SESSION_ENDED);
    }

    @Test
    void decisionRefusedAtCoordinatorLimitHasReasonLimitReached() throws Exception { // All branches vote YES.
        manager.begin();
        fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.LIMIT_REACHED, 1);

        assertThat(commitExpectingRollback())
                .hasMessageContaining("(LIMIT_REACHED): limit of the day reached")
                .hasNoCause()
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.LIMIT_REACHED);
    }

    @Test
    void rollbackOnConnectionMarksTransactionRollbackOnlyWithReasonApplication() throws Exception {
        SQLException refusal = new SQLException("rollback() is refused on this connection", "2D000");
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        orders.context().setRollbackOnly("rollback() was called on a connection of it", refusal);

        assertThatThrownBy(() -> fixture.enlist("stock"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("takes no more work: rollback() was called on a connection of it");
        assertThat(commitExpectingRollback())
                .hasMessageContaining("rollback() was called on a connection of it")
                .hasCause(refusal)
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.APPLICATION);
    }

    @Test
    void enlistAfterSetRollbackOnlyThrowsWithReasonApplication() throws Exception {
        manager.begin();
        manager.setRollbackOnly();
        NemconTransaction transaction = fixture.currentTransaction();

        assertThat(catchThrowableOfType(RolledBackException.class, () -> transaction.enlistResource(new FakeXa())))
                .hasMessageContaining("can only roll back: it was marked for rollback by the application")
                .extracting(RolledBackException::reason)
                .isEqualTo(Reason.APPLICATION);
        assertThat(catchThrowableOfType(
                                RolledBackException.class,
                                () -> transaction.registerSynchronization(
                                        new RecordingSynchronization("s", new ArrayList<>())))
                        .reason())
                .isEqualTo(Reason.APPLICATION);
        manager.rollback();
    }

    @Test
    void outcomeUnknownExceptionHasDriverExceptionAsCause() throws Exception {
        FakeXa failing = new FakeXa().failNextAfterEffect("commit one", XAException.XAER_RMFAIL);
        manager.begin();
        fixture.currentTransaction().enlistResource(failing);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(OutcomeUnknownException.class)
                .hasCauseInstanceOf(XAException.class);
    }
}
