package io.nemcon.xa.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.NemconConfig;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NemconSettingsTest {

    private static final NemconSettings ONE_DATABASE = NemconSettings.of(Map.of(
            "nemcon.in-memory", "true", "nemcon.datasource.orders.url", "jdbc:h2:mem:settings;DB_CLOSE_DELAY=-1"));

    @Test
    void propertiesReachThePool() throws Exception {
        NemconSettings settings = ONE_DATABASE.withDataSource(
                "orders",
                Map.of("hikari.maximum-pool-size", "3", "hikari.transactionIsolation", "TRANSACTION_SERIALIZABLE"));

        try (NemconSetup setup = NemconSetup.open(settings);
                Connection connection = setup.dataSource("orders").getConnection()) {
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
            assertThat(setup.dataSource("orders").unwrap(HikariDataSource.class).getMaximumPoolSize())
                    .isEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "nemcon.gruop, x, nemcon.gruop",
        "nemcon.group, '', nemcon.group is empty",
        "nemcon.transaction-timeout, soon, nemcon.transaction-timeout: a duration",
        "nemcon.datasource.url, x, lacks the name",
        "nemcon.datasource.orders.maxTotal, 3, nemcon.datasource.orders.maxTotal",
        "nemcon.datasource.orders.hikari.size, 3, size",
        "nemcon.datasource.orders.mode, fast, two-phase"
    })
    void anUnknownKeyOrAWrongValueIsRefusedByName(String key, String value, String message) {
        Map<String, String> wrong = Map.of(key, value);

        assertThatThrownBy(() -> NemconSetup.open(ONE_DATABASE.overriddenBy(wrong.keySet(), wrong::get)))
                .hasMessageContaining(message);
    }

    @Test
    void aFileFromAWindowsEditorIsReadWithItsPlaceholders(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("nemcon.properties"),
                "\uFEFFnemcon.name=caf\u00e9-${java.specification.version}\r\nnemcon.transaction-timeout=2m \r\n");
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Thread.currentThread().setContextClassLoader(application);

            NemconConfig config = NemconSettings.load().client();

            assertThat(config.name()).isEqualTo("caf\u00e9-" + Runtime.version().feature());
            assertThat(config.transactionTimeout()).isEqualTo(Duration.ofMinutes(2));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
