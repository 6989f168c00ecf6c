package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Installs the undo log in MariaDB: tables that can be guarded, and changes of them afterwards. */
class MariaDbUndoSchemaIT extends MariaDbUndoBank {

    List<String> refusals(String... tables) throws SQLException {
        try (Connection connection = connect()) {
            Script script = schema.install(connection, new Choice(List.of(tables), Capture.UNDO, List.of()));
            assertThat(script.steps()).isEmpty();
            return script.refusals().stream().map(Difference::sentence).toList();
        }
    }

    private String damage() throws SQLException {
        try (Connection connection = connect()) {
            String damage = log.damage(connection, true);
            assertThat(damage.isEmpty()).isEqualTo(schema.verify(connection).isEmpty());
            return damage.isEmpty() ? "" : schema.verify(connection).get(0).sentence();
        }
    }

    @Test
    void unsupportedTablesAreRefusedWithRemedy() throws Exception {
        execute(
                "create table plain (id int) engine=innodb",
                "create table old (id int primary key) engine=myisam",
                "create table kept (id int primary key) with system versioning",
                "create table parent (id int primary key)",
                "create table child (id int primary key, p int, foreign key gone_too (p) references parent (id) on delete cascade)",
                "create table stamped (id int primary key, at datetime on update current_timestamp, unique (at))",
                "create table follower (id int primary key, at datetime, foreign key (at) references stamped (at) on update cascade)",
                "create table hashed (id int primary key, t text, unique (t))");

        assertThat(refusals("plain")).singleElement().asString().contains("no primary key");
        assertThat(refusals("old")).singleElement().asString().contains("ENGINE=InnoDB");
        assertThat(refusals("kept")).singleElement().asString().contains("system-versioned");
        assertThat(refusals("hashed")).singleElement().asString().contains("too long for an ordinary index");
        assertThat(refusals("stamped", "follower")).singleElement().asString().contains("without ON UPDATE");
        try (Connection connection = connect()) {
            assertThat(schema.install(connection, new Choice(List.of("parent", "child"), Capture.REDO, List.of()))
                            .refusals())
                    .anyMatch(refusal -> refusal.words().contains("ON DELETE CASCADE"));
        }
        execute(
                "drop table child",
                "create table child (id int primary key, p int, foreign key (p) references parent (id))");
        assertThat(refusals("parent"))
                .singleElement()
                .asString()
                .startsWith("table child: is not among the selected" + " tables, but is linked to");
        assertThat(refusals("nowhere")).singleElement().asString().contains("not in this database");
    }

    @Test
    void interruptedInstallationCanBeUninstalled() throws Exception {
        String names =
                "select group_concat(table_name, ' ', column_name order by table_name, column_name) from information_schema.columns"
                        + " where table_schema = database()";
        String before = ask(names);
        try (Connection connection = connect()) {
            Script all = schema.install(connection, new Choice(List.of(), Capture.UNDO, List.of()));
            run(connection, new Script(all.steps().subList(0, all.steps().size() / 2), List.of(), List.of()));
            assertThat(ask(names)).contains("account nemcon_tx");

            run(connection, schema.uninstall(connection));

            assertThat(ask(names)).isEqualTo(before);
            assertThat(schema.uninstall(connection).steps()).isEmpty();
        }
    }

    @Test
    void foreignKeysWithNamesTruncatedInCatalogAreDistinguished() throws Exception {
        String table = "t".repeat(63);
        execute(
                "create table parent (id int primary key, other int unique)",
                "create table short (id int primary key, p int, o int, foreign key (p) references parent (id), foreign key (o) references parent (other))",
                "rename table short to " + table,
                "insert into parent values (1, 10), (2, 20)");
        install();
        assertThat(damage()).isEmpty();
        var orders = open("orders");

        var transaction = voted(orders, "insert into " + table + " values (1, 1, 20)", "delete from " + table);
        undo(transaction);

        assertThat(ask("select count(*) from " + table)).isEqualTo("0");
    }

