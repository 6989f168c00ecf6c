package io.nemcon.xa.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.AdapterSettings;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** H2 says that a transaction is committed before its file has it. */
class LateWritesTest {

    @Test
    void whoeverLetsAnH2FileDecideIsToldHowItKeepsItsWord(@TempDir Path folder) throws SQLException {
        String url = "jdbc:h2:" + folder.resolve("bank");

        assertThat(limits(url)).contains("append ;WRITE_DELAY=0 to the URL");
        assertThat(limits(url + ";write_delay=0")).doesNotContain("WRITE_DELAY");
        assertThat(limits("jdbc:h2:mem:bank")).doesNotContain("WRITE_DELAY");
    }

    private static String limits(String url) throws SQLException {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("bank"), url, "sa", "", Map.of(), Duration.ofSeconds(5), Duration.ofSeconds(5), false);
        LocalDatabase database = LocalDatabase.open(settings);
        database.close();
        return database.limits();
    }
}
