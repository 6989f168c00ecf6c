package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes of others that an undecided branch keeps out, because they would be in the way of its undo. The others take no
 * part in transactions.
 */
class UndoGuardsIT extends TestBank {

    private static final String DATABASE = "guarded";
    private static final String IMPATIENT = "set lock_timeout = '20ms'";
    private static final String SETTLED = "select setval('nemcon.settled_before', nemcon.settled_now())";
    private static final List<String> ROWS = List.of(
            "truncate customer, purchase, stay restart identity",
            "insert into customer (email, name) select 'e' || i, 'n' || i from generate_series(1, 9) i",
            "insert into purchase values (1, 1, 1, 'x'), (1, 2, 2, 'y'), (1, 3, 1, 'z')",
            "insert into stay values (1, 7, '[2030-01-01,2030-01-05)')");

    private static String url;

    private NemconDataSource shop;
    private String before;

    @BeforeAll
    static void createShop() throws SQLException {
        TestPostgres.empty(DATABASE);
        url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
        dba(
                "create table customer (id bigint generated always as identity primary key, email text unique, name text)",
                "create table purchase (region int, no bigint, customer_id bigint references customer on delete cascade,"
                        + " item text, primary key (region, no))",
                "create table stay (id int primary key, room int, days daterange, exclude using gist (int4range(room, room, '[]')"
                        + " with &&, days with &&))",
                "create unique index on customer (lower(name)) where id > 0");
        new UndoInstallation(url).install();
    }

    @AfterAll
    static void uninstall() throws SQLException {
        new UndoInstallation(url).uninstall();
    }

    @BeforeEach
    void fillShop() throws SQLException {
        dba(ROWS.toArray(String[]::new));
        shop = open("shop");
        before = contents();
    }

    @AfterEach
    void closeShop() {
        closeSources();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return PostgresUndoTest.builder(transactions, registrar, name, url);
    }

    private static void dba(String... statements) throws SQLException {
        TestPostgres.execute(url, statements);
    }

    private static String ask(String query) throws SQLException {
        return TestPostgres.ask(url, query);
    }

    private String contents() throws SQLException {
        return ask(
                "select (select string_agg(t::text, '|' order by id) from customer t) || (select string_agg(t::text, '|'"
                        + " order by region, no) from purchase t) || (select string_agg(t::text, '|' order by id) from stay t)");
    }

    private Branch voted(String... work) throws SQLException {
        var transaction = transactions.begin();
        for (String sql : work) {
            execute(shop, sql);
        }
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        dba(SETTLED); // as agents do: from here on old rows are changed without a look at the log
        return branch;
    }

    private void assertUndone(Branch branch) throws SQLException {
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(contents()).isEqualTo(before);
    }

    private void assertTryAgain(String... statements) {
        assertTryAgain(() -> dba(statements));
    }

    private void assertTryAgain(ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOf(SQLException.class)
                .extracting(e -> ((SQLException) e).getSQLState())
                .isEqualTo("40001");
    }

