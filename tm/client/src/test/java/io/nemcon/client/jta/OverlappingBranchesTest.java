package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.internal.Overlap;
import io.nemcon.client.transaction.PhaseExecutor;
import io.nemcon.core.protocol.Witness;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests branches whose connections signal when they wait for a response, so that one thread can have calls to several
 * of them in flight.
 */
class OverlappingBranchesTest {

    private static final PrepareAnswer YES = PrepareAnswer.yes(Witness.NONE);

    private final JtaFixture fixture = new JtaFixture();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        fixture.close();
    }

    private static final class OverlappingBranch extends FakeBranch {

        OverlappingBranch(String name) {
            super(name);
        }

        @Override
        public boolean overlaps() {
            return true;
        }
    }

    /** Returns a branch whose prepare signals that it waits, as a driver does after it has sent its request. */
    private FakeBranch branchThatWaitsInPrepare(String name) {
        return new OverlappingBranch(name).onPrepare(() -> {
            events.add("ask " + name);
            Overlap.waiting();
            events.add("hear " + name);
            return YES;
        });
    }

    private void beginAndEnlist(FakeBranch... branches) throws Exception {
        fixture.manager.begin();
        for (FakeBranch branch : branches) {
            fixture.enlist(branch, branch.resource().value());
        }
    }

    /** Commits over two databases, and returns the order of the prepare requests and responses. */
    private List<String> commitAndListPrepareEvents() throws Exception {
        events.clear();
        beginAndEnlist(branchThatWaitsInPrepare("orders"), branchThatWaitsInPrepare("stock"));
        fixture.manager.commit();
        return List.copyOf(events);
    }

    /**
     * Calls overlap only once the databases are known to respond quickly, so the test repeats the commit until then.
     */
    @Test
    void oneThreadSendsAllPreparesBeforeReadingAnyResponse() {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(1))
                .until(
                        this::commitAndListPrepareEvents,
                        List.of("ask orders", "ask stock", "hear stock", "hear orders")::equals);
    }

    /** On a shared thread, a database that hangs would delay the others, and make them seem slow too. */
    @Test
    void slowDatabaseIsPreparedOnSeparateThread() throws Exception {
        oneThreadSendsAllPreparesBeforeReadingAnyResponse();
        beginAndEnlist(branchThatWaitsInPrepare("orders"), new OverlappingBranch("stock").onPrepare(() -> {
                    sleepNanos(2 * PhaseExecutor.FAST_PHASE_MAX_NANOS);
                    return YES;
                }));
        fixture.manager.commit();

        CountDownLatch ordersAnswered = new CountDownLatch(1);
        AtomicBoolean otherBranchFinished = new AtomicBoolean();
        beginAndEnlist(
                new OverlappingBranch("orders").onPrepare(() -> {
                    Overlap.waiting();
                    ordersAnswered.countDown();
                    return YES;
                }),
                new OverlappingBranch("stock").onPrepare(() -> {
                    otherBranchFinished.set(awaitLatch(ordersAnswered));
                    return YES;
                }));
        fixture.manager.commit();

        assertThat(otherBranchFinished).isTrue();
    }

    /** Each overlapped call runs on top of the previous call's stack, so too many would overflow it. */
    @Test
    void nestingDepthOfOverlappedCallsIsLimited() throws Exception {
        AtomicInteger depth = new AtomicInteger();
        AtomicInteger deepest = new AtomicInteger();
        oneThreadSendsAllPreparesBeforeReadingAnyResponse();
        Thread callerThread = Thread.currentThread();
        beginAndEnlist(IntStream.range(0, 3 * Overlap.CALLS_MAX)
                .mapToObj(i -> new OverlappingBranch("orders" + i).onPrepare(() -> {
                    if (Thread.currentThread() == callerThread) {
                        deepest.accumulateAndGet(depth.incrementAndGet(), Math::max);
                        Overlap.waiting();
                        depth.decrementAndGet();
                    }
                    return YES;
                }))
                .toArray(FakeBranch[]::new));
        fixture.manager.commit();

        assertThat(deepest.get()).isBetween(1, Overlap.CALLS_MAX);
    }

    /** A rollback can hang because it may first have to cancel a statement over an unresponsive connection. */
    @Test
    void hangingRollbackOfOneBranchDoesNotDelayOtherBranch() throws Exception {
        for (int i = 0; i < 3; i++) { // Warms up, so that both databases count as fast.
            beginAndEnlist(new OverlappingBranch("orders"), new OverlappingBranch("stock"));
            fixture.manager.rollback();
        }
        CountDownLatch stockRolledBack = new CountDownLatch(1);
        AtomicBoolean otherBranchFinished = new AtomicBoolean();
        beginAndEnlist(
                new OverlappingBranch("orders").onRollback(() -> {
                    otherBranchFinished.set(awaitLatch(stockRolledBack));
                    return BranchEnd.ROLLED_BACK;
                }),
                new OverlappingBranch("stock").onRollback(() -> {
                    stockRolledBack.countDown();
                    return BranchEnd.ROLLED_BACK;
                }));
        fixture.manager.rollback();

        assertThat(otherBranchFinished).isTrue();
    }

    private static void sleepNanos(long nanos) {
        long sinceNanos = System.nanoTime();
        while (System.nanoTime() - sinceNanos < nanos) {
            LockSupport.parkNanos(nanos);
        }
    }

    private static boolean awaitLatch(CountDownLatch latch) {
        try {
            return latch.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
