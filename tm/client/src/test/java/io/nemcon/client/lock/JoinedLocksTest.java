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
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.ForwardingGroupChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks that a service takes for the transaction of its caller. */
class JoinedLocksTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon caller;
    private Nemcon service;
    private Nemcon other;
    private LockingTransaction tx;

    private interface Work {
        void run() throws Exception;
    }

    @BeforeEach
    void begin() throws Exception {
        begin(new LockGroup(folder.resolve("group")));
    }

    private void begin(LockGroup started) throws Exception {
        group = started;
        caller = group.client("caller");
        service = group.client("service");
        other = group.client("other");
        tx = caller.userTransaction();
        tx.begin();
    }

    @AfterEach
    void close() {
        group.close();
    }

    /** Serves a call of the caller's transaction on a new thread. */
    private CompletableFuture<Boolean> call(Nemcon instance, Work work) {
        TransactionContext context = caller.propagation().require();
        return LockGroup.beside(() -> {
            JoinedScope joined = instance.propagation().join(context);
            try (joined) {
                work.run();
                return true;
            }
        });
    }

    private CompletableFuture<Boolean> lockIn(Nemcon instance) {
        return call(instance, () -> instance.userTransaction().lock("account"));
    }

    private CompletableFuture<Boolean> nextHolder() {
        CompletableFuture<Boolean> next =
                LockGroup.beside(() -> other.locks().lock("account").tryLock(1, TimeUnit.MINUTES));
        await().atMost(TIMEOUT).until(() -> group.waiting("account") == 1);
        return next;
    }

    private static void assertFails(CompletableFuture<?> call, LockException.Kind kind, String message) {
        assertThatThrownBy(call::join)
                .cause()
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        LockException.class, failed -> assertThat(failed.kind()).isEqualTo(kind));
    }

    @Test
    void theLockOutlastsTheCallAndPassesOnWhenTheCallersBranchIsFinishedToo() throws Exception {
        FakeBranch orders = new FakeBranch("orders").onCommit(() -> BranchEnd.unsettled("the database is away"));
        caller.enlister().enlist(ORDERS, orders);
        lockIn(service).join();
        lockIn(service).join();
        CompletableFuture<Boolean> next = nextHolder();

        tx.commit();
        group.expire("service");
        assertThat(group.waiting("account")).isEqualTo(1);

        group.finish(orders.id());
        assertThat(next).succeedsWithin(TIMEOUT).isEqualTo(true);
    }

    @Test
    void theLockWaitsUntilTheCallersVisibleWorkIsUndone() throws Exception {
        FakeBranch orders =
                new FakeBranch("orders").inUndoMode().onRollback(() -> BranchEnd.unsettled("the database is away"));
        lockIn(service).join();
        caller.enlister().enlist(ORDERS, orders);
        call(service, () -> service.userTransaction().setRollbackOnly()).join();
        CompletableFuture<Boolean> next = nextHolder();

        assertThatThrownBy(tx::commit).isInstanceOf(RolledBackException.class);
        assertThat(group.waiting("account")).isEqualTo(1);

        group.finish(orders.id());
        assertThat(next).succeedsWithin(TIMEOUT).isEqualTo(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "rollback", "caller", "service"})
    void everyEndReleasesTheLock(String end) throws Exception {
        lockIn(service).join();
        CompletableFuture<Boolean> next = nextHolder();

        switch (end) {
            case "commit" -> tx.commit();
            case "rollback" -> tx.rollback();
            default -> {
                group.expire(end);
                assertThatThrownBy(tx::commit).isInstanceOf(RolledBackException.class);
            }
        }

        assertThat(next).succeedsWithin(TIMEOUT).isEqualTo(true);
    }

    @Test
    void aTimeoutReleasesTheLock() throws Exception {
        tx.rollback();
        tx.setTransactionTimeout(2);
        tx.begin();
        lockIn(service).join();

        assertThat(other.locks().lock("account").tryLock(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(tx::commit).isInstanceOf(RolledBackException.class);
    }

    @Test
    void theCommitFailsIfAnOperatorHasReleasedTheLock() throws Exception {
        lockIn(service).join();
        group.outside()
                .propose(new Command.FromOperator(
                        "ann", "it hangs", new OperatorCommand.ReleaseLock(new LockName("account"), Long.MAX_VALUE)))
                .join();

        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        failed -> assertThat(failed.reason()).isEqualTo(Reason.LOCK_LOST));
        assertThat(group.locks()).isEmpty();
    }

    @Test
    void aLockOfTheCallerIsRefusedAtOnce() throws Exception {
        tx.lock("account");

        assertFails(lockIn(service), LockException.Kind.REFUSED, "'caller'");
        tx.commit();
    }

    @Test
    void aLockOfAServiceIsRefusedToItsOtherInstanceAndToTheCaller() {
        lockIn(service).join();

        assertFails(lockIn(other), LockException.Kind.REFUSED, "'service'");
        assertThatThrownBy(() -> tx.lock("account"))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("'service'");
    }

    @Test
    void allProcessesMayShareALock() throws Exception {
        tx.lockShared("account");
        call(service, () -> service.userTransaction().lockShared("account")).join();

        assertThat(group.locks().get(0).holderCount()).isEqualTo(2);
    }

    @Test
    void aThreadThatServesAnotherTransactionDoesNotGetTheLock() throws Exception {
        other.userTransaction().begin();
        List<Boolean> granted = new ArrayList<>();
        for (Nemcon owner : List.of(caller, other)) {
            JoinedScope joined = service.propagation().join(owner.propagation().require());
            try (joined) {
                granted.add(service.userTransaction().tryLock(Duration.ZERO, "account"));
            }
        }

        assertThat(granted).containsExactly(true, false);
    }

    @Test
    void aLockAfterTheServicesSnapshotIsTooLate() {
        call(service, () -> service.enlister().enlist(ORDERS, new FakeBranch("orders").withSnapshot()))
                .join();

        assertFails(lockIn(service), LockException.Kind.TOO_LATE, "lock first");
    }

    @Test
    void aLockThatTheServicesThreadHoldsIsRefusedAtOnce() {
        assertFails(
                call(service, () -> {
                    service.locks().lock("account").lock();
                    service.userTransaction().lock("account");
                }),
                LockException.Kind.REFUSED,
                "a thread's lock");
    }

    @Test
    void aTimedOutRequestThatIsGrantedLateDoesNotFailTheCommit() throws Exception {
        CompletableFuture<Void> releaseMayArrive = new CompletableFuture<>();
        Nemcon slow = group.client("slow", channel -> new ForwardingGroupChannel(channel) {
            @Override
            public CompletableFuture<Result> propose(Command command) {
                return command instanceof Command.FromSession from && from.body() instanceof LockCommand.Release
                        ? releaseMayArrive.thenCompose(now -> channel.propose(command))
                        : channel.propose(command);
            }
        });
        DistributedLock held = other.locks().lock("account");
        held.lock();
        CompletableFuture<Boolean> acquired = new CompletableFuture<>();
        CompletableFuture<Boolean> call =
                call(slow, () -> acquired.complete(slow.userTransaction().tryLock(Duration.ofMillis(1), "account")));
        assertThat(acquired).succeedsWithin(TIMEOUT).isEqualTo(false);
        await().atMost(TIMEOUT).until(() -> group.waiting("account") == 1);
        held.unlock();
        await().atMost(TIMEOUT).until(() -> group.waiting("account") == 0);

        assertThat(call).as("the call, whose end would let the caller commit").isNotDone();
        releaseMayArrive.complete(null);
        call.join();

        assertThat(group.locks()).isEmpty();
        caller.enlister().enlist(ORDERS, new FakeBranch("orders").inUndoMode());
        tx.commit();
    }
}
