package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.torture.plan.PlannedFaultKind;
import io.nemcon.torture.world.Recovery;
import io.nemcon.torture.world.Strike;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryTest {

    private final Recovery recovery = new Recovery("app1.2", 10_000, 8_000);

    @Test
    void recoveryTimeIsMeasuredFromEndOfLastInterferingFault() {
        assertThat(recovery.unhinderedMs(List.of(
                        new Strike(PlannedFaultKind.GROUP_KILL, "tm1+tm2+tm3", 1_000, 7_000),
                        new Strike(PlannedFaultKind.DATABASE_PAUSE, "orders", 5_000, 8_500))))
                .isEqualTo(1_500);
    }

    @Test
    void recoveryTimeIsNotShortenedByTriggeringKillOrUnrelatedFaults() {
        assertThat(recovery.unhinderedMs(List.of(
                        new Strike(PlannedFaultKind.APPS_KILL, "app1.2+app2.1", 2_000, 9_000),
                        new Strike(PlannedFaultKind.CLOCK_AHEAD, "tm1", 3_000, 9_000),
                        new Strike(PlannedFaultKind.NODE_KILL, "tm1", 0, 1_000),
                        new Strike(PlannedFaultKind.NODE_KILL, "tm2", 9_000, 12_000))))
                .isEqualTo(8_000);
    }
}
