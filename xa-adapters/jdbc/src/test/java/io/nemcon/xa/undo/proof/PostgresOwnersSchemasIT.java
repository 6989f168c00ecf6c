package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** Schemas of the kind that applications have, with an undo log that their owner installed without further rights. */
class PostgresOwnersSchemasIT {

    private static final String[] BASKETS = {
        "create table basket (id int primary key, code text unique)",
        "create table line (id int primary key, basket int references basket on delete cascade on update cascade,"
                + " changes int not null default 0)",
        "create function count_change() returns trigger language plpgsql as"
                + " 'begin new.changes := old.changes + 1; return new; end'",
        "create trigger count_change before update on line for each row execute function count_change()",
        "insert into basket values (1, 'a'), (2, 'b')",
        "insert into line values (1, 1), (2, 2)"
    };

    /** The partition has its columns in another order than the table. */
    private static final String[] BILLS = {
        "create table customer (id int primary key)",
        "create table bill (id int, year int, customer int, code text, primary key (id, year)) partition by list (year)",
        "create table bill_2024 (code text unique, customer int references customer, year int not null, id int not null)",
        "alter table bill attach partition bill_2024 for values in (2024)",
        "insert into customer values (1)",
        "insert into bill values (1, 2024, 1, 'x')"
    };

    private GuardedShop shop;

