package io.nemcon.xa.mariadb;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;

/** {@link MariaDbUndoTriggersIT} with the SQL for MySQL. */
class MySqlUndoTriggersIT extends MariaDbUndoTriggersIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }
}
