package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderlessTest {

    private long nanos = Long.MAX_VALUE - 3; // the clock may have any value
    private final Leaderless leaderless = new Leaderless(() -> nanos);

    private void pass(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void allWaitersAreReleasedWhenLeaderIsKnown() {
        List<CompletableFuture<Void>> waiting = List.of(leaderless.await(), leaderless.await());
        leaderless.tick(false);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        leaderless.tick(true);

        assertThat(waiting).allMatch(CompletableFuture::isDone);
        assertThat(leaderless.isEmpty()).isTrue();
    }

    /** This node may be the one that is cut off. */
    @Test
    void waitForLeaderTimesOut() {
        CompletableFuture<Void> early = leaderless.await();
        pass(150);
        CompletableFuture<Void> late = leaderless.await();
        pass(50);

        leaderless.tick(false);

        assertThat(early).isDone();
        assertThat(late).isNotDone();
    }

    /** Who comes back at once, because the leader is gone again, must not keep the apply thread. */
    @Test
    void callerThatWaitsAgainFromCallbackWaitsForNextTick() {
        List<CompletableFuture<Void>> back = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            leaderless.await().thenRun(() -> back.add(leaderless.await()));
        }

        leaderless.tick(true);

        assertThat(back).hasSize(3).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void waitersBeyondLimitAreReleasedImmediately() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(leaderless.await()).isNotDone();
        }

        assertThat(leaderless.await()).isDone();
    }
}