    private void open(String... statements) {
        shop = new GuardedShop(new PostgresEngine(), "owned", statements);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    // ---- what is undone exactly

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into line values (7, 1); delete from basket where id = 1",
                "update line set basket = 1; delete from basket where id = 1",
                "update basket set id = id + 10",
                "update basket set id = 3 where id = 1; update basket set id = 1 where id = 2"
            })
    void cascadesAreUndoneAlthoughTheyFireAgain(String work) throws Exception {
        open(BASKETS);

        shop.leavesNoTrace(work.split("; ", -1));
    }

    @Test
    void rulesAndForcedRowSecurityStayOutOfTheUndoAndAreInForceAfterIt() throws Exception {
        open(
                "create table note (id int primary key, tenant int, deleted boolean not null default false)",
                "insert into note values (1, 1), (2, 1)",
                "create rule soft as on delete to note do instead update note set deleted = true where id = old.id",
                "alter table note enable row level security, force row level security",
                "create policy own on note using (tenant::text = current_setting('shop.tenant', true))");
        shop.execute("set shop.tenant = '1'");

        shop.leavesNoTrace(
                "set local shop.tenant = '1'", "insert into note values (3, 1)", "delete from note where id = 1");

        assertThat(shop.ask("select count(*) from note")).containsExactly("0");
        shop.execute("delete from note");
        assertThat(shop.contents().unlike(Contents.NONE)).contains("note");
    }

    @Test
    void aRowThatBreaksACheckWhichIsNotValidComesBack() throws Exception {
        open(
                "create table price (id int primary key, cents int)",
                "insert into price values (1, -5)",
                "alter table price add constraint positive check (cents > 0) not valid",
                "comment on constraint positive on price is 'since 2020'");

        shop.leavesNoTrace("update price set cents = 5");

        assertThat(shop.ask("select pg_get_constraintdef(oid) || obj_description(oid, 'pg_constraint')"
                        + " from pg_constraint where conname = 'positive'"))
                .containsExactly("CHECK ((cents > 0)) NOT VALIDsince 2020");
    }

    @Test
    void aCheckFindsTheFunctionsThatItCallsWithoutASchema() throws Exception {
        open(
                "create function lowest() returns int language sql as 'select 0'",
                "create function is_sane(n int) returns boolean language plpgsql as 'begin return n > lowest(); end'",
                "create table price (id int primary key, cents int check (is_sane(cents)))",
                "insert into price values (1, 5)");

        shop.leavesNoTrace("update price set cents = 6");
    }

    @Test
    void aKeyWhoseElementsHaveNoHashFunctionCanBeDeleted() throws Exception {
        open("create table mask (bits bit(2)[] primary key)", "insert into mask values ('{10,01}')");

        shop.leavesNoTrace("delete from mask");
    }

    // ---- what is guarded

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "delete from bill | delete from customer",
                "insert into customer values (2) | insert into bill values (2, 2024, 2, 'y')",
                "delete from bill | insert into bill values (2, 2024, 1, 'x')"
            })
    void keysThatOnlyAPartitionHasAreGuarded(String work, String others) throws Exception {
        open(BILLS);
        Contents before = shop.contents();
        shop.application().run(work);
        shop.application().voteYes();

        assertThatThrownBy(() -> shop.execute("set lock_timeout = '20ms'", others))
                .hasMessageContaining("not decided yet");

        shop.application().undo();
        assertThat(shop.contents().unlike(before)).isEmpty();
    }

    // ---- what is refused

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
    void aTransactionThatChangesTheSchemaCanNotVote(String change) throws Exception {
        open(BASKETS[0], BASKETS[1], "create table draft (id int)", "create function spare() returns int return 1");

        assertThat(shop.refusalOf(("insert into basket values (5); " + change).split("; (?!end)", -1)))
                .contains("can't be taken back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void temporaryTablesAreNoChangeOfTheSchema(boolean bySuperuser) throws Exception {
        shop = new GuardedShop(
                bySuperuser ? PostgresEngine.installedBySuperuser() : new PostgresEngine(), "owned", BASKETS);
        String views = "select oid from pg_class where relkind = 'v' and relnamespace::regnamespace::text like"
                + " 'nemcon_%' order by 1";
        List<String> before = shop.ask(views);

        shop.leavesNoTrace(
                "do 'begin create temp table scratch (id serial primary key, t text); drop table scratch; end'",
                "create temp table kept (id int) on commit drop",
                "drop table if exists nothing",
                "insert into basket values (5)");

        assertThat(shop.ask(views)).isEqualTo(before);
    }

    @Test
    void aTemporarySchemaThatAnEarlierSessionHasLeftIsNoChangeOfTheSchema() throws Exception {
        open(BASKETS);
        Set<String> used = new HashSet<>();
        boolean isReused = false;
        while (!isReused) { // The server has one such schema for each of its connection slots.
            try (Connection session = new PostgresEngine().connect("owned");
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
    void functionsCanBeCalledAlthoughDefaultPrivilegesWithholdThat() throws Exception {
        open("alter default privileges revoke execute on functions from public", BASKETS[0]);
        String withheld = "select proname from pg_proc where pronamespace = 'nemcon'::regnamespace"
                + " and not has_function_privilege('public', oid, 'execute')";
        assertThat(shop.ask(withheld)).isEmpty();

        shop.execute(BASKETS[1]);
        new PostgresEngine().install("owned");

        assertThat(shop.ask(withheld)).as("after another table was added").isEmpty();
        assertThat(shop.ask("select has_schema_privilege('public', 'nemcon', 'usage')::text"))
                .containsExactly("false");
    }

    @Test
    void aNewTableKeepsOnlyTheTransactionsThatChangeItFromVoting() throws Exception {
        open(BASKETS);
        shop.execute("create table late (id int primary key, basket int references basket)");
        assertThat(shop.ask("select words from nemcon.damage()")).isEmpty();

        assertThat(shop.refusalOf("insert into late values (1)")).contains("table late is not guarded");
        shop.leavesNoTrace("insert into basket values (5)");
    }

    @Test
    void aTableThatNoCheckHasSeenYetKeepsThemFromVotingToo() throws Exception {
        open(BASKETS);
        shop.leavesNoTrace("insert into basket values (5)");
        shop.execute("create table late (id int primary key)");
        assertThat(shop.refusalOf("insert into late values (1)")).contains("late is not guarded");

        Application application = shop.application();
        application.begin();
        try (Connection connection = application.connection()) {
            TestServer.run(connection, "set transaction isolation level repeatable read");
            TestServer.run(connection, "insert into basket values (6)");
            shop.execute("create table later (id int primary key)");
            TestServer.run(connection, "insert into later values (1)");
        }
        assertThat(application.vote().why()).contains("later is not guarded");
        application.undo();
    }

    // ---- what stops an undo

    private String causeOfStop() throws Exception {
        Application application = shop.application();
        Contents voted = shop.contents();
        application.branch().release();
        application.agent().rollback(application.listed());
        assertThat(shop.contents().unlike(voted)).as("what was undone").isEmpty();
        return application.agent().stoppedBy(application.listed());
    }

    private List<String> settle() throws Exception {
        Application application = shop.application();
        List<String> left = ((UndoRecovery) application.agent()).settle(application.id());
        assertThat(application.agent().prepared()).isEmpty();
        return left;
    }

    @Test
    void aRowThatCanNotBeWrittenBackIsNamedWithItsCauseAndAnOperatorCanLeaveIt() throws Exception {
        open(BASKETS);
        shop.application().run("update basket set code = code || '2'");
        shop.application().voteYes();
        shop.execute("alter table basket add constraint new_codes check (code <> 'a')");

        assertThat(causeOfStop()).contains("row id=1 of table basket can't be restored", "new_codes");

        assertThat(settle()).singleElement().asString().contains("id=1", "the branch had found (1,a)");
        assertThat(shop.ask("select code from basket order by id")).containsExactly("a2", "b");
    }

    @Test
    void aRowThatIsLeftAloneIsShownWithTheOldValuesOfAllColumnsThatTheBranchChanged() throws Exception {
        open("create table stock (id int primary key, pieces int, shelf int)", "insert into stock values (1, 1, 1)");
        shop.application().run("update stock set pieces = 501");
        shop.application().voteYes();
        shop.execute(
                "alter table stock disable trigger \"Z_nemcon\"",
                "update stock set shelf = 99",
                "alter table stock enable always trigger \"Z_nemcon\"");

        assertThat(causeOfStop()).contains("shelf is 99");

        assertThat(settle())
                .containsExactly("row id=1 of stock: pieces is 501, the branch had left 501 and found 1;"
                        + " shelf is 99, the branch had left 1 and found 1");
    }

    @Test
    void anUndoDoesNotCascadeIntoATableThatIsNotGuarded() throws Exception {
        open(BASKETS);
        shop.application().run("insert into basket values (5)");
        shop.application().voteYes();
        shop.execute(
                "create table late (id int primary key, basket int references basket on delete cascade)",
                "insert into late values (1, 5)");

        assertThat(causeOfStop()).contains("late", "not guarded");
    }

    @Test
    void anOperatorCanSettleABranchWhoseImagesArePartlyGone() throws Exception {
        open(BASKETS);
        shop.application().run("update basket set code = code || '2'");
        shop.application().voteYes();
        shop.execute("delete from nemcon.image_1 where old_id = 1");

        assertThat(causeOfStop()).contains("1 of its images were removed");

        assertThat(settle()).containsExactly("1 of its images were removed");
        assertThat(shop.ask("select code from basket order by id")).containsExactly("a2", "b");
    }

    @Test
    void anOperatorCanSettleABranchWhoseTableHasOtherColumnsByNow() throws Exception {
        open(BASKETS);
        shop.application().run("update basket set code = code || '2'");
        shop.application().voteYes();
        shop.application().branch().release();
        shop.execute(
                "alter table basket add column note text",
                "select nemcon.start_undo(gtrid, bqual) from nemcon.undecided_branches()");

        assertThat(settle())
                .satisfiesExactly(
                        line -> assertThat(line).contains("nothing was undone"),
                        line -> assertThat(line).isEqualTo("row id=1 of basket: the branch had found (1,a)"),
                        line -> assertThat(line).isEqualTo("row id=2 of basket: the branch had found (2,b)"));
    }

    // ---- what it costs

    @Test
    void deletingTheChildrenOfOneParentReadsPagesInProportion() throws Exception {
        open(
                BASKETS[0],
                BASKETS[1],
                BASKETS[4],
                "insert into line select n, case when n <= 1000 then 1 else 2 end from generate_series(1, 5000) n");

        assertThat(pagesToDeleteLinesOf(2)).isLessThan(6 * pagesToDeleteLinesOf(1));
    }

    private long pagesToDeleteLinesOf(int basket) throws Exception {
        shop.application().begin();
        try (Connection connection = shop.application().connection()) {
            long before = pagesRead(connection);
            TestServer.run(connection, "delete from line where basket = " + basket);
            return pagesRead(connection) - before;
        } finally {
            shop.application().undo();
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
