package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Risks in the health details and in the metrics. */
class RiskObservationTest {

    private static final RiskKind KIND = RiskKind.SEVERAL_SERVERS;

    private final ClientHealth health = new ClientHealth();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    private Nemcon nemcon;

    @BeforeEach
    void open() {
        nemcon = Nemcon.open(NemconConfig.inMemory().metrics(health));
        new TransactionMeters(() -> nemcon).bindTo(meters);
    }

    @AfterEach
    void close() {
        nemcon.close();
    }

    @Test
    void anApplicationWithoutRisksShowsAnEmptyListAndZeros() {
        assertThat(health.details(nemcon)).containsEntry("risks", List.of());
        assertThat(meters.get("nemcon.risks").gauges())
                .hasSize(RiskKind.values().length * Risk.Status.values().length)
                .extracting(Gauge::value)
                .containsOnly(0.0);
    }

    @Test
    void aRiskIsADetailThatLeavesTheApplicationUp() {
        RiskRegistry.of(nemcon.risks()).report(KIND, "orders", "two servers accept writes");

        assertThat(health.isUp()).isTrue();
        assertThat(health.details(nemcon).get("risks"))
                .asInstanceOf(LIST)
                .singleElement(MAP)
                .containsEntry("id", KIND.id())
                .containsEntry("subject", "orders")
                .containsEntry("status", "refused")
                .hasEntrySatisfying(
                        "message",
                        message -> assertThat(message)
                                .asString()
                                .contains("two servers accept writes", "Name one writable server"));
    }

    @Test
    void theGaugeCountsRisksByIdAndStatusUntilTheyAreWithdrawn() {
        RiskRegistry risks = RiskRegistry.of(nemcon.risks());
        risks.report(KIND, "orders", "two servers accept writes");
        risks.report(KIND, "stock", "two servers accept writes");
        risks.notChecked(KIND, "billing", "a privilege is missing");

        assertThat(List.of(count("refused"), count("not-checked"), count("open")))
                .containsExactly(2.0, 1.0, 0.0);

        risks.withdraw(KIND, "stock");

        assertThat(count("refused")).isEqualTo(1);
    }

    private double count(String status) {
        return meters.get("nemcon.risks")
                .tags("id", KIND.id(), "status", status)
                .gauge()
                .value();
    }
}
