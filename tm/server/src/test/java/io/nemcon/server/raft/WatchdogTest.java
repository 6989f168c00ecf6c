package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.raft.disk.Activity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The watchdog's checks, at times that the test chooses. */
final class WatchdogTest {

    private final List<Throwable> failures = new ArrayList<>();
    private final Watchdog watchdog = new Watchdog(Watchdog.INTERVAL, failures::add);
    private final Activity writes = new Activity();
    private final Watchdog.Watched watched = watchdog.watch("a write", writes::current);
    private long nowNs;

    private void check(int times, Duration interval) {
        for (int i = 0; i < times; i++) {
            nowNs += interval.toNanos();
            watchdog.check(nowNs);
        }
    }

    @Test
    void anOperationThatNeverEndsIsReportedOnce() {
        writes.begin();
        check(Watchdog.CHECKS_MAX, Watchdog.INTERVAL);
        assertThat(failures).isEmpty();

        check(Watchdog.CHECKS_MAX, Watchdog.INTERVAL);

        assertThat(failures).hasSize(1);
        assertThat(failures.get(0)).hasMessageContaining("a write has not finished for 60 s");
    }

    @Test
    void anOperationThatHangsIsSlowLongBeforeItIsStuckAndForAWhileAfterItHasEnded() {
        writes.begin();
        check(Watchdog.SLOW_CHECKS_MIN, Watchdog.INTERVAL);
        assertThat(watched.isSlow()).isFalse();

        check(1, Watchdog.INTERVAL);
        assertThat(watched.isSlow()).isTrue();

        writes.end();
        check(Watchdog.CHECKS_MAX / 2, Watchdog.INTERVAL);
        assertThat(watched.isSlow()).isTrue();
        check(Watchdog.CHECKS_MAX / 2, Watchdog.INTERVAL);
        assertThat(watched.isSlow()).isFalse();
        assertThat(failures).isEmpty();
    }

    @Test
    void operationsThatEachTakeSecondsAreSlowAndQuickOnesAreNot() {
        runOperations(Watchdog.CHECKS_MAX, 1);
        assertThat(watched.isSlow()).isFalse();

        runOperations(Watchdog.SLOW_CHECKS_MIN, 2);
        assertThat(watched.isSlow()).isTrue();
    }

    private void runOperations(int count, int checksEach) {
        for (int i = 0; i < count; i++) {
            writes.begin();
            check(checksEach, Watchdog.INTERVAL);
            writes.end();
        }
    }

    @Test
    void anIdleNodeIsNotStuck() {
        writes.begin();
        writes.end();
        check(3 * Watchdog.CHECKS_MAX, Watchdog.INTERVAL);

        assertThat(failures).isEmpty();
    }

    @Test
    void aThreadThatIsAlwaysBusyWithSlowOperationsIsNotStuck() {
        for (int i = 0; i < 5; i++) {
            writes.begin();
            check(Watchdog.CHECKS_MAX / 2, Watchdog.INTERVAL);
            writes.end();
        }

        assertThat(failures).isEmpty();
    }

    @Test
    void aProcessThatIsSuspendedOrStarvedDuringAnOperationIsNotStuck() {
        writes.begin();
        check(2, Watchdog.INTERVAL);
        check(1, Duration.ofHours(1));
        check(3 * Watchdog.CHECKS_MAX, Watchdog.INTERVAL.multipliedBy(3));
        check(2, Watchdog.INTERVAL);

        assertThat(watched.isSlow()).isFalse();
        assertThat(failures).isEmpty();
    }
}
