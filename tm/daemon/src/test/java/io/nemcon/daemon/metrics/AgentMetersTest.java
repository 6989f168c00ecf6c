package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.RecoveryWork;
import io.nemcon.agent.VitalSigns;
import io.nemcon.core.id.ResourceName;
import io.nemcon.daemon.http.HttpRoute;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Metrics of a standalone agent, as Prometheus reads them. */
class AgentMetersTest {

    private static final ResourceName STOCK = new ResourceName("stock");

    private VitalSigns now = VitalSigns.notOpen(STOCK, "it does not answer");
    private final HttpRoute page = new AgentMeters(() -> List.of(now), List::of).route();

    @Test
    void aDatabaseIsThereBeforeItIsReachedAndItsCountersGoOn() throws Exception {
        assertThat(Pages.valueOf(page, "nemcon_recovery_healthy{resource=\"stock\"}"))
                .isZero();
        assertThat(Pages.valueOf(page, "nemcon_prepared{resource=\"stock\"}")).isNaN();

        now = new VitalSigns(
                STOCK,
                true,
                true,
                true,
                1_500,
                9,
                2,
                3_000,
                VitalSigns.NEVER,
                new PreparedUse(4, 100),
                List.of(),
                null,
                new RecoveryWork(7, 1, 5, 3, VitalSigns.NEVER));

        assertThat(Pages.valueOf(page, "nemcon_recovery_healthy{resource=\"stock\"}"))
                .isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_recovery_pending{resource=\"stock\"}"))
                .isEqualTo(2);
        assertThat(Pages.valueOf(page, "nemcon_recovery_scan_age_seconds{resource=\"stock\"}"))
                .isEqualTo(1.5);
        assertThat(Pages.valueOf(page, "nemcon_prepared_age_seconds{resource=\"stock\"}"))
                .isNaN();
        assertThat(Pages.valueOf(page, "nemcon_prepared_limit{resource=\"stock\"}"))
                .isEqualTo(100);
        assertThat(Pages.valueOf(page, "nemcon_recovery_finished_total{outcome=\"committed\",resource=\"stock\"}"))
                .isEqualTo(5);
        assertThat(Pages.valueOf(page, "nemcon_recovery_rounds_total{resource=\"stock\",result=\"failed\"}"))
                .isEqualTo(1);
    }
}
