package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks between processes, each a client of its own over one node. */
class ThreadLockTest {

    @TempDir
    Path folder;

    private LockGroup group;
    private Nemcon one;
    private Nemcon other;

    @BeforeEach
    void processes() throws Exception {
        group = new LockGroup(folder);
        one = group.client("one");
        other = group.client("other");
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void whoeverAskedFirstIsNextAndHasAHigherToken() throws Exception {
        DistributedLock mine = one.locks().lock("x");
        mine.lock();
        long first = mine.token();
        CompletableFuture<Long> second = waits(other, "x", 1);
        CompletableFuture<Long> third = waits(one, "x", 2);
        assertThat(other.locks().lock("x").tryLock()).isFalse();

        mine.unlock();

        assertThat(second.get(20, TimeUnit.SECONDS)).isGreaterThan(first);
        assertThat(third.get(20, TimeUnit.SECONDS)).isGreaterThan(second.get());
        await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
    }

    /** Locks and unlocks on a thread of its own; returns when it waits as the last of so many. */
    private CompletableFuture<Long> waits(Nemcon client, String name, int waiting) {
        CompletableFuture<Long> token = LockGroup.beside(() -> {
            DistributedLock lock = client.locks().lock(name);
            lock.lock();
            try {
                return lock.token();
            } finally {
                lock.unlock();
            }
        });
        await().untilAsserted(() -> assertThat(group.waiting(name)).isEqualTo(waiting));
        return token;
    }

    @Test
    void aThreadLocksAgainWithoutAskingAndUnlocksAsOften() {
        DistributedLock lock = one.locks().lock("x");
        lock.lock();
        DistributedLock same = one.locks().lock("x");
        assertThat(same.tryLock()).isTrue();
        assertThat(same.token()).isEqualTo(lock.token());

        lock.unlock();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        assertThat(lock.isValid(Duration.ofSeconds(5))).isTrue();
        assertThat(lock.isValid(Duration.ofHours(1))).isFalse();
        lock.unlock();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(IllegalMonitorStateException.class)
                .hasMessageContaining("does not hold lock x: no thread of this process does");
    }

    @Test
    void whoeverUnlocksWhatAnotherThreadHasHearsWhoAndWhatToUse() throws Exception {
        DistributedLock lock = one.locks().lock("x");
        lock.lock();
        String holder = Thread.currentThread().getName();
        CompletableFuture<Boolean> unlocked = LockGroup.beside(() -> {
            lock.unlock();
            return true;
        });
        assertThatThrownBy(() -> unlocked.get(20, TimeUnit.SECONDS))
                .hasCauseInstanceOf(IllegalMonitorStateException.class)
                .hasMessageContaining("does not hold lock x: thread " + holder + " does")
                .hasMessageContaining("semaphore(name, 1)");
        assertThatThrownBy(() -> one.locks().shared("x").unlock())
                .isInstanceOf(IllegalMonitorStateException.class)
                .hasMessageContaining("it holds lock x, locked in another way");
        lock.unlock();
    }

    @Test
    void whoeverGivesUpWaitingLeavesNothing() throws Exception {
        one.locks().lock("x").lock();
        assertThat(other.locks().lock("x").tryLock(50, TimeUnit.MILLISECONDS)).isFalse();

        CountDownLatch interrupted = new CountDownLatch(1);
        Thread waiter = new Thread(() -> {
            try {
                other.locks().lock("x").lockInterruptibly();
            } catch (InterruptedException expected) {
                interrupted.countDown();
            }
        });
        waiter.start();
        await().untilAsserted(() -> assertThat(group.waiting("x")).isEqualTo(1));
        waiter.interrupt();

        assertThat(interrupted.await(20, TimeUnit.SECONDS)).isTrue();
        await().untilAsserted(() -> assertThat(group.waiting("x")).isZero());
    }

    @Test
    void ofTwoReadersThatWantToWriteOneIsTold() throws Exception {
        DistributedLock reading = one.locks().shared("x");
        reading.lock();
        CompletableFuture<Boolean> another = new CompletableFuture<>();
        CountDownLatch wantsToo = new CountDownLatch(1);
        LockGroup.beside(() -> {
            DistributedLock read = other.locks().shared("x");
            read.lock();
            another.complete(true);
            wantsToo.await();
            assertThatThrownBy(() -> other.locks().lock("x").lock())
                    .isInstanceOfSatisfying(
                            LockException.class, told -> assertThat(told.kind()).isEqualTo(LockException.Kind.DEADLOCK))
                    .hasMessageContaining("waits for x");
            read.unlock();
            return true;
        });
        another.get(20, TimeUnit.SECONDS);
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            await().untilAsserted(() -> assertThat(group.waiting("x")).isEqualTo(1));
            wantsToo.countDown();
        });

        DistributedLock write = one.locks().lock("x");
        write.lock();

