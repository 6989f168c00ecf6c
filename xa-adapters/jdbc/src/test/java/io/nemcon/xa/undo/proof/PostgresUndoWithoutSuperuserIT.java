package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.recovery.AllModesRecovery;
import io.nemcon.xa.undo.UndoRecovery;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests undo mode on realistic PostgreSQL schemas, where the tables' owner has installed the undo log without further
 * privileges.
 */
class PostgresUndoWithoutSuperuserIT {

    private static final String[] BASKET_SCHEMA = {
        "create table basket (id int primary key, code text unique)",
        "create table line (id int primary key, basket int references basket on delete cascade on update cascade,"
                + " changes int not null default 0)",
        "create function count_change() returns trigger language plpgsql as"
                + " 'begin new.changes := old.changes + 1; return new; end'",
        "create trigger count_change before update on line for each row execute function count_change()",
        "insert into basket values (1, 'a'), (2, 'b')",
        "insert into line values (1, 1), (2, 2)"
    };

    /** The partition's columns are in a different order than those of its parent table. */
    private static final String[] PARTITIONED_BILL_SCHEMA = {
        "create table customer (id int primary key)",
        "create table bill (id int, year int, customer int, code text, primary key (id, year)) partition by list (year)",
        "create table bill_2024 (code text unique, customer int references customer, year int not null, id int not null)",
        "alter table bill attach partition bill_2024 for values in (2024)",
        "insert into customer values (1)",
        "insert into bill values (1, 2024, 1, 'x')"
    };

    private UndoTestDatabase database;

    private void createDatabase(String... statements) {
        database = new UndoTestDatabase(new PostgresTestServer(), "owned", statements);
    }

    @AfterEach
    void close() {
        database.close();
    }

