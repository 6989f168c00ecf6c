package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database decides a transaction under a lock of its own, and the group keeps the lock for that long. */
class DecidedUnderLockTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;

    @BeforeEach
    void processes() throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        other = group.client("other");
        tx = one.userTransaction();
        other.agentPort()
                .request(new SessionCommand.RegisterAgent(ORDERS, SessionCommand.RegisterAgent.KNOWS_DECIDERS + 1))
                .get(20, TimeUnit.SECONDS);
    }

    @AfterEach
    void close() {
        group.close();
    }

    private FakeBranch commit(FakeBranch orders) throws Exception {
        tx.begin();
        tx.lock("account");
        one.enlister().enlist(ORDERS, orders);
        tx.commit();
        return orders;
    }

    /** The group decides the first ones of a session, until it has promised to keep the locks. */
    private void untilADatabaseDecides() {
        await().untilAsserted(() -> assertThat(
                        commit(new FakeBranch("orders").asLastResource()).calls())
                .contains("decide"));
    }

    @Test
    void theGroupIsNotAskedAndTheLockIsFreeOnceItKnows() throws Exception {
        assertThat(commit(new FakeBranch("orders").asLastResource()).calls()).contains("prepare");
        untilADatabaseDecides();

        FakeBranch orders = commit(new FakeBranch("orders").asLastResource());

        await().untilAsserted(() -> assertThat(orders.calls())
                .containsSubsequence("decide", "decisionCarriedOut")
                .doesNotContain("prepare", "commitOnePhase"));
        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }

    @Test
    void aThreadWaitsForItsOwnLockUntilTheGroupKnows() throws Exception {
        untilADatabaseDecides();
        for (int i = 0; i < 50; i++) {
            commit(new FakeBranch("orders").asLastResource());
        }
        assertThat(group.waiting("account")).isZero();
    }

    /** Its database may be asked at any moment, and commit at the one before. */
    @Test
    void theLockOfADeadOneWaitsForTheDatabase() throws Exception {
        untilADatabaseDecides();
        tx.begin();
        tx.lock("account");
        one.enlister().enlist(ORDERS, new FakeBranch("orders").asLastResource());
        Gtrid gtrid = (Gtrid) one.synchronizationRegistry().getTransactionKey();
        group.expire("one");
        CompletableFuture<Boolean> next =
                LockGroup.beside(() -> other.locks().lock("account").tryLock(60, TimeUnit.SECONDS));
        await().untilAsserted(() -> assertThat(group.waiting("account")).isEqualTo(1));

        DeciderCommand answer = new DeciderCommand.Settled(ORDERS, List.of(), List.of(gtrid));
        group.outside()
                .propose(new Command.FromSession(new RequestHeader(gtrid.session(), 0, 0, 0), answer))
                .get(20, TimeUnit.SECONDS);

        assertThat(next.get(20, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(tx::commit).isInstanceOf(RolledBackException.class);
    }

    @Test
    void whatItsDatabaseRefusesIsRolledBackAndTheLockIsFree() throws Exception {
        untilADatabaseDecides();
        FakeBranch orders = new FakeBranch("orders").asLastResource(1, () -> OnePhaseEnd.rolledBack("unique key"));

        assertThatThrownBy(() -> commit(orders)).isInstanceOf(RolledBackException.class);

        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }
}
