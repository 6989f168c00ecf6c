package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.Risks;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.resttestclient.TestRestTemplate;
import org.springframework.context.ConfigurableApplicationContext;

/** Plays the example of README.md, and checks that Nemcon has found no risk on the way. */
@ExtendWith(OutputCaptureExtension.class)
class ServicesSampleIT {
    private final TestRestTemplate http = new TestRestTemplate();

    @Test
    void ordersAreAtomicAndHaveNoRisk(CapturedOutput log) throws Exception {
        List<AutoCloseable> started = TryServices.start(freePort(), "--server.port=0");
        try (AutoCloseable node = started.get(0);
                var stock = (ConfigurableApplicationContext) started.get(1);
                var payment = (ConfigurableApplicationContext) started.get(2);
                var orders = (ConfigurableApplicationContext) started.get(3)) {
            String order = address(orders) + "/orders?customer=c-7&pieces=";

            assertThat(http.postForObject(order + 2, null, String.class)).startsWith("ordered");
            assertThat(http.postForObject(order + 5, null, String.class)).startsWith("refused by payment");
            assertThat(http.postForObject(order + 7, null, String.class)).startsWith("refused by orders");
            assertThat(List.of(orders, stock, payment))
                    .map(service -> http.getForObject(address(service) + "/state", String.class).strip())
                    .containsExactly("purchases: 1", "pieces in stock: 8", "balance: 20");

            for (ConfigurableApplicationContext service : List.of(orders, stock, payment)) {
                Risks risks = service.getBean(Nemcon.class).risks();
                assertThat(risks.policy()).isEqualTo(RiskPolicy.REFUSE);
                assertThat(risks.list()).isEmpty();
            }
            assertThat(log.getAll()).contains("no risks found").doesNotContainPattern("(WARN|ERROR) .* (io\\.nemcon|i\\.n(emcon)?)\\.");
        }
    }

    private static String address(ConfigurableApplicationContext service) {
        return "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port");
    }

    private static int freePort() throws Exception {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
