package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.h2.undo.UndoFunctions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests installing, verifying, repairing and uninstalling the undo log in H2. */
class H2UndoInstallTest extends H2UndoFixture {

    private final H2UndoSchema schema = new H2UndoSchema();

    H2UndoInstallTest() {
        super("jdbc:h2:mem:install;LOCK_TIMEOUT=100");
    }

    @BeforeEach
    void createAccounts() throws SQLException {
        for (String sql : ACCOUNT_SETUP_STATEMENTS) {
            runSql(sql);
        }
    }

    private List<String> installProblems(String... tables) throws SQLException {
        return schema.install(plainConnection, new Choice(List.of(tables), Capture.UNDO, List.of())).refusals().stream()
                .map(Difference::sentence)
                .toList();
    }

    private List<String> verificationProblems() throws SQLException {
        return schema.verify(plainConnection).stream().map(Difference::sentence).toList();
    }

    private void uninstall() throws SQLException {
        Script script = schema.uninstall(plainConnection);
        assertThat(script.refusals()).isEmpty();
        for (Step step : script.steps()) {
            runSql(step.sql());
        }
    }

    @Test
    void uninstallRemovesAllInstalledObjects() throws SQLException {
        String objects = "select table_schema || table_name from information_schema.tables union all"
                + " select constraint_name from information_schema.table_constraints union all"
                + " select trigger_name from information_schema.triggers union all select schema_name from information_schema.schemata";
        List<String> before = queryRows(objects);
        assertThat(verificationProblems())
                .containsExactly("there is no undo log in this database; nemcon undo install");

        install();
        assertThat(schema.captured(plainConnection))
                .extracting(one -> one.table())
                .containsExactly("ACCOUNT");
        assertThat(install().steps()).as("a second time").isEmpty();
        uninstall();

        assertThat(queryRows(objects)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(schema.uninstall(plainConnection).steps()).isEmpty();
    }

    @Test
    void uninstallIsRefusedWhileBranchIsUndecided() throws SQLException {
        install();
        Branch branch = executeAndPrepare(open("shop"), WITHDRAW_TEN);
        assertThat(schema.uninstall(plainConnection).refusals())
                .extracting(Difference::sentence)
                .containsExactly("1 branch is not decided yet; wait until a recovery agent has finished it");
        undo(branch);
        uninstall();
    }

    @Test
    void installRefusesMissingKeylessTemporaryAndLinkedTablesWithReasons() throws SQLException {
        runSql(
                "create table heap(a int)",
                "create global temporary table passing(a int primary key)",
                "create linked table far('', 'jdbc:h2:mem:install', 'sa', '', 'ACCOUNT')");
        assertThat(installProblems("heap", "passing", "far", "nowhere"))
                .containsExactly(
                        "table nowhere: there is no such table; check its name, and its schema",
                        "table HEAP: has no primary key, which undo needs to find a changed row;"
                                + " ALTER TABLE \"PUBLIC\".\"HEAP\" ADD PRIMARY KEY (...)",
                        "table PASSING: is a global temporary, whose changes can't be undone in H2; leave it out",
                        "table FAR: is a linked table, whose changes can't be undone in H2; leave it out");
        runSql("drop table far");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into seen values (1)",
                "update seen set id = 1",
                "delete from seen",
                "merge into seen values (0)"
            })
    void branchThatWritesTableWithoutUndoTriggerVotesNo(String work) throws SQLException {
        install("account");
        runSql("create table seen(id int primary key)", "insert into seen values (0)");
        NemconDataSource shop = open("shop");
        Transaction transaction = transactions.begin();
        update(shop, work);
        Branch branch = endWorkAndGetBranch(transaction);
        PrepareAnswer answer = branch.prepare();
        branch.release();
        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why())
                .startsWith("table SEEN was changed, but is not guarded by an undo trigger, so the change can't be"
                        + " undone; run nemcon undo install --tables SEEN");
        assertThat(queryAsString("select id from seen")).isEqualTo("0");
    }

    @Test
    void alteredTableRejectsTransactionalWritesUntilUndoLogIsReinstalled() throws SQLException {
        install();
        NemconDataSource shop = open("shop");
        runSql(
                "alter table account add column currency varchar(3) default 'EUR'",
                "alter table account alter column balance numeric(30)");

        assertThat(verificationProblems()).hasSize(1).first().asString().startsWith("table ACCOUNT: column ");
        transactions.begin();
        assertThatThrownBy(() -> update(shop, WITHDRAW_TEN)).hasMessageContaining("nemcon undo install");
        transactions.rollback();
        install();

        List<String> before = dumpAllRows();
        undo(executeAndPrepare(shop, "update account set currency = 'USD', balance = 1"));
        assertAllRowsEqual(before);
        assertThatThrownBy(() -> runSql("alter table account drop column currency"))
                .hasMessageContaining("Column may be referenced by \"NEMCON_SETTLED.ACCOUNT\"");
        assertAllRowsEqual(before);
        for (Step step : schema.makeWay(plainConnection).steps()) {
            runSql(step.sql());
        }
        runSql("alter table account drop column currency");
        install();
        commit(executeAndPrepare(shop, WITHDRAW_TEN));
        assertThat(queryRows("select * from nemcon_settled.account")).contains("1,90");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "truncate table account",
                "alter table account add column currency varchar(3)",
                "drop table account cascade"
            })
    void truncateAlterAndDropAreBlockedWhileTableHasUndecidedChanges(String change) throws SQLException {
        install();
        List<String> before = dumpAllRows();
        Branch branch = executeAndPrepare(open("shop"), WITHDRAW_TEN);
        assertThatThrownBy(() -> runSql(change))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("Timeout trying to lock table \"ACCOUNT\"");
        undo(branch);
        assertAllRowsEqual(before);
        runSql(change);
    }

    @Test
    void droppedTriggerIsReportedByVerifyAndRestoredByInstall() throws SQLException {
        install();
        runSql("drop trigger nemcon_undo_1");
        assertThat(verificationProblems())
                .containsExactly("table ACCOUNT: its undo trigger or its primary key is gone; nemcon undo install");
        install();
        runSql("drop table account cascade");
        assertThat(verificationProblems()).hasSize(1);
        install();
    }

    @Test
    void undecidedBranchInRestoredDumpBlocksWritersAndCanBeUndone(@TempDir Path folder) throws SQLException {
        install();
        List<String> before = dumpAllRows();
        Branch branch = executeAndPrepare(open("shop"), WITHDRAW_TEN, "delete from account where id = 2");
        runSql("script to '" + folder.resolve("dump.sql") + "'");
        undo(branch);

        runSql("drop all objects", "runscript from '" + folder.resolve("dump.sql") + "'");

        H2UndoLog log = new H2UndoLog();
        assertThat(verificationProblems()).isEmpty();
        assertThat(queryAsString("select balance from account")).isEqualTo("90");
        assertThat(log.listUndecided(plainConnection)).hasSize(1);
        assertThatThrownBy(() -> runSql(WITHDRAW_TEN)).hasMessageContaining("not decided yet");
        log.undo(plainConnection, log.listUndecided(plainConnection).get(0).branch());
        assertAllRowsEqual(before);
    }

    @Test
    void dropAllObjectsDiscardsUndecidedBranches() throws SQLException {
        install();
        Branch branch = executeAndPrepare(open("shop"), WITHDRAW_TEN);
        branch.release();
        runSql("drop all objects");
        createAccounts();
        install();
        assertThat(new H2UndoLog().listUndecided(plainConnection)).isEmpty();
        runSql(WITHDRAW_TEN);
    }

    @Test
    void triggerWhoseUndoLogWasDroppedDoesNotBlockPlainWriters() throws SQLException {
        install();
        runSql("drop schema nemcon_settled cascade", "drop schema nemcon cascade", WITHDRAW_TEN);
        assertThat(queryAsString("select balance from account where id = 1")).isEqualTo("90");
        assertThat(verificationProblems()).hasSize(1);
        runSql("drop trigger nemcon_undo_1");
        install();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
                "MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
                "MODE=Oracle",
                "MODE=MSSQLServer",
                "CASE_INSENSITIVE_IDENTIFIERS=TRUE"
            })
    void undoModeWorksInH2CompatibilityModes(String urlSettings) throws SQLException {
        SecondDatabase database = new SecondDatabase("jdbc:h2:mem:ways;LOCK_TIMEOUT=100;" + urlSettings);
        database.connect();
        try {
            for (String sql : ACCOUNT_SETUP_STATEMENTS) {
                database.runSql(sql);
            }
            database.install("account");
            assertThat(database.install().steps()).isEmpty();
            List<String> before = database.dumpAllRows();
            Branch branch = database.executeAndPrepare(
                    database.openDataSource(), WITHDRAW_TEN, "delete from account where id = 2");
            assertThatThrownBy(() -> database.runSql(WITHDRAW_TEN)).hasMessageContaining("not decided yet");
            assertThat(database.queryAsString("select balance from nemcon_settled.account order by id"))
                    .isEqualTo("100; 100");
            undo(branch);
            database.assertAllRowsEqual(before);
        } finally {
            database.close();
        }
    }

    /** A second database, with other URL settings than the test's main database. */
    private static final class SecondDatabase extends H2UndoFixture {
        SecondDatabase(String url) {
            super(url);
        }

        NemconDataSource openDataSource() throws SQLException {
            return open("shop");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id int primary key, n int", "id uuid primary key, n int", "code int primary key, n int"})
    void schemaThatWasDroppedAndCreatedAgainIsGuardedAgain(String columns) throws SQLException {
        runSql("create schema shop", "create table shop.item (id int primary key, n int)");
        install("shop.item");
        transactions.begin();
        execute(open("before"), "insert into shop.item values (1, 1)");
        transactions.commit();
        runSql("drop schema shop cascade", "create schema shop", "create table shop.item (" + columns + ")");

        install("shop.item");

        undo(executeAndPrepare(open("shop"), "insert into shop.item values (repeat('0', 32), 2)"));
        assertThat(queryRows("select * from shop.item")).isEmpty();
    }

    @Test
    void errorAfterTheCommitIsNotReportedAsRollback() throws SQLException {
        install();
        runSql("drop alias nemcon.vote", "create alias nemcon.vote for '" + FailingVote.class.getName() + ".vote'");
        withdrawTen(open("shop"));

        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.COMMITTED);
        assertThat(queryRows("select * from account")).contains("1,90");
    }

    /** A vote that fails after it has committed. */
    public static final class FailingVote {
        private FailingVote() {}

        public static long vote(Connection connection, byte[] id, boolean onePhase, String application)
                throws SQLException {
            UndoFunctions.vote(connection, id, onePhase, application);
            throw new SQLException("cancelled", "57014", 57014);
        }
    }
}
