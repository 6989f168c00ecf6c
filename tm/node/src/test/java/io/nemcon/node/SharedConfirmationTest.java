package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.ledger.Ledger;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The test is the clock, the timer and the other nodes. */
class SharedConfirmationTest {

    private long nanos = -5;
    private boolean closed;
    private final List<Runnable> timed = new ArrayList<>();
    private final Queue<ReplicatedLog.ReadCallback> asked = new ArrayDeque<>();
    private final List<Integer> confirmed = new ArrayList<>();

    private final Host host = FakePort.of(Host.class, (method, arguments) -> nanos);
    private final Host.Timer timer =
            FakePort.of(Host.Timer.class, (method, arguments) -> !closed && timed.add((Runnable) arguments[0]));
    private final ReplicatedLog log = FakePort.of(
            ReplicatedLog.class,
            (method, arguments) -> asked.add((ReplicatedLog.ReadCallback) arguments[0]) ? null : 0);
    private final GuardedLog guarded = new GuardedLog(host, log);
    private final SharedConfirmation shared =
            new SharedConfirmation(host, timer, new LedgerReads(host, guarded, Ledger::new), guarded.asked());

    private CompletableFuture<Boolean> beat(int number) {
        CompletableFuture<Boolean> alive = new CompletableFuture<>();
        shared.confirm(alive, () -> {
            confirmed.add(number);
            alive.complete(true);
        });
        return alive;
    }

    private void timePasses() {
        nanos += SharedConfirmation.PAUSE_NS;
        List<Runnable> due = List.copyOf(timed);
        timed.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void heartbeatsShareOneLeadershipCheckAndFirstIsNotDelayed() {
        beat(0);
        assertThat(asked).hasSize(1);
        for (int number = 1; number <= 100; number++) {
            beat(number);
        }
        asked.remove().ready();
        assertThat(confirmed).containsExactly(0);
        assertThat(asked).isEmpty();

        timePasses();
        assertThat(asked).hasSize(1);
        asked.remove().ready();
        assertThat(confirmed).hasSize(101);

        timePasses();
        beat(101);
        asked.remove().ready();
        assertThat(confirmed).endsWith(101);
    }

    /** One that came after the question is not confirmed by its answer: another node may lead since. */
    @Test
    void heartbeatArrivingAfterCheckStartedWaitsForNextCheck() {
        beat(0);
        beat(1);
        timePasses();
        beat(2);
        asked.remove().ready();
        asked.remove().ready();

        assertThat(confirmed).containsExactly(0, 1);
    }

    @Test
    void failedCheckOrCallbackFailsOnlyAffectedHeartbeats() {
        CompletableFuture<Boolean> refused = beat(0);
        asked.remove().failed("no leader confirmed it");
        assertThatThrownBy(refused::join).hasRootCauseInstanceOf(GroupException.class);

        CompletableFuture<Boolean> broken = new CompletableFuture<>();
        shared.confirm(broken, () -> {
            throw new IllegalStateException("a fault");
        });
        CompletableFuture<Boolean> sound = beat(1);
        timePasses();
        asked.remove().ready();
        assertThat(broken).isCompletedExceptionally();
        assertThat(sound).isCompletedWithValue(true);
    }

    @Test
    void heartbeatsAreCheckedImmediatelyAfterClose() {
        beat(0);
        beat(1);
        closed = true;
        shared.close();
        assertThat(asked).hasSize(2);
        beat(2);
        assertThat(asked).hasSize(3);
    }
}
