package io.nemcon.xa.innodb.undo;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbUndoTablesIT} with the SQL for MySQL. */
@Tag("release")
class MySqlUndoTablesIT extends MariaDbUndoTablesIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }

    @Override
    List<String> ownTypes() {
        return List.of("char(36)", "varchar(39)");
    }

    /** MySQL has no RETURNING. */
    @Override
    void rowImageCountIsCorrectIfStatementFailsWhileResultIsStreamed() {}
}
