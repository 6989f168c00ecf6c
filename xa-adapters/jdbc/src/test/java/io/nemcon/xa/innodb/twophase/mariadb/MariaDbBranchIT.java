package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Branches in MariaDB while no connection, process or server fails. */
class MariaDbBranchIT extends MariaDbTest {

    @Test
    void preparedBranchIsListedByXidAndCommitMarkerAppearsOnCommit() throws SQLException {
        var transaction = withdrawTen(open("orders"));
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.YES);
        assertThat(answer.witness().evidence()).matches("[0-9]{16}");
        assertThat(prepared()).containsExactly(InnoDbXid.literal(transaction.id("orders")));
        assertThat(witnesses()).isEqualTo("0");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(ask("select prepared_at from nemcon_witness where branch = "
                        + InnoDbXid.key(transaction.id("orders"))))
                .isEqualTo(answer.witness().evidence());
    }

    @Test
    void deadlockVictimVotesNoEvenIfLaterStatementsSucceed() throws Exception {
        // the server lets later statements through, and would commit none of them
        NemconDataSource orders = open("orders");
        NemconDataSource stock = open("stock");
        var first = withdrawTen(orders);
        transactions.suspend();
        var second = transactions.begin();
        update(stock, "update account set balance = 1 where id = 2");
        CompletableFuture<Object> waiting = CompletableFuture.supplyAsync(() -> {
            transactions.join(first);
            try {
                return update(orders, "update account set balance = 2 where id = 2");
            } catch (SQLException e) {
                return e;
            }
        });
        Object mine;
        try {
            mine = update(stock, "update account set balance = 3 where id = 1");
        } catch (SQLException e) {
            mine = e;
        }
        boolean iLost = mine instanceof SQLException;
        NemconDataSource loser = iLost ? stock : orders;
        var lost = iLost ? second : first;
        transactions.suspend();
        if (!iLost) {
            endWorkAndGetBranch(second).rollback();
        }
        assertThat(waiting.get(30, TimeUnit.SECONDS)).isInstanceOf(iLost ? Integer.class : SQLException.class);
        transactions.join(lost);
        update(loser, "insert into account values (7, 7)");
        Branch branch = endWorkAndGetBranch(lost);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("Deadlock");
        assertThat(ask("select count(*) from account where id = 7")).isEqualTo("0");
        assertThat(witnesses()).isEqualTo("0");
        for (var transaction : List.of(first, second)) {
            endWorkAndGetBranch(transaction).rollback();
            endWorkAndGetBranch(transaction).release();
        }
    }

    @Test
    void snapshotIsolationConflictVotesNoEvenIfLaterStatementsSucceed() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        execute(orders, "set innodb_snapshot_isolation = on");
        update(orders, WITHDRAW_TEN);
        query(orders, "select balance from account where id = 2");
        TestMariaDb.execute(url, "update account set balance = 7 where id = 2");
        assertThatThrownBy(() -> update(orders, "update account set balance = balance + 10 where id = 2"))
                .hasMessageContaining("Record has changed");
        update(orders, "insert into account values (7, 7)");
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.cause()).hasMessageContaining("Record has changed");
        branch.release();
        assertThat(ask("select group_concat(balance order by id) from account")).isEqualTo("100,7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from account for update",
                "select * from account lock in share mode",
                "select 1 into @one",
                "select take()",
                "select `take` ()",
                "select count (*) from account",
                "select 1 from account where id = other.take()",
                "select next value for counter",
                "select get_lock('a', 0)",
                "/*! insert into account */ select 7, 7",
                "select /*!50000 take() */ 1",
                "select @sum := 1",
                "select 1; delete from account",
                "with x as (select 1) select take() from x",
                "update account set balance = 0",
                "call take()",
                "",
            })
    void statementsWithPossibleSideEffectsAreNotClassifiedAsReadOnly(String sql) {
        assertThat(SqlText.of(sql, SqlDialect.MYSQL).isPlainRead()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select balance from account where id = 1",
                "SELECT count(*), sum(balance), coalesce(max(id), 0) from account where id in (1, 2)",
                " /* app=orders */ select * from account a where exists (select 1 from account b where a.id = b.id)",
                "with x as (select 1) select * from x",
                "show tables",
                "values (1), (2)",
            })
    void plainQueriesAreClassifiedAsReadOnly(String sql) {
        assertThat(SqlText.of(sql, SqlDialect.MYSQL).isPlainRead()).isTrue();
    }

    @Test
    void onePhaseCommitInReadOnlySessionWritesNoCommitMarker() throws SQLException {
        TestMariaDb.createCommitMarkerTable(DATABASE);
        NemconDataSource orders = open(builder("orders")
                .examine(false)
                .pool(pool -> pool.setConnectionInitSql("set session transaction read only")));
        transactions.begin();
        execute(orders, "do 0");

        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);

        assertThat(witnesses()).isEqualTo("0");
        assertThat(prepared()).isEmpty();
    }

    @Test
    void aSelectThatMayWriteStaysInTheTransaction() throws SQLException {
        NemconDataSource orders = open("orders");
        TestMariaDb.execute(
                url,
                "create function take() returns int deterministic modifies sql data begin"
                        + " update account set balance = balance - 10 where id = 1; return 1; end");
        var transaction = transactions.begin();
        query(orders, "select take()");
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.looksReadOnly()).isFalse();
        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.YES);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(balance(1)).isEqualTo("100");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void branchThatOnlyLockedRowsCanBeCommittedFromAnotherConnection() throws Exception {
        // without a row of its own such a branch answers 1402, and a crash loses it
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        query(orders, "select * from account where id = 1 for update");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        kill(connectionOf(branch));

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();

        assertThat(witnesses()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create table other (id int)",
                "truncate account",
                "lock tables account write",
                "begin",
                "start transaction",
                "set autocommit = 1",
                "xa end 'a'",
            })
    void statementWithImplicitCommitIsRefusedAndBranchContinues(String sql) throws SQLException {
        // knowledge 5.2.10
        NemconDataSource orders = open("orders");
        withdrawTen(orders);
        if (sql.startsWith("set")) {
            execute(orders, "set autocommit = 0");
        }

        assertThatThrownBy(() -> execute(orders, sql)).isInstanceOf(SQLException.class);

        transactions.commit();
        assertThat(balance(1)).isEqualTo("90");
        update(orders, "update account set balance = 5 where id = 1");
        assertThat(balance(1)).isEqualTo("5");
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSACTION_REPEATABLE_READ, true",
        "TRANSACTION_READ_COMMITTED, true",
        "TRANSACTION_SERIALIZABLE, false"
    })
    void prepareReleasesSharedLocksExceptUnderSerializableIsolation(String isolation, boolean free)
            throws SQLException {
        NemconDataSource orders = open(builder("orders").transactionIsolation(isolation));
        var transaction = transactions.begin();
        query(orders, "select balance from account where id = 1 for update");
        query(orders, "select balance from account where id = 2 lock in share mode");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(isFree(1)).isFalse();
        assertThat(isFree(2)).isFalse();

        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(isFree(1)).isFalse();
        assertThat(isFree(2)).isEqualTo(free);
        branch.rollback();
        branch.release();
    }

    private boolean isFree(int account) throws SQLException {
        try {
            return ask("select balance from account where id = " + account + " for update nowait") != null;
        } catch (SQLException locked) {
            assertThat(locked.getErrorCode()).isEqualTo(1205);
            return false;
        }
    }

    @Test
    void duplicateXidFailsFirstGetConnection() throws SQLException {
        // an old branch is never adopted
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        String xid = InnoDbXid.literal(transaction.id("orders"));
        TestMariaDb.execute(
                url, "xa start " + xid, "delete from account where id = 2", "xa end " + xid, "xa prepare " + xid);

        assertThatThrownBy(orders::getConnection)
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("XAER_DUPID");

        assertThat(prepared()).containsExactly(xid);
    }

    @Test
    void xidMayContainArbitraryBytes() throws SQLException {
        var gtrid = new Gtrid(
                new GroupId(0x00_27_5c_0a_0d_1a_ff_80L), 0x2700ff5c, new SessionId(0x27_00_5c_22L), 0x00ff_c328_0022L);
        BranchId id = new BranchId(gtrid, 0xfffe_0000_2722_5c00L, 0x00_0a_27_00);
        String xid = InnoDbXid.literal(id);
        TestMariaDb.execute(
                url, "xa start " + xid, "delete from account where id = 2", "xa end " + xid, "xa prepare " + xid);
        open("orders");

        try (InnoDbInspection inspection = InnoDbInspection.open(settings(), 5_000)) {
            assertThat(inspection.prepared()).extracting(Listed::branch).containsExactly(id);
            assertThat(InnoDbXid.fromKey(InnoDbXid.keyBytes(id))).isEqualTo(id);
            inspection.rollbackPrepared(id);
        }
    }

    @Test
    void aBranchWithoutAnyWorkIsReadOnlyWithoutAskingTheServer() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        orders.getConnection().close();
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.prepare()).isEqualTo(PrepareAnswer.READ_ONLY);
        branch.release();
    }

    @Test
    void commitSucceedsIfAgentHasAlreadyCommittedBranch() throws SQLException {
        // the error for an unknown xid does not say how the branch ended
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        byHand("xa commit", transaction.id("orders"), branch);

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
    }

    @Test
    void commitReportsRollbackByAnotherSession() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        byHand("xa rollback", transaction.id("orders"), branch);

        BranchEnd end = branch.commit();
        branch.release();

        assertThat(end.ended()).isEqualTo(Ended.ROLLED_BACK);
        assertThat(end.why()).contains("another session rolled it back");
    }

    @Test
    void rollbackReportsCommitByAnotherSession() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        byHand("xa commit", transaction.id("orders"), branch);

        BranchEnd end = branch.rollback();
        branch.release();

        assertThat(end.ended()).isEqualTo(Ended.COMMITTED);
        assertThat(end.why()).contains("another session committed it");
    }
}
