package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.TestMySql;

/** {@link MariaDbLostWorkIT} on MySQL. */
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
