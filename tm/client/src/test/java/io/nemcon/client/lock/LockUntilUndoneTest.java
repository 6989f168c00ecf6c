package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Locks of transactions whose work others see before the decision, as in undo mode: they are held until an aborted one
 * is undone.
 */
class LockUntilUndoneTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;
    private final FakeBranch orders = new FakeBranch("orders").inUndoMode();
    private final List<LockCommand.Announce> announced = new CopyOnWriteArrayList<>();

    /** How many announcements reach the group, and are not answered. */
    private int answersLost;

    @BeforeEach
    void processes() throws Exception {
        start(new LockGroup(folder));
    }

    private void start(LockGroup started) {
        group = started;
        one = group.client("one", Overheard::new);
        other = group.client("other", Overheard::new);
        tx = one.userTransaction();
    }

    @AfterEach
    void close() {
        group.close();
    }

    private final class Overheard extends ForwardingGroupChannel {

        Overheard(GroupChannel channel) {
            super(channel);
        }

        @Override
        public CompletableFuture<Result> propose(Command command) {
            CompletableFuture<Result> answer = super.propose(command);
            if (command instanceof Command.FromSession from && from.body() instanceof LockCommand.Announce announce) {
                announced.add(announce);
                if (answersLost-- > 0) {
                    return answer.thenApply(lost -> {
                        throw new GroupException(GroupException.Knowledge.UNKNOWN, "the answer was lost");
                    });
                }
            }
            return answer;
        }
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

    private void beginUnderALock(FakeBranch first, FakeBranch second) throws Exception {
        tx.begin();
        tx.lock("account");
        one.enlister().enlist(ORDERS, first);
        one.enlister().enlist(STOCK, second);
    }

    private RolledBackException rolledBack() {
        List<RolledBackException> told = new CopyOnWriteArrayList<>();
        assertThatThrownBy(tx::commit).isInstanceOfSatisfying(RolledBackException.class, told::add);
        return told.get(0);
    }

    @Test
    void theGroupHearsOfItBeforeAnythingIsPrepared() throws Exception {
        answersLost = 2;
        orders.onPrepare(() -> {
            assertThat(announced).hasSize(3);
            return PrepareAnswer.yes(Witness.UNDO);
        });
        beginUnderALock(orders, new FakeBranch("stock"));
        CompletableFuture<Long> next = waits();
        tx.commit();
        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
        assertThat(announced.get(0).branches())
                .as("only what is seen early")
                .singleElement()
                .satisfies(branch -> assertThat(branch.resource()).isEqualTo(ORDERS));
        assertThat(orders.calls()).containsSubsequence("prepare", "commit");
    }

    @Test
    void withoutALockOrWithoutSuchABranchNothingIsSaid() throws Exception {
        tx.begin();
        one.enlister().enlist(ORDERS, orders);
        one.enlister().enlist(STOCK, new FakeBranch("stock"));
        tx.commit();
        beginUnderALock(new FakeBranch("orders"), new FakeBranch("stock"));
        tx.commit();
        assertThat(announced).isEmpty();
    }

    @Test
    void whatIsUndoneHereLetsTheLockGo() throws Exception {
        beginUnderALock(orders, new FakeBranch("stock").onPrepare(() -> PrepareAnswer.no("disk full")));
        CompletableFuture<Long> next = waits();
        assertThat(rolledBack().reason()).isEqualTo(Reason.VOTED_NO);
        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
        assertThat(orders.calls()).containsSubsequence("prepare", "rollback");
    }

    @Test
    void whatIsNotUndoneYetKeepsTheLock() throws Exception {
        DistributedLock held = one.locks().lock("account");
        held.lock();
        orders.onRollback(() -> BranchEnd.unsettled("connection lost"));
        beginUnderALock(orders, new FakeBranch("stock").onPrepare(() -> PrepareAnswer.no("disk full")));
        CompletableFuture<Long> next = waits();
        rolledBack();
        assertThat(held.isHeldByCurrentThread())
                .as("the thread would see what is taken back")
                .isFalse();
        assertThat(group.waiting("account")).isEqualTo(1);
        assertThat(next).isNotDone();

        group.finish(orders.id());

        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
    }

    @Test
    void anOwnerThatDiesLeavesTheLockToItsAgents() throws Exception {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        orders.onPrepare(() -> {
            ended.join();
            return PrepareAnswer.yes(Witness.UNDO);
        });
        orders.onRollback(() -> BranchEnd.unsettled("it is dead"));
        CompletableFuture<RolledBackException> told = LockGroup.beside(() -> {
            beginUnderALock(orders, new FakeBranch("stock"));
            return rolledBack();
        });
        orders.awaitCall("prepare");
        CompletableFuture<Long> next = waits();
        group.expire("one");
        assertThat(group.waiting("account")).isEqualTo(1);
        ended.complete(null);
        assertThat(told.get(20, TimeUnit.SECONDS).reason()).isEqualTo(Reason.LOCK_LOST);
        assertThat(group.waiting("account")).isEqualTo(1);

        group.finish(orders.id());

        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
    }

    @Test
    void underALostLockNothingIsPrepared() throws Exception {
        beginUnderALock(orders, new FakeBranch("stock"));
        CompletableFuture<Long> next = waits();
        group.expire("one");
        next.get(20, TimeUnit.SECONDS);
        assertThat(rolledBack().reason()).isIn(Reason.LOCK_LOST, Reason.SESSION_ENDED);
        assertThat(orders.calls()).contains("rollback").doesNotContain("prepare");
    }

    @Test
    void whatAJoinedProcessDidKeepsTheLockToo() throws Exception {
        orders.onRollback(() -> BranchEnd.unsettled("connection lost"));
        tx.begin();
        tx.lock("account");
        one.enlister().enlist(STOCK, new FakeBranch("stock"));
        String header = one.propagation().require().toHeader();
        LockGroup.beside(() -> {
                    try (JoinedScope scope = other.propagation().joinRequired(header)) {
                        return other.enlister().enlist(ORDERS, orders);
                    }
                })
                .get(20, TimeUnit.SECONDS);
        LockGroup.beside(() -> {
                    try (JoinedScope scope = other.propagation().joinRequired(header)) {
                        return other.enlister()
                                .enlist(STOCK, new FakeBranch("full").onPrepare(() -> PrepareAnswer.no("disk full")));
                    }
                })
                .get(20, TimeUnit.SECONDS);
        CompletableFuture<Long> next = waits();
        assertThat(rolledBack().reason()).isEqualTo(Reason.JOINED_VOTED_NO);
        assertThat(orders.calls()).containsSubsequence("prepare", "rollback");
        assertThat(group.waiting("account")).isEqualTo(1);

        group.finish(orders.id());

        assertThat(next.get(20, TimeUnit.SECONDS)).isPositive();
    }
}
