package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions that rely on locks: the group commits one only while its locks are held. */
class LockThenCommitTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;
    private final FakeBranch orders = new FakeBranch("orders");

    @BeforeEach
    void processes() throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        other = group.client("other");
        tx = one.userTransaction();
    }

    @AfterEach
    void close() {
        group.close();
    }

    private void work(FakeBranch branch) throws Exception {
        one.enlister().enlist(ORDERS, branch);
    }

    private CompletableFuture<Long> waits() {
        CompletableFuture<Long> token = LockGroup.beside(() -> {
            DistributedLock lock = other.locks().lock("account");
            lock.lock();
            return lock.token();
        });
        await().untilAsserted(() -> assertThat(group.waiting("account")).isEqualTo(1));
        return token;
    }

    @Test
    void aLockIsFreeWhenTheTransactionIsOverEverywhere() throws Exception {
        tx.begin();
        tx.lock("account");
        tx.lock("account");
        work(orders);
        CompletableFuture<Long> next = waits();
        tx.commit();
        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
        assertThat(orders.calls()).containsSubsequence("prepare", "commit").doesNotContain("commitOnePhase");
    }

    @Test
    void aBranchThatCanNotBeFinishedHereKeepsTheLock() throws Exception {
        tx.begin();
        tx.lock("account");
        work(orders.onCommit(() -> BranchEnd.unsettled("connection lost")));
        CompletableFuture<Long> next = waits();
        tx.commit();
        assertThat(group.waiting("account")).isEqualTo(1);
        assertThat(next).isNotDone();

        group.finish(orders.id());

        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
    }

    @Test
    void whoeverLostTheLockIsRolledBackAndHearsWhy() throws Exception {
        tx.begin();
        tx.lock("account");
        work(orders);
        CompletableFuture<Long> next = waits();
        group.expire("one");
        next.get(20, TimeUnit.SECONDS);

        assertLockLost();
        assertThat(orders.calls()).contains("rollback").doesNotContain("commit");
    }

    private void assertLockLost() {
        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        told -> assertThat(told.reason()).isEqualTo(Reason.LOCK_LOST));
    }

    @Test
    void aTransactionReliesOnWhatItsThreadHolds() throws Exception {
        DistributedLock lock = one.locks().lock("account");
        lock.lock();
        tx.begin();
        tx.lock("account");
        work(orders);
        tx.commit();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        assertThat(orders.calls()).contains("prepare");

        group.expire("one");
        CompletableFuture<Boolean> taken =
                LockGroup.beside(() -> other.locks().lock("account").tryLock(20, TimeUnit.SECONDS));
        assertThat(taken.get(20, TimeUnit.SECONDS)).isTrue();
        await().untilAsserted(() -> assertThat(lock.isHeldByCurrentThread()).isFalse());
        tx.begin();
        work(new FakeBranch("orders"));
        assertLockLost();
        assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    }

    /** Else it would go on under the lock and read what is not written yet. */
    @Test
    void aThreadLosesItsLockIfACommitUnderItIsNotFinished() throws Exception {
        DistributedLock lock = one.locks().lock("account");
        lock.lock();
        tx.begin();
        work(orders.onCommit(() -> BranchEnd.unsettled("connection lost")));
        tx.commit();
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
        CompletableFuture<Boolean> again =
                LockGroup.beside(() -> one.locks().lock("account").tryLock(20, TimeUnit.SECONDS));
        await().untilAsserted(() -> assertThat(group.waiting("account")).isEqualTo(1));
        group.finish(orders.id());
        assertThat(again.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aThreadKeepsItsLockWhileItsCommitsAwaitTheRedoLogAndTheNextHolderWaitsForThem() throws Exception {
        DistributedLock lock = one.locks().lock("account");
        lock.lock();
        FakeBranch undoMode = new FakeBranch("orders").inUndoMode();
        for (FakeBranch branch : new FakeBranch[] {orders, undoMode}) {
            tx.begin();
            work(branch.onCommit(() -> BranchEnd.AWAITING_REDO_COPY));
            tx.commit();
            assertThat(lock.isHeldByCurrentThread()).isTrue();
        }
        lock.unlock();

        CompletableFuture<Long> next = waits();
        group.finish(orders.id());
        assertThat(group.waiting("account")).isEqualTo(1);
        group.finish(undoMode.id());
        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
    }

    @Test
    void aThreadLosesItsLockIfOneBranchAwaitsTheRedoLogAndAnotherIsInDoubt() throws Exception {
        DistributedLock lock = one.locks().lock("account");
        lock.lock();
        tx.begin();
        work(orders.onCommit(() -> BranchEnd.AWAITING_REDO_COPY));
        one.enlister()
                .enlist(new ResourceName("stock"), new FakeBranch("stock").onCommit(() -> BranchEnd.unsettled("")));
        tx.commit();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
    }

    @Test
    void aRolledBackTransactionFreesItsLocksAtOnce() throws Exception {
        tx.begin();
        tx.lock("account");
        work(orders);
        CompletableFuture<Long> next = waits();
        tx.rollback();
        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();

        tx.begin();
        tx.lock("other");
        work(new FakeBranch("orders").onPrepare(() -> PrepareAnswer.no("disk full")));
        assertThatThrownBy(tx::commit).isInstanceOf(RolledBackException.class);
        await().untilAsserted(() ->
                assertThat(group.locks()).noneMatch(lock -> lock.lock().value().equals("other")));
    }

    @Test
    void withoutABranchTheGroupIsAskedAllTheSame() throws Exception {
        tx.begin();
        tx.lockShared("account");
        group.expire("one");
        assertLockLost();
    }

    @Test
    void aTransactionWithoutLocksNeedsNoGroup() throws Exception {
        tx.begin();
        work(orders);
        tx.commit();
        assertThat(orders.calls()).contains("commitOnePhase").doesNotContain("prepare");
    }

    @Test
    void itIsTooLateToLockWhereOldRowsMayHaveBeenRead() throws Exception {
        tx.begin();
        work(orders.withSnapshot());
        assertThatThrownBy(() -> tx.lock("account"))
                .isInstanceOfSatisfying(
                        LockException.class, told -> assertThat(told.kind()).isEqualTo(LockException.Kind.TOO_LATE));
        tx.rollback();
    }

    @Test
    void waitingForALockEndsWithTheTransactionsTime() throws Exception {
        other.locks().lock("account").lock();
        tx.setTransactionTimeout(1);
        tx.begin();
        assertThatThrownBy(() -> tx.lock("account"))
                .isInstanceOfSatisfying(
                        LockException.class,
                        told -> assertThat(told.kind()).isEqualTo(LockException.Kind.TRANSACTION_OVER));
        tx.rollback();
        assertThatThrownBy(() -> tx.lock("account")).isInstanceOf(IllegalStateException.class);
        await().untilAsserted(() -> assertThat(group.waiting("account")).isZero());
    }

    /** Its transaction stays with the session that it began under, so there is nothing to wait for. */
    @Test
    void nothingIsLockedForATransactionWhoseSessionHasEnded() throws Exception {
        tx.begin();
        group.expire("one");
        assertThatThrownBy(() -> tx.lock("account"))
                .isInstanceOfSatisfying(
                        LockException.class,
                        told -> assertThat(told.kind()).isEqualTo(LockException.Kind.TRANSACTION_OVER))
                .hasMessageContaining("has ended");
        tx.rollback();
    }

    @Test
    void aLeaderThatIsNoneAnyMoreCanNotCommit() throws Exception {
        Election.Leadership leads = one.locks().election("mailer").stand("").get(20, TimeUnit.SECONDS);
        assertThat(leads.isValid(Duration.ofSeconds(1))).isTrue();
        tx.begin();
        tx.dependOn(leads);
        work(orders);
        group.expire("one");
        assertLockLost();
    }
}