    @Test
    void schemaChangeIsDetectedAndRepairedByReinstalling() throws Exception {
        execute("create table item (id int primary key, a int)", "insert into item values (1, 1)");
        install("item");
        assertThat(damage()).isEmpty();

        execute("alter table item add column b varchar(10) unique");
        assertThat(damage())
                .isEqualTo("table item: its column b is new, and changes to it are not captured; nemcon"
                        + " undo install");
        install();
        assertThat(damage()).isEmpty();

        execute("alter table item modify a bigint");
        assertThat(damage()).matches(".*its column a has changed from int.* to bigint.*");
        execute("alter table item drop column a");
        assertThat(damage()).contains("its column a no longer exists");
        install();
        assertThat(damage()).isEmpty();

        execute("drop trigger nemcon_bu_item");
        assertThat(damage()).contains("its trigger nemcon_bu_item is missing");
        execute("create trigger nemcon_bu_item before update on item for each row set @a = 1");
        assertThat(damage()).contains("its trigger nemcon_bu_item is outdated or was modified");
        install();
        execute("create trigger own before update on item for each row set new.b = 'x'");
        assertThat(damage()).contains("nemcon_bu_item is outdated or was modified");
        install();
        assertThat(damage()).isEmpty();

        execute("set foreign_key_checks = 0", "drop table item");
        assertThat(damage()).contains("no longer exists");
    }

    @Test
    void branchCannotWriteToUnguardedTables() throws Exception {
        execute("create table logged (id int) engine=innodb", "create table quick (id int) engine=memory");
        install("account");
        var orders = open("orders");
        execute("insert into logged values (1)", "insert into quick values (1)");

        transactions.begin();
        for (String table : List.of("logged", "quick")) {
            assertThatThrownBy(() -> execute(orders, "insert into " + table + " values (2)"))
                    .hasMessageContaining("table " + table + " is not guarded");
        }
        transactions.rollback();
        assertThat(ask("select count(*) from quick")).isEqualTo("1");

        execute("create table later (id int primary key)");
        try (Connection connection = connect()) {
            assertThat(schema.verify(connection).get(0).sentence())
                    .contains("table later: was created after the undo" + " log was installed");
        }
        install("later");
        assertThat(damage()).isEmpty();
        commit(voted(orders, "insert into later values (1)"));
    }

    @Test
    void applicationUserNeedsNoPrivilegesOnUndoLogTables() throws Exception {
        execute(
                "drop user if exists shop",
                "create user shop identified by 'secret'",
                "grant select, insert, update, delete on account to shop");
        install("account"); // for others before
        try (Connection shop = DriverManager.getConnection(
                url.replace("user=root", "user=shop&password=secret&allowPublicKeyRetrieval=true"))) {
            assertThat(log.describeDamage(shop)).contains("nemcon undo install --grant-to ");
        }
        try (Connection connection = connect()) {
            run(connection, schema.install(connection, new Choice(List.of("account"), Capture.UNDO, List.of("shop"))));
        }
        url = url.replace("user=root", "user=shop&password=secret&allowPublicKeyRetrieval=true");
        var orders = open("orders");

        var transaction = voted(orders, WITHDRAW_TEN);

        assertThat(ask("select balance from nemcon_settled_account where id = 1"))
                .isEqualTo("100");
        for (String table : List.of("nemcon_branch", "nemcon_image_account", "nemcon_news")) {
            assertThatThrownBy(() -> ask("select * from " + table)).hasMessageContaining("denied");
        }
        undo(transaction);
        commit(voted(orders, WITHDRAW_TEN));
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
        try (Connection connection = connect()) {
            assertThat(log.describeDamage(connection)).isEmpty();
            assertThat(log.listUndecided(connection)).isEmpty();
            log.purgeExpired(connection, 10);
            assertThat(log.backlog(connection).undecided()).isZero();
        }
    }

    @Test
    void onlyApplicationViewsWithHiddenDefinitionAreAssumedToWrite() throws Exception {
        execute(
                "drop user if exists reader",
                "create user reader identified by 'secret'",
                "grant select, insert, update, delete on account to reader");
        try (Connection connection = connect()) {
            run(
                    connection,
                    schema.install(connection, new Choice(List.of("account"), Capture.UNDO, List.of("reader"))));
        }
        String owner = url;
        String reader = url.replace("user=root", "user=reader&password=secret&allowPublicKeyRetrieval=true");

        url = reader;
        assertThat(open("orders").limits()).isEmpty();

        url = owner;
        execute("create view balances as select balance from account", "grant select on balances to reader");
        url = reader;
        assertThat(open("stock").limits()).contains("views call stored functions");
    }

