package io.nemcon.xa.postgresql;

import static io.nemcon.xa.testkit.TestBank.LOOKS_LIKE_BLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Branches in undo mode on PostgreSQL while nothing fails. */
class UndoBranchOnPostgresIT extends PostgresUndoTest {

    @Test
    void prepareCommitsLocallyAndRollbackRestoresOldRows() throws SQLException {
        installUndo();
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));

        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(balance(1)).isEqualTo("90");
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void otherWritersCannotChangeRowUntilItsBranchCommits() throws SQLException {
        installUndo();
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        branch.prepare();

        assertThatThrownBy(() ->
                        executeAsOwner("set lock_timeout = '50ms'", "update account set balance = 0 where id = 1"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("row id=1 of account belongs to transaction")
                .extracting(e -> ((SQLException) e).getSQLState())
                .isEqualTo("40001");
        executeAsOwner("update account set balance = 50 where id = 2");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        executeAsOwner("update account set balance = balance - 1 where id = 1");

        assertThat(balance(1)).isEqualTo("89");
        assertThat(balance(2)).isEqualTo("50");
    }

    @Test
    void aCommitInOnePhaseIsNeverUndone() throws SQLException {
        installUndo();
        withdrawTen(open("orders"));

        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        executeAsOwner("update account set balance = balance - 1 where id = 1");
        assertThat(balance(1)).isEqualTo("89");
        assertThat(queryValue("select state::text || one_phase from nemcon.branch"))
                .isEqualTo("Ctrue");
    }

    /** These statements are written to hide their COMMIT from Nemcon's SQL scanner. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                LOOKS_LIKE_BLOCK + "commit",
                LOOKS_LIKE_BLOCK + "commit; begin",
                LOOKS_LIKE_BLOCK + "commit; begin; update account set balance = 7 where id = 2",
                LOOKS_LIKE_BLOCK + "commit and chain"
            })
    void commitHiddenInSqlIsRejectedOrReportedAsPartialCommit(String sql) throws SQLException {
        installUndo();
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);

        assertThatThrownBy(() -> execute(orders, sql)).isInstanceOf(SQLException.class);

        TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        boolean committed = balance(1).equals("90");
        assertThat(branch.partCommitted()).matches(committed ? ".+ committed what was done before it" : "");
        assertThat(balance(2)).isEqualTo("100");
    }

    @Test
    void missingUndoLogIsReportedWithInstallCommand() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            assertThat(new PostgresUndoLog().describeDamage(connection))
                    .contains("no undo log in this database")
                    .contains("nemcon undo install");
        }
    }

    private static final List<String> READ_ONLY =
            List.of("set transaction read only", "select set_config('transaction_read_only', 'on', true)");

    @Test
    void aBranchThatBecomesReadOnlyAfterAWriteIsRolledBackAndSaysSo() throws SQLException {
        installUndo();
        NemconDataSource orders = open("orders");
        for (String readOnly : READ_ONLY) {
            withdrawTen(orders);
            execute(orders, readOnly);
            OnePhaseEnd end = transactions.commitOnePhase();
            assertThat(end.ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(end.why()).contains("read-only");

            Transaction transaction = withdrawTen(orders);
            execute(orders, readOnly);
            Branch branch = endWorkAndGetBranch(transaction);
            assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
            branch.release();
        }
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void aReadOnlyBranchCommitsAndLeavesItsConnectionWritable() throws SQLException {
        installUndo();
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        for (String readOnly : READ_ONLY) {
            transactions.begin();
            execute(orders, readOnly);
            assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        }
        Transaction transaction = transactions.begin();
        execute(orders, "set transaction read only");
        execute(orders, "select pg_current_xact_id() from account");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();

        withdrawTen(orders);

        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void workBeforeAndAfterResetAllIsUndone() throws SQLException {
        installUndo();
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        execute(orders, "reset all");
        execute(orders, WITHDRAW_TEN);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void resetAllDoesNotHideAWriteToAnUnguardedTable() throws SQLException {
        TestPostgres.execute(url, "create table unguarded (id int primary key)");
        Undo.in(url, null, null).install("account");
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        execute(orders, "insert into unguarded values (1)");
        execute(orders, "reset all");
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        branch.release();
        assertThat(queryValue("select count(*) from unguarded")).isEqualTo("0");
    }

    @Test
    void workOverAnApplicationsDataSourceIsCapturedEvenAfterResetAll() throws SQLException {
        installUndo();
        PGSimpleDataSource driver = new PGSimpleDataSource();
        driver.setUrl(url);
        NemconDataSource orders = open(NemconDataSource.builder(transactions, registrar, "orders")
                .dataSource(driver)
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(1));

        for (int i = 0; i < 2; i++) {
            withdrawTen(orders);
            assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
            execute(orders, "reset all");
        }

        assertThat(balance(1)).isEqualTo("80");
    }
}
