package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The undo log of H2 comes, is kept whole, and goes. */
class H2UndoInstallTest extends UndoneH2 {

    private final H2UndoSchema schema = new H2UndoSchema();

    H2UndoInstallTest() {
        super("jdbc:h2:mem:install;LOCK_TIMEOUT=100");
    }

    @BeforeEach
    void create() throws SQLException {
        for (String sql : ACCOUNTS) {
            run(sql);
        }
    }

    private List<String> refusals(String... tables) throws SQLException {
        return schema.install(other, new Choice(List.of(tables), Capture.UNDO, List.of())).refusals().stream()
                .map(Difference::sentence)
                .toList();
    }

    private List<String> differences() throws SQLException {
        return schema.verify(other).stream().map(Difference::sentence).toList();
    }

    private void uninstall() throws SQLException {
        Script script = schema.uninstall(other);
        assertThat(script.refusals()).isEmpty();
        for (Step step : script.steps()) {
            run(step.sql());
        }
    }

    @Test
    void nothingIsLeftOfItWhenItIsGone() throws SQLException {
        String objects = "select table_schema || table_name from information_schema.tables union all"
                + " select constraint_name from information_schema.table_constraints union all"
                + " select trigger_name from information_schema.triggers union all select schema_name from information_schema.schemata";
        List<String> before = rows(objects);
        assertThat(differences()).containsExactly("there is no undo log in this database; nemcon undo install");

        install();
        assertThat(schema.captured(other)).extracting(one -> one.table()).containsExactly("ACCOUNT");
        assertThat(install().steps()).as("a second time").isEmpty();
        uninstall();

        assertThat(rows(objects)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(schema.uninstall(other).steps()).isEmpty();
    }

    @Test
    void itStaysWhileABranchNeedsIt() throws SQLException {
        install();
        Branch branch = voted(open("shop"), WITHDRAW_TEN);
        assertThat(schema.uninstall(other).refusals())
                .extracting(Difference::sentence)
                .containsExactly("1 branches are not decided yet; wait until a recovery agent has finished them");
        undo(branch);
        uninstall();
    }

    @Test
    void whatCanNotBeGuardedIsRefusedInWords() throws SQLException {
        run(
                "create table heap(a int)",
                "create global temporary table passing(a int primary key)",
                "create linked table far('', 'jdbc:h2:mem:install', 'sa', '', 'ACCOUNT')");
        assertThat(refusals("heap", "passing", "far", "nowhere"))
                .containsExactly(
                        "table nowhere: there is no such table; check its name, and its schema",
                        "table HEAP: has no primary key, which undo needs to find a changed row;"
                                + " ALTER TABLE \"PUBLIC\".\"HEAP\" ADD PRIMARY KEY (...)",
                        "table PASSING: is a global temporary, whose changes can't be undone in H2; leave it out",
                        "table FAR: is a linked table, whose changes can't be undone in H2; leave it out");
        run("drop table far");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into seen values (1)",
                "update seen set id = 1",
                "delete from seen",
                "merge into seen values (0)"
            })
    void aTableThatWasLeftOutKeepsItsBranchFromVoting(String work) throws SQLException {
        install("account");
        run("create table seen(id int primary key)", "insert into seen values (0)");
        NemconDataSource shop = open("shop");
        Transaction transaction = transactions.begin();
        update(shop, work);
        Branch branch = ending(transaction);
        PrepareAnswer answer = branch.prepare();
        branch.release();
        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why())
                .startsWith("table SEEN was changed, but is not guarded by an undo trigger, so the change can't be"
                        + " undone; run nemcon undo install --tables SEEN");
        assertThat(ask("select id from seen")).isEqualTo("0");
    }

    @Test
    void aChangedTableTakesNoWorkUntilItIsTakenUp() throws SQLException {
        install();
        NemconDataSource shop = open("shop");
        run(
                "alter table account add column currency varchar(3) default 'EUR'",
                "alter table account alter column balance numeric(30)");

        assertThat(differences()).hasSize(1).first().asString().startsWith("table ACCOUNT: column ");
        transactions.begin();
        assertThatThrownBy(() -> update(shop, WITHDRAW_TEN)).hasMessageContaining("nemcon undo install");
        transactions.rollback();
        install();

        List<String> before = everything();
        undo(voted(shop, "update account set currency = 'USD', balance = 1"));
        assertAllIsAs(before);
        assertThatThrownBy(() -> run("alter table account drop column currency"))
                .hasMessageContaining("Column may be referenced by \"NEMCON_SETTLED.ACCOUNT\"");
        assertAllIsAs(before);
        for (Step step : schema.makeWay(other).steps()) {
            run(step.sql());
        }
        run("alter table account drop column currency");
        install();
        commit(voted(shop, WITHDRAW_TEN));
        assertThat(rows("select * from nemcon_settled.account")).contains("1,90");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "truncate table account",
                "alter table account add column currency varchar(3)",
                "drop table account cascade"
            })
    void nobodyChangesATablePastItsTriggerWhileABranchNeedsIt(String change) throws SQLException {
        install();
        List<String> before = everything();
        Branch branch = voted(open("shop"), WITHDRAW_TEN);
        assertThatThrownBy(() -> run(change))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("Timeout trying to lock table \"ACCOUNT\"");
        undo(branch);
        assertAllIsAs(before);
        run(change);
    }

    @Test
    void aTriggerThatIsGoneIsSeenAndMended() throws SQLException {
        install();
        run("drop trigger nemcon_undo_1");
        assertThat(differences())
                .containsExactly("table ACCOUNT: its undo trigger or its primary key is gone; nemcon undo install");
        install();
        run("drop table account cascade");
        assertThat(differences()).hasSize(1);
        install();
    }

    @Test
    void aDumpThatIsReadBackHasItAllAgain(@TempDir Path folder) throws SQLException {
        install();
        List<String> before = everything();
        Branch branch = voted(open("shop"), WITHDRAW_TEN, "delete from account where id = 2");
        run("script to '" + folder.resolve("dump.sql") + "'");
        undo(branch);

        run("drop all objects", "runscript from '" + folder.resolve("dump.sql") + "'");

        H2UndoLog log = new H2UndoLog();
        assertThat(differences()).isEmpty();
        assertThat(ask("select balance from account")).isEqualTo("90");
        assertThat(log.open(other)).hasSize(1);
        assertThatThrownBy(() -> run(WITHDRAW_TEN)).hasMessageContaining("not decided yet");
        log.undo(other, log.open(other).get(0).branch());
        assertAllIsAs(before);
    }

    @Test
    void whoeverDropsAllObjectsIsRidOfWhatWasUndecided() throws SQLException {
        install();
        Branch branch = voted(open("shop"), WITHDRAW_TEN);
        branch.release();
        run("drop all objects");
        create();
        install();
        assertThat(new H2UndoLog().open(other)).isEmpty();
        run(WITHDRAW_TEN);
    }

    @Test
    void aTriggerThatIsLeftWithoutItsLogStandsInNobodysWay() throws SQLException {
        install();
        run("drop schema nemcon_settled cascade", "drop schema nemcon cascade", WITHDRAW_TEN);
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");
        assertThat(differences()).hasSize(1);
        run("drop trigger nemcon_undo_1");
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
    void anotherDatabasesWaysAreNoHindrance(String ways) throws SQLException {
        Other database = new Other("jdbc:h2:mem:ways;LOCK_TIMEOUT=100;" + ways);
        database.connect();
        try {
            for (String sql : ACCOUNTS) {
                database.run(sql);
            }
            database.install("account");
            assertThat(database.install().steps()).isEmpty();
            List<String> before = database.everything();
            Branch branch = database.voted(database.shop(), WITHDRAW_TEN, "delete from account where id = 2");
            assertThatThrownBy(() -> database.run(WITHDRAW_TEN)).hasMessageContaining("not decided yet");
            assertThat(database.ask("select balance from nemcon_settled.account order by id"))
                    .isEqualTo("100; 100");
            undo(branch);
            database.assertAllIsAs(before);
        } finally {
            database.close();
        }
    }

    /** One beside that of this test. */
    private static final class Other extends UndoneH2 {
        Other(String url) {
            super(url);
        }

        NemconDataSource shop() throws SQLException {
            return open("shop");
        }
    }
}
