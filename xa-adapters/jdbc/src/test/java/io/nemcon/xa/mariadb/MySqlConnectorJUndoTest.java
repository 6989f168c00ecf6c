package io.nemcon.xa.mariadb;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.mysql.MySqlAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@link MySqlUndoTest} over Connector/J. */
@Tag("long")
@EnabledIf(value = "io.nemcon.xa.testkit.MySqlServer#isInstalled", disabledReason = "NEMCON_MYSQL is not set")
class MySqlConnectorJUndoTest extends MySqlUndoTest {

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).property(MySqlAdapter.USE_CONNECTOR_J, "true");
    }
}
