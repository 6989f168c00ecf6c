package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.core.id.ResourceName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neither a cache nor a snapshot from before a lock answers the reads after it. */
class ReadsAfterLockTest {

    private LockGroup group;
    private Nemcon one;
    private LockingTransaction tx;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        tx = one.userTransaction();
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aListenerHearsOfEachNewLockButNotOfOneThatWasHeld() throws Exception {
        AtomicInteger grants = new AtomicInteger();
        one.locks().addGrantListener(grants::incrementAndGet);
        tx.begin();
        for (int i = 0; i < 2; i++) {
            tx.lock("own");
            one.locks().lock("thread").lock();
            one.locks().tryLockFor("timed", Duration.ZERO, Duration.ofMinutes(1));
        }
        tx.rollback();

        assertThat(grants).hasValue(3);
    }

    @Test
    void aLockThatAListenerRefusesIsReleased() throws Exception {
        one.locks().addGrantListener(() -> {
            throw new LockException(LockException.Kind.TOO_LATE, "the cache is old");
        });
        Nemcon caller = group.client("caller");
        caller.userTransaction().begin();
        try (JoinedScope joined = one.propagation().join(caller.propagation().require())) {
            assertThatThrownBy(() -> tx.lock("joined")).hasMessage("lock joined: the cache is old");
        }
        tx.begin();
        assertThatThrownBy(() -> tx.lock("own")).hasMessage("lock own: the cache is old");
        assertThatThrownBy(() -> tx.lock("own")).hasMessage("lock own: the cache is old");
        assertThatThrownBy(one.locks().lock("thread")::lock).hasMessage("lock thread: the cache is old");

        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
        tx.commit();
        caller.userTransaction().commit();
    }

    @Test
    void aThreadGetsNoNewLockAfterASnapshotButAReaderMayStillWrite() throws Exception {
        one.locks().shared("prices").lock();
        tx.begin();
        one.enlister().enlist(new ResourceName("orders"), new FakeBranch("orders").withSnapshot());

        assertThatThrownBy(one.locks().lock("stock")::lock)
                .isInstanceOfSatisfying(
                        LockException.class, told -> assertThat(told.kind()).isEqualTo(LockException.Kind.TOO_LATE));
        assertThat(one.locks().lock("prices").tryLock()).isTrue();
        tx.rollback();
    }
}
