package io.nemcon.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealHostTest {

    private static final long LONG_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Host host = Host.real();
    private final List<AutoCloseable> made = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : made) {
            one.close();
        }
    }

    private Host.Timer timer() {
        Host.Timer timer = host.timer("timer");
        made.add(timer);
        return timer;
    }

    private Host.Workforce workforce(int threadsMax, int waitingMax) {
        Host.Workforce workforce = host.workforce("worker", threadsMax, waitingMax);
        made.add(workforce);
        return workforce;
    }

    /** A task that goes on until it is let go. */
    private static final class Held implements Runnable {

        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch letGo = new CountDownLatch(1);
        final CountDownLatch over = new CountDownLatch(1);

        @Override
        public void run() {
            begun.countDown();
            try {
                letGo.await();
            } catch (InterruptedException unexpected) {
                throw new IllegalStateException(unexpected);
            }
            over.countDown();
        }

        void end() throws InterruptedException {
            letGo.countDown();
            await(over);
        }
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(LONG_NS, TimeUnit.NANOSECONDS)).isTrue();
    }

    @Test
    void timerRunsTasksByDueTimeAndThenInSubmissionOrder() throws Exception {
        Host.Timer timer = timer();
        List<String> ran = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch all = new CountDownLatch(3);
        timer.schedule(() -> ran.add("in an hour"), TimeUnit.HOURS.toNanos(1));
        for (String name : List.of("first", "second")) {
            timer.schedule(
                    () -> {
                        ran.add(name);
                        all.countDown();
                    },
                    MS);
        }
        timer.schedule(
                () -> {
                    ran.add("later");
                    all.countDown();
                },
                5 * MS);

        await(all);

        assertThat(ran).containsExactly("first", "second", "later");
    }

    @Test
    void aTaskThatThrowsStopsNeitherTheTimerNorItsOwnRepeats() throws Exception {
        Host.Timer timer = timer();
        CountDownLatch repeats = new CountDownLatch(3);
        CountDownLatch other = new CountDownLatch(1);
        timer.repeat(
                () -> {
                    repeats.countDown();
                    throw new IllegalStateException("planted");
                },
                MS);

        await(repeats);
        assertThat(timer.schedule(other::countDown, 0)).isTrue();

        await(other);
    }

    @Test
    void closedTimerDropsPendingTasksAndRejectsNewOnes() throws Exception {
        Host.Timer timer = timer();
        List<String> ran = Collections.synchronizedList(new ArrayList<>());
        Held running = new Held();
        timer.schedule(
                () -> {
                    running.begun.countDown();
                    try {
                        host.sleep(2 * LONG_NS);
                    } catch (InterruptedException closed) {
                        running.over.countDown();
                    }
                },
                0);
        await(running.begun);
        timer.schedule(() -> ran.add("behind it"), 0);

        timer.close();
        await(running.over);

        assertThat(timer.schedule(() -> ran.add("too late"), 0)).isFalse();
        timer.repeat(() -> ran.add("again and again"), MS);
        assertThat(ran).isEmpty();
    }

    @Test
    void poolWithoutQueueStartsTaskImmediatelyOrRejectsIt() throws Exception {
        Host.Workforce two = workforce(2, 0);
        Held first = new Held();
        Held second = new Held();
        assertThat(two.execute(first)).isTrue();
        assertThat(two.execute(second)).isTrue();
        await(first.begun);
        await(second.begun);

        assertThat(two.execute(() -> {})).isFalse();

        first.end();
        second.end();
    }

    @Test
    void poolStartsAllThreadsBeforeQueuingAndRejectsTasksBeyondQueueLimit() throws Exception {
        Host.Workforce two = workforce(2, 1);
        Held first = new Held();
        Held second = new Held();
        CountDownLatch waited = new CountDownLatch(1);
        assertThat(two.execute(first)).isTrue();
        assertThat(two.execute(second)).isTrue();
        await(first.begun);
        await(second.begun);

        assertThat(two.execute(waited::countDown)).isTrue();
        assertThat(two.execute(() -> {})).isFalse();
        first.end();
        await(waited);

        second.end();
    }

    @Test
    void idleThreadIsReusedBeforeNewThreadIsCreated() throws Exception {
        Host.Workforce four = workforce(4, 1);
        Set<String> threads = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 20; i++) {
            CountDownLatch ran = new CountDownLatch(1);
            assertThat(four.execute(() -> {
                        threads.add(Thread.currentThread().getName());
                        ran.countDown();
                    }))
                    .isTrue();
            await(ran);
            long beganNs = System.nanoTime();
            while (!idle("worker-1") && System.nanoTime() - beganNs < LONG_NS) {
                Thread.yield();
            }
        }

        assertThat(threads).containsExactly("worker-1");
    }

    private static boolean idle(String thread) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(one -> one.getName().equals(thread))
                .allMatch(one -> one.getState() == Thread.State.TIMED_WAITING);
    }

    @Test
    void closedPoolRejectsNewTasksAndRunsQueuedOnes() throws Exception {
        Host.Workforce one = workforce(1, 1);
        Held first = new Held();
        CountDownLatch waited = new CountDownLatch(1);
        one.execute(first);
        one.execute(waited::countDown);

        one.close();

        assertThat(one.execute(() -> {})).isFalse();
        first.end();
        await(waited);
    }

    @Test
    void sharedPoolIsSharedByNameUntilLastUserClosesIt() throws Exception {
        Host.Workforce first = host.sharedWorkforce("shared", 1, 1);
        Host.Workforce second = host.sharedWorkforce("shared", 1, 1);
        Held held = new Held();
        assertThat(first.execute(held)).isTrue();
        await(held.begun);
        CountDownLatch waited = new CountDownLatch(1);
        assertThat(second.execute(waited::countDown)).isTrue();
        assertThat(first.execute(() -> {})).as("one runs and one waits").isFalse();
        held.end();
        await(waited);

        first.close();
        first.close();
        assertThat(first.execute(() -> {})).isFalse();
        CountDownLatch ran = new CountDownLatch(1);
        assertThat(second.execute(ran::countDown)).isTrue();
        await(ran);
        second.close();
        assertThat(second.execute(() -> {})).isFalse();
    }

    @Test
    void sharedPoolKeepsRunningAfterTaskThrowsError() throws Exception {
        Host.Workforce shared = host.sharedWorkforce("bears it", 1, 100);
        shared.execute(() -> {
            throw new AssertionError("on purpose");
        });
        CountDownLatch ran = new CountDownLatch(1);
        shared.execute(ran::countDown);

        await(ran);
        shared.close();
    }

    @Test
    void sharedPoolAddsThreadsWhenItsThreadsAreBlocked() throws Exception {
        Host.Workforce shared = host.sharedWorkforce("with help", 3, 100);
        Held first = new Held();
        Held second = new Held();
        CountDownLatch ran = new CountDownLatch(1);
        shared.execute(first);
        shared.execute(second);
        shared.execute(ran::countDown);

        await(ran);

        first.end();
        second.end();
        shared.close();
    }

    @Test
    void aWorkerIsADaemonWithItsName() throws Exception {
        CompletableFuture<String> seen = new CompletableFuture<>();

        Host.Worker worker = host.start("somebody", () -> {
            Thread self = Thread.currentThread();
            seen.complete(self.getName() + (self.isDaemon() ? ", a daemon" : ""));
        });

        assertThat(host.await(seen, LONG_NS)).isEqualTo("somebody, a daemon");
        assertThat(worker.awaitEnd(LONG_NS)).isTrue();
    }

    @Test
    void interruptEndsWorkersAwaitAndLeavesFutureIncomplete() throws Exception {
        CompletableFuture<Void> never = new CompletableFuture<>();
        CompletableFuture<String> ended = new CompletableFuture<>();
        CountDownLatch begun = new CountDownLatch(1);
        Host.Worker worker = host.start("waiting", () -> {
            begun.countDown();
            try {
                host.await(never, LONG_NS);
                ended.complete("no wait");
            } catch (InterruptedException interrupted) {
                ended.complete("interrupted");
            } catch (ExecutionException | TimeoutException other) {
                ended.completeExceptionally(other);
            }
        });
        await(begun);
        assertThat(worker.awaitEnd(MS)).isFalse();

        worker.interrupt();

        assertThat(host.await(ended, LONG_NS)).isEqualTo("interrupted");
        assertThat(worker.awaitEnd(LONG_NS)).isTrue();
        assertThat(never).isNotDone();
    }

    /** Stands for a driver that is at work while its thread is stopped, and then writes to its database's file. */
    private final class Driver implements Runnable {

        final CompletableFuture<Void> entered = new CompletableFuture<>();
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        final CompletableFuture<String> nextWait = new CompletableFuture<>();
        final FileChannel file;

        Driver(Path folder) throws IOException {
            file = FileChannel.open(folder.resolve("database"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            made.add(file);
        }

        @Override
        public void run() {
            entered.complete(null);
            while (!stopped.isDone()) {
                Thread.onSpinWait(); // a blocking wait would clear the interrupt status
            }
            try {
                file.write(ByteBuffer.allocate(1));
                host.sleep(2 * LONG_NS);
            } catch (IOException closed) {
                nextWait.completeExceptionally(closed);
            } catch (InterruptedException interrupted) {
                nextWait.complete("interrupted");
            }
        }

        void survives(Runnable stop) throws Exception {
            host.await(entered, LONG_NS);
            stop.run();
            stopped.complete(null);
            assertThat(host.await(nextWait, LONG_NS)).isEqualTo("interrupted");
            assertThat(file.isOpen()).isTrue();
        }
    }

    @Test
    void aWorkerIsNotInterruptedInsideADriverButAtItsNextWait(@TempDir Path folder) throws Exception {
        Driver driver = new Driver(folder);
        Host.Worker worker = host.start("in a driver", driver);

        driver.survives(worker::interrupt);
    }

    @Test
    void closingATimerDoesNotInterruptItsTaskInsideADriver(@TempDir Path folder) throws Exception {
        Driver driver = new Driver(folder);
        Host.Timer timer = timer();
        timer.schedule(driver, 0);

        driver.survives(timer::close);
    }

    @Test
    void aWorkerThatRestoresItsInterruptStatusMayStillCallADriver(@TempDir Path folder) throws Exception {
        Driver driver = new Driver(folder);
        Host.Worker worker = host.start("cleaning up", () -> {
            try {
                host.sleep(2 * LONG_NS);
            } catch (InterruptedException later) {
                Thread.currentThread().interrupt();
            }
            driver.run();
        });

        worker.interrupt();

        driver.survives(() -> {});
    }

    @Test
    void interruptRacingWithEndOfWaitLeavesNoInterruptFlagSet() throws Exception {
        for (int i = 0; i < 300; i++) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            CompletableFuture<Boolean> status = new CompletableFuture<>();
            Host.Worker worker = host.start("racing", () -> {
                host.awaitDone(answer);
                stopped.join();
                status.complete(Thread.currentThread().isInterrupted());
            });

            answer.complete(null);
            worker.interrupt();
            stopped.complete(null);

            assertThat(host.await(status, LONG_NS)).isFalse();
        }
    }

    @Test
    void anInterruptEndsASleep() throws Exception {
        CompletableFuture<String> ended = new CompletableFuture<>();
        Host.Worker worker = host.start("asleep", () -> {
            try {
                host.sleep(LONG_NS);
                ended.complete("slept");
            } catch (InterruptedException interrupted) {
                ended.complete("interrupted");
            }
        });

        worker.interrupt();

        assertThat(host.await(ended, LONG_NS)).isEqualTo("interrupted");
    }

    @Test
    void awaitReturnsResultOrThrowsFailureOrTimesOut() throws Exception {
        CompletableFuture<String> never = new CompletableFuture<>();
        IllegalStateException why = new IllegalStateException("planted");

        assertThat(host.await(CompletableFuture.completedFuture("said"), 0)).isEqualTo("said");
        assertThatThrownBy(() -> host.await(CompletableFuture.failedFuture(why), LONG_NS))
                .isInstanceOf(ExecutionException.class)
                .hasCause(why);
        assertThatThrownBy(() -> host.await(never, MS)).isInstanceOf(TimeoutException.class);
        assertThat(never).isNotDone();
    }

    @Test
    void awaitDoneIsUninterruptibleAndPreservesInterruptFlag() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        Thread waiting = Thread.currentThread();
        waiting.interrupt();

        host.start("slow", () -> {
            while (waiting.isInterrupted()) {
                Thread.onSpinWait(); // until the wait has taken it up
            }
            slow.complete(null);
        });
        host.awaitDone(slow);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(slow).isDone();
    }

    @Test
    void awaitDoneReturnsNormallyForCancelledOrFailedFuture() {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        cancelled.cancel(false);
        CompletableFuture<Void> fails = new CompletableFuture<>();
        host.start("failing", () -> fails.completeExceptionally(new IllegalStateException("planted")));

        host.awaitDone(cancelled);
        host.awaitDone(fails);

        assertThat(fails).isCompletedExceptionally();
    }
}
