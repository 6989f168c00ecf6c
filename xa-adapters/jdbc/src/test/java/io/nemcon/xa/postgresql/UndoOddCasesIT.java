package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.ChangedRowException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests edge cases of undo mode: sessions that lose or fake the capture setting, rows that were changed while the
 * triggers were disabled, and unusual tables.
 */
class UndoOddCasesIT extends TestBank {

    private static final String DATABASE = "odd";

    private static String url;

    private NemconDataSource source;
    private BranchId lastBranchId;
    private String initialContents;

    @BeforeAll
    static void createTables() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
        executeAsOwner(ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
        executeAsOwner(
                "create table part (id int, place int, text text, primary key (id, place)) partition by range (place)",
                "create table part_low partition of part for values from (0) to (10)",
                "create table part_high partition of part for values from (10) to (20)",
                "create table many (v varchar(5), d date, c char(4), b bit(5), n numeric, i cidr, a int[], primary key (v, d, c, b, n, i, a))",
                "create table late (id int primary key, v int unique deferrable initially deferred)",
                "create table node (id int primary key, parent int references node on delete cascade on update cascade"
                        + " deferrable initially deferred, \"Odd \"\"name\" text[] default '{a,null}')");
        new UndoInstallation(url).install();
    }

    @AfterAll
    static void uninstall() throws SQLException {
        new UndoInstallation(url).uninstall();
    }

    @BeforeEach
    void fillTables() throws SQLException {
        executeAsOwner(
                "truncate account, part, late, node, many",
                ACCOUNT_SETUP_STATEMENTS.get(1),
                "insert into part select i, i, 't' || i from generate_series(1, 19) i",
                "insert into late values (1, 1), (2, 2)",
                "insert into many values ('v', '2030-01-01', 'c', b'10101', 1.50, '10.0.0.0/8', '{1,null}')",
                "insert into node values (1, 1), (2, 1), (3, 2), (4, 3)");
        source = open("orders");
        initialContents = dumpTables();
    }

    @AfterEach
    void closeAll() throws SQLException {
        closeSources();
        TestPostgres.allowOwnerToDisableTriggers(false);
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return PostgresUndoTest.builder(transactions, registrar, name, url);
    }

    private static void executeAsOwner(String... statements) throws SQLException {
        TestPostgres.execute(url, statements);
    }

    private static String dumpTables() throws SQLException {
        return TestPostgres.selectValue(
                url,
                "select (select string_agg(t::text, '' order by id) from account t) || (select string_agg(tableoid::regclass"
                        + " || t::text, '' order by id, place) from part t) || (select string_agg(t::text, '' order by id) from late t)"
                        + " || (select string_agg(t::text, '' order by id) from node t) || (select string_agg(t::text, '') from many t)");
    }

    private Branch executeInNewBranch(String... work) throws SQLException {
        Transaction transaction = transactions.begin();
        for (String sql : work) {
            execute(source, sql);
        }
        lastBranchId = transaction.id("orders");
        return endWorkAndGetBranch(transaction);
    }

    private void assertRollbackRestoresTables(Branch branch) throws SQLException {
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(dumpTables()).isEqualTo(initialContents);
    }

    // ---- session settings

    @Test
    void changesAfterResetAllAreStillUndone() throws SQLException {
        Branch branch = executeInNewBranch("reset all", WITHDRAW_TEN);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertRollbackRestoresTables(branch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set nemcon.capture = ''", "set nemcon.capture = 'undo'"})
    void branchThatOverwroteCaptureSettingVotesNo(String loss) throws SQLException {
        Branch branch = executeInNewBranch(loss, WITHDRAW_TEN);

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("not captured", "nemcon.capture");
        assertRollbackRestoresTables(branch);
    }

    @Test
    void sessionPretendingToRunUndoCannotChangeUndecidedRows() throws SQLException {
        Branch branch = executeInNewBranch(WITHDRAW_TEN);
        branch.prepare();

        assertThatThrownBy(() -> executeAsOwner(
                        "set lock_timeout = '20ms'",
                        "select set_config('nemcon.capture', 'undo', false), set_config('nemcon.undoing', (select tx::text from"
                                + " nemcon.branch where state = 'V'), false)",
                        WITHDRAW_TEN))
                .hasMessageContaining("not decided yet");

        assertRollbackRestoresTables(branch);
    }

    @Test
    void prepareOfSerializableTransactionFailsWithExplanation() throws SQLException {
        source = open(builder("strict").transactionIsolation("TRANSACTION_SERIALIZABLE"));
        Branch branch = executeInNewBranch(WITHDRAW_TEN);

        assertThat(branch.prepare().why()).contains("SERIALIZABLE");

        assertRollbackRestoresTables(branch);
    }

    @Test
    void prepareAfterAgentRolledBranchBackVotesNo() throws SQLException {
        Branch branch = executeInNewBranch(WITHDRAW_TEN);
        try (Connection agent = DriverManager.getConnection(url)) {
            assertThat(new PostgresUndoLog().undo(agent, lastBranchId)).isEqualTo(UndoState.UNDONE);
        }

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);

        assertRollbackRestoresTables(branch);
    }

    @Test
    void rollbackToSavepointDiscardsUndoRecordsWrittenSince() throws SQLException {
        Transaction transaction = transactions.begin();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            var savepoint = connection.setSavepoint();
            statement.execute("delete from account");
            connection.rollback(savepoint);
            statement.execute(WITHDRAW_TEN);
        }
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertRollbackRestoresTables(branch);
    }

