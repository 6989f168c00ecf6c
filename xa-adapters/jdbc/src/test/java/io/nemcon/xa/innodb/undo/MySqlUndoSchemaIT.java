package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestMySql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link MariaDbUndoSchemaIT} with the SQL for MySQL. */
@Tag("release")
class MySqlUndoSchemaIT extends MariaDbUndoSchemaIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }

    @Override
    @Test
    void unsupportedTablesAreRefusedWithRemedy() throws Exception {
        execute(
                "create table plain (id int) engine=innodb",
                "create table old (id int primary key) engine=myisam",
                "create table parent (id int primary key, unique ((id + 1)))",
                "create table child (id int primary key, p int, foreign key (p) references parent (id) on delete cascade)");

        assertThat(refusals("plain")).singleElement().asString().contains("no primary key");
        assertThat(refusals("old")).singleElement().asString().contains("ENGINE=InnoDB");
        assertThat(refusals("parent", "child")).singleElement().asString().contains("defined on an expression");
    }

    @Test
    void restoredRowGetsDefaultsOfColumnsAddedAfterItsDeletion() throws Exception {
        install("account");
        var removed = voted(open("orders"), "delete from account where id = 2");
        execute("alter table account add a varchar(9) not null default 'it''s', add b bit(3) default b'101',"
                + " add c binary(2) default 'cc', add d text default (concat('d', '''')), add e int not null default 5,"
                + " add f timestamp not null default '2024-02-29 01:02:03', add g varchar(9)");
        String others = "select concat_ws(' ', a, b + 0, hex(c), d, e, f, ifnull(g, 'null')) from account where id = ";

        install("account");
        undo(removed);

        assertThat(ask(others + 2)).isEqualTo(ask(others + 1)).startsWith("it's 5 6363 d' 5 2024");
    }

    /** MySQL allows no such names. */
    @Override
    void foreignKeysWithNamesTruncatedInCatalogAreDistinguished() {}

    /** Releases that had no such installation yet. */
    @Override
    void installationOfEarlierReleaseKeepsWorkingAndCanBeUpgraded() {}

    /** The stored script is MariaDB's. */
    @Override
    void branchesThatTheLastReleaseLeftUndecidedAreFinishedAfterTheUpgrade() {}
}
