package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the branches of XAResources, and how far the error codes of drivers are trusted. */
class XaBranchTest {

    private static final int MARIADB_GENERIC_ERROR_CODE = 0;

    private final JtaFixture fixture = new JtaFixture();
    private final FakeXa orders = new FakeXa();
    private final FakeXa stock = new FakeXa();

    @AfterEach
    void close() {
        fixture.close();
    }

    private Transaction beginAndEnlist(XAResource... resources) throws Exception {
        fixture.manager.begin();
        Transaction transaction = fixture.manager.getTransaction();
        for (XAResource resource : resources) {
            assertThat(transaction.enlistResource(resource)).isTrue();
        }
        return transaction;
    }

    private List<SessionCommand.Decide> decideRequests() {
        return fixture.group.sentCommands(SessionCommand.Decide.class);
    }

    @Test
    void twoResourcesArePreparedAndCommitted() throws Exception {
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(stock.calls).containsExactly("start", "end", "prepare", "commit");
    }

    /**
     * Nothing in the resource proves the commit, so if the process died before reporting it, an operator would have to
     * check.
     */
    @Test
    void commitWithoutCommitMarkerIsReportedToCoordinatorImmediately() throws Exception {
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertThat(fixture.group.sentCommands(SessionCommand.Finished.class)).isNotEmpty();
    }

