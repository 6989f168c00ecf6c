package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.ChangedRowException;
import java.sql.SQLException;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.result.Row;
import org.h2.table.Table;
import org.h2.value.ValueBigint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests branches in undo mode on embedded H2, and their rows in the undo log. */
class H2UndoTest extends H2UndoFixture {

    private final H2UndoLog undoLog = new H2UndoLog();
    private NemconDataSource dataSource;

    H2UndoTest() {
        super("jdbc:h2:mem:undo;LOCK_TIMEOUT=100");
    }

    @BeforeEach
    void install() throws SQLException {
        for (String sql : ACCOUNT_SETUP_STATEMENTS) {
            runSql(sql);
        }
        super.install();
        dataSource = open("shop");
    }

    private String balances() throws SQLException {
        return queryAsString("select balance from account order by id");
    }

    @Test
    void preparedChangesAreVisibleButBlockOtherWritersUntilCommit() throws SQLException {
        Transaction transaction = withdrawTen(dataSource);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        BranchId id = transaction.id("shop");

        assertThat(balances()).isEqualTo("90; 100");
        assertThat(undoLog.stateOf(plainConnection, id)).isEqualTo(UndoState.VOTED);
        assertThat(undoLog.listUndecided(plainConnection))
                .extracting(one -> one.branch())
                .containsExactly(id);
        assertThat(undoLog.backlog(plainConnection).undecided()).isEqualTo(1);
        assertThatThrownBy(() -> runSql(WITHDRAW_TEN))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"))
                .hasMessageContaining("row ID=1 of ACCOUNT belongs to transaction " + transaction.gtrid + " of process "
                        + ProcessHandle.current().pid() + ", begun ")
                .hasMessageContaining(" s ago, which is not decided yet; try again");

        commit(branch);
        assertThat(undoLog.stateOf(plainConnection, id)).isEqualTo(UndoState.COMMITTED);
        assertThat(undoLog.listUndecided(plainConnection)).isEmpty();
        runSql(WITHDRAW_TEN);
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void undoAfterOnePhaseCommitChangesNothingAndReturnsCommitted() throws SQLException {
        Transaction transaction = withdrawTen(dataSource);
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        runSql(WITHDRAW_TEN);
        assertThat(undoLog.undo(plainConnection, transaction.id("shop"))).isEqualTo(UndoState.COMMITTED);
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void prepareAfterUndoVotesNo() throws SQLException {
        Transaction transaction = withdrawTen(dataSource);
        assertThat(undoLog.undo(plainConnection, transaction.id("shop"))).isEqualTo(UndoState.UNDONE);
        Branch branch = endWorkAndGetBranch(transaction);
        PrepareAnswer answer = branch.prepare();
        branch.release();
        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("was undone before it voted");
        assertThat(balances()).isEqualTo("100; 100");
        commit(executeAndPrepare(dataSource, WITHDRAW_TEN));
    }

    @Test
    void writeOutsideTransactionIsNotRecordedInUndoLog() throws SQLException {
        commit(executeAndPrepare(dataSource, WITHDRAW_TEN));
        update(dataSource, WITHDRAW_TEN);
        assertThat(queryAsString("select count(*) from nemcon.image_1")).isEqualTo("1");
        undo(executeAndPrepare(dataSource, WITHDRAW_TEN));
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void undoConflictMessageShowsOldValuesOfColumnsThatBranchChanged() throws SQLException {
        runSql("alter table account add note int default 1");
        super.install();
        Transaction transaction = transactions.begin();
        update(dataSource, "update account set note = 2 where id = 1");
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        updateFirstRowBypassingTrigger("ACCOUNT");

        assertThatThrownBy(() -> undoLog.undo(plainConnection, transaction.id("shop")))
                .hasMessageContainingAll("BALANCE is 7", "NOTE is 2, the branch had left 2 and found 1");
        undoLog.undoSkippingConflicts(plainConnection, transaction.id("shop"));
        branch.release();
    }

    @Test
    void writeThatBypassedTriggerBlocksUndoUntilOperatorSkipsRow() throws SQLException {
        Transaction transaction = transactions.begin();
        update(dataSource, "update account set balance = balance - 10");
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        BranchId id = transaction.id("shop");
        updateFirstRowBypassingTrigger("ACCOUNT");

        assertThatThrownBy(() -> undoLog.undo(plainConnection, id))
                .isInstanceOfSatisfying(ChangedRowException.class, e -> {
                    assertThat(e.table()).isEqualTo("ACCOUNT");
                    assertThat(e.key()).isEqualTo("ID=1");
                })
                .hasMessageContaining("BALANCE is 7, the branch had left 90 and found 100");
        assertThat(balances()).as("nothing is taken back").isEqualTo("7; 90");
        assertThat(undoLog.stateOf(plainConnection, id)).isEqualTo(UndoState.UNDOING);
        assertThatThrownBy(() -> runSql(WITHDRAW_TEN)).hasMessageContaining("is being undone just now");

        assertThat(undoLog.undoSkippingConflicts(plainConnection, id))
                .containsExactly("row ID=1 of ACCOUNT: BALANCE is 7, the branch had left 90 and found 100");
        assertThat(balances()).isEqualTo("7; 100");
        assertThat(undoLog.stateOf(plainConnection, id)).isEqualTo(UndoState.UNDONE);
        branch.release();
        runSql(WITHDRAW_TEN);
    }

    @Test
    void skippingConflictingRowStillRestoresRowWhoseLongKeyBeginsAlike() throws SQLException {
        runSql(
                "create table page (url varchar(100) primary key, visits bigint)",
                "insert into page values (repeat('x', 70) || '1', 100), (repeat('x', 70) || '2', 100)");
        install("account", "page");
        Transaction transaction = transactions.begin();
        update(dataSource, "update page set visits = 101");
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        updateFirstRowBypassingTrigger("PAGE");

        assertThat(undoLog.undoSkippingConflicts(plainConnection, transaction.id("shop")))
                .hasSize(1);

        branch.release();
        assertThat(queryAsString("select visits from page order by url")).isEqualTo("7; 100");
    }

    @Test
    void undoOfDeletedChildWaitsWhileItsUnguardedParentIsMissing() throws SQLException {
        runSql(
                "create table parent (id int primary key)",
                "create table child (id int primary key, parent_id int references parent)",
                "insert into parent values (1)",
                "insert into child values (1, 1)");
        install("account", "child");
        Transaction transaction = transactions.begin();
        update(dataSource, "delete from child");
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        runSql("delete from parent");

        assertThatThrownBy(() -> undoLog.undo(plainConnection, transaction.id("shop")))
                .isInstanceOf(ChangedRowException.class)
                .hasMessageContaining("the row of PARENT that it referred to is gone");
        assertThat(queryRows("select * from child")).isEmpty();

        runSql("insert into parent values (1)");
        undoLog.undo(plainConnection, transaction.id("shop"));
        branch.release();
        assertThat(queryAsString("select * from child")).isEqualTo("1,1");
    }

    /** Uses H2's engine directly, because no SQL statement can bypass the trigger. */
    private void updateFirstRowBypassingTrigger(String tableName) throws SQLException {
        SessionLocal session =
                (SessionLocal) plainConnection.unwrap(JdbcConnection.class).getSession();
        Table table = session.getDatabase().getSchema("PUBLIC").getTableOrView(session, tableName);
        Row row = table.getRow(session, 1);
        Row changed = table.createRow(row.getValueList().clone(), Row.MEMORY_CALCULATE);
        changed.setValue(1, ValueBigint.get(7));
        table.updateRow(session, row, changed);
        session.commit(false);
    }

    @Test
    void cleanupPurgesRowImagesAndBranchRowsOnlyAfterTheyExpire() throws SQLException {
        commit(executeAndPrepare(dataSource, WITHDRAW_TEN));
        undo(executeAndPrepare(dataSource, WITHDRAW_TEN));
        withdrawTen(dataSource);
        transactions.commitOnePhase();
        assertThat(undoLog.purgeExpired(plainConnection, 100)).as("too early").isZero();
        assertThat(undoLog.listOldFinished(plainConnection, FakeTransactions.GROUP, 100))
                .isEmpty();

        runSql("update nemcon.branch set since = since - interval '2' day");
        assertThat(undoLog.purgeExpired(plainConnection, 100))
                .as("the row of what was undone")
                .isEqualTo(1);
        // A newer branch is needed, because the images of the newest branches are always kept.
        commit(executeAndPrepare(dataSource, "delete from account where id = 7"));
        assertThat(undoLog.purgeExpired(plainConnection, 100))
                .as("images of two")
                .isEqualTo(2);
        assertThat(queryAsString("select count(*) from nemcon.image_1")).isEqualTo("0");
        assertThat(undoLog.purgeExpired(plainConnection, 100))
                .as("what was committed in one phase")
                .isEqualTo(1);
        var ended = undoLog.listOldFinished(plainConnection, FakeTransactions.GROUP, 100);
        assertThat(ended).hasSize(1);
        undoLog.deleteFinished(
                plainConnection, FakeTransactions.GROUP, List.of(ended.get(0).branch()));
        assertThat(queryAsString("select count(*) from nemcon.branch"))
                .as("the newer one")
                .isEqualTo("1");
    }
}
