package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.raft.disk.Activity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The watchdog's checks, at times that the test chooses. */
final class WatchdogTest {

    private final List<Throwable> failures = new ArrayList<>();
    private final Watchdog watchdog = new Watchdog(Watchdog.INTERVAL, failures::add);
    private final Activity writes = new Activity();
    private long nowNs;

    @BeforeEach
    void watchWrites() {
        watchdog.watch("a write", writes::current);
    }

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

        assertThat(failures).isEmpty();
    }
}
