package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.Undo;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The undo log in a database that is new, is being migrated, or was loaded from a dump. */
class MariaDbUndoMigrationIT extends MariaDbUndoBank {

    private void assertIntact() throws SQLException {
        try (Connection connection = connect()) {
            assertThat(log.damage(connection, true)).isEmpty();
            assertThat(schema.verify(connection)).isEmpty();
        }
    }

    /** The scripts are those that a release has installed for the table account. They never change. */
    private void installAs(String release) throws Exception {
        try (Connection connection = connect();
                InputStream script = MariaDbUndoMigrationIT.class.getResourceAsStream(
                        release + (ServerKind.isMySql(connection) ? "-mysql.sql" : "-mariadb.sql"))) {
            execute(new String(script.readAllBytes(), StandardCharsets.UTF_8).split("\n;;\n"));
        }
    }

    @Test
    void oldUndoLogThatLosesNotificationsWorksAndIsReportedUntilUpgraded() throws Exception {
        installAs("8fbd05a");
        assertIntact();
        NemconDataSource orders = open("orders");
        commit(voted(orders, WITHDRAW_TEN));
        assertThat(undo(voted(orders, WITHDRAW_TEN))).isEqualTo(UndoState.UNDONE);
        Transaction undecided = voted(orders, WITHDRAW_TEN);

        try (Connection connection = connect()) {
            assertThat(InnoDbUndoLog.limitations(connection))
                    .singleElement()
                    .asString()
                    .contains("earlier release");
            install();
            assertThat(InnoDbUndoLog.limitations(connection)).isEmpty();
        }

        assertThat(install().steps()).isEmpty();
        assertThat(undo(undecided)).isEqualTo(UndoState.UNDONE);
        commit(voted(orders, WITHDRAW_TEN));
        assertThat(ask("select balance from account where id = 1")).isEqualTo("80");
    }

    @Test
    void anUndoLogOfAnEarlierReleaseWorksAndIsUpdatedWhileABranchIsUndecided() throws Exception {
        installAs("earlier");
        execute("create procedure withdraw () " + WITHDRAW_TEN, "create procedure commits () commit");
        assertIntact();
        NemconDataSource orders = open("orders");
        commit(voted(orders, "call withdraw()"));
        Transaction undecided = voted(orders, "call withdraw()");

        assertThat(install().notes()).anyMatch(note -> note.contains("again with --grant-to"));

        assertIntact();
        assertThatThrownBy(() -> execute("set innodb_lock_wait_timeout = 0", WITHDRAW_TEN))
                .hasMessageContaining(undecided.gtrid.toString());
        assertThat(undo(undecided)).isEqualTo(UndoState.UNDONE);
        withdrawTen(orders);
        execute(orders, "call commits()");
        assertThat(ask("select count(*) from nemcon_branch where state = 'V'")).isEqualTo("1");
        transactions.rollback();
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
    }

    @Test
    void aDatabaseWithoutTablesGetsAnUndoLog() throws Exception {
        execute("drop table account");

        install();

        assertIntact();
        NemconDataSource orders = open("orders");
        execute("create table item (id int primary key)");
        install();
        assertThat(undo(voted(orders, "insert into item values (1)"))).isEqualTo(UndoState.UNDONE);
        assertThat(ask("select count(*) from item")).isEqualTo("0");
    }

    @Test
    void installingAllTablesLeavesOutOneWithoutAPrimaryKeyAndSaysSo() throws Exception {
        execute("create table visit (page int)");

        assertThat(install().notes())
                .anyMatch(note -> note.startsWith("table visit is left out: it has no primary key"));

        assertIntact();
        NemconDataSource orders = open("orders");
        transactions.begin();
        assertThatThrownBy(() -> execute(orders, "insert into visit values (1)"))
                .hasMessageContaining("table visit is not guarded");
        transactions.rollback();
        execute("insert into visit values (1)");
    }

    @Test
    void newUnguardedTableBlocksOnlyStatementsThatCouldWriteToIt() throws Exception {
        execute(
                "create table item (id int primary key)",
                "create table shelf (id int primary key)",
                "create table visit (id int primary key)",
                "create trigger noted after insert on visit for each row call note(new.id)",
                "insert into shelf values (1)");
        install();
        execute(
                "create table Later (id int primary key, shelf int, foreign key (shelf) references shelf (id) on delete cascade)",
                "insert into Later values (1, 1)",
                "create view recent as select id from Later",
                "create procedure note (n int) insert into recent values (n)",
                "create procedure anything (text_of text) begin set @s = text_of; prepare s from @s; execute s; end");
        NemconDataSource orders = open("orders");

        assertThat(undo(voted(
                        orders,
                        "insert /* not Later */ into item values (length('Later'))",
                        "select * from Later join shelf")))
                .isEqualTo(UndoState.UNDONE);
        for (String sql : List.of(
                "insert into Later values (2, null)",
                "insert into `undo_bank`.`recent` values (2)",
                "delete from shelf",
                "call note(2)",
                "insert into visit values (2)",
                "call anything(concat('delete from La', 'ter'))")) {
            transactions.begin();
            assertThatThrownBy(() -> execute(orders, sql))
                    .as(sql)
                    .hasMessageContainingAll("new and not guarded by the undo log (Later)", "nemcon undo install");
            transactions.rollback();
        }
        assertThat(ask("select concat((select count(*) from item), ' ', (select group_concat(id) from Later))"))
                .isEqualTo("0 1");
    }

