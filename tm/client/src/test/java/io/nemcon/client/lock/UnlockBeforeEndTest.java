package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A lock that a thread releases during its transaction stays taken until that has ended. Otherwise the next holder
 * would read rows before they are committed, and one of two updates would be lost. Methods do so that lock, work, and
 * unlock in finally, and are committed by their caller.
 */
class UnlockBeforeEndTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;
    private TransactionManager manager;
    private final FakeBranch orders = new FakeBranch("orders");

    @BeforeEach
    void processes() throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        other = group.client("other");
        tx = one.userTransaction();
        manager = one.transactionManager();
    }

    @AfterEach
    void close() {
        group.close();
    }

    private void work(FakeBranch branch) throws Exception {
        one.enlister().enlist(ORDERS, branch);
    }

    private boolean isFree(DistributedLock lock) throws Exception {
        return LockGroup.beside(() -> {
                    boolean free = lock.tryLock();
                    if (free) {
                        lock.unlock();
                    }
                    return free;
                })
                .get(20, TimeUnit.SECONDS);
    }

    private void awaitFree(DistributedLock lock) {
        await().untilAsserted(() -> assertThat(isFree(lock)).isTrue());
    }

    private DistributedLock ofOther(String name) {
        return other.locks().lock(name);
    }

    @Test
    void theNextHolderHasItAfterTheCommit() throws Exception {
        DistributedLock lock = one.locks().lock("item");
        tx.begin();
        lock.lock();
        CompletableFuture<Long> next = LockGroup.beside(() -> {
            ofOther("item").lock();
            return ofOther("item").token();
        });
        await().untilAsserted(() -> assertThat(group.waiting("item")).isEqualTo(1));
        AtomicBoolean early = new AtomicBoolean();
        work(orders.onCommit(() -> {
            early.set(next.isDone());
            return BranchEnd.COMMITTED;
        }));
        lock.unlock();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(isFree(one.locks().lock("item"))).isFalse();
        tx.commit();

        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
        assertThat(early).isFalse();
        assertThat(orders.calls()).contains("commit");
    }

    @Test
    void soItIsForEachKindOfLock() throws Exception {
        DistributedLock before = one.locks().lock("before");
        before.lock();
        tx.begin();
        before.unlock();
        for (DistributedLock lock : new DistributedLock[] {
            one.locks().shared("prices"), one.locks().all("a", "b"), one.locks().lock("with note", Duration.ZERO, "me")
        }) {
            assertThat(lock.tryLock()).isTrue();
            lock.unlock();
        }
        one.locks().semaphore("printer", 2).acquire(2).close();
        Election.Leadership leads = one.locks().election("mailer").stand("here").get(20, TimeUnit.SECONDS);
        leads.close();

        assertThat(leads.isValid(Duration.ZERO)).isFalse();
        for (String name : new String[] {"before", "prices", "a", "b", "with note"}) {
            assertThat(isFree(ofOther(name))).as(name).isFalse();
        }
        assertThat(other.locks().semaphore("printer", 2).tryAcquire(1, Duration.ZERO))
                .isNull();
        CompletableFuture<Election.Leadership> successor =
                other.locks().election("mailer").stand("there");
        await().untilAsserted(() -> assertThat(group.waiting("election/mailer")).isEqualTo(1));
        tx.rollback();

        for (String name : new String[] {"before", "prices", "a", "b", "with note"}) {
            awaitFree(ofOther(name));
        }
        assertThat(other.locks().semaphore("printer", 2).acquire(2).token()).isPositive();
        assertThat(successor.get(20, TimeUnit.SECONDS).token()).isGreaterThan(leads.token());
    }

    /** As when one method locks for each item of a list. */
    @Test
    void aThreadDoesNotWaitForWhatItsOwnTransactionKeeps() throws Exception {
        tx.begin();
        for (int i = 0; i < 3; i++) {
            one.locks().shared("item").lock();
            one.locks().shared("item").unlock();
            DistributedLock lock = one.locks().lock("item");
            assertThat(lock.tryLock()).isTrue();
            assertThat(lock.isValid(Duration.ofSeconds(1))).isTrue();
            lock.unlock();
            one.locks().all("item", "another").lock();
            one.locks().all("item", "another").unlock();
            one.locks().semaphore("printer", 3).acquire(2).close();
            one.locks().semaphore("printer", 3).acquire(1).close();
            one.locks()
                    .election("mailer")
                    .stand("here")
                    .get(20, TimeUnit.SECONDS)
                    .close();
        }
        tx.lock("item");
        assertThatThrownBy(() -> one.locks().semaphore("printer", 3).acquire(3))
                .isInstanceOfSatisfying(
                        LockException.class, told -> assertThat(told.kind()).isEqualTo(LockException.Kind.DEADLOCK))
                .hasMessageContaining("keeps 2 of the 3 permits");
        work(orders);
        tx.commit();
        awaitFree(ofOther("item"));
    }

    @Test
    void theTransactionReliesOnWhatItKeeps() throws Exception {
        tx.begin();
        one.locks().lock("item").lock();
        work(orders);
        one.locks().lock("item").unlock();
        group.expire("one");
        awaitFree(ofOther("item"));
        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        told -> assertThat(told.reason()).isEqualTo(Reason.LOCK_LOST));
    }

    @Test
    void aSuspendedTransactionKeepsItUntilAnotherThreadHasEndedIt() throws Exception {
        DistributedLock lock = one.locks().lock("item");
        lock.lock();
        tx.begin();
        work(orders);
        Transaction suspended = manager.suspend();
        lock.unlock();
        tx.begin(); // another one has nothing to do with it
        tx.commit();
        assertThat(isFree(ofOther("item"))).isFalse();

        LockGroup.beside(() -> {
                    manager.resume(suspended);
                    manager.commit();
                    return true;
                })
                .get(20, TimeUnit.SECONDS);

        awaitFree(ofOther("item"));
        assertThat(orders.calls()).contains("prepare", "commit");
    }

    @Test
    void aTransactionThatTimesOutKeepsNothing() throws Exception {
        tx.setTransactionTimeout(1);
        tx.begin();
        one.locks().lock("item").lock();
        work(orders);
        one.locks().lock("item").unlock();
        awaitFree(ofOther("item"));
        assertThat(orders.calls()).contains("rollback");
        one.locks().lock("item").lock();
        one.locks().lock("item").unlock();
        awaitFree(ofOther("item"));
        tx.rollback();
    }

    /** Its rows are to be seen only when an agent has finished it. */
    @Test
    void aBranchThatCanNotBeFinishedHereKeepsIt() throws Exception {
        tx.begin();
        one.locks().lock("item").lock();
        work(orders.onCommit(() -> BranchEnd.unsettled("connection lost")));
        one.locks().lock("item").unlock();
        tx.commit();
        assertThat(isFree(ofOther("item"))).isFalse();
        assertThat(one.locks().lock("item").tryLock()).isFalse();

        group.finish(orders.id());

        awaitFree(ofOther("item"));
    }

    @Test
    void aProcessThatHasJoinedKeepsItUntilItHearsTheOutcome() throws Exception {
        tx.begin();
        TransactionContext context = one.propagation().require();
        LockGroup.beside(() -> {
                    try (JoinedScope scope = other.propagation().join(context)) {
                        ofOther("item").lock();
                        other.enlister().enlist(ORDERS, orders);
                        ofOther("item").unlock();
                    }
                    return true;
                })
                .get(20, TimeUnit.SECONDS);
        assertThat(isFree(one.locks().lock("item"))).isFalse();
        tx.commit();
        awaitFree(one.locks().lock("item"));
        assertThat(orders.calls()).contains("commit");
    }

    @Test
    void aTransactionKeepsNoMoreThanItCanNameAtItsEnd() throws Exception {
        tx.begin();
        Transaction all = manager.getTransaction();
        List<CompletableFuture<Boolean>> threads = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            int first = i * 25;
            threads.add(LockGroup.beside(() -> {
                manager.resume(all);
                for (int name = first; name < first + 25; name++) {
                    one.locks().lock("item " + name).lock();
                    one.locks().lock("item " + name).unlock();
                }
                return manager.suspend() == all;
            }));
        }
        for (CompletableFuture<Boolean> thread : threads) {
            assertThat(thread.get(60, TimeUnit.SECONDS)).isTrue();
        }
        assertThatThrownBy(() -> one.locks().lock("one more").lock())
                .isInstanceOf(LockException.class)
                .hasMessageContaining("limit tokensMax of 1000 ");
        assertThatThrownBy(() -> tx.lock("one more"))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("limit tokensMax of 1000 ");
        work(orders);
        tx.commit();
        assertThat(orders.calls()).contains("commit");
    }
}
