package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.Risks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.resttestclient.TestRestTemplate;
import org.springframework.context.ConfigurableApplicationContext;

/** Plays the example of README.md, and checks that Nemcon has found no risk on the way. */
@ExtendWith(OutputCaptureExtension.class)
class ShopSampleIT {
    private final TestRestTemplate http = new TestRestTemplate();

    @Test
    void ordersAreAtomicAndHaveNoRisk(CapturedOutput log) throws Exception {
        try (ConfigurableApplicationContext shop = TryShop.start(0)) {
            String address = "http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port");
            String order = address + "/orders?customer=c-7&item=tea&pieces=";

            assertThat(http.postForObject(order + 3, null, String.class)).startsWith("ordered");
            assertThat(http.postForObject(order + 30, null, String.class)).startsWith("not available");
            assertThat(http.getForObject(address + "/state", String.class))
                    .startsWith("purchases: 1, pieces in stock: 7");

            Risks risks = shop.getBean(Nemcon.class).risks();
            assertThat(risks.policy()).isEqualTo(RiskPolicy.REFUSE);
            assertThat(risks.list()).isEmpty();
            assertThat(log.getAll()).contains("no risks found").doesNotContainPattern("(WARN|ERROR) .* (io\\.nemcon|i\\.n(emcon)?)\\.");
        }
    }
}