    // ---- changes that are undone exactly

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into line values (7, 1); delete from basket where id = 1",
                "update line set basket = 1; delete from basket where id = 1",
                "update basket set id = id + 10",
                "update basket set id = 3 where id = 1; update basket set id = 1 where id = 2"
            })
    void foreignKeyCascadesAreUndoneAlthoughTheyAlsoFireDuringUndo(String work) throws Exception {
        createDatabase(BASKET_SCHEMA);

        database.assertUndoneExactly(work.split("; ", -1));
    }

    @Test
    void rulesAndForcedRowSecurityAreBypassedDuringUndoAndApplyAfterwards() throws Exception {
        createDatabase(
                "create table note (id int primary key, tenant int, deleted boolean not null default false)",
                "insert into note values (1, 1), (2, 1)",
                "create rule soft as on delete to note do instead update note set deleted = true where id = old.id",
                "alter table note enable row level security, force row level security",
                "create policy own on note using (tenant::text = current_setting('shop.tenant', true))");
        database.execute("set shop.tenant = '1'");

        database.assertUndoneExactly(
                "set local shop.tenant = '1'", "insert into note values (3, 1)", "delete from note where id = 1");

        assertThat(database.queryRows("select count(*) from note")).containsExactly("0");
        database.execute("delete from note");
        assertThat(database.contents().describeDifferenceFrom(DatabaseContents.EMPTY))
                .contains("note");
    }

    @Test
    void undoRestoresRowThatViolatesNotValidCheckConstraint() throws Exception {
        createDatabase(
                "create table price (id int primary key, cents int)",
                "insert into price values (1, -5)",
                "alter table price add constraint positive check (cents > 0) not valid",
                "comment on constraint positive on price is 'since 2020'");

        database.assertUndoneExactly("update price set cents = 5");

        assertThat(database.queryRows("select pg_get_constraintdef(oid) || obj_description(oid, 'pg_constraint')"
                        + " from pg_constraint where conname = 'positive'"))
                .containsExactly("CHECK ((cents > 0)) NOT VALIDsince 2020");
    }

    @Test
    void checkConstraintResolvesUnqualifiedFunctionsDuringUndo() throws Exception {
        createDatabase(
                "create function lowest() returns int language sql as 'select 0'",
                "create function is_sane(n int) returns boolean language plpgsql as 'begin return n > lowest(); end'",
                "create table price (id int primary key, cents int check (is_sane(cents)))",
                "insert into price values (1, 5)");

        database.assertUndoneExactly("update price set cents = 6");
    }

    @Test
    void deleteOfRowWithUnhashableArrayKeyIsUndone() throws Exception {
        createDatabase("create table mask (bits bit(2)[] primary key)", "insert into mask values ('{10,01}')");

        database.assertUndoneExactly("delete from mask");
    }

    // ---- conflicting writes that are blocked

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "delete from bill | delete from customer",
                "insert into customer values (2) | insert into bill values (2, 2024, 2, 'y')",
                "delete from bill | insert into bill values (2, 2024, 1, 'x')"
            })
    void writeThatConflictsWithUndecidedChangeThroughPartitionOnlyKeyIsBlocked(String work, String conflictingWrite)
            throws Exception {
        createDatabase(PARTITIONED_BILL_SCHEMA);
        DatabaseContents before = database.contents();
        database.application().beginAndExecute(work);
        database.application().prepareSuccessfully();

        assertThatThrownBy(() -> database.execute("set lock_timeout = '20ms'", conflictingWrite))
                .hasMessageContaining("not decided yet");

        database.application().rollBackSuccessfully();
        assertThat(database.contents().describeDifferenceFrom(before)).isEmpty();
    }

    // ---- transactions that are refused

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create table late (id int primary key)",
                "drop function spare",
                "drop table draft",
                "create temp table scratch (id int); drop table draft",
                "alter table line add note text",
                "alter table line alter changes drop not null",
                "alter table line disable trigger user",
                "create or replace function spare() returns int language sql as 'select 2'",
                "savepoint a; create index on line (changes); release a",
                "do 'begin create schema late; end'",
                "grant select on line to public"
            })
    void transactionThatChangesSchemaIsRefused(String change) throws Exception {
        createDatabase(
                BASKET_SCHEMA[0],
                BASKET_SCHEMA[1],
                "create table draft (id int)",
                "create function spare() returns int return 1");

        assertThat(database.assertRefusedAndGetMessage(
                        ("insert into basket values (5); " + change).split("; (?!end)", -1)))
                .contains("can't be taken back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void temporaryTablesDoNotCountAsSchemaChange(boolean bySuperuser) throws Exception {
        database = new UndoTestDatabase(
                bySuperuser ? PostgresTestServer.installedBySuperuser() : new PostgresTestServer(),
                "owned",
                BASKET_SCHEMA);
        String views = "select oid from pg_class where relkind = 'v' and relnamespace::regnamespace::text like"
                + " 'nemcon_%' order by 1";
        List<String> before = database.queryRows(views);

        database.assertUndoneExactly(
                "do 'begin create temp table scratch (id serial primary key, t text); drop table scratch; end'",
                "create temp table kept (id int) on commit drop",
                "drop table if exists nothing",
                "insert into basket values (5)");

        assertThat(database.queryRows(views)).isEqualTo(before);
    }

    @Test
    void reusingTemporarySchemaOfEarlierSessionDoesNotCountAsSchemaChange() throws Exception {
        createDatabase(BASKET_SCHEMA);
        Set<String> used = new HashSet<>();
        boolean isReused = false;
        while (!isReused) { // The server has one temporary schema for each connection slot.
            try (Connection session = new PostgresTestServer().connect("owned");
                    Statement statement = session.createStatement()) {
                session.setAutoCommit(false);
                statement.execute("create temp table scratch (id int) on commit drop");
                try (ResultSet row = statement.executeQuery("select pg_my_temp_schema(), nemcon.schema_change()")) {
                    row.next();
                    isReused = !used.add(row.getString(1));
                    assertThat(row.getString(2)).isNull();
                }
                session.commit();
            }
        }
    }

    @Test
    void undoLogFunctionsAreExecutableDespiteRevokedDefaultPrivileges() throws Exception {
        createDatabase("alter default privileges revoke execute on functions from public", BASKET_SCHEMA[0]);
        String withheld = "select proname from pg_proc where pronamespace = 'nemcon'::regnamespace"
                + " and not has_function_privilege('public', oid, 'execute')";
        assertThat(database.queryRows(withheld)).isEmpty();

        database.execute(BASKET_SCHEMA[1]);
        new PostgresTestServer().installUndoLog("owned");

        assertThat(database.queryRows(withheld))
                .as("after another table was added")
                .isEmpty();
        assertThat(database.queryRows("select has_schema_privilege('public', 'nemcon', 'usage')::text"))
                .containsExactly("false");
    }

    @Test
    void newTableWithoutUndoTriggersFailsOnlyTransactionsThatWriteToIt() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.execute("create table late (id int primary key, basket int references basket)");
        assertThat(database.queryRows("select words from nemcon.damage()")).isEmpty();

        assertThat(database.assertRefusedAndGetMessage("insert into late values (1)"))
                .contains("table late is not guarded");
        database.assertUndoneExactly("insert into basket values (5)");
    }

    @Test
    void writeToTableCreatedSinceLastSchemaCheckIsRefused() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.assertUndoneExactly("insert into basket values (5)");
        database.execute("create table late (id int primary key)");
        assertThat(database.assertRefusedAndGetMessage("insert into late values (1)"))
                .contains("late is not guarded");

        UndoTestApp application = database.application();
        application.begin();
        try (Connection connection = application.connection()) {
            TestServer.run(connection, "set transaction isolation level repeatable read");
            TestServer.run(connection, "insert into basket values (6)");
            database.execute("create table later (id int primary key)");
            TestServer.run(connection, "insert into later values (1)");
        }
        assertThat(application.prepare().why()).contains("later is not guarded");
        application.rollBackSuccessfully();
    }

    // ---- failures of an undo

    private String attemptUndoAndGetFailureReason() throws Exception {
        UndoTestApp application = database.application();
        DatabaseContents afterPrepare = database.contents();
        application.branch().release();
        application.recoveryResource().rollback(application.findPreparedBranch());
        assertThat(database.contents().describeDifferenceFrom(afterPrepare))
                .as("what was undone")
                .isEmpty();
        return application.recoveryResource().stoppedBy(application.findPreparedBranch());
    }

    private List<String> forceUndoSkippingConflicts() throws Exception {
        UndoTestApp application = database.application();
        AllModesRecovery recovery = (AllModesRecovery) application.recoveryResource();
        List<String> skipped = ((UndoRecovery) recovery.configured()).settle(application.branchId());
        assertThat(application.recoveryResource().prepared()).isEmpty();
        return skipped;
    }

    @Test
    void unrestorableRowIsReportedWithCauseAndOperatorCanSkipIt() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.application().beginAndExecute("update basket set code = code || '2'");
        database.application().prepareSuccessfully();
        database.execute("alter table basket add constraint new_codes check (code <> 'a')");

        assertThat(attemptUndoAndGetFailureReason())
                .contains("row id=1 of table basket can't be restored", "new_codes");

        assertThat(forceUndoSkippingConflicts())
                .singleElement()
                .asString()
                .contains("id=1", "the branch had found (1,a)");
        assertThat(database.queryRows("select code from basket order by id")).containsExactly("a2", "b");
    }

    @Test
    void rowSkippedByForcedUndoIsReportedWithOldValuesOfAllChangedColumns() throws Exception {
        createDatabase(
                "create table stock (id int primary key, pieces int, shelf int)", "insert into stock values (1, 1, 1)");
        database.application().beginAndExecute("update stock set pieces = 501");
        database.application().prepareSuccessfully();
        database.execute(
                "alter table stock disable trigger \"Z_nemcon\"",
                "update stock set shelf = 99",
                "alter table stock enable always trigger \"Z_nemcon\"");

        assertThat(attemptUndoAndGetFailureReason()).contains("shelf is 99");

        assertThat(forceUndoSkippingConflicts())
                .containsExactly("row id=1 of stock: pieces is 501, the branch had left 501 and found 1;"
                        + " shelf is 99, the branch had left 1 and found 1");
    }

    @Test
    void undoFailsInsteadOfCascadingIntoTableWithoutUndoTriggers() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.application().beginAndExecute("insert into basket values (5)");
        database.application().prepareSuccessfully();
        database.execute(
                "create table late (id int primary key, basket int references basket on delete cascade)",
                "insert into late values (1, 5)");

        assertThat(attemptUndoAndGetFailureReason()).contains("late", "not guarded");
    }

    @Test
    void operatorCanForceUndoOfBranchWithMissingRowImages() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.application().beginAndExecute("update basket set code = code || '2'");
        database.application().prepareSuccessfully();
        database.execute("delete from nemcon.image_1 where old_id = 1");

        assertThat(attemptUndoAndGetFailureReason()).contains("1 of its images were removed");

        assertThat(forceUndoSkippingConflicts()).containsExactly("1 of its images were removed");
        assertThat(database.queryRows("select code from basket order by id")).containsExactly("a2", "b");
    }

    @Test
    void forcedUndoAfterColumnWasAddedRestoresNothingAndReportsOldRows() throws Exception {
        createDatabase(BASKET_SCHEMA);
        database.application().beginAndExecute("update basket set code = code || '2'");
        database.application().prepareSuccessfully();
        database.application().branch().release();
        database.execute(
                "alter table basket add column note text",
                "select nemcon.start_undo(gtrid, bqual) from nemcon.undecided_branches()");

        assertThat(forceUndoSkippingConflicts())
                .satisfiesExactly(
                        line -> assertThat(line).contains("nothing was undone"),
                        line -> assertThat(line).isEqualTo("row id=1 of basket: the branch had found (1,a)"),
                        line -> assertThat(line).isEqualTo("row id=2 of basket: the branch had found (2,b)"));
    }

    // ---- performance

    @Test
    void undoLogPageReadsGrowLinearlyWithDeletedChildRows() throws Exception {
        createDatabase(
                BASKET_SCHEMA[0],
                BASKET_SCHEMA[1],
                BASKET_SCHEMA[4],
                "insert into line select n, case when n <= 1000 then 1 else 2 end from generate_series(1, 5000) n");

        assertThat(pagesReadToDeleteBasketLines(2)).isLessThan(6 * pagesReadToDeleteBasketLines(1));
    }

    private long pagesReadToDeleteBasketLines(int basket) throws Exception {
        database.application().begin();
        try (Connection connection = database.application().connection()) {
            long before = pagesRead(connection);
            TestServer.run(connection, "delete from line where basket = " + basket);
            return pagesRead(connection) - before;
        } finally {
            database.application().rollBackSuccessfully();
        }
    }

    private static long pagesRead(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var sum = statement.executeQuery("select sum(pg_stat_get_xact_blocks_fetched(oid)) from pg_class"
                        + " where relnamespace = 'nemcon'::regnamespace")) {
            sum.next();
            return sum.getLong(1);
        }
    }
}