    // ---- rows that were changed while the triggers were disabled

    @Test
    void rowChangedWithTriggerDisabledBlocksUndoUntilOperatorSkipsIt() throws SQLException {
        Branch branch = executeInNewBranch("update account set balance = balance - 10");
        branch.prepare();
        branch.release();
        executeAsOwner(
                "set nemcon.upkeep = 'on'", // This keeps the event trigger from enabling the trigger again.
                "alter table account disable trigger \"Z_nemcon\"",
                "update account set balance = 7 where id = 1",
                "alter table account enable always trigger \"Z_nemcon\"");

        try (Connection agent = DriverManager.getConnection(url)) {
            PostgresUndoLog log = new PostgresUndoLog();
            assertThatThrownBy(() -> log.undo(agent, lastBranchId))
                    .isInstanceOf(ChangedRowException.class)
                    .hasMessageContaining("id=1")
                    .hasMessageContaining("account")
                    .hasMessageContaining("balance is 7, the branch had left 90 and found 100");
            assertThat(TestPostgres.selectValue(url, "select balance from account where id = 2"))
                    .isEqualTo("90");

            assertThat(log.undoSkippingConflicts(agent, lastBranchId))
                    .containsExactly("row id=1 of account: balance is 7, the branch had left 90 and found 100");
            assertThat(log.stateOf(agent, lastBranchId)).isEqualTo(UndoState.UNDONE);
        }
        assertThat(TestPostgres.selectValue(url, "select string_agg(balance::text, ',' order by id) from account"))
                .isEqualTo("7,100");
    }

    /**
     * If the undo runs with triggers disabled, the server does not check a deferrable unique key, so the undo has to.
     */
    @Test
    void undoFailsInsteadOfDuplicatingUniqueValueTakenByAnotherRow() throws SQLException {
        TestPostgres.allowOwnerToDisableTriggers(true);
        Branch branch = executeInNewBranch("delete from late where id = 1");
        branch.prepare();
        branch.release();
        executeAsOwner(
                "set nemcon.upkeep = 'on'",
                "alter table late disable trigger user",
                "insert into late values (9, 1)",
                "alter table late enable always trigger \"Z_nemcon\"",
                "alter table late enable always trigger \"Z_nemcon_delete\"",
                "alter table late enable always trigger \"Z_nemcon_at_commit\"",
                "alter table late enable always trigger \"Z_nemcon_truncate\"");

        try (Connection agent = DriverManager.getConnection(url)) {
            PostgresUndoLog log = new PostgresUndoLog();
            assertThatThrownBy(() -> log.undo(agent, lastBranchId))
                    .isInstanceOf(ChangedRowException.class)
                    .hasMessageContaining("taken by another row");
            executeAsOwner(
                    "set nemcon.upkeep = 'on'",
                    "alter table late disable trigger user",
                    "delete from late where id = 9");
            executeAsOwner(
                    "set nemcon.upkeep = 'on'",
                    "alter table late enable always trigger \"Z_nemcon\"",
                    "alter table late enable always trigger \"Z_nemcon_delete\"",
                    "alter table late enable always trigger \"Z_nemcon_at_commit\"",
                    "alter table late enable always trigger \"Z_nemcon_truncate\"");
            assertThat(log.undo(agent, lastBranchId)).isEqualTo(UndoState.UNDONE);
        }
        assertThat(dumpTables()).isEqualTo(initialContents);
    }

    // ---- unusual tables

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update part set place = place + 10 where place < 5",
                "insert into part_high values (100, 15, 'direct')",
                "delete from part",
                "delete from many",
                "update many set n = 1.5",
                "update many set d = '2031-01-01', b = b'00000'",
                "update late set v = 3 - v",
                "delete from node where id = 2",
                "update node set id = id + 10",
                "update node set \"Odd \"\"name\" = '[5:6]={x,y}'",
                "insert into node values (5, 6), (6, 5)",
            })
    void rollbackRestoresPartitionedSelfReferencingAndCompositeKeyTables(String work) throws SQLException {
        Branch branch = executeInNewBranch(work);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(dumpTables()).isNotEqualTo(initialContents);

        assertRollbackRestoresTables(branch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert into late values (9, 1)", "insert into node values (9, 8)"})
    void deferredKeyConflictWithUndecidedBranchFailsOtherWritersCommit(String otherWrite) throws SQLException {
        executeAsOwner("insert into node values (8, 8)");
        initialContents = dumpTables();
        Transaction transaction = transactions.begin();
        execute(source, "delete from late where id = 1");
        execute(source, "delete from node where id = 8");
        execute(source, "insert into node values (8, 8)");
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("set local lock_timeout = '20ms'");
            statement.execute(otherWrite); // The branch is not prepared yet, so its changes are still invisible.
            Branch branch = endWorkAndGetBranch(transaction);
            assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

            assertThatThrownBy(other::commit).hasMessageContaining("not decided yet");

            other.rollback();
            assertRollbackRestoresTables(branch);
        }
    }
}
