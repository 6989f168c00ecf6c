package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nemcon.client.branch.NamedXa;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transaction.enlistResource (JTA 2.0, 3.3.1, 3.4.4 and 3.4.9). */
class XaEnlistTest {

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
    void enlistPassesRemainingTimeoutToResource() throws Exception {
        FakeXa refuses = new FakeXa();
        refuses.refusesTimeouts = true;
        FakeXa joins = new FakeXa().alwaysSameRm();
        fixture.manager.setTransactionTimeout(40);
        fixture.manager.begin();
        for (FakeXa resource : List.of(orders, joins, refuses)) {
            assertThat(fixture.manager.getTransaction().enlistResource(resource))
                    .isTrue();
            assertThat(resource.receivedTimeoutsSeconds)
                    .singleElement()
                    .satisfies(seconds -> assertThat(seconds).isBetween(1, 40));
        }
        assertThat(joins.calls).contains("join");
        fixture.manager.commit();
    }

    @Test
    void resourceEnlistedTwiceIsStartedOnce() throws Exception {
        beginAndEnlist(orders, orders, stock);
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(stock.calls).containsExactly("start", "end", "prepare", "commit");
    }

    @Test
    void secondXaResourceOfSameResourceManagerJoinsExistingBranch() throws Exception {
        FakeXa second = new FakeXa().alwaysSameRm();
        beginAndEnlist(orders, second);
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "commit one");
        assertThat(second.calls).containsExactly("join", "end");
    }

    @Test
    void branchSharedBySeveralXaResourcesIsPreparedAndCommittedOnce() throws Exception {
        FakeXa second = new FakeXa().alwaysSameRm();
        Transaction transaction = beginAndEnlist(orders, stock, second, second);
        transaction.delistResource(second, XAResource.TMSUCCESS);
        transaction.enlistResource(second);
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(stock.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(second.calls).containsExactly("join", "end", "join", "end");
    }

    @Test
    void allJoinedXaResourcesAreEndedBeforeRollback() throws Exception {
        FakeXa second = new FakeXa().alwaysSameRm();
        beginAndEnlist(orders, second);
        manager.rollback();

        assertThat(orders.calls).containsExactly("start", "end fail", "rollback");
        assertThat(second.calls).containsExactly("join", "end fail");
    }

    @Test
    void failedEndOfJoinedXaResourceRollsBackBranch() throws Exception {
        FakeXa second = new FakeXa().alwaysSameRm().failNext("end", XAException.XA_RBDEADLOCK);
        beginAndEnlist(orders, second, stock);

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("XA_RBDEADLOCK");
        assertThat(orders.calls).containsExactly("start", "end", "rollback", "recover");
    }

    @Test
    void resourceThatRejectsTmJoinGetsSeparateBranch() throws Exception { // As with MySQL and MariaDB.
        FakeXa second = new FakeXa().alwaysSameRm().failNext("join", XAException.XAER_INVAL);
        beginAndEnlist(orders, second);
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(second.calls).containsExactly("join", "start", "end", "prepare", "commit");
    }

    @Test
    void resourceWhoseIsSameRmThrowsGetsSeparateBranch() throws Exception {
        FakeXa silent = new FakeXa().alwaysSameRm().failNext("same?", XAException.XAER_RMFAIL);
        FakeXa broken = new FakeXa() {
            @Override
            public boolean isSameRM(XAResource other) {
                throw new IllegalStateException("closed");
            }
        };
        beginAndEnlist(orders, silent, broken);
        manager.commit();

        assertThat(silent.calls).containsExactly("start", "end", "prepare", "commit");
        assertThat(broken.calls).containsExactly("start", "end", "prepare", "commit");
    }

    @Test
    void resourcesWithDifferentNamesOrJoiningDisabledGetSeparateBranches() throws Exception {
        FakeXa same = new FakeXa().alwaysSameRm();
        FakeXa sameToo = new FakeXa().alwaysSameRm();
        beginAndEnlist(
                new NamedXa("orders", orders),
                new NamedXa("archive", same),
                NamedXa.apart("orders", sameToo),
                NamedXa.apart("archive", stock));
        manager.commit();

        assertThat(List.of(orders, same, sameToo, stock))
                .allSatisfy(one -> assertThat(one.calls).containsExactly("start", "end", "prepare", "commit"));
    }

    @Test
    void namedXaWrappersOfSameResourceManagerShareBranch() throws Exception {
        FakeXa same = new FakeXa().alwaysSameRm();
        beginAndEnlist(new NamedXa("orders", orders), new NamedXa("orders", same));
        manager.commit();

        assertThat(orders.calls).containsExactly("start", "end", "commit one");
        assertThat(same.calls).containsExactly("join", "end");
    }

    @Test
    void rollbackCodeFromJoinMarksRollbackOnly() throws Exception {
        FakeXa second = new FakeXa().alwaysSameRm().failNext("join", XAException.XA_RBTIMEOUT);
        Transaction transaction = beginAndEnlist(orders);

        assertThatThrownBy(() -> transaction.enlistResource(second))
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("XA_RBTIMEOUT")
                .hasCauseInstanceOf(XAException.class);
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(orders.calls).endsWith("rollback");
    }

    @Test
    void rollbackCodeFromStartMarksRollbackOnly() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        stock.failNext("start", XAException.XA_RBOTHER);

        assertThatThrownBy(() -> transaction.enlistResource(stock))
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("XA_RBOTHER");
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
        manager.rollback();
    }

    @Test
    void errorFromStartThrowsSystemExceptionAndLeavesTransactionActive() throws Exception {
        for (int code : new int[] {XAException.XAER_RMFAIL, XAException.XAER_RMERR, XAException.XAER_OUTSIDE}) {
            FakeXa failing = new FakeXa().failNext("start", code);
            Transaction transaction = beginAndEnlist(orders);
            assertThatThrownBy(() -> transaction.enlistResource(failing))
                    .isInstanceOf(SystemException.class)
                    .hasCauseInstanceOf(XAException.class);
            assertThat(manager.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
            manager.commit();
        }
    }

    @Test
    void uncheckedExceptionFromStartIsWrappedInSystemException() throws Exception {
        IllegalStateException bug = new IllegalStateException("a driver's bug");
        FakeXa broken = new FakeXa() {
            @Override
            public void start(Xid xid, int flags) {
                throw bug;
            }
        };
        Transaction transaction = beginAndEnlist(orders);

        assertThatThrownBy(() -> transaction.enlistResource(broken))
                .isInstanceOf(SystemException.class)
                .hasMessageContaining("a driver's bug")
                .hasRootCause(bug);
        manager.commit();
    }

    @Test
    void failedResumeThrowsSystemExceptionAndLeavesResourceSuspended() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        transaction.delistResource(orders, XAResource.TMSUSPEND);
        orders.failNext("resume", XAException.XAER_RMERR);

        assertThatThrownBy(() -> transaction.enlistResource(orders)).isInstanceOf(SystemException.class);
        assertThat(transaction.enlistResource(orders)).isTrue();
        manager.rollback();
        assertThat(orders.calls).containsExactly("start", "end suspend", "resume", "resume", "end fail", "rollback");
    }

    @Test
    void enlistAfterSetRollbackOnlyThrowsRollbackException() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        transaction.setRollbackOnly();

        assertThatThrownBy(() -> transaction.enlistResource(stock)).isInstanceOf(RollbackException.class);
        assertThat(transaction.delistResource(orders, XAResource.TMSUCCESS)).isTrue();
        assertThat(stock.calls).isEmpty();
        manager.rollback();
    }

    @Test
    void resourceMayBeEnlistedInBeforeCompletion() throws Exception {
        Transaction transaction = beginAndEnlist(orders);
        transaction.registerSynchronization(new RecordingSynchronization("s", new ArrayList<>())
                .onBeforeCompletion(() -> enlist(transaction, stock)));
        manager.commit();

        assertThat(stock.calls).containsExactly("start", "end", "prepare", "commit");
    }

    private static void enlist(Transaction transaction, XAResource resource) {
        try {
            transaction.enlistResource(resource);
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void enlistAndDelistThrowOncePrepareHasBegun() throws Exception {
        List<Throwable> thrown = new ArrayList<>();
        FakeXa late = new FakeXa();
        Transaction transaction = beginAndEnlist(stock);
        FakeXa first = new FakeXa() {
            @Override
            public int prepare(Xid xid) throws XAException {
                thrown.add(catchThrowable(() -> transaction.enlistResource(late)));
                thrown.add(catchThrowable(() -> transaction.delistResource(stock, XAResource.TMSUCCESS)));
                return super.prepare(xid);
            }
        };
        transaction.enlistResource(first);
        manager.commit();

        assertThat(thrown).hasSize(2).allMatch(IllegalStateException.class::isInstance);
        assertThat(late.calls).isEmpty();
        assertThatThrownBy(() -> transaction.enlistResource(late)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> transaction.delistResource(stock, XAResource.TMSUCCESS))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void enlistAndDelistOfNullThrow() throws Exception {
        Transaction transaction = beginAndEnlist();

        assertThatThrownBy(() -> transaction.enlistResource(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> transaction.delistResource(null, XAResource.TMSUCCESS))
                .isInstanceOf(NullPointerException.class);
        manager.rollback();
    }
}
