package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that takes connections and says nothing, as behind some firewalls. */
class SilentServerIT {

    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** We or the driver, which has the same limit. */
    private static final String WHOEVER_GIVES_UP_FIRST = ".*(no connection within|does not answer: ).*";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:PORT/orders",
                "jdbc:postgresql://127.0.0.1:PORT/orders?connectTimeout=60&socketTimeout=60&loginTimeout=60",
                "jdbc:mariadb://127.0.0.1:PORT/orders",
                "jdbc:mariadb://127.0.0.1:PORT/orders?connectTimeout=60000&socketTimeout=60000"
            })
    void whoeverRegistersItHearsSoInTheTimeThatWasSet(String url) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) { // connects by itself
            NemconDataSourceBuilder orders = NemconDataSource.builder(
                            new FakeTransactions(), new FakeRegistrar(), "orders")
                    .url(url.replace("PORT", String.valueOf(silent.getLocalPort())))
                    .user("app")
                    .connectionTimeout(LIMIT)
                    .verifyTimeout(LIMIT);
            long beganNs = System.nanoTime();

            assertThatThrownBy(orders::build)
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders")
                    .hasMessageMatching(WHOEVER_GIVES_UP_FIRST);

            assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isLessThan(LIMIT.multipliedBy(2));
        }
    }
}
