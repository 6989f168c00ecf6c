package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.fake.FakeBranch;
import io.nemcon.core.id.ResourceName;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the enlistment of adapters' branches, and the cases in which a transaction refuses them. */
class EnlistTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final OtherThread otherThread = new OtherThread();

    @AfterEach
    void close() {
        otherThread.close();
        fixture.close();
    }

    @Test
    void enlistingResourceTwiceReturnsSameBranch() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        assertThat(fixture.enlister.enlist(new ResourceName("orders"), new FakeBranch("again")))
                .isSameAs(orders);
        manager.commit();

        assertThat(orders.calls()).containsExactly("open", "commitOnePhase", "release");
    }

    @Test
    void twoThreadsThatEnlistOneResourceAtOnceGetOneBranch() throws Exception {
        manager.begin();
        Transaction transaction = manager.getTransaction();
        CountDownLatch opening = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        FakeBranch orders = new FakeBranch("orders").onOpen(() -> {
            opening.countDown();
            FakeBranch.await(proceed);
        });
        Future<Object> first = otherThread.submit(() -> {
            manager.resume(transaction);
            return fixture.enlister.enlist(new ResourceName("orders"), orders);
        });
        opening.await();
        proceed.countDown();

        assertThat(fixture.enlister.enlist(new ResourceName("orders"), new FakeBranch("second")))
                .isSameAs(orders);
        assertThat(first.get(30, TimeUnit.SECONDS)).isSameAs(orders);
        manager.rollback();
    }

    @Test
    void enlistAfterOnePhaseOnlyBranchIsRefused() throws Exception {
        manager.begin();
        FakeBranch onePhaseBranch = fixture.enlist(new FakeBranch("files").onePhaseOnly(), "files");

        assertThatThrownBy(() -> fixture.enlist("orders"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("branch files can't be prepared")
                .hasMessageContaining("orders");
        manager.commit();
        assertThat(onePhaseBranch.calls()).containsExactly("open", "commitOnePhase", "release");
    }

    @Test
    void onePhaseOnlyBranchAfterOtherBranchIsRefusedAndReleased() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        FakeBranch late = new FakeBranch("files").onePhaseOnly();

        assertThatThrownBy(() -> fixture.enlist(late, "files"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(
                        "branch files can't be prepared, so it can't share a transaction with branch orders");
        assertThat(late.calls()).containsExactly("open", "rollback", "release");
        manager.commit();
    }

    @Test
    void enlistingDuringTheCommitIsRefused() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch late = new FakeBranch("late");
        List<Throwable> thrown = new ArrayList<>();
        fixture.enlist(
                new FakeBranch("orders").onOnePhaseCommit(() -> {
                    try {
                        transaction.global().work().enlist(new ResourceName("late"), late);
                    } catch (SQLException refused) {
                        thrown.add(refused);
                    }
                    return io.nemcon.client.branch.OnePhaseEnd.COMMITTED;
                }),
                "orders");
        manager.commit();

        assertThat(thrown)
                .singleElement()
                .satisfies(refused -> assertThat(refused).hasMessageContaining("its commit has begun"));
        assertThat(late.calls()).isEmpty();
    }

    @Test
    void rollbackOnlyTransactionRefusesNewWork() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        manager.setRollbackOnly();

        assertThatThrownBy(() -> fixture.enlist("stock"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(fixture.gtrid().toString())
                .hasMessageContaining("marked for rollback");
        assertThatThrownBy(() -> orders.context().requireActive()).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> fixture.currentTransaction()
                        .registerSynchronization(new RecordingSynchronization("s", new ArrayList<>())))
                .isInstanceOf(RollbackException.class);
        assertThatThrownBy(() -> fixture.currentTransaction().enlistResource(new FakeXa()))
                .isInstanceOf(RollbackException.class);
        manager.rollback();
    }

    @Test
    void exceedingBranchOrTransactionLimitFailsWithNameOfLimit() throws Exception {
        try (JtaFixture small = new JtaFixture(Duration.ofMinutes(5), 2, 1)) {
            small.manager.begin();
            small.enlist("a");
            small.enlist("b");
            assertThatThrownBy(() -> small.enlist("c")).hasMessageContaining("branchesMax of 2");
            Transaction transaction = small.manager.suspend();
            assertThatThrownBy(small.manager::begin)
                    .isInstanceOf(SystemException.class)
                    .hasMessageContaining("transactionsMax of 1");
            transaction.rollback();
            small.manager.begin();
            small.manager.rollback();
        }
    }
}
