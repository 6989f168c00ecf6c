package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

/** The application's triggers run during an undo. It succeeds in spite of them, or the branch can't prepare. */
class MariaDbUndoTriggersIT extends MariaDbUndoBank {

    private static final String ENTRIES = "create table entry (id int primary key, state int)";
    private static final String KEEP = "signal sqlstate '45000' set message_text = 'entries are kept for ever'";

    /** Runs a transaction that has to vote no, and returns the reason. */
    private String refusalOf(NemconDataSource source, String... work) throws SQLException {
        Transaction transaction = transactions.begin();
        for (String sql : work) {
            execute(source, sql);
        }
        var answer = endWorkAndGetBranch(transaction).prepare();
        transaction.branch("orders").release();
        assertThat(answer.vote()).hasToString("NO");
        assertThat(ask("select count(*) from nemcon_branch where state in ('V', 'U')"))
                .isEqualTo("0");
        return answer.why();
    }

    /** The names sort against the direction in which the triggers write. */
    @Test
    void undoRestoresTablesKeptInSyncByTriggers() throws Exception {
        NemconDataSource orders = watched(
                "create table page (id int primary key, title varchar(20))",
                "create table lookup (id int primary key, title varchar(20))",
                "create table counter (id int primary key, pages int unsigned not null)",
                "insert into counter values (1, 0)",
                "create trigger page_added after insert on page for each row insert into lookup values (new.id, new.title)",
                "create trigger page_removed after delete on page for each row delete from lookup where id = old.id",
                "create trigger page_changed after update on page for each row begin"
                        + " delete from lookup where id = old.id; insert into lookup values (new.id, new.title); end",
                "create trigger up after insert on lookup for each row update counter set pages = pages + 1",
                "create trigger down after delete on lookup for each row update counter set pages = pages - 1",
                "insert into page values (1, 'one'), (2, 'two')");
        String before = all("page", "lookup", "counter");

        Transaction transaction = voted(
                orders,
                "update page set id = 3 where id = 2",
                "delete from page",
                "insert into page values (1, 'again'), (4, 'four')",
                "update lookup set title = 'by hand' where id = 4");
        assertThat(ask("select group_concat(title order by id) from lookup")).isEqualTo("again,by hand");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(all("page", "lookup", "counter")).isEqualTo(before);
        assertThat(ask("select count(*) from nemcon_images")).isEqualTo("0");

        commit(voted(orders, "delete from page where id = 1"));
        assertThat(ask("select concat(id, ' ', (select pages from counter)) from lookup"))
                .isEqualTo("2 1");
        assertThat(ask("select count(*) from nemcon_images"))
                .as("the images of the delete, and none of its rehearsed undo")
                .isEqualTo("3");
    }