    /** MariaDB lets its owner alter a table that has undecided rows. */
    @Test
    void branchIsUndoneEvenIfItsTableWasAlteredAfterPrepare() throws Exception {
        install("account");
        var orders = open("orders");
        var changed = voted(orders, "update account set balance = balance - 10 where id = 1");
        var removed = voted(orders, "delete from account where id = 2");
        execute(
                "alter table account modify balance decimal(20, 2) not null, add column place varchar(9) not null default 'here'");
        assertThat(damage()).contains("account");

        install("account");
        undo(changed);
        undo(removed);

        assertThat(damage()).isEmpty();
        assertThat(ask("select group_concat(id, '=', balance, ' ', place order by id) from account"))
                .isEqualTo("1=100.00 here,2=100.00 here");
    }

    /** What was in a column of another name would be lost. */
    @Test
    void columnRenameWithUndecidedBranchBlocksInstallAndUndoWorksOnceReverted() throws Exception {
        install("account");
        var branch = voted(open("orders"), "delete from account where id = 2");
        execute("alter table account rename column balance to amount");
        try (Connection connection = connect()) {
            assertThat(schema.install(connection, new Choice(List.of("account"), Capture.UNDO, List.of()))
                            .refusals())
                    .extracting(Difference::sentence)
                    .singleElement()
                    .asString()
                    .contains("balance may have been renamed to amount", "; revert the change with ALTER TABLE");
        }
        execute("alter table account rename column amount to balance");

        undo(branch);

        assertThat(ask("select balance from account where id = 2")).isEqualTo("100");
    }

    /** As an earlier {@code nemcon undo install} made it, for a table {@code account (id, balance)}. */
    @Test
    void installationOfEarlierReleaseKeepsWorkingAndCanBeUpgraded() throws Exception {
        execute(
                "drop table if exists account",
                "create table account (id int primary key, balance bigint not null)",
                "insert into account values (1, 100), (2, 100)");
        try (InputStream earlier = getClass().getResourceAsStream("earlier.sql")) {
            execute(new String(earlier.readAllBytes(), StandardCharsets.UTF_8).split("\n;;\n"));
        }
        assertThat(damage()).isEmpty();
        var orders = open("orders");
        String before = all("account");

        undo(voted(orders, "update account set balance = balance - 10"));
        assertThat(all("account")).isEqualTo(before);
        var undecided = voted(orders, "update account set balance = 0 where id = 2");
        commit(voted(orders, "update account set balance = 90 where id = 1"));

        assertThat(install().steps()).isNotEmpty();
        assertThat(install().steps()).isEmpty();

        assertThat(damage()).isEmpty();
        undo(undecided);
        undo(voted(orders, "update account set balance = balance + 1"));
        assertThat(ask("select group_concat(balance order by id) from account")).isEqualTo("90,100");
    }

    /** As the last release installed it, for two tables with a foreign key and a trigger of the application. */
    @Test
    void branchesThatTheLastReleaseLeftUndecidedAreFinishedAfterTheUpgrade() throws Exception {
        execute(
                "drop table account",
                "create table person (id int primary key, mail varchar(50) collate utf8mb4_general_ci unique)",
                "create table pet (id int primary key, owner int, changed timestamp(6) not null default current_timestamp(6)"
                        + " on update current_timestamp(6), constraint owned foreign key (owner) references person (id))",
                "create trigger stamp before update on pet for each row set new.changed = sysdate(6)",
                "insert into person values (1, 'ann'), (2, 'ben'), (3, 'cas')",
                "insert into pet (id, owner) values (1, 1), (2, 2)");
        try (InputStream released = getClass().getResourceAsStream("released.sql")) {
            execute(new String(released.readAllBytes(), StandardCharsets.UTF_8).split("\n;;\n"));
        }
        assertThat(damage()).isEmpty();
        var orders = open("orders");
        String before = all("person", "pet");
        String[] work = {
            "update pet set owner = 2 where id = 1",
            "delete from person where id = 1",
            "insert into person values (4, 'ann')"
        };
        undo(voted(orders, work));
        assertThat(all("person", "pet")).isEqualTo(before);
        var toUndo = voted(orders, work);
        var toCommit = voted(orders, "update person set mail = 'new' where id = 3");

        assertThat(install().steps()).isNotEmpty();

        assertThat(install().steps()).isEmpty();
        assertThat(damage()).isEmpty();
        assertThatThrownBy(() -> execute("set innodb_lock_wait_timeout = 0", "insert into person values (1, 'other')"))
                .hasMessageContaining("not decided yet");
        undo(toUndo);
        commit(toCommit);
        assertThat(all("person", "pet")).isEqualTo(before.replace("cas", "new"));
    }
}
