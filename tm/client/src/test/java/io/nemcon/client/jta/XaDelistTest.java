package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transaction.delistResource with each flag (JTA 2.0, 3.3.1 and 3.4.4). */
class XaDelistTest {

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

    @Test
    void enlistAfterDelistWithTmSuccessJoinsBranch() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        assertThat(transaction.delistResource(orders, XAResource.TMSUCCESS)).isTrue();
        assertThat(transaction.enlistResource(orders)).isTrue();
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "join", "end", "commit one");
    }

    @Test
    void enlistAfterDelistWithTmSuspendResumesBranch() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        assertThat(transaction.delistResource(orders, XAResource.TMSUSPEND)).isTrue();
        assertThat(transaction.enlistResource(orders)).isTrue();
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end suspend", "resume", "end", "commit one");
    }

    @ParameterizedTest
    @CsvSource({"true, false, false", "false, false, true", "true, true, true"})
    void rollbackToSavepointRollsEverythingBackIfResourceMayHaveWorkedSince(
            boolean enlistedBefore, boolean delistedBefore, boolean enlistedSince) throws Exception {
        Transaction transaction = enlistedBefore ? beginAndEnlist(orders) : beginAndEnlist();
        if (delistedBefore) {
            transaction.delistResource(orders, XAResource.TMSUCCESS);
        }
        TransactionControl.Point point = TransactionControl.of(transaction).setSavepoint();
        if (enlistedSince) {
            transaction.enlistResource(orders);
            transaction.delistResource(orders, XAResource.TMSUCCESS);
        }

        TransactionControl.of(transaction).rollbackTo(point);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("can't undo the work of the XAResource");
        assertThat(orders.calls).endsWith("rollback");
    }

    @Test
    void rollbackToSavepointKeepsWorkOfResourceThatWasDelistedBefore() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        transaction.delistResource(orders, XAResource.TMSUCCESS);
        TransactionControl control = TransactionControl.of(transaction);

        control.rollbackTo(control.setSavepoint());
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "commit one");
    }

    @Test
    void activeAndSuspendedResourcesAreEndedBeforePrepare() throws Exception {
        Transaction transaction = beginAndEnlist(orders, stock);
        transaction.delistResource(orders, XAResource.TMSUSPEND);
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end suspend", "end", "prepare", "commit");
        assertThat(stock.calls).containsExactly("start", "end", "prepare", "commit");
    }

    @Test
    void suspendedResourceMayBeDelistedWithTmSuccess() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        transaction.delistResource(orders, XAResource.TMSUSPEND);
        assertThat(transaction.delistResource(orders, XAResource.TMSUCCESS)).isTrue();
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end suspend", "end", "commit one");
    }

    @Test
    void delistWithTmFailMarksRollbackOnly() throws Exception {
        Transaction transaction = beginAndEnlist(orders, stock);
        assertThat(transaction.delistResource(orders, XAResource.TMFAIL)).isTrue();
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("delisted with TMFAIL")
                .hasMessageContaining("APPLICATION");
        assertThat(orders.calls).containsExactly("start", "end fail", "rollback");
        assertThat(stock.calls).containsExactly("start", "end fail", "rollback");
    }

    @Test
    void delistWithTmFailMarksRollbackOnlyEvenAfterDriverErrorOrEarlierDelist() throws Exception {
        for (boolean alreadyDelisted : new boolean[] {true, false}) {
            FakeXa failed = new FakeXa().failNext("end fail", XAException.XA_RBROLLBACK);
            Transaction transaction = beginAndEnlist(failed);
            if (alreadyDelisted) {
                transaction.delistResource(failed, XAResource.TMSUCCESS);
            }
            transaction.delistResource(failed, XAResource.TMFAIL);
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
            manager.rollback();
        }
    }

    @Test
    void rollbackCodeFromXaEndMarksRollbackOnly() throws Exception {
        Transaction transaction = beginAndEnlist(orders, stock);
        orders.failNext("end", XAException.XA_RBDEADLOCK);
        // Delisted despite the error (XA 3.3).
        assertThat(transaction.delistResource(orders, XAResource.TMSUCCESS)).isTrue();
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("XA_RBDEADLOCK")
                .hasCauseInstanceOf(XAException.class);
    }

    @Test
    void errorFromXaEndMakesDelistReturnFalseAndMarksRollbackOnly() throws Exception {
        for (int code : new int[] {XAException.XAER_RMFAIL, XAException.XAER_RMERR, XAException.XAER_PROTO}) {
            FakeXa failing = new FakeXa().failNext("end", code);
            Transaction transaction = beginAndEnlist(failing);
            assertThat(transaction.delistResource(failing, XAResource.TMSUCCESS))
                    .isFalse();
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
            manager.rollback();
            assertThat(failing.calls).containsExactly("start", "end", "rollback");
        }
    }

    @Test
    void resourceStaysActiveIfDriverCannotSuspend() throws Exception { // As with PostgreSQL, MySQL and MariaDB.
        for (int code : new int[] {XAException.XAER_RMERR, XAException.XAER_INVAL, XAException.XAER_PROTO}) {
            FakeXa withoutSuspend = new FakeXa().failNext("end suspend", code);
            Transaction transaction = beginAndEnlist(withoutSuspend);
            assertThat(transaction.delistResource(withoutSuspend, XAResource.TMSUSPEND))
                    .isFalse();
            assertThat(transaction.enlistResource(withoutSuspend)).isTrue();
            manager.commit();
            assertThat(withoutSuspend.calls).containsExactly("start", "end suspend", "end", "commit one");
        }
    }

    @Test
    void fatalErrorDuringSuspendMarksRollbackOnly() throws Exception {
        for (int code : new int[] {XAException.XAER_RMFAIL, XAException.XA_RBROLLBACK}) {
            FakeXa failing = new FakeXa().failNext("end suspend", code);
            Transaction transaction = beginAndEnlist(failing);
            transaction.delistResource(failing, XAResource.TMSUSPEND);
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
            manager.rollback();
        }
    }

    @Test
    void delistOfUnknownOrAlreadyDelistedResourceReturnsFalse() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        assertThat(transaction.delistResource(stock, XAResource.TMSUCCESS)).isFalse();
        transaction.delistResource(orders, XAResource.TMSUSPEND);
        assertThat(transaction.delistResource(orders, XAResource.TMSUSPEND)).isFalse();
        transaction.delistResource(orders, XAResource.TMSUCCESS);
        assertThat(transaction.delistResource(orders, XAResource.TMSUCCESS)).isFalse();
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        manager.commit();
    }

    @Test
    void delistWithInvalidFlagThrowsSystemException() throws Exception {
        Transaction transaction = beginAndEnlist(orders);

        assertThatThrownBy(() -> transaction.delistResource(orders, XAResource.TMJOIN))
                .isInstanceOf(SystemException.class)
                .hasMessageContaining("TMSUCCESS, TMFAIL or TMSUSPEND");
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        manager.commit();
    }
}