    @Test
    void tablesWhoseTriggersWriteToEachOtherAreRestored() throws Exception {
        NemconDataSource orders = watched(
                "create table basket (id int primary key, total int)",
                "create table line (id int primary key, basket int, price int)",
                "create trigger summed after update on line for each row"
                        + " update basket set total = total + new.price - old.price where id = new.basket",
                "create trigger started after insert on basket for each row insert into line values (new.id + 100, new.id, 0)",
                "insert into basket values (1, 0), (2, 0)");
        String before = all("basket", "line");

        Transaction transaction = voted(
                orders,
                "update line set price = 5",
                "delete from line where basket = 2",
                "delete from basket where id = 2");
        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("basket", "line")).isEqualTo(before);
    }

    @Test
    void aBranchWhoseUndoATriggerWouldRefuseCannotPrepare() throws Exception {
        NemconDataSource orders = watched(
                ENTRIES,
                "insert into entry values (1, 1)",
                "create trigger append_only before delete on entry for each row " + KEEP,
                "create trigger forward before update on entry for each row if new.state < old.state then"
                        + " signal sqlstate '45000' set message_text = 'no way back'; end if");
        String before = all("entry", "account");

        assertThat(refusalOf(orders, WITHDRAW_TEN, "insert into entry values (2, 1)"))
                .contains("row id=2 of table entry", "entries are kept for ever", "append_only")
                .contains("IF @nemcon_undoing IS NULL THEN");
        assertThat(refusalOf(orders, "update entry set state = 2")).contains("no way back", "forward");

        assertThat(all("entry", "account")).isEqualTo(before);
        assertThat(undo(voted(orders, WITHDRAW_TEN))).isEqualTo(UndoState.UNDONE);
        assertThat(all("entry", "account")).isEqualTo(before);

        Transaction alone = transactions.begin();
        execute(orders, "insert into entry values (2, 1)");
        endWorkAndGetBranch(alone).commitOnePhase();
        alone.branch("orders").release();
        assertThat(ask("select count(*) from entry"))
                .as("a commit in one phase is never undone")
                .isEqualTo("2");
    }

    @Test
    void triggerThatDependsOnSessionVariableMakesPrepareFail() throws Exception {
        execute(
                ENTRIES,
                "insert into entry values (1, 1)",
                "create table journal (id int auto_increment primary key, who varchar(20) not null)",
                "create procedure sign_journal () insert into journal (who) values (@app_user)",
                "create trigger signed after update on entry for each row call sign_journal()");
        install();
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));

        assertThat(refusalOf(orders, "set @app_user = 'clerk'", "update entry set state = 2"))
                .contains("signed", "'who' cannot be null");

        assertThat(ask("select state from entry")).isEqualTo("1");
        assertThat(query(orders, "select @app_user")).isEqualTo("clerk");
    }

    @Test
    void branchThatWroteToAnotherDatabaseCannotPrepareButCommitsInOnePhase() throws Exception {
        NemconDataSource orders = watched(ENTRIES);
        execute("create database audit", "create table audit.entry (id int primary key)");
        try {
            String home = ask("select database()");
            assertThat(refusalOf(orders, WITHDRAW_TEN, "insert into audit.entry values (1)"))
                    .contains("the database audit");
            assertThat(refusalOf(orders, "use audit", "insert into entry values (1)", "use " + home))
                    .contains("the database audit");
            assertThat(ask("select count(*) from audit.entry")).isEqualTo("0");

            Transaction alone = transactions.begin();
            execute(orders, "insert into audit.entry values (1)");
            endWorkAndGetBranch(alone).commitOnePhase();
            alone.branch("orders").release();
            commit(voted(orders, "insert into entry select e.id, 1 from audit.entry e"));
            assertThat(ask("select count(*) from entry")).isEqualTo("1");
        } finally {
            execute("drop database audit");
        }
    }

    @Test
    void aBranchThatWroteToATableWhichWasCreatedMeanwhileCannotPrepare() throws Exception {
        NemconDataSource orders = watched(ENTRIES);
        Transaction transaction = transactions.begin();
        execute(orders, WITHDRAW_TEN);
        execute("create table fresh (id int primary key)");
        try (Connection connection = orders.getConnection();
                Statement batch = connection.createStatement()) {
            batch.addBatch("insert into fresh values (1)");
            batch.executeBatch();
        }

        assertThat(endWorkAndGetBranch(transaction).prepare().why()).contains("fresh, which is new and not guarded");
        transaction.branch("orders").release();
        assertThat(ask("select count(*) from fresh")).isEqualTo("0");
    }

    @Test
    void aTriggerThatWritesToAnotherDatabaseIsRefusedAtTheInstallation() throws Exception {
        watched(ENTRIES);
        execute(
                "create procedure report () insert into audit.entry values (1)",
                "create trigger reported after insert on entry for each row call report()");

        assertThatThrownBy(this::install).hasMessageContaining("its trigger reported writes to the database audit");
    }

    @Test
    void undoSucceedsIfTriggerSkipsItsCheckDuringUndo() throws Exception {
        NemconDataSource orders = watched(
                ENTRIES,
                "create trigger append_only before delete on entry for each row if @nemcon_undoing is null then " + KEEP
                        + "; end if");

        Transaction transaction = voted(orders, "insert into entry values (1, 1)");
        try (Connection connection = connect()) {
            assertThat(log.undo(connection, id(transaction))).isEqualTo(UndoState.UNDONE);
            assertThat(ask(connection, "select @nemcon_undoing")).isNull();
        }

        assertThat(ask("select count(*) from entry")).isEqualTo("0");
    }

    @Test
    void undoDryRunLeavesSessionStateAndChangesIntact() throws Exception {
        execute(
                ENTRIES,
                "insert into entry values (1, 1)",
                "create trigger checked before update on entry for each row if new.state < 0 then"
                        + " signal sqlstate '45000'; else set new.state = new.state * 2; end if");
        install();
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));

        commit(voted(orders, "set time_zone = '+03:00'", "update entry set state = 2"));

        assertThat(ask("select state from entry")).isEqualTo("4");
        transactions.begin();
        assertThat(query(orders, "select concat_ws(' ', @@time_zone, @@foreign_key_checks + 0, @nemcon_undoing)"))
                .isEqualTo("+03:00 1");
        transactions.rollback();
        assertThat(undo(voted(orders, "update entry set state = 5"))).isEqualTo(UndoState.UNDONE);
        assertThat(ask("select state from entry")).isEqualTo("4");
    }

    @Test
    void aTriggerThatIsRedefinedAfterTheInstallationIsNoticed() throws Exception {
        watched(ENTRIES, "create trigger removed after delete on entry for each row set @removed = 1");

        execute("drop trigger removed", "create trigger removed after delete on entry for each row " + KEEP);

        try (Connection connection = connect()) {
            assertThat(log.describeDamage(connection)).contains("entry");
        }
    }
}