        writing.get(20, TimeUnit.SECONDS);
        assertThat(write.token()).isGreaterThan(reading.token());
        write.unlock();
        reading.unlock();
    }

    @Test
    void severalComeTogether() throws Exception {
        DistributedLock both = one.locks().all("b", "a");
        one.locks().lock("c").lock();
        both.lock();
        assertThat(other.locks().all("a", "c").tryLock()).isFalse();
        assertThat(other.locks().lock("d").tryLock()).isTrue();
        both.unlock();
        await().untilAsserted(
                        () -> assertThat(other.locks().lock("a").tryLock()).isTrue());
    }

    @Test
    void aHolderWhoseSessionEndedIsToldAndItsNextLockIsOfANewOne() throws Exception {
        DistributedLock lock = one.locks().lock("x");
        lock.lock();
        long token = lock.token();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onNews(lost::countDown, () -> {});
        CompletableFuture<Long> next = waits(other, "x", 1);

        group.expire("one");

        assertThat(next.get(20, TimeUnit.SECONDS)).isGreaterThan(token);
        assertThat(lost.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(lock.isValid(Duration.ZERO)).isFalse();
        assertThatThrownBy(lock::lock).isInstanceOf(LockLostException.class);
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(LockLostException.class)
                .hasMessageContaining("lock x was lost while this thread held it");
        lock.lock();
        assertThat(lock.token()).isGreaterThan(next.get());
    }

    /** Its place in the queue is lost with its session; the thread waits on under the next one. */
    @Test
    void aWaiterWhoseSessionEndedWaitsOn() throws Exception {
        DistributedLock held = other.locks().lock("x");
        held.lock();
        CompletableFuture<Long> waiter = waits(one, "x", 1);
        group.expire("one");
        await().untilAsserted(() -> assertThat(group.waiting("x")).isEqualTo(1));
        held.unlock();
        assertThat(waiter.get(20, TimeUnit.SECONDS)).isPositive();
    }

    @Test
    void aHolderIsAskedBack() throws Exception {
        DistributedLock lock = one.locks().lock("x");
        assertThat(other.locks().askBack("x").get(20, TimeUnit.SECONDS)).isFalse();
        lock.lock();
        CountDownLatch asked = new CountDownLatch(1);
        lock.onNews(() -> {}, asked::countDown);
        assertThat(other.locks().askBack("x").get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(asked.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
    }

    @Test
    void aSemaphoreGivesOutAsManyPermitsAsThereAre() throws Exception {
        DistributedSemaphore pool = one.locks().semaphore("pool", 3);
        DistributedSemaphore.Permits two = pool.acquire(2);
        DistributedSemaphore same = other.locks().semaphore("pool", 3);
        assertThat(same.tryAcquire(2, Duration.ZERO)).isNull();
        DistributedSemaphore.Permits last = same.tryAcquire(1, Duration.ZERO);
        assertThat(last).isNotNull();
        assertThat(last.isValid(Duration.ofSeconds(1))).isTrue();
        two.close();
        assertThat(same.acquire(2).token()).isGreaterThan(two.token());
        assertThatThrownBy(() -> one.locks().semaphore("pool", 4).acquire(1))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("in use as a semaphore of 3 permits");
    }

    @Test
    void theNextCandidateLeadsWhenTheLeaderResignsOrDies() throws Exception {
        Election election = one.locks().election("mailer");
        assertThat(election.leader().get(20, TimeUnit.SECONDS)).isNull();
        Election.Leadership first = election.stand("10.0.0.1").get(20, TimeUnit.SECONDS);
        CompletableFuture<Election.Leadership> second =
                other.locks().election("mailer").stand("10.0.0.2");
        assertThat(election.leader().get(20, TimeUnit.SECONDS))
                .isEqualTo(new Election.Leader("one", "10.0.0.1", first.token()));
        assertThat(second).isNotDone();

        first.close();

        long term = second.get(20, TimeUnit.SECONDS).token();
        assertThat(term).isGreaterThan(first.token());
        CompletableFuture<Election.Leadership> third = election.stand("10.0.0.1");
        await().untilAsserted(() -> assertThat(group.waiting("election/mailer")).isEqualTo(1));
        group.expire("other");
        assertThat(third.get(20, TimeUnit.SECONDS).token()).isGreaterThan(term);
    }

    @Test
    void whatTheNewLeaderDoesNextMayWaitForTheGroup() throws Exception {
        Election.Leadership first =
                one.locks().election("mailer").stand("10.0.0.1").get(20, TimeUnit.SECONDS);
        Election election = other.locks().election("mailer");
        CompletableFuture<Election.Leader> next =
                election.stand("10.0.0.2").thenApply(leads -> election.leader().join());

        first.close();

        assertThat(next.get(20, TimeUnit.SECONDS).address()).isEqualTo("10.0.0.2");
    }

    @Test
    void watchersHearWhoLeads() throws Exception {
        Election election = one.locks().election("mailer");
        List<String> heard = new CopyOnWriteArrayList<>();
        AutoCloseable watch = other.locks()
                .election("mailer")
                .watch(leader -> heard.add(leader == null ? "nobody" : leader.process() + " at " + leader.address()));
        await().untilAsserted(() -> assertThat(heard).containsExactly("nobody"));

        Election.Leadership first = election.stand("10.0.0.1").get(20, TimeUnit.SECONDS);
        await().untilAsserted(() -> assertThat(heard).endsWith("one at 10.0.0.1"));
        first.close();
        await().untilAsserted(() -> assertThat(heard).endsWith("nobody"));
        watch.close();
    }

    @Test
    void namesAreLookedAt() {
        for (String name : List.of("", " x", "a\nb", "x".repeat(201), "election/x")) {
            assertThatThrownBy(() -> one.locks().lock(name)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
