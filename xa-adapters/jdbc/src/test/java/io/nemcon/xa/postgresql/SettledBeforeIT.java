package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The number below which triggers pass by the undo log: it is never above that of an undecided branch. */
class SettledBeforeIT extends PostgresUndoTest {

    private static final String CLEAN = "select nemcon.clean(10)";
    private static final String NUMBER = "select last_value from nemcon.settled_before";
    private static final String MANY_TRANSACTIONS =
            "do $$ begin for i in 1 .. 1100 loop perform pg_current_xact_id(); commit; end loop; end $$";

    private void assertGuarded() {
        for (String write :
                List.of("update account set balance = 0 where id = 1", "delete from account where id = 1")) {
            assertThatThrownBy(() -> dba("set lock_timeout = '20ms'", write))
                    .isInstanceOf(SQLException.class)
                    .extracting(e -> ((SQLException) e).getSQLState())
                    .isEqualTo("40001");
        }
    }

    private void assertUndone(Branch branch) throws SQLException {
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }

    @Test
    void anotherWriterDeletesSettledRowsWithoutALookIntoTheUndoLog() throws SQLException {
        install();
        dba("set synchronous_commit = off", MANY_TRANSACTIONS, CLEAN);
        try (Connection writer = DriverManager.getConnection(url);
                Statement statement = writer.createStatement()) {
            writer.setAutoCommit(false);
            assertThat(statement.executeUpdate("delete from account")).isPositive();
            try (ResultSet scans =
                    statement.executeQuery("select pg_stat_get_xact_numscans('nemcon.image_1_row'::regclass)")) {
                scans.next();
                assertThat(scans.getLong(1)).isZero();
            }
        }
    }

    @Test
    void aBranchThatDeletesASettledRowIsUndone() throws SQLException {
        install();
        dba("set synchronous_commit = off", MANY_TRANSACTIONS, CLEAN);
        NemconDataSource source = open("orders");
        Transaction transaction = transactions.begin();
        execute(source, "delete from account where id = 1");
        Branch branch = ending(transaction);
        branch.prepare();

        assertUndone(branch);
    }

    /** Each would wait for a note that the other one has locked. */
    @Test
    void cleaningDoesNotWaitForTheNotesOfAWriter() throws SQLException {
        install();
        dba("insert into nemcon.given_up (place, value, slot, made) values (1, 1, 0, '2000-01-01'),"
                + " (1, 2, 0, '2000-01-01')");
        try (Connection writer = DriverManager.getConnection(url);
                Statement statement = writer.createStatement()) {
            writer.setAutoCommit(false);
            statement.execute("update nemcon.given_up set made = clock_timestamp() where value = 1");

            dba(CLEAN);

            assertThat(ask("select string_agg(value::text, ',') from nemcon.given_up"))
                    .isEqualTo("1");
        }
    }

    /** There the rows of an undecided branch were written by a transaction with a lower number than its own. */
    @Test
    void aDumpRestoredElsewhereIsGuardedBeforeItIsTakenOverAndAfter() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        dba(
                "select txid_current()",
                "select txid_current()",
                "update nemcon.branch set tx = (tx::text::bigint + 1)::text::xid8",
                "update nemcon.image_1 set tx = (tx::text::bigint + 1)::text::xid8",
                "update nemcon.choice set server = 'another', catalog_then = null",
                "select setval('nemcon.settled_before', txid_current())");

        assertGuarded();
        dba(CLEAN);
        assertGuarded();
        install();
        dba(CLEAN);
        assertGuarded();
        assertUndone(branch);
    }

    @Test
    void whatIsRolledBackHasSettledNothing() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        dba("select setval('nemcon.settled_before', 0)");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select nemcon.mark_committed(array_agg(gtrid), array_agg(bqual)) from nemcon.branch");
            statement.execute(CLEAN);
            connection.rollback();
        }

        assertGuarded();
        assertUndone(branch);
    }

    /** The others are searched for among the last ones alone. */
    @Test
    void aBranchThatIsUndecidedForLongIsWatched() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        dba("set synchronous_commit = off", MANY_TRANSACTIONS, CLEAN);
        assertThat(ask("select watched and tx < watched_before from nemcon.branch, nemcon.choice"))
                .isEqualTo("t");
        assertThat(ask("select count(*) from nemcon.undecided_branches()")).isEqualTo("1");
        assertThat(ask("select balance from nemcon_settled.account where id = 1"))
                .isEqualTo("100");
        assertGuarded();
        assertUndone(branch);
        assertThat(ask("select count(*) from nemcon.undecided_branches()")).isEqualTo("0");
    }

    /** A long undo has the row, for example. */
    @Test
    void aBranchThatIsLockedIsWatchedLaterAndHoldsNobodyUp() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        dba("set synchronous_commit = off", MANY_TRANSACTIONS);
        try (Connection undo = DriverManager.getConnection(url);
                Statement statement = undo.createStatement()) {
            undo.setAutoCommit(false);
            statement.execute("select from nemcon.branch for update");
            dba(CLEAN);
            assertThat(ask("select count(*) from nemcon.undecided_branches()")).isEqualTo("1");
            undo.rollback();
        }
        dba(CLEAN);
        assertThat(ask("select watched from nemcon.branch")).isEqualTo("t");
        assertUndone(branch);
    }

    /** A nightly job would slow down every commit and read beside it, more and more. */
    @Test
    void whatWasCommittedSinceALongTransactionBeganIsNotSearched() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        try (Connection job = DriverManager.getConnection(url);
                Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("select pg_current_xact_id()");
            dba(
                    "insert into nemcon.branch (tx, gtrid, bqual, state)"
                            + " select (txid_current() + i)::text::xid8, int8send(i), '', 'C' from generate_series(1, 1000) i",
                    "analyze nemcon.branch, nemcon.image_1, account");
            assertThat(branchesReadUntil("nemcon.unwatched_from() is not null")).isLessThan(10);
            assertThat(branchesReadUntil("(select balance from nemcon_settled.account where id = 1) = 90"))
                    .isLessThan(10);
        }
    }

    private int branchesReadUntil(String isSo) throws SQLException {
        return Integer.parseInt(ask("select case when " + isSo + " then (select idx_tup_fetch + seq_tup_read"
                + " from pg_stat_xact_all_tables where relid = 'nemcon.branch'::regclass) end"));
    }

    /** All of them note how far it is in the same row. */
    @Test
    void commitsWithAnOldSnapshotDoNotFailBecauseOfOthers() throws SQLException {
        install();
        Branch branch = ending(withdrawTen(open("orders")));
        branch.prepare();
        dba("set synchronous_commit = off", MANY_TRANSACTIONS, CLEAN, MANY_TRANSACTIONS);
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute("select from nemcon.branch");
            dba("update nemcon.choice set watched_before = watched_before");
            statement.execute("select nemcon.mark_committed(array_agg(gtrid), array_agg(bqual)) from nemcon.branch");
            connection.commit();
        }
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
    }

    /** Else its agents would write a log that has to be archived, and sent to others. */
    @Test
    void whereNothingHappensNothingIsWritten() throws SQLException {
        install();
        dba(CLEAN);
        String before = ask(NUMBER);
        dba(CLEAN, CLEAN, CLEAN);
        assertThat(ask(NUMBER)).isEqualTo(before);

        dba("select setval('nemcon.settled_before', last_value - 100) from nemcon.settled_before", CLEAN);
        assertThat(Long.parseLong(ask(NUMBER))).isGreaterThanOrEqualTo(Long.parseLong(before));
    }
}
