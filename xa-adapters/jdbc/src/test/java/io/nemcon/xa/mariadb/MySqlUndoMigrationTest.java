package io.nemcon.xa.mariadb;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.MySqlLike;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** {@link MariaDbUndoMigrationTest} with the SQL for MySQL. */
@Tag("long")
class MySqlUndoMigrationTest extends MariaDbUndoMigrationTest {

    @BeforeAll
    static void needsTheCatalogOfMySql() {
        assumeTrue(MySqlLike.isReal(), "there is no MySQL, and MariaDB's catalog is another one");
    }

    @Override
    int port() {
        return MySqlLike.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(MySqlLike.url(url));
    }
}
