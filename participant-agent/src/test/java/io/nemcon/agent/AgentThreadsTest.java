package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.node.host.Host;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rounds on shared threads. */
class AgentThreadsTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final Host.Timer timer = Host.real().timer("test");
    private final AgentThreads threads = new AgentThreads(Host.real(), timer);
    private final CountDownLatch released = new CountDownLatch(1);

    @AfterEach
    void stop() {
        released.countDown();
        threads.close();
        timer.close();
    }

    /** Returns whether the thread was interrupted, and leaves it so. */
    private boolean hang() {
        try {
            released.await();
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** The clock stands still, so that no round counts as slow on a busy machine. */
    @Test
    void hundredsOfQuickRoundsShareAFewThreads() {
        Host still = (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(),
                new Class<?>[] {Host.class},
                (proxy, method, arguments) ->
                        method.getName().equals("nanoTime") ? (Object) 0L : method.invoke(Host.real(), arguments));
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        AtomicInteger rounds = new AtomicInteger();
        try (AgentThreads few = new AgentThreads(still, timer)) {
            for (int i = 0; i < 500; i++) {
                few.add(() -> {
                            used.add(Thread.currentThread());
                            rounds.incrementAndGet();
                            return AgentThreads.UNTIL_WOKEN;
                        })
                        .wake();
            }
            await().atMost(SOON).until(() -> rounds.get() == 500);
        }

        assertThat(used).hasSizeLessThanOrEqualTo(AgentThreads.USUAL_THREADS);
        await().atMost(SOON).until(() -> used.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void hungDatabasesDoNotHoldUpTheOthers() {
        for (int i = 0; i < 100; i++) {
            threads.add(() -> hang() ? 0 : AgentThreads.UNTIL_WOKEN).wake();
        }
        AtomicInteger rounds = new AtomicInteger();

        threads.add(() -> rounds.incrementAndGet() < 5 ? 1 : AgentThreads.UNTIL_WOKEN)
                .wake();

        await().atMost(SOON).until(() -> rounds.get() == 5);
    }

    @Test
    void aWakeUpDuringARoundStartsAnotherOneAfterIt() {
        AtomicInteger begun = new AtomicInteger();
        AgentThreads.Job job = threads.add(() -> {
            begun.incrementAndGet();
            hang();
            return AgentThreads.UNTIL_WOKEN;
        });
        job.wake();
        await().atMost(SOON).until(() -> begun.get() == 1);

        job.wake();
        released.countDown();

        await().atMost(SOON).until(() -> begun.get() == 2);
    }

    @Test
    void cancellingLetsACallOfADriverFinishUninterrupted() throws Exception {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        AgentThreads.Job job = threads.add(() -> {
            entered.complete(null);
            interrupted.complete(hang() || Thread.currentThread().isInterrupted());
            return 0;
        });
        job.wake();
        entered.get(60, TimeUnit.SECONDS);

        CompletableFuture<Void> stopped = job.cancel();
        released.countDown();

        assertThat(stopped).succeedsWithin(SOON);
        assertThat(interrupted).isCompletedWithValue(false);
    }

    @Test
    void cancellingEndsTheWaitOfThatRoundAndOfNoOther() throws Exception {
        CompletableFuture<Thread> cancelledOn = new CompletableFuture<>();
        AgentThreads.Job hung = threads.add(() -> {
            cancelledOn.complete(Thread.currentThread());
            try {
                Host.real().sleep(TimeUnit.HOURS.toNanos(1));
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
            }
            return 0;
        });
        hung.wake();
        Thread interrupted = cancelledOn.get(60, TimeUnit.SECONDS);

        hung.cancel().get(60, TimeUnit.SECONDS);

        CompletableFuture<Thread> nextOn = new CompletableFuture<>();
        threads.add(() -> {
                    nextOn.complete(Thread.currentThread());
                    return AgentThreads.UNTIL_WOKEN;
                })
                .wake();
        assertThat(nextOn.get(60, TimeUnit.SECONDS)).isNotSameAs(interrupted);
    }

    @Test
    void aRoundThatThrowsIsRepeated() {
        AtomicInteger rounds = new AtomicInteger();

        threads.add(() -> {
                    if (rounds.incrementAndGet() == 1) {
                        throw new NoClassDefFoundError("a driver lacks a class, as this test wants it");
                    }
                    return AgentThreads.UNTIL_WOKEN;
                })
                .wake();

        await().dontCatchUncaughtExceptions().atMost(SOON).until(() -> rounds.get() == 2);
    }
}
