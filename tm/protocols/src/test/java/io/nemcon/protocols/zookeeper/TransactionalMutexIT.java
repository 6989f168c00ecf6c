package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.client.lock.LockLostException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.protocol.Reason;
import io.nemcon.curator.TransactionalMutex;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A holder with a transaction, and a next holder with Curator's own mutex. */
class TransactionalMutexIT {

    private static final String LOCK = "/locks/account";

    @TempDir
    Path folder;

    private Ensemble group;
    private Nemcon nemcon;
    private LockingTransaction tx;
    private CuratorFramework curator;
    private TransactionalMutex lock;
    private InterProcessMutex next;

    @BeforeEach
    void start() throws Exception {
        group = new Ensemble(folder, 1, 0).start();
        nemcon = group.keep(Nemcon.open(NemconConfig.group(group.nodeAddresses())));
        tx = nemcon.userTransaction();
        curator = group.curator();
        lock = new TransactionalMutex(curator, LOCK, nemcon);
        next = new InterProcessMutex(group.curator(), LOCK);
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    /** Ends the holder's session on the server, as its expiry does. */
    private void endSession() throws Exception {
        ZooKeeper own = curator.getZookeeperClient().getZooKeeper();
        long session = own.getSessionId();
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
            CompletableFuture<KeeperState> answered = new CompletableFuture<>();
            ZooKeeper twin = new ZooKeeper(
                    group.addresses(),
                    30_000,
                    event -> answered.complete(event.getState()),
                    session,
                    own.getSessionPasswd());
            KeeperState state = answered.get();
            twin.close();
            return state == KeeperState.Expired;
        });
    }

    private boolean isFreeForNext() throws Exception {
        return next.acquire(0, TimeUnit.SECONDS);
    }

    private void awaitFreeForNext() throws Exception {
        assertThat(next.acquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aLockThatIsReleasedInsideTheTransactionPassesOnWhenThatHasEnded() throws Exception {
        tx.begin();
        for (int call = 0; call < 2; call++) {
            lock.acquire();
            lock.release();
        }

        assertThat(isFreeForNext()).isFalse();
        assertThatThrownBy(lock::release).isInstanceOf(IllegalMonitorStateException.class);
        tx.commit();
        awaitFreeForNext();
    }

    @Test
    void aHolderWhoseSessionEndsBetweenTheDecisionAndPhaseTwoKeepsTheNextOneWaiting() throws Exception {
        CompletableFuture<Void> inPhaseTwo = new CompletableFuture<>();
        CompletableFuture<Void> mayFinish = new CompletableFuture<>();
        CompletableFuture<Void> holder = Threads.run(() -> {
            tx.begin();
            lock.acquire();
            nemcon.transactionManager().getTransaction().enlistResource(resource(() -> {}));
            nemcon.transactionManager().getTransaction().enlistResource(resource(() -> {
                inPhaseTwo.complete(null);
                mayFinish.join();
            }));
            tx.commit();
        });
        inPhaseTwo.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        endSession();
        Snapshots.take(group.member(0));
        group.member(0).stop();
        group.member(0).start();

        assertThat(isFreeForNext()).as("before the commit is visible").isFalse();
        mayFinish.complete(null);
        awaitFreeForNext();
        holder.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    static XAResource resource(Runnable onCommit) {
        return mock(XAResource.class, call -> {
            if (call.getMethod().getName().equals("commit")) {
                onCommit.run();
            }
            return RETURNS_DEFAULTS.answer(call);
        });
    }

    @Test
    void aHolderThatLostTheLockBeforeItsTransactionCannotCommit() throws Exception {
        lock.acquire();
        endSession();
        awaitFreeForNext();
        tx.begin();

        assertThatThrownBy(lock::guardTransaction).isInstanceOf(LockLostException.class);
        assertThatThrownBy(tx::commit).isInstanceOf(RollbackException.class);
    }

    @Test
    void aLockThatWasAcquiredBeforeBeginGuardsEachTransactionUntilItIsReleased() throws Exception {
        lock.acquire();
        tx.begin();
        tx.commit();

        tx.begin();
        endSession();
        assertThat(isFreeForNext()).as("while the transaction is open").isFalse();
        tx.commit();
        awaitFreeForNext();

        tx.begin();
        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.LOCK_LOST));

        lock.release();
        tx.begin();
        assertThatCode(tx::commit).doesNotThrowAnyException();
    }

    @Test
    void aLockThatIsReleasedInsideALaterTransactionPassesOnWhenThatHasEnded() throws Exception {
        lock.acquire();
        tx.begin();
        lock.release();

        assertThat(isFreeForNext()).isFalse();
        tx.commit();
        awaitFreeForNext();
    }

    @Test
    void aTransactionThatTimesOutGivesTheLockBackAndItsThreadCanTakeItAgain() throws Exception {
        tx.setTransactionTimeout(3);
        tx.begin();
        lock.acquire();
        lock.release();

        awaitFreeForNext();

        assertThatThrownBy(tx::commit).isInstanceOf(RollbackException.class);
        assertThat(lock.acquire(0, TimeUnit.SECONDS)).isFalse();
        next.release();
        assertThat(lock.acquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void theNodeIsPinnedUnderAChrootAndANamespaceWhateverTheLengthOfItsPath(int length) throws Exception {
        String path = "/" + "x".repeat(length);
        curator.create().forPath("/chroot");
        curator = group.curator(group.addresses() + "/chroot", "namespace");
        next = new InterProcessMutex(group.curator(), "/chroot/namespace" + path);
        tx.begin();
        new TransactionalMutex(curator, path, nemcon).acquire();

        curator.close();

        assertThat(isFreeForNext()).isFalse();
        tx.commit();
        awaitFreeForNext();
    }

    @Test
    void aServerThatDoesNotKnowOfThePinIsRefused() throws Exception {
        try (Nemcon elsewhere = Nemcon.open(NemconConfig.inMemory())) {
            elsewhere.userTransaction().begin();

            assertThatThrownBy(new TransactionalMutex(curator, LOCK, elsewhere)::acquire)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("the same Nemcon group");
            assertThatThrownBy(elsewhere.userTransaction()::commit).isInstanceOf(RollbackException.class);
        }
        awaitFreeForNext();
    }
}