    /** The number that such a row has is not that of the branch. */
    @Test
    void aRowThatWasChangedBehindASavepointIsGuardedToo() throws SQLException {
        Branch branch = voted("do $$ begin update customer set name = 'a' where id = 5;"
                + " exception when division_by_zero then raise; end $$");
        assertTryAgain(IMPATIENT, "update customer set name = 'b' where id = 5");
        dba("update customer set name = name where id = 6");
        assertUndone(branch);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "update customer set name = 'a' where id = 5 | update customer set name = 'b' where id = 5",
                "update customer set name = 'a' where id = 5 | delete from customer where id = 5",
                "delete from customer where id = 5 | insert into customer (id, email) overriding system value values (5, 'q')",
                "delete from customer where id = 5 | insert into customer (email) values ('e5')",
                "delete from customer where id = 5 | update customer set email = 'e5' where id = 6",
                "update customer set email = 'q' where id = 5 | insert into customer (email) values ('e5')",
                "delete from customer where id = 5 | insert into customer (name) values ('N5')",
                "insert into customer (id) overriding system value values (50) | insert into purchase values (9, 9, 50)",
                "insert into customer (id) overriding system value values (50) | update purchase set customer_id = 50 where no = 2",
                "delete from purchase where no = 2 | delete from customer where id = 2",
                "update purchase set customer_id = 3 where no = 2 | delete from customer where id = 2",
                "update purchase set item = 'q' where no = 1 | delete from customer where id = 1",
                "update purchase set region = 5 where no = 1 | insert into purchase values (1, 1, 4)",
                "update purchase set region = 5 where no = 1 | update purchase set item = 'q' where region = 5",
                "delete from stay | insert into stay values (2, 7, '[2030-01-04,2030-01-09)')",
                "update stay set room = 8 | insert into stay values (2, 7, '[2030-01-04,2030-01-09)')",
                "delete from purchase | truncate purchase",
            })
    void whatWouldMeetTheUndoWaitsForTheDecision(String work, String others) throws SQLException {
        Branch branch = voted(work);

        assertThatThrownBy(() -> dba(IMPATIENT, others))
                .isInstanceOf(SQLException.class)
                .extracting(e -> ((SQLException) e).getSQLState())
                .isIn("40001", "55006");

        assertUndone(branch);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "update customer set name = 'a' where id = 5 | update customer set name = 'b' where id = 6",
                "update customer set name = 'a' where id = 5 | insert into purchase values (9, 9, 5)",
                "delete from customer where id = 5 | insert into customer (email) values ('new')",
                "delete from purchase where no = 2 | update customer set name = 'b' where id = 2",
                "delete from stay | insert into stay values (2, 8, '[2030-01-04,2030-01-09)')",
            })
    void whatDoesNotMeetItGoesOn(String work, String others) throws SQLException {
        Branch branch = voted(work);

        assertThatCode(() -> dba(IMPATIENT, others)).doesNotThrowAnyException();

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "update customer set name = 'a' where id = 5 | update customer set name = 'b' where id = 5",
                "delete from customer where id = 5 | insert into customer (email) values ('e5')",
                "delete from customer where id = 5 | insert into customer (id) overriding system value values (5)",
                "delete from purchase where no = 2 | delete from customer where id = 2",
                "update purchase set customer_id = 3 where no = 2 | delete from customer where id = 2",
                "delete from stay | insert into stay values (2, 7, '[2030-01-04,2030-01-09)')",
            })
    void aSnapshotFromBeforeTheWorkDoesNotHideIt(String work, String others) throws SQLException {
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            other.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            other.setAutoCommit(false);
            statement.execute("select 1 from customer");
            Branch branch = voted(work);

            assertThatThrownBy(() -> statement.execute(others))
                    .isInstanceOf(SQLException.class)
                    .extracting(e -> ((SQLException) e).getSQLState())
                    .isEqualTo("40001");

            other.rollback();
            assertUndone(branch);
        }
    }

    @Test
    void aWriterThatWaitsGoesOnWhenTheTransactionIsCommitted() throws Exception {
        Branch branch = voted("update customer set name = 'a' where id = 5");
        Thread writer = new Thread(() -> {
            try {
                dba("update customer set name = name || 'b' where id = 5");
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        writer.start();
        awaitWriter();

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        writer.join();
        assertThat(ask("select name from customer where id = 5")).isEqualTo("ab");
    }

    @Test
    void aWriterThatWaitsGivesUpWhenTheTransactionIsUndone() throws Exception {
        Branch branch = voted("update customer set name = 'a' where id = 5");
        SQLException[] refusal = new SQLException[1];
        Thread writer = new Thread(() -> {
            try {
                dba("update customer set name = name || 'b' where id = 5");
            } catch (SQLException e) {
                refusal[0] = e;
            }
        });
        writer.start();
        awaitWriter();

        assertUndone(branch);
        writer.join();
        assertThat((Throwable) refusal[0]).hasMessageContaining("is being rolled back");
    }

    private void awaitWriter() throws SQLException {
        while (ask("select 1 from pg_stat_activity where datname = current_database() and wait_event = 'PgSleep'")
                == null) {
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "set session_replication_role = replica"})
    void sessionsThatReplayChangesMeetTheGuardsToo(String setting) throws SQLException {
        Branch branch = voted("update customer set name = 'a' where id = 5");

        assertTryAgain(
                () -> TestPostgres.administer(url, IMPATIENT, setting, "update customer set name = 'b' where id = 5"));

        assertUndone(branch);
    }

    @Test
    void readsOfTheViewsSeeDecidedWorkAloneAndLocksWait() throws SQLException {
        String decided = "select string_agg(t::text, '|' order by id) from nemcon_settled.customer t";
        String all = ask(decided);
        Branch branch = voted(
                "update customer set name = 'a' where id = 5",
                "update customer set name = 'b' where id = 5",
                "delete from customer where id = 4",
                "insert into customer (name) values ('new')");

        assertThat(ask(decided)).isEqualTo(all);
        assertTryAgain(IMPATIENT, "select from nemcon_locked.customer where id = 5 for update");
        dba(IMPATIENT, "select from nemcon_locked.customer where id = 6 for update");

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(ask(decided)).contains("b").contains("new").isNotEqualTo(all);
    }
}
