package io.nemcon.xa.innodb.undo;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbUndoTriggersIT} with the SQL for MySQL. */
@Tag("release")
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
