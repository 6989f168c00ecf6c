package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import org.junit.jupiter.api.Test;

/** A transaction whose phase one is a local one, from its first statement to its end. */
class MariaDbUndoIT extends MariaDbUndoBank {

    @Test
    void connectionStaysUsableAfterRoutineEnablesAutoCommit() throws Exception {
        execute("create procedure hidden () set autocommit = 1");
        install();
        String before = all("account");
        NemconDataSource single = open(builder("orders").maximumPoolSize(1));
        withdrawTen(single);
        execute(single, "call hidden()");
        transactions.rollback();

        assertThat(undo(voted(single, WITHDRAW_TEN))).isEqualTo(UndoState.UNDONE);
        assertThat(all("account")).isEqualTo(before);
    }

    @Test
    void theSnapshotIsTakenByTheApplicationsFirstRead() throws Exception {
        NemconDataSource orders = watched();
        transactions.begin();
        orders.getConnection().close();

        execute("update account set balance = 7 where id = 1");

        assertThat(query(orders, "select balance from account where id = 1")).isEqualTo("7");
        transactions.rollback();
    }

    @Test
    void changesAreVisibleAfterPrepareAndRemainAfterCommit() throws Exception {
        NemconDataSource orders = watched();
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));

        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();

        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
        assertThat(ask("select state from nemcon_branch")).isEqualTo("C");
        execute("update account set balance = 1 where id = 1");
    }

    @Test
    void rollbackUndoesPreparedChanges() throws Exception {
        NemconDataSource orders = watched();
        String before = all("account");
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(all("account")).isEqualTo(before);
        assertPoolIsHealthy(orders);
    }

    @Test
    void everyKindOfStatementIsUndoneExactly() throws Exception {
        NemconDataSource orders = watched(
                "create table item (region int, no bigint, name varchar(50) unique, price decimal(18, 2), doubled"
                        + " decimal(20, 2) as (price * 2) stored, note text, data json, changed timestamp(6) not null default"
                        + " current_timestamp(6) on update current_timestamp(6), primary key (region, no))",
                "insert into item (region, no, name, price, note, data) " + TO_20
                        + "select 1, seq, concat('item ', seq), seq, 'note', '{\"a\": 1}' from n");
        String before = all("item", "account");
        Transaction transaction = voted(
                orders,
                "update item set region = 5 where no = 1",
                "update item set name = 'tmp' where no = 7",
                "update item set name = 'item 7' where no = 8",
                "update item set name = 'item 8' where no = 7",
                "insert into item (region, no, name) values (1, 9, 'x'), (2, 1, 'new') on duplicate key update price = price"
                        + " + 1000",
                "replace into item (region, no, name) values (1, 10, 'item 11')",
                "insert into account select id + 10, balance from account",
                "update item i join account a on a.id = i.no set i.note = null, a.balance = 0",
                "delete from item where no = 14",
                "insert into item (region, no, name) values (1, 14, 'back')",
                "delete from account");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("item", "account")).isEqualTo(before);
        assertThat(ask("select count(*) from nemcon_images")).isEqualTo("0");
    }

    private long position() throws Exception {
        try (var connection = connect()) {
            return log.positionReader(connection).take();
        }
    }

    /** The group would take it for a database that was set back. */
    @Test
    void logPositionDoesNotDecreaseWhenLastBranchIsUndoneAndPurged() throws Exception {
        NemconDataSource orders = watched();
        commit(voted(orders, WITHDRAW_TEN));
        undo(voted(orders, WITHDRAW_TEN));
        long before = position();

        execute("update nemcon_branch set since = since - 7200000");
        try (var connection = connect()) {
            log.purgeExpired(connection, 100);
        }

        assertThat(position()).isEqualTo(before);
    }

    @Test
    void uninstallRemovesAllUndoLogTablesAndColumns() throws Exception {
        String before =
                ask("select group_concat(table_name) from information_schema.tables where table_schema = database()");
        install();
        assertThat(install().steps()).isEmpty();
        try (var connection = connect()) {
            assertThat(schema.verify(connection)).isEmpty();
            assertThat(log.describeDamage(connection)).isEmpty();
            run(connection, schema.uninstall(connection));
            assertThat(schema.uninstall(connection).steps()).isEmpty();
            assertThat(log.describeDamage(connection)).contains("nemcon undo install");
        }
        assertThat(
                        ask(
                                "select group_concat(table_name) from information_schema.tables where table_schema = database()"))
                .isEqualTo(before);
        assertThat(ask("show create table account")).isEqualTo("account");
        assertThat(ask("select count(*) from information_schema.columns where table_schema = database()"))
                .isEqualTo("2");
    }

    @Test
    void anErrorAfterTheCommitIsNotReportedAsARollback() throws Exception {
        NemconDataSource orders = watched();
        String vote = ask("select routine_definition from information_schema.routines"
                + " where routine_schema = database() and routine_name = 'nemcon_vote'");
        execute(
                "drop procedure nemcon_vote",
                "create procedure nemcon_vote (the_gtrid varbinary(28), the_bqual varbinary(12), how tinyint) begin "
                        + vote + "; signal sqlstate '45000'; end");
        withdrawTen(orders);

        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.COMMITTED);
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
    }
}
