package io.nemcon.xa.mariadb;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbUndoCheckTest} with the SQL for MySQL. */
@Tag("long")
class MySqlUndoCheckTest extends MariaDbUndoCheckTest {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }
}
