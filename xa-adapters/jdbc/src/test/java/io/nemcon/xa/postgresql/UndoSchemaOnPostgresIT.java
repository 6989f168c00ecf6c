package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Installs the undo log in PostgreSQL: its parts, changes of the schema afterwards, and refusals. */
class UndoSchemaOnPostgresIT extends PostgresUndoTest {

    private static final String INSTALLED_OBJECTS_QUERY =
            "select string_agg(o, ',' order by o) from (select tgname from pg_trigger where not"
                    + " tgisinternal union all select nspname from pg_namespace where nspname like 'nemcon%' union all select"
                    + " evtname from pg_event_trigger) o (o)";

    private List<Difference> findSchemaDifferences() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return new PostgresUndoSchema().verify(connection);
        }
    }

    /** An installation by the superuser also includes event triggers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void generatingInstallScriptChangesNothingAndUninstallRemovesAllObjects(boolean bySuperuser) throws SQLException {
        String empty = queryValue(INSTALLED_OBJECTS_QUERY);
        UndoInstallation installation = new UndoInstallation(bySuperuser ? TestPostgres.asAdmin(url) : url);

        Script script = installation.installScript();
        assertThat(queryValue(INSTALLED_OBJECTS_QUERY)).isEqualTo(empty);
        installation.run(script);
        assertThat(queryValue(INSTALLED_OBJECTS_QUERY)).contains("nemcon");
        assertThat(installation.installScript().steps()).isEmpty();
        installation.uninstall();
        assertThat(queryValue(INSTALLED_OBJECTS_QUERY)).isEqualTo(empty);
    }

    @Test
    void uninstallFailsWhileBranchIsUndecided() throws SQLException {
        installUndo();
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        branch.prepare();

        assertThatThrownBy(() -> new UndoInstallation(url).uninstall()).hasMessageContaining("not decided yet");

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }

    /** Only event triggers can block these statements, so the superuser installs the undo log. */
    @ParameterizedTest
    @ValueSource(
            strings = {"alter table account add column more int", "drop table account", "drop schema public cascade"})
    void ddlIsBlockedWhileBranchIsUndecided(String change) throws SQLException {
        installWithEventTriggers();
        String rows = "select string_agg(a::text, '' order by id) from account a";
        String before = queryValue(rows);
        var source = open("orders");
        var transaction = transactions.begin();
        execute(source, "delete from account");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        // Recovery agents advance this watermark too.
        executeAsSuperuser("select setval('nemcon.settled_before', nemcon.settled_now())");

        assertThatThrownBy(() -> executeAsOwner("set lock_timeout = '20ms'", change))
                .isInstanceOf(SQLException.class)
                .extracting(e -> ((SQLException) e).getSQLState())
                .isIn("40001", "55006");

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(queryValue(rows)).isEqualTo(before);
    }

    @Test
    void installRejectsUnsupportedTablesWithRemedy() throws SQLException {
        executeAsOwner(
                "create table keyless (a int)",
                "create unlogged table forgetful (a int primary key)",
                "create table parent (a int primary key)",
                "create table heir () inherits (parent)",
                "create table child (a int primary key, account int references account)");
        UndoInstallation installation = new UndoInstallation(url);

        assertThat(installation
                        .installScript("keyless", "forgetful", "parent", "missing")
                        .refusals())
                .extracting(Difference::sentence)
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).contains("keyless", "no primary key", "ADD PRIMARY KEY"),
                        one -> assertThat(one).contains("forgetful", "unlogged", "SET LOGGED"),
                        one -> assertThat(one).contains("parent", "inherits", "partitions"),
                        one -> assertThat(one).contains("missing", "no such table"));
        assertThat(installation.installScript("account").refusals())
                .extracting(Difference::sentence)
                .singleElement()
                .asString()
                .contains("child", "foreign key");
    }

    @Test
    void prepareFailsAfterWriteToTableNotCoveredByUndoLog() throws SQLException {
        executeAsOwner("create table note (id int primary key)");
        installUndo("account");
        var source = open("orders");
        var transaction = withdrawTen(source);
        execute(source, "insert into note values (1)");
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.prepare().toString()).contains("table note is not guarded");

        branch.release();
        assertThat(balance(1)).isEqualTo("100");
        execute(source, "insert into note values (2)"); // Outside a transaction the write is allowed.
        assertThat(queryValue("select id from note")).isEqualTo("2");
    }

    @Test
    void eventTriggersAdaptUndoLogToSchemaChanges() throws SQLException {
        installWithEventTriggers();
        executeAsOwner(
                "alter table account add column owner text default 'me'",
                "alter table account rename column balance to money",
                "alter table account alter column money type numeric(20,2)",
                "create table added (id int primary key, account int references account)",
                "alter table account disable trigger \"Z_nemcon\"");
        assertThat(findSchemaDifferences()).isEmpty();
        var source = open("orders");
        var transaction = transactions.begin();
        execute(source, "update account set money = 1, owner = 'you'");
        execute(source, "insert into added values (1, 1)");
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(queryValue("select string_agg(a::text, '' order by id) from account a"))
                .isEqualTo("(1,100.00,me)(2,100.00,me)");
        assertThat(queryValue("select count(*) from added")).isEqualTo("0");
        executeAsOwner("alter table account drop column owner", "drop table added");
        assertThat(findSchemaDifferences()).isEmpty();
    }

    @Test
    void ownerCanDropColumnAfterPreparingUndoLogForMigration() throws SQLException {
        executeAsOwner("alter table account add column junk int");
        installUndo();
        Undo undo = Undo.in(url, null, null);

        undo.makeWay();
        executeAsOwner("alter table account drop column junk");
        undo.update();

        assertThat(findSchemaDifferences()).isEmpty();
        assertThat(queryValue("select count(*) from nemcon_settled.account")).isEqualTo("2");
    }

    @Test
    void undoRecordsCanBeDeletedWhileAllTablesArePublished() throws SQLException {
        executeAsSuperuser("create publication everything for all tables");
        try {
            installUndo();
            Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
            branch.prepare();

            assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
            branch.release();
            executeAsOwner("select nemcon.remove_images(array(select tx from nemcon.branch))");

            assertThat(queryValue("select count(*) from nemcon.image_1")).isEqualTo("0");
        } finally {
            executeAsSuperuser("drop publication everything");
        }
    }

    @Test
    void withoutEventTriggersVerifyFindsSchemaDriftAndReinstallFixesIt() throws SQLException {
        executeAsOwner("create table added (id int primary key, a int)", "create table third (id int primary key)");
        installUndo();
        executeAsOwner(
                "alter table account add column owner text",
                "alter table added disable trigger \"Z_nemcon\"",
                "drop trigger \"Z_nemcon\" on third",
                "create table fourth (id int primary key)",
                "create unique index on added (a)");

        assertThat(findSchemaDifferences())
                .extracting(Difference::sentence)
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).contains("account", "columns", "nemcon undo install"),
                        one -> assertThat(one).contains("added", "keys"),
                        one -> assertThat(one).contains("added", "disabled"),
                        one -> assertThat(one).contains("third", "dropped"),
                        one -> assertThat(one).contains("fourth", "not guarded"));
        installUndo();
        assertThat(findSchemaDifferences()).isEmpty();
    }

    /**
     * The installing role only owns the tables. It cannot create event triggers, and an undo has to lock a table to
     * suppress the application's triggers.
     */
    @Test
    void plainTableOwnerCanInstallAndUndoDoesNotFireApplicationTriggers() throws SQLException {
        executeAsOwner(
                "create table item (id int primary key, account int references account on update cascade on delete cascade)",
                "create table journal (id int generated always as identity primary key, t text)",
                "insert into item values (1, 1), (2, 2)",
                "create function journal() returns trigger language plpgsql as $$ begin insert into journal (t) values"
                        + " (tg_op); return null; end $$",
                "create trigger journal after insert or update or delete on account for each row execute function journal()");
        String all =
                "select (select string_agg(t::text, '' order by id) from account t) || (select string_agg(t::text, ''"
                        + " order by id) from item t) || (select count(*) from journal)";
        String before = queryValue(all);
        installUndo();
        var source = open("orders");
        var transaction = transactions.begin();
        execute(source, "update account set id = 5 where id = 1");
        execute(source, "delete from account where id = 2");
        execute(source, "insert into account values (2, 7)");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(queryValue(all)).isEqualTo(before);
        assertThat(queryValue("select tgenabled from pg_trigger where tgname = 'journal'"))
                .isEqualTo("O");
    }

    @Test
    void grantedApplicationRoleCanUseUndoModeButNotAccessUndoTables() throws SQLException {
        executeAsSuperuser("drop role if exists shopping", "create role shopping login");
        executeAsOwner("grant usage on schema public to shopping", "grant select, update on account to shopping");
        UndoInstallation installation = new UndoInstallation(url);
        installation.run(installation.installScript(new Choice(List.of(), Capture.UNDO, List.of("shopping"))));
        String asShop = TestPostgres.asRole("shopping", url);
        var source = open(PostgresUndoTest.builder(transactions, registrar, "orders", asShop));
        Branch branch = endWorkAndGetBranch(withdrawTen(source));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        for (String forbidden : List.of("select from nemcon.branch", "delete from nemcon.image_1")) {
            assertThatThrownBy(() -> TestPostgres.execute(asShop, forbidden)).hasMessageContaining("permission denied");
        }

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }

    /**
     * With sequential scans disabled, most servers would JIT-compile each scan of a one-row table, which makes commits
     * very slow.
     */
    @Test
    void functionsThatDisableSeqScanAlsoDisableJit() throws SQLException {
        installUndo();
        assertThat(queryValue("select string_agg(proname, ' ') from pg_proc where pronamespace = 'nemcon'::regnamespace"
                        + " and 'enable_seqscan=off' = any (proconfig) and not 'jit=off' = any (proconfig)"))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"false, UNDO", "true, UNDO", "false, REDO", "true, REDO"})
    void schemaThatWasDroppedAndCreatedAgainIsCapturedAgain(boolean bySuperuser, Capture capture) throws SQLException {
        UndoInstallation installation = new UndoInstallation(bySuperuser ? TestPostgres.asAdmin(url) : url);
        Choice item = new Choice(List.of("shop.item"), capture, List.of(TestPostgres.OWNER));
        executeAsOwner(
                "drop schema if exists shop cascade",
                "create schema shop",
                "create table shop.item (id int primary key)");
        installation.run(installation.installScript(item));
        executeAsOwner(
                "drop schema shop cascade", "create schema shop", "create table shop.item (id text primary key)");

        installation.run(installation.installScript(item));

        assertThat(findSchemaDifferences()).isEmpty();
        assertThat(installation.installScript(item).steps()).isEmpty();
        executeAsOwner("insert into shop.item values ('a')", "drop schema shop cascade");
    }

    /** Without event triggers nothing keeps a table from being dropped. */
    @Test
    void updateForgetsDroppedTableAndItsUndecidedBranchIsLeftToAnOperator() throws SQLException {
        executeAsOwner("create table item (id int primary key)");
        installUndo();
        var source = open("orders");
        var transaction = withdrawTen(source);
        execute(source, "insert into item values (1)");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        branch.release();
        executeAsOwner("drop table item cascade");

        Undo.in(url, null, null).update();

        assertThat(findSchemaDifferences()).isEmpty();
        try (Connection connection = DriverManager.getConnection(url)) {
            PostgresUndoLog log = new PostgresUndoLog();
            assertThatThrownBy(() -> log.undo(connection, transaction.id("orders")))
                    .isInstanceOf(ChangedRowException.class);
            assertThat(log.undoSkippingConflicts(connection, transaction.id("orders")))
                    .hasSize(1);
        }
        assertThat(balance(1)).isEqualTo("100");
    }
}
