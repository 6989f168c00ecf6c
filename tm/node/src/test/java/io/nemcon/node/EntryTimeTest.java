package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The times of entries when clocks are set forward and back. */
class EntryTimeTest {

    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private long wallMs = 1_700_000_000_000L;
    private long nanos = -5;

    private final EntryTime time = new EntryTime(FakePort.of(Host.class, (method, arguments) -> switch (method) {
        case "nanoTime" -> nanos;
        case "currentTimeMillis" -> wallMs;
        default -> throw new UnsupportedOperationException(method);
    }));

    private void pass(long millis) {
        wallMs += millis;
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void entryTimeFollowsWallClock() {
        pass(1_234);

        assertThat(time.millis()).isEqualTo(1_700_000_001_234L);
    }

    @Test
    void entryTimeKeepsAdvancingWhenWallClockIsSetBack() {
        long before = time.millis();
        wallMs -= HOUR_MS;
        pass(2_500);

        assertThat(time.millis()).isEqualTo(before + 2_500);
    }

    @Test
    void subMillisecondStepsAccumulateAfterWallClockIsSetBack() {
        long before = time.millis();
        wallMs -= HOUR_MS;
        for (int i = 0; i < 1_000; i++) {
            nanos += 400_000;
            time.millis();
        }

        assertThat(time.millis()).isEqualTo(before + 400);
    }

    /** Followed at once it would let outcomes be forgotten before their time. */
    @Test
    void briefForwardJumpOfWallClockBarelyMovesEntryTime() {
        long before = time.millis();
        wallMs += 8 * 24 * HOUR_MS;
        for (int i = 0; i < 1_000; i++) {
            pass(1);
            time.millis();
        }
        wallMs -= 8 * 24 * HOUR_MS;
        pass(1);

        assertThat(time.millis()).isBetween(before + 1_001, before + 1_101);
    }

    /** However long the clocks agreed before, or nobody asked. */
    @Test
    void longIdlePeriodDoesNotAllowEntryTimeToJump() {
        time.millis();
        pass(30 * 24 * HOUR_MS);
        long before = time.millis();
        wallMs += 8 * 24 * HOUR_MS;
        pass(1_000);
        assertThat(time.millis()).isBetween(before + 1_000, before + 1_100);

        pass(30 * 24 * HOUR_MS);
        assertThat(time.millis()).isBetween(before + 30 * 24 * HOUR_MS, before + 30 * 24 * HOUR_MS + 3_000);
    }

    @Test
    void entryTimeGraduallyCatchesUpWithWallClockSetForward() {
        wallMs += 60_000;
        for (int i = 0; i < 700; i++) {
            pass(1_000);
            time.millis();
        }

        assertThat(time.millis()).isEqualTo(wallMs);
    }

    @Test
    void newLeaderWithSlowClockContinuesFromLedgerTime() {
        time.lead(wallMs + HOUR_MS);
        pass(100);

        assertThat(time.millis()).isEqualTo(1_700_000_000_100L + HOUR_MS);
    }

    private void hear(long entryMs, int entries, long apartMs) {
        for (int i = 0; i < entries; i++) {
            pass(apartMs);
            time.heard(entryMs + (i + 1) * apartMs);
        }
    }

    /** Its process began with a clock that is a month ahead; the others' entries tell how late it is. */
    @Test
    void newLeaderWithFastClockContinuesFromPreviousLeadersTime() {
        long groupsMs = wallMs - 30 * 24 * HOUR_MS;
        hear(groupsMs, 100, 50);
        pass(3_000); // nobody leads

        assertThat(time.lead(groupsMs + 5_000)).isEqualTo(groupsMs + 8_000);
        pass(10_000);
        assertThat(time.millis()).isBetween(groupsMs + 18_000, groupsMs + 19_000);
    }

    /** After a night without any node the newest entry is of the evening. */
    @Test
    void oldEntriesReplayedDuringCatchUpAreNotUsedAsCurrentTime() {
        long evening = wallMs - 8 * HOUR_MS;
        for (int i = 0; i < 3_000; i++) {
            pass(1);
            time.heard(evening + 20L * i);
        }

        assertThat(time.lead(evening + 60_000)).isEqualTo(wallMs);
    }

    @Test
    void reelectedLeaderContinuesFromItsOwnEntryTime() {
        hear(wallMs - HOUR_MS, 100, 50);
        long led = time.lead(0);
        pass(60_000);

        assertThat(time.lead(0)).isBetween(led + 60_000, led + 66_001);
    }

    // A ledger that was begun with a clock that was 30 days ahead
    @Test
    void entryTimeWeeksAheadConvergesToWallClockWithoutGoingBack() {
        long ahead = 30 * 24 * HOUR_MS;
        long last = time.lead(wallMs + ahead);
        for (long passed = 0; passed < 2 * ahead + HOUR_MS; passed += 10_000) {
            pass(10_000);
            long now = time.millis();
            assertThat(now - last).isBetween(5_000L, 10_000L);
            last = now;
        }

        assertThat(time.millis()).isEqualTo(wallMs);
    }

    @Test
    void entryTimeIsMonotonicBetweenFrequentReads() {
        long last = time.lead(wallMs + HOUR_MS);
        pass(120_000);
        last = Math.max(last, time.millis());
        for (int i = 0; i < 100_000; i++) {
            nanos += 70_000;
            long now = time.millis();
            assertThat(now).isGreaterThanOrEqualTo(last);
            last = now;
        }
    }
}
