package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Test;

/** {@link MariaDbUndoMigrationIT} with the SQL for MySQL. */
class MySqlUndoMigrationIT extends MariaDbUndoMigrationIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }

    @Test
    void adviceAfterSchemaChangeMentionsGrantToOption() throws Exception {
        install();
        execute("alter table account add column note int");

        assertThatThrownBy(() -> open("orders")).hasMessageContaining(" (with --grant-to ");
        assertThat(install().notes()).anyMatch(note -> note.contains("again with --grant-to"));
    }
}
