package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OldDriverTest {

    @Test
    void aDriverThatLacksAClassIsReportedInOneSentence() throws SQLException {
        ResourceName name = new ResourceName("orders");
        DatabaseAdapter adapter = mock(DatabaseAdapter.class);
        when(adapter.open(any())).thenThrow(new NoClassDefFoundError("org/mariadb/jdbc/Configuration"));
        PoolSettings pool = new PoolSettings(name, new HikariConfig(), "jdbc:mariadb://localhost/orders", null);
        AdapterSettings settings = pool.adapterSettings(
                true, null, null, Map.of(), AdapterSettings.VERIFY_TIMEOUT, AdapterSettings.ANSWER_TIMEOUT, false);

        assertThatThrownBy(() -> new DatabaseAccess(adapter, settings, pool, null, false).open(true, false, true))
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll(
                        "resource orders", "driver is missing or too old", "org/mariadb/jdbc/Configuration");
    }
}
