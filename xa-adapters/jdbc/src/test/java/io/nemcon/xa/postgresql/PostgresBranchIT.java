package io.nemcon.xa.postgresql;

import static io.nemcon.xa.testkit.TestBank.LOOKS_LIKE_BLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;

/** Branches in PostgreSQL while no connection, process or server fails. */
class PostgresBranchIT extends PostgresTest {

    @Test
    void preparedBranchHasExpectedGidAndTransactionIdThatShowsOutcome() throws SQLException {
        var transaction = withdrawTen(open("orders"));
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.YES);
        assertThat(queryValue("select gid from pg_prepared_xacts where database = current_database()"))
                .isEqualTo("nemcon:" + transaction.id("orders"))
                .hasSize(88);
        String xid = answer.witness().evidence();
        assertThat(queryValue("select pg_xact_status('" + xid + "'::xid8)")).isEqualTo("in progress");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(queryValue("select pg_xact_status('" + xid + "'::xid8)")).isEqualTo("committed");
    }

    @Test
    void selectThatCallsWritingFunctionIsPreparedInsteadOfVotingReadOnly() throws SQLException {
        NemconDataSource orders = open("orders");
        TestPostgres.execute(
                url,
                "create function take() returns bigint language sql as"
                        + " 'update account set balance = balance - 10 where id = 1 returning balance'");
        var transaction = transactions.begin();
        query(orders, "select take()");
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.looksReadOnly()).isTrue();
        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.YES);
        assertThat(balance(1)).isEqualTo("100");
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(balance(1)).isEqualTo("90");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from account for update",
                "select pg_notify('channel', 'hello')",
                "select pg_advisory_xact_lock(1)",
                "with gone as (delete from account returning *) select * from gone",
                "select 1; delete from account",
            })
    void selectWithSideEffectsIsNotTreatedAsReadOnly(String sql) throws SQLException {
        // An early COMMIT of these statements would take effect before the transaction is decided.
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.looksReadOnly()).isFalse();

        branch.rollback();
        branch.release();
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
    void preparedBranchWithoutWritesHasCommitMarker() throws SQLException {
        // LOCK TABLE assigns no transaction id, but PREPARE does.
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        execute(orders, "lock table account in share mode");
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.YES);
        assertThat(answer.witness().isPresent()).isTrue();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(queryValue("select pg_xact_status('" + answer.witness().evidence() + "'::xid8)"))
                .isEqualTo("committed");
    }

    @Test
    void branchWithFailedQueryVotesNoInsteadOfReadOnly() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        assertThatThrownBy(() -> query(orders, "select 1 / 0")).isInstanceOf(SQLException.class);
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.NO);
        branch.release();
    }

    @Test
    void deferredConstraintViolationFailsPrepareAndOnePhaseCommit() throws SQLException {
        TestPostgres.execute(
                url,
                "create table item (id int primary key,"
                        + " account int references account deferrable initially deferred)");
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        update(orders, "insert into item values (1, 99)");
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("item_account_fkey").contains("23503");

        transactions.begin();
        update(orders, "insert into item values (1, 99)");
        OnePhaseEnd result = transactions.commitOnePhase();
        assertThat(result.ended()).isEqualTo(Ended.ROLLED_BACK);
        assertThat(result.why()).contains("item_account_fkey");
    }

    @Test
    void duplicateGidVotesNoAndKeepsExistingPreparedTransaction() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        String gid = "nemcon:" + transaction.id("orders");
        TestPostgres.execute(url, "begin", "select pg_current_xact_id()", "prepare transaction '" + gid + "'");
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("42710");
        assertThat(preparedCount()).isEqualTo("1");
    }

    @Test
    void exhaustedMaxPreparedTransactionsVotesNoWithRemedy() throws SQLException {
        NemconDataSource orders = open("orders");
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));
        int taken = 0;
        while (Integer.parseInt(queryValue("select count(*) from pg_prepared_xacts")) < 64) {
            TestPostgres.execute(url, "begin", "select pg_current_xact_id()", "prepare transaction 'x" + taken++ + "'");
        }

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why())
                .contains("ALTER SYSTEM SET max_prepared_transactions", "standbys, do this on each of them first");
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void commitStatementMissedBySqlScannerIsDetectedAndVotesNo() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        assertThatThrownBy(() -> execute(orders, LOOKS_LIKE_BLOCK + "commit"))
                .hasMessageContaining("committed what was done before it");
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(branch.partCommitted()).contains("committed what was done before it");
    }

    @Test
    void commitOnUnwrappedConnectionMakesBranchVoteNo() throws SQLException {
        NemconDataSource orders = open("orders");
        var transaction = withdrawTen(orders);
        try (Connection connection = orders.getConnection()) {
            connection.unwrap(BaseConnection.class).commit();
        }
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        branch.release();
    }

    @Test
    void writesMadeOnlyOnUnwrappedConnectionAreCommitted() throws Exception {
        NemconDataSource orders = open("orders");
        beginAndCopyIn(orders, "3\t100\n");
        Branch branch = endWorkAndGetBranch(transactions.suspend());
        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.YES);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();

        beginAndCopyIn(orders, "4\t100\n");
        assertThat(transactions.commitOnePhase().ended()).isEqualTo(OnePhaseEnd.COMMITTED.ended());

        assertThat(balance(3)).isEqualTo("100");
        assertThat(balance(4)).isEqualTo("100");
    }

    private void beginAndCopyIn(NemconDataSource source, String rows) throws Exception {
        transactions.begin();
        try (Connection connection = source.getConnection()) {
            connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("copy account from stdin", new StringReader(rows));
        }
    }
}