    @Test
    void newUnguardedTableWithUnsearchableNameBlocksAllTransactions() throws Exception {
        install();
        execute("create table `a b` (id int primary key)");

        try (Connection connection = connect()) {
            assertThat(log.damage(connection, true)).contains("a b", "nemcon undo install");
        }
    }

    @Test
    void guardsWithMissingProceduresAllowWritesOnlyWhileNoBranchIsUndecided() throws Exception {
        NemconDataSource orders =
                watched("create table item (id int primary key, n int)", "insert into item values (1, 0), (2, 0)");
        commit(voted(orders, "update item set n = 1 where id = 1"));
        Transaction undecided = voted(orders, "update item set n = 1 where id = 2");
        execute("drop procedure nemcon_await", "drop procedure nemcon_guard_row", "drop procedure nemcon_require_open");

        assertThatThrownBy(() -> execute("update item set n = 5 where id = 2"))
                .hasMessageContaining("nemcon undo install");

        commit(undecided);
        execute("update item set n = 5");
        assertThat(ask("select sum(n) from item")).isEqualTo("10");
    }

    @Test
    void migrationCanUpdateRowsAfterDroppingColumn() throws Exception {
        NemconDataSource orders = watched(
                "create table item (id int primary key, price int, note text, code int unique)",
                "insert into item values (1, 10, 'a', 1), (2, 20, 'b', 2), (3, 30, 'c', 3)");
        commit(voted(orders, "update item set price = 11 where id = 1"));
        Transaction undecided = voted(orders, "update item set price = 21 where id = 2");

        execute("alter table item drop column note", "update item set price = price * 100 where id <> 2");

        assertThatThrownBy(() -> execute("set innodb_lock_wait_timeout = 0", "update item set price = 0"))
                .hasMessageContaining(undecided.gtrid.toString());
        transactions.begin();
        assertThatThrownBy(() -> execute(orders, "update item set price = 1 where id = 3"))
                .as("a branch's change could not be captured")
                .hasMessageContaining("nemcon undo install");
        transactions.rollback();

        execute("alter table item drop column code");
        assertThatThrownBy(() -> execute("update item set price = 1 where id = 3"))
                .as("the keys of the undecided branch could not be guarded")
                .hasMessageContaining("nemcon undo install");
        commit(undecided);
        execute("update item set price = 1 where id = 3", "insert into item values (4, 4)");

        install();
        assertIntact();
        assertThat(ask("select group_concat(price order by id) from item")).isEqualTo("1100,21,1,4");
    }

    /** The command-line client, which loads dumps, removes the comments from each statement. */
    @Test
    void triggersReloadedFromDumpWithoutCommentsPassVerification() throws Exception {
        watched(
                "create table item (id int primary key, n int)",
                "create trigger counted before update on item for each row begin -- one more\n set new.n = old.n + 1; end");
        List<String> reload = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet triggers = statement.executeQuery(
                        "select trigger_name, action_timing, event_manipulation, event_object_table, action_statement"
                                + " from information_schema.triggers where trigger_schema = database() order by action_order")) {
            while (triggers.next()) {
                reload.add(0, "drop trigger " + triggers.getString(1));
                reload.add("create trigger " + triggers.getString(1) + " " + triggers.getString(2) + " "
                        + triggers.getString(3) + " on " + triggers.getString(4) + " for each row "
                        + triggers.getString(5).replaceAll("-- .*", ""));
            }
        }

        execute(reload.toArray(String[]::new));

        assertIntact();
    }

    @Test
    void routinesThatADumpLeftOutAreReportedAndInstalledAgain() throws Exception {
        install();
        execute("drop function nemcon_manifest");

        try (Connection connection = connect()) {
            assertThat(schema.verify(connection))
                    .singleElement()
                    .satisfies(difference ->
                            assertThat(difference.sentence()).contains("without --routines", "nemcon undo install"));
        }
        install();
        assertIntact();
    }

    @Test
    void tablesThatWereDroppedAndCreatedAgainAreGuardedAgain() throws Exception {
        execute("create table item (id int primary key)");
        install();
        execute("set foreign_key_checks = 0", "drop table account, item");
        execute(ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));

        Undo.in(url, null, null).update();

        assertIntact();
        assertThat(undo(voted(open("orders"), WITHDRAW_TEN))).isEqualTo(UndoState.UNDONE);
        assertThat(ask("select balance from account where id = 1")).isEqualTo("100");
    }
}
