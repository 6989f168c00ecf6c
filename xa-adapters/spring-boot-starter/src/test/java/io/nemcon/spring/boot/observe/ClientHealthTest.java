package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientHealthTest {

    @TempDir
    private Path folder;

    @Test
    void applicationThatIsRedeployedWithANewLedgerIsUpWithoutWarnings() throws SQLException {
        assertThat(detailsWithLedger("first")).doesNotContainKey("warnings");

        Map<String, Object> details = detailsWithLedger("second");

        assertThat(details).containsEntry("resources", Map.of("orders", "ok"));
        assertThat(details).doesNotContainKey("warnings");
    }

    private Map<String, Object> detailsWithLedger(String ledger) throws SQLException {
        ClientHealth health = new ClientHealth();
        try (Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(folder.resolve(ledger)).metrics(health));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url("jdbc:h2:" + folder.resolve("orders"))
                        .build()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> ParticipantAgent.of(nemcon).vitals().stream()
                            .anyMatch(signs -> signs.resource().equals(orders.name())
                                    && signs.work().rounds() > 0));
            assertThat(health.isUp()).isTrue();
            return health.details(nemcon);
        }
    }
}
