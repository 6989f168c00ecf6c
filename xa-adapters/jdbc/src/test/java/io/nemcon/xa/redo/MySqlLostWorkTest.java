package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbLostWorkTest} on MySQL. */
@Tag("long")
class MySqlLostWorkTest extends MariaDbLostWorkTest {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    String url() {
        return TestMySql.withMySqlScheme(super.url());
    }
}
