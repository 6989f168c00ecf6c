package io.nemcon.xa.postgresql;

import static io.nemcon.xa.testkit.TestBank.LOOKS_LIKE_BLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.core.BaseConnection;

/**
 * Tests a COMMIT that is hidden in the text of an SQL statement. Nemcon must report it at the statement and again at
 * the end of the transaction, and never present the committed work as rolled back.
 */
class PostgresHiddenCommitIT extends PostgresTest {

    private static final List<String> SQL_WITH_HIDDEN_COMMIT = List.of(
            "--x\rCOMMIT",
            "/* /* */ */ COMMIT",
            "select 1 as a$b$; commit; select 2 as c$b$",
            "select $a_b$;$a_b$; commit",
            LOOKS_LIKE_BLOCK + "commit",
            LOOKS_LIKE_BLOCK + "commit; select 1 as \"'\"",
            LOOKS_LIKE_BLOCK + "commit; select 1 / 0",
            LOOKS_LIKE_BLOCK + "commit; begin",
            LOOKS_LIKE_BLOCK + "commit; start transaction; select 1",
            LOOKS_LIKE_BLOCK + "commit and chain",
            LOOKS_LIKE_BLOCK + "commit; begin; update account set balance = 7 where id = 2",
            LOOKS_LIKE_BLOCK + "commit; begin; select 1 / 0",
            LOOKS_LIKE_BLOCK + "end; begin",
            "select 1 as \"begin not\"; commit",
            "create table x (t text default 'begin'); commit",
            "create function f() returns int language sql begin atomic select 1; end; commit");

    @ParameterizedTest
    @ValueSource(strings = {"extended", "simple"})
    void commitHiddenInSqlIsRejectedOrReportedAsPartialCommit(String mode) throws SQLException {
        NemconDataSource orders = open(builder("orders").property("preferQueryMode", mode));
        for (String sql : SQL_WITH_HIDDEN_COMMIT) {
            TestPostgres.execute(
                    url, "drop table if exists x", "drop function if exists f", "update account set balance = 100");
            Transaction transaction = withdrawTen(orders);

            assertThatThrownBy(() -> execute(orders, sql)).as(sql).isInstanceOf(SQLException.class);

            TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
            assertThat(transaction.rollbackOnly
                            || branch.endReadOnly().vote() == Vote.NO
                            || balance(1).equals("100"))
                    .as(sql)
                    .isTrue();
            assertThat(branch.rollback()).as(sql).isEqualTo(BranchEnd.ROLLED_BACK);
            branch.release();
            boolean committed = balance(1).equals("90");
            assertThat(branch.partCommitted()).as(sql).matches(committed ? ".+ committed what was done before it" : "");
            assertThat(balance(2)).as(sql).isEqualTo("100");
        }
    }

    @Test
    void rollbackHiddenInSqlFailsStatementAndCommitsNothing() throws SQLException {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);

        assertThatThrownBy(() -> execute(orders, LOOKS_LIKE_BLOCK + "rollback; begin"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("rolled back what was done before it");

        TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
        assertThat(branch.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        branch.release();
        assertThat(branch.partCommitted()).isEmpty();
        assertThat(transaction.rollbackOnly).isTrue();
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void commitOnUnwrappedConnectionIsReportedAsPossiblePartialCommit() throws SQLException {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        try (Connection connection = orders.getConnection()) {
            connection.unwrap(BaseConnection.class).commit();
        }

        TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(branch.partCommitted()).contains("may be committed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into account values (3, 1); select case when 1 = 1 then 2 end; select ' begin '",
                "savepoint a; insert into account values (1, 1)",
                "savepoint a; update account set balance = 1; rollback to savepoint a; select 'begin'",
                "/* end */ select 1",
                "do $$ begin perform 1; end $$; select 1",
            })
    void sqlThatOnlyResemblesTransactionControlIsAllowed(String sql) throws SQLException {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        try {
            execute(orders, sql);
        } catch (SQLException duplicate) {
            execute(orders, "rollback to savepoint a");
        }

        assertThat(transaction.rollbackOnly).isFalse();
        transactions.join(transaction);
        transactions.commit();
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void failedCommitOrPrepareIsNotReportedAsPartialCommit() throws SQLException {
        TestPostgres.execute(url, "create table item (account int references account deferrable initially deferred)");
        NemconDataSource orders = open("orders");
        for (boolean onePhase : new boolean[] {true, false}) {
            Transaction transaction = withdrawTen(orders);
            execute(orders, "insert into item values (99)");
            TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
            if (onePhase) {
                assertThat(branch.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
            } else {
                assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
            }
            branch.release();
            assertThat(branch.partCommitted()).isEmpty();
        }
    }

    @Test
    void endAndAbortAreRefusedLikeCommitAndRollback() throws SQLException {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);

        assertThatThrownBy(() -> execute(orders, "select 1; end")).hasMessageContaining("END is refused");
        assertThat(transaction.rollbackOnly).isFalse();
        assertThatThrownBy(() -> execute(orders, "abort;")).hasMessageContaining("ABORT is refused");
        assertThat(transaction.rollbackOnly).isTrue();
        transactions.rollback();
    }
}
