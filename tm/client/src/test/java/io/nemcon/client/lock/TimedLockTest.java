package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimedLockTest {

    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Duration.ofDays(1);

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;
    private LockingTransaction tx;
    private final FakeBranch orders = new FakeBranch("orders");

    @BeforeEach
    void open() throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        other = group.client("other");
        tx = one.userTransaction();
    }

    @AfterEach
    void close() {
        group.close();
    }

    private TimedLock lock(Duration atLeast, Duration atMost) throws InterruptedException {
        return one.locks().tryLockFor("job", atLeast, atMost);
    }

    private void beginAndWrite() throws Exception {
        tx.begin();
        one.enlister().enlist(new ResourceName("orders"), orders);
    }

    private void awaitFree() {
        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }

    /** The request follows any release that this client has sent. */
    private void assertTaken() throws Exception {
        assertThat(LockGroup.beside(() -> one.locks().lock("job").tryLock()).get(20, TimeUnit.SECONDS))
                .isFalse();
    }

    private void assertCommitIsRefused() {
        assertThatThrownBy(tx::commit)
                .isInstanceOfSatisfying(
                        RolledBackException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.LOCK_LOST));
        assertThat(orders.calls()).doesNotContain("commit", "commitOnePhase");
    }

    @Test
    void itExcludesOtherProcessesAndItsOwnThread() throws Exception {
        TimedLock lock = lock(Duration.ZERO, LONG);

        assertThat(lock(Duration.ZERO, LONG)).isNull();
        assertThat(other.locks().tryLockFor("job", Duration.ZERO, LONG)).isNull();
        lock.close();
        awaitFree();
    }

    @Test
    void itStaysTakenForItsMinimumTime() throws Exception {
        TimedLock lock = lock(LONG, LONG);
        lock.close();

        assertThat(lock.isValid(Duration.ZERO)).isFalse();
        assertTaken();
    }

    @Test
    void itsMinimumTimeOutlastsItsClient() throws Exception {
        lock(LONG, LONG).close();

        one.close();

        assertThat(other.locks().tryLockFor("job", Duration.ZERO, LONG)).isNull();
    }

    @Test
    void theGroupFreesItAfterTheMinimumTimeOfAClosedClient() throws Exception {
        lock(Duration.ofSeconds(1), LONG).close();

        one.close();

        awaitFree();
    }

    @Test
    void itIsFreeAfterItsMinimumTime() throws Exception {
        lock(SHORT, LONG).close();

        awaitFree();
    }

    @Test
    void aCommitAfterTheMaximumTimeIsRefused() throws Exception {
        TimedLock lock = lock(Duration.ZERO, SHORT);
        awaitFree();
        beginAndWrite();

        assertThat(lock.isValid(Duration.ZERO)).isFalse();
        assertCommitIsRefused();
    }

    @Test
    void lockingAgainDoesNotSaveATransactionWhoseLockHasExpired() throws Exception {
        TimedLock expired = lock(Duration.ZERO, SHORT);
        beginAndWrite();
        awaitFree();
        TimedLock next = lock(Duration.ZERO, LONG);
        expired.close();

        assertCommitIsRefused();
        assertThat(next.isValid(Duration.ZERO)).isTrue();
    }

    @Test
    void anOpenTransactionKeepsItAfterItIsClosed() throws Exception {
        beginAndWrite();
        lock(Duration.ZERO, LONG).close();

        assertTaken();
        tx.commit();
        awaitFree();
    }

    @Test
    void transactionsAfterItIsClosedDoNotDependOnIt() throws Exception {
        lock(LONG, LONG).close();
        beginAndWrite();
        tx.commit();

        assertThat(orders.calls()).contains("commitOnePhase");
    }

    @Test
    void anotherThreadCannotCloseIt() throws Exception {
        TimedLock lock = lock(Duration.ZERO, LONG);

        assertThatThrownBy(() -> LockGroup.beside(() -> {
                            lock.close();
                            return null;
                        })
                        .get(20, TimeUnit.SECONDS))
                .hasCauseInstanceOf(IllegalMonitorStateException.class);
        assertTaken();
    }

    @Test
    void aMinimumAboveTheMaximumIsRefused() {
        assertThatThrownBy(() -> lock(LONG, SHORT)).hasMessageContaining("between zero and the maximum");
    }
}
