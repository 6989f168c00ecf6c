package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbLostWorkIT} on MySQL. */
@Tag("release")
class MySqlLostWorkIT extends MariaDbLostWorkIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    String url() {
        return TestMySql.withMySqlScheme(super.url());
    }
}
