package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.session.SessionConfig;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.transaction.CallDurations;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which threads call fast and slow resources. The clock advances only when a call advances it, so a busy machine
 * does not affect the measured durations.
 */
class InstantCallsTest {

    private static final long SLOW_CALL_NANOS = 1_000_000;

    /** Each thread has its own clock, so that a slow call does not make a concurrent call seem slow. */
    private static final ThreadLocal<Long> FAKE_CLOCK_NANOS = ThreadLocal.withInitial(() -> 0L);

    private final Host host = (Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, values) ->
                    method.getName().equals("nanoTime") ? FAKE_CLOCK_NANOS.get() : method.invoke(Host.real(), values));
    private final FakeGroup group = new FakeGroup();
    private final Sessions sessions = Sessions.open(
            Host.real(),
            group,
            new SessionConfig(
                    SessionKind.CLIENT, "test", Duration.ofSeconds(60), Duration.ofSeconds(60), 1_000, 10_000));
    private final NemconTransactionManager manager = JtaFixture.newManager(
            host, sessions, new JtaConfig("test", Duration.ofMinutes(5), 64, 16, 1_000, false, false), MetricSink.NONE);

    @AfterEach
    void close() {
        manager.close();
        sessions.close(Duration.ZERO);
    }

    /** Commits with a resource for each action, and returns how many calls ran on other threads. */
    private int commitAndCountCallsOnOtherThreads(Runnable... onEachCall) throws Exception {
        Thread caller = Thread.currentThread();
        AtomicInteger callsOnOtherThreads = new AtomicInteger();
        manager.begin();
        for (int i = 0; i < onEachCall.length; i++) {
            Runnable action = onEachCall[i];
            Runnable call = () -> {
                callsOnOtherThreads.addAndGet(Thread.currentThread() == caller ? 0 : 1);
                action.run();
            };
            FakeBranch branch = new FakeBranch("resource" + i)
                    .onPrepare(() -> {
                        call.run();
                        return PrepareAnswer.yes(Witness.NONE);
                    })
                    .onCommit(() -> {
                        call.run();
                        return BranchEnd.COMMITTED;
                    });
            manager.enlister().enlist(branch.resource(), branch);
        }
        manager.commit();
        return callsOnOtherThreads.get();
    }

    /**
     * Returns the lowest count of many commits, because in any single commit the timer may move a call to another
     * thread.
     */
    private int minCallsOnOtherThreads(Runnable... onEachCall) throws Exception {
        for (int i = 0; i < CallDurations.INSTANT_CALLS_REQUIRED; i++) {
            commitAndCountCallsOnOtherThreads(onEachCall);
        }
        int lowest = Integer.MAX_VALUE;
        for (int i = 0; i < 20; i++) {
            lowest = Math.min(lowest, commitAndCountCallsOnOtherThreads(onEachCall));
        }
        return lowest;
    }

    private static void simulateInstantCall() {}

    private static void simulateSlowCall() {
        FAKE_CLOCK_NANOS.set(FAKE_CLOCK_NANOS.get() + SLOW_CALL_NANOS);
    }

    @Test
    void commitOfFastResourcesRunsOnCallerThreadAndSendsOneDecideRequest() throws Exception {
        assertThat(minCallsOnOtherThreads(InstantCallsTest::simulateInstantCall, InstantCallsTest::simulateInstantCall))
                .isZero();

        int decisions = group.sentCommands(SessionCommand.Decide.class).size();
        commitAndCountCallsOnOtherThreads(InstantCallsTest::simulateInstantCall, InstantCallsTest::simulateInstantCall);
        assertThat(group.sentCommands(SessionCommand.Decide.class)).hasSize(decisions + 1);
    }

    @Test
    void commitWithOnlyOneSlowResourceRunsOnCallerThread() throws Exception {
        assertThat(minCallsOnOtherThreads(InstantCallsTest::simulateSlowCall, InstantCallsTest::simulateInstantCall))
                .isZero();
    }

    @Test
    void resourcesThatBecomeSlowAreCalledInParallelAgain() throws Exception {
        minCallsOnOtherThreads(InstantCallsTest::simulateInstantCall, InstantCallsTest::simulateInstantCall);

        assertThat(minCallsOnOtherThreads(InstantCallsTest::simulateSlowCall, InstantCallsTest::simulateSlowCall))
                .isEqualTo(2);
    }

    @Test
    void usuallyFastResourceThatHangsDoesNotBlockCallsToOthers() throws Exception {
        Runnable instant = InstantCallsTest::simulateInstantCall;
        assertThat(minCallsOnOtherThreads(instant, instant, instant)).isZero();
        Phaser allCalled = new Phaser(3);
        Runnable hangs = allCalled::arriveAndAwaitAdvance;

        assertThat(commitAndCountCallsOnOtherThreads(hangs, hangs, hangs)).isGreaterThanOrEqualTo(4);
    }
}
