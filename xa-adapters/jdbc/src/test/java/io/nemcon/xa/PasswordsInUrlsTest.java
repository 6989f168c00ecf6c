package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs that hold a password and lead to no database: whoever tells of them, driver or adapter, keeps it to himself. */
class PasswordsInUrlsTest {

    private static final String PASSWORD = "s3cret";
    private static int closedPort;

    @BeforeAll
    static void findPort() throws IOException {
        closedPort = FreePorts.port();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:PORT/orders?user=app&password=s3cret",
                "jdbc:postgresql://app:s3cret@127.0.0.1:PORT/orders",
                "jdbc:postgresql://127.0.0.1:no-port/orders?password=s3cret",
                "jdbc:mariadb://127.0.0.1:PORT/orders?user=app&password=s3cret",
                "jdbc:mariadb://app:s3cret@127.0.0.1:PORT/orders",
                "jdbc:mariadb:sequential://127.0.0.1:PORT,localhost:PORT/orders?password=s3cret",
                "jdbc:mariadb:no-such-mode://127.0.0.1:PORT/orders?password=s3cret",
                "jdbc:mysql://127.0.0.1:PORT/orders?password=s3cret",
                "jdbc:h2:tcp://127.0.0.1:PORT/orders;USER=app;PASSWORD=s3cret",
                "jdbc:h2:mem:orders;IFEXISTS=TRUE;USER=app;PASSWORD=s3cret",
                "jdbc:h2:;PASSWORD=s3cret",
                "jdbc:h2:mem:orders;PASSWORD=s3cret;nonsense",
                "jdbc:unheard-of://127.0.0.1/orders?password=s3cret"
            })
    void noErrorAndNoFindingTellsThem(String template) {
        String url = template.replace("PORT", String.valueOf(closedPort));

        Throwable refused =
                catchThrowable(() -> NemconDataSource.builder(new FakeTransactions(), new FakeRegistrar(), "orders")
                        .url(url)
                        .build());
        Throwable unreachable = catchThrowable(() -> new DatabaseResourceAdapter()
                .open(new ResourceAddress(new ResourceName("orders"), url, null, null, Map.of())));
        Diagnosis diagnosis = Doctor.examine(new AdapterSettings(
                new ResourceName("orders"),
                url,
                null,
                null,
                Map.of(),
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                false));

        assertThat(List.of(Throwables.getStackTrace(refused), Throwables.getStackTrace(unreachable)))
                .allSatisfy(told -> assertThat(told).contains("orders").doesNotContain(PASSWORD));
        assertThat(diagnosis.toString()).contains("PROBLEM").doesNotContain(PASSWORD);
    }
}