    @Test
    void singleResourceCommitsInOnePhase() throws Exception {
        beginAndEnlist(orders);
        fixture.manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "commit one");
    }

    @Test
    void failedStartThrowsSystemExceptionAndXidIsNotReused() throws Exception {
        orders.failNext("start", XAException.XAER_DUPID);
        fixture.manager.begin();
        Transaction transaction = fixture.manager.getTransaction();

        assertThatThrownBy(() -> transaction.enlistResource(orders))
                .isInstanceOf(SystemException.class)
                .hasMessageContaining("XAER_DUPID");
        transaction.enlistResource(orders);
        transaction.enlistResource(stock);
        fixture.manager.commit();
        assertThat(decideRequests().get(0).branches())
                .extracting(branch -> branch.number())
                .containsExactly(1, 2);
    }

    @Test
    void rollbackCodeFromPrepareIsVerifiedByRecoverWithoutCallingRollback() throws Exception {
        orders.failNext("prepare", XAException.XA_RBINTEGRITY);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("prepare failed with XA_RBINTEGRITY");
        assertThat(orders.calls).containsExactly("start", "end", "prepare", "recover");
        assertThat(decideRequests()).isEmpty();
    }

    @Test
    void branchThatIsPreparedDespiteRollbackCodeIsRolledBack() throws Exception {
        orders.failNextAfterEffect("prepare", XAException.XA_RBROLLBACK);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);
        assertThat(orders.calls).containsExactly("start", "end", "prepare", "recover", "rollback", "recover");
        assertThat(orders.preparedXids).isEmpty();
    }

    @Test
    void branchThatIsPreparedDespitePrepareErrorIsRolledBack() throws Exception {
        orders.failNextAfterEffect("prepare", XAException.XAER_RMFAIL);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);
        assertThat(orders.preparedXids).isEmpty();
        assertThat(decideRequests()).isEmpty();
    }

    @Test
    void prepareWithUnknownResultLogsAbortAndLeavesBranchToRecovery() throws Exception {
        orders.failNextAfterEffect("prepare", MARIADB_GENERIC_ERROR_CODE)
                .failNext("rollback", XAException.XAER_RMFAIL)
                .failNext("rollback", XAException.XAER_RMFAIL)
                .failNext("recover", XAException.XAER_RMFAIL)
                .failNext("recover", XAException.XAER_RMFAIL);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("gave no answer to prepare")
                .hasMessageContaining("unknown code 0");
        assertThat(decideRequests()).singleElement().matches(decide -> decide.decision() == Decision.ABORT);
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1); // Left to the recovery agent.
    }

    @Test
    void aReadOnlyVoteTakesNoPartInPhaseTwo() throws Exception {
        orders.withVote(XAResource.XA_RDONLY);
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "prepare");
        assertThat(decideRequests())
                .singleElement()
                .satisfies(decide -> assertThat(decide.branches()).hasSize(1));
    }

    @Test
    void failedCommitIsRetriedIfBranchIsStillPrepared() throws Exception {
        orders.failNext("commit", XAException.XAER_RMERR);
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertThat(orders.calls).containsSubsequence("commit", "recover", "commit");
        assertThat(orders.preparedXids).isEmpty();
    }

    @Test
    void xaerNotaAtCommitThrowsHeuristicMixed() throws Exception {
        orders.failNextAfterEffect("commit", XAException.XAER_NOTA);
        beginAndEnlist(orders, stock);
        assertThatThrownBy(fixture.manager::commit).isInstanceOf(HeuristicMixedException.class);

        assertOnlyOneBranchReportedFinished();
    }

    @Test
    void branchWithUnknownCommitResultIsNotReportedAsFinished() throws Exception {
        orders.failNextAfterEffect("commit", XAException.XAER_RMFAIL).failNext("recover", XAException.XAER_RMFAIL);
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertOnlyOneBranchReportedFinished();
    }

    private void assertOnlyOneBranchReportedFinished() {
        Awaitility.await()
                .until(() -> !fixture.group
                        .sentCommands(SessionCommand.Finished.class)
                        .isEmpty());
        assertThat(fixture.group.sentCommands(SessionCommand.Finished.class))
                .singleElement()
                .satisfies(report -> assertThat(report.branches()).hasSize(1));
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1);
    }

    @Test
    void commitIsRepeatedAfterXaRetry() throws Exception {
        orders.failNext("commit", XAException.XA_RETRY);
        beginAndEnlist(orders, stock);
        fixture.manager.commit();

        assertThat(orders.calls).endsWith("commit", "commit");
    }

    @Test
    void refusedOnePhaseCommitThrowsRollbackException() throws Exception {
        orders.failNext("commit one", XAException.XAER_RMFAIL, false, new SQLException("duplicate key", "23505"));
        beginAndEnlist(orders);

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("duplicate key");
    }

    @Test
    void onePhaseCommitWithAmbiguousErrorThrowsOutcomeUnknown() throws Exception {
        for (SQLException cause : new SQLException[] {
            new SQLException("terminating connection", "57P01"), new SQLException("completion unknown", "40003")
        }) {
            FakeXa resource = new FakeXa().failNext("commit one", XAException.XAER_RMERR, true, cause);
            beginAndEnlist(resource);
            assertThatThrownBy(fixture.manager::commit)
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("XAER_RMERR");
        }
    }

    @Test
    void failedXaEndRollsBackWithoutSendingOnePhaseCommit() throws Exception {
        orders.failNext("end", XAException.XA_RBROLLBACK);
        beginAndEnlist(orders);

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("end failed with XA_RBROLLBACK");
        assertThat(orders.calls).doesNotContain("commit one");
    }

    @Test
    void xaerNotaAtRollbackOfUnpreparedBranchCountsAsRolledBack() throws Exception {
        beginAndEnlist(orders, stock);
        orders.failNext("rollback", XAException.XAER_NOTA).failNext("rollback", XAException.XAER_NOTA);
        fixture.manager.rollback();

        assertThat(orders.calls).containsExactly("start", "end fail", "rollback", "rollback", "recover");
    }

    @Test
    void failedRollbackIsRepeatedOnNewConnectionOnlyIfBranchHasNotVotedYes() throws Exception {
        List<Gtrid> repeated = new CopyOnWriteArrayList<>();
        fixture.sessions.repeatedRollbacks().register(new ResourceName("orders"), xid -> {
            repeated.add(Gtrid.fromBytes(xid.getGlobalTransactionId()));
            return "";
        });
        beginAndEnlist(ordersThatCannotRollBack(), stock.failNext("prepare", XAException.XA_RBINTEGRITY));
        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);

        beginAndEnlist(ordersThatCannotRollBack());
        Gtrid neverPrepared = fixture.gtrid();
        fixture.manager.rollback();

        Awaitility.await().until(() -> repeated.contains(neverPrepared));
        assertThat(repeated).containsExactly(neverPrepared);
    }

    private static XAResource ordersThatCannotRollBack() {
        FakeXa broken = new FakeXa();
        for (int call = 0; call < 10; call++) {
            broken.failNext("rollback", XAException.XAER_RMFAIL);
        }
        return new NamedXa("orders", broken);
    }

    @Test
    void xidHasNemconFormatIdAndGlobalTransactionId() throws Exception {
        Transaction transaction = beginAndEnlist(orders, stock);
        orders.failNext("commit", XAException.XA_HEURHAZ);
        assertThatThrownBy(fixture.manager::commit).isInstanceOf(HeuristicMixedException.class);

        assertThat(orders.preparedXids).singleElement().satisfies(xid -> {
            assertThat(xid.getFormatId()).isEqualTo(Gtrid.FORMAT_ID);
            assertThat(Gtrid.fromBytes(xid.getGlobalTransactionId()))
                    .isEqualTo(((NemconTransaction) transaction).gtrid());
            assertThat(xid.getBranchQualifier()).hasSize(12);
        });
    }
}
