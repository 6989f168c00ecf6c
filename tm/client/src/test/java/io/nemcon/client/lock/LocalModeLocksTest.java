package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a database that can't prepare can do under locks, and what is refused before any work. */
class LocalModeLocksTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;
    private DistributedLock lock;

    @BeforeEach
    void start() throws Exception {
        start(new LockGroup(folder));
    }

    private void start(LockGroup started) throws Exception {
        group = started;
        one = group.client("one");
        other = group.client("other");
        tx = one.userTransaction();
        lock = one.locks().lock("account");
        ask(new SessionCommand.RegisterAgent(ORDERS, SessionCommand.RegisterAgent.KNOWS_DECIDERS + 1));
    }

    @AfterEach
    void close() {
        group.close();
    }

    private void ask(SessionCommand command) throws Exception {
        other.agentPort().request(command).get(20, TimeUnit.SECONDS);
    }

    private static FakeBranch local() {
        return new FakeBranch("orders").onePhaseOnly().asLastResource();
    }

    private Gtrid begin(FakeBranch orders) throws Exception {
        tx.begin();
        one.enlister().enlist(ORDERS, orders);
        return (Gtrid) one.synchronizationRegistry().getTransactionKey();
    }

    private CompletableFuture<Boolean> nextHolder() {
        CompletableFuture<Boolean> next =
                LockGroup.beside(() -> other.locks().lock("account").tryLock(60, TimeUnit.SECONDS));
        await().untilAsserted(() -> assertThat(group.waiting("account")).isEqualTo(1));
        return next;
    }

    @Test
    void aThreadKeepsItsLockOverManyCommitsThatTakeLocksOfTheirOwnToo() throws Exception {
        lock.lock();
        for (int i = 0; i < 30; i++) {
            FakeBranch orders = local();
            begin(orders);
            tx.lock("order");
            tx.commit();
            assertThat(orders.calls()).contains("decide");
        }
        DistributedLock both = one.locks().all("account", "order");
        assertThat(both.tryLock(20, TimeUnit.SECONDS)).isTrue();
        both.unlock();
        lock.unlock();

        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }

    @Test
    void aThreadKeepsItsLockIfAPreparedBranchAwaitsTheRedoLog() throws Exception {
        ask(new SessionCommand.RegisterAgent(STOCK, SessionCommand.RegisterAgent.KNOWS_DECIDERS + 1));
        lock.lock();
        for (int i = 0; i < 3; i++) {
            FakeBranch stock = new FakeBranch("stock").onCommit(() -> BranchEnd.AWAITING_REDO_COPY);
            begin(local());
            one.enlister().enlist(STOCK, stock);
            tx.lock("order");
            tx.commit();
            assertThat(lock.isHeldByCurrentThread()).isTrue();
            group.finish(stock.id());
        }
        lock.unlock();

        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }

    @Test
    void aHolderWhoseSessionHasEndedDoesNotCommit() throws Exception {
        lock.lock();
        FakeBranch orders = local();
        begin(orders);
        group.expire("one");

        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        told -> assertThat(told.reason()).isEqualTo(Reason.LOCK_LOST));
        assertThat(orders.calls()).contains("rollback").doesNotContain("decide");
    }

    @Test
    void theLockOfAHolderThatDiesInItsCommitWaitsForTheDatabase() throws Exception {
        CompletableFuture<Gtrid> gtrid = new CompletableFuture<>();
        CompletableFuture<Void> committing = new CompletableFuture<>();
        CompletableFuture<OnePhaseEnd> answer = new CompletableFuture<>();
        var unused = LockGroup.beside(() -> {
            lock.lock();
            gtrid.complete(begin(local().asLastResource(1, () -> {
                committing.complete(null);
                return answer.join();
            })));
            tx.commit();
            return true;
        });
        try {
            committing.get(20, TimeUnit.SECONDS);
            group.expire("one");
            CompletableFuture<Boolean> next = nextHolder();

            ask(new DeciderCommand.Settled(ORDERS, List.of(gtrid.get()), List.of()));
            assertThat(group.locks().get(0).holders().get(0).state()).isEqualTo(LockAnswer.ClaimState.COMMITTING);
            ask(new DeciderCommand.LookedThrough(ORDERS, List.of(gtrid.get())));

            assertThat(next.get(20, TimeUnit.SECONDS)).isTrue();
        } finally {
            answer.complete(OnePhaseEnd.COMMITTED);
        }
    }

    @Test
    void afterAnUnknownOutcomeTheThreadLosesItsLockAndTheNextHolderWaitsForTheDatabase() throws Exception {
        lock.lock();
        Gtrid gtrid = begin(local().asLastResource(1, () -> OnePhaseEnd.unknown("no answer", null)));

        assertThatThrownBy(tx::commit).isInstanceOf(OutcomeUnknownException.class);
        assertThat(lock.isHeldByCurrentThread()).isFalse();

        CompletableFuture<Boolean> next = nextHolder();
        await().until(() -> {
            ask(new DeciderCommand.Settled(ORDERS, List.of(), List.of(gtrid)));
            return next.getNow(false);
        });
    }

    @Test
    void aLockIsRefusedBesideUndoModeWhicheverComesLast() throws Exception {
        begin(local());
        one.enlister().enlist(STOCK, new FakeBranch("stock").inUndoMode());
        assertThatThrownBy(lock::lock).isInstanceOf(LockException.class).hasMessageContaining("undo mode");
        tx.rollback();

        lock.lock();
        begin(local());
        assertThatThrownBy(() -> one.enlister().enlist(STOCK, new FakeBranch("stock").inUndoMode()))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("use another mode");
        tx.rollback();
    }

    @Test
    void aLockIsRefusedIfTheDatabaseCannotBeTheLastResource() throws Exception {
        begin(new FakeBranch("orders").onePhaseOnly());

        assertThatThrownBy(() -> tx.lock("account"))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("only as the last resource");
        tx.commit();
    }

    @Test
    void aCallOfAServiceIsRefusedBeforeItIsSentAndTheTransactionCanStillCommit() throws Exception {
        FakeBranch orders = local();
        begin(orders);

        assertThatThrownBy(one.propagation()::current)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("call the service outside the transaction");
        tx.commit();
        assertThat(orders.calls()).contains("commitOnePhase");
    }

    @Test
    void theDatabaseIsRefusedInATransactionThatSpansServices() throws Exception {
        tx.begin();
        var context = one.propagation().require();

        assertThatThrownBy(() -> one.enlister().enlist(ORDERS, local()))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("spans services");
        try (JoinedScope joined = other.propagation().join(context)) {
            assertThatThrownBy(() -> other.enlister().enlist(ORDERS, local()))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("spans services");
        }
        tx.rollback();
    }
}
