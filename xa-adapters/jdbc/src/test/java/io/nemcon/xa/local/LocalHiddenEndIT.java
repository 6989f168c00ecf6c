package io.nemcon.xa.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.DriverProxies;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestDerby;
import io.nemcon.xa.testkit.TestH2Server;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** In local mode, a statement that would end the transaction is refused before it runs, or is reported. */
public class LocalHiddenEndIT {

    private static final String DATABASE = "local_hidden";

    /** A stored procedure for Derby. */
    public static void commit() throws SQLException {
        try (Connection own = DriverManager.getConnection("jdbc:default:connection")) {
            own.commit();
        }
    }

    /** A stored procedure for Derby. */
    public static void nothing() {}

    private static Connection hidingDriver(Connection real) throws SQLException {
        Connection wrapper = mock(Connection.class, delegatesTo(real));
        doReturn(false).when(wrapper).isWrapperFor(any());
        doThrow(new SQLException("not a wrapper")).when(wrapper).unwrap(any());
        doReturn(wrapper).when(wrapper).unwrap(Connection.class);
        DatabaseMetaData facts = mock(DatabaseMetaData.class, delegatesTo(real.getMetaData()));
        doReturn(wrapper).when(facts).getConnection();
        doReturn(facts).when(wrapper).getMetaData();
        return wrapper;
    }

    abstract static class Contract extends TestBank {
        String url;
        NemconDataSource orders;

        /** Creates an empty database, and returns its URL. */
        abstract String create() throws SQLException;

        abstract List<String> routines();

        /** Statements whose text shows that they commit. */
        abstract List<String> refused();

        /** Statements that commit, although their text does not prove it. */
        abstract List<String> hidden();

        /** Statements that leave the transaction open. The first one is a call. */
        abstract List<String> harmless();

        Connection connect() throws SQLException {
            return DriverManager.getConnection(url);
        }

        @Override
        protected NemconDataSourceBuilder builder(String name) {
            return NemconDataSource.builder(transactions, registrar, name)
                    .dataSource(DriverProxies.dataSource(this::connect))
                    .mode(Mode.LOCAL)
                    .examine(false)
                    .maximumPoolSize(1);
        }

        @BeforeEach
        void createBank() throws SQLException {
            url = create();
            for (String sql : Stream.concat(ACCOUNT_SETUP_STATEMENTS.stream(), routines().stream())
                    .toList()) {
                directly(sql);
            }
            orders = open("orders");
        }

        @AfterEach
        void close() {
            closeSources();
        }

        @Test
        void aStatementThatIsKnownToCommitIsRefusedAndTheWorkIsRolledBack() throws SQLException {
            for (String sql : refused()) {
                Transaction transaction = withdrawTen(orders);

                assertThatThrownBy(() -> execute(orders, sql), sql).hasMessageContaining("is refused inside");

                assertThat(rollBack(transaction)).as(sql).isEmpty();
                assertThat(balance()).as(sql).isEqualTo(100);
            }
        }

        @Test
        void aHiddenCommitIsReportedAtTheRollbackAndLeavesThePoolSound() throws SQLException {
            for (String sql : hidden()) {
                Transaction transaction = withdrawTen(orders);
                tryTo(sql);

                assertThat(rollBack(transaction)).as(sql).contains("committed");

                assertThat(balance()).as(sql).isEqualTo(90);
                directly("update account set balance = 100");
                assertThat(rollBack(withdrawTen(orders))).as(sql).isEmpty();
                assertThat(balance()).as(sql).isEqualTo(100);
            }
        }

        @Test
        void aRollbackToASavepointDoesNotHideACommit() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            try (Connection connection = orders.getConnection()) {
                Savepoint before = connection.setSavepoint();
                execute(orders, harmless().get(0));
                connection.rollback(before);
            }
            tryTo(hidden().get(0));

            assertThat(rollBack(transaction)).contains("committed");
        }

        @Test
        void harmlessStatementsAndSavepointsWorkAsWithThePlainDriver() throws SQLException {
            for (boolean commits : List.of(false, true)) {
                Transaction transaction = withdrawTen(orders);
                for (String sql : harmless()) {
                    execute(orders, sql);
                }
                try (Connection connection = orders.getConnection()) {
                    Savepoint before = connection.setSavepoint();
                    execute(orders, harmless().get(0));
                    execute(orders, WITHDRAW_TEN);
                    assertThatThrownBy(() -> execute(orders, "insert into account values (1, 0)"))
                            .isInstanceOf(SQLException.class);
                    connection.rollback(before);
                }
                execute(orders, WITHDRAW_TEN);

                if (commits) {
                    assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
                } else {
                    assertThat(rollBack(transaction)).isEmpty();
                }
                assertThat(balance()).isEqualTo(commits ? 80 : 100);
            }
        }

        /** Returns what the branch reports as committed. */
        final String rollBack(Transaction transaction) {
            Branch branch = endWorkAndGetBranch(transaction);
            assertThat(branch.rollback().ended()).isEqualTo(Ended.ROLLED_BACK);
            branch.release();
            return branch.partCommitted();
        }

        final void tryTo(String sql) {
            try {
                execute(orders, sql);
            } catch (SQLException reportedAtOnce) {
                assertThat(reportedAtOnce.getSQLState())
                        .as("%s: %s", sql, reportedAtOnce)
                        .isEqualTo("2D000");
            }
        }

        final void directly(String sql) throws SQLException {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }

        final int balance() throws SQLException {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("select balance from account where id = 1")) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    /** Databases in which the release of a savepoint proves that it exists. */
    abstract static class ReleasingContract extends Contract {

        /** Returns a statement that ends the transaction in a way that may have rolled it back. */
        String ofUnknownEffect() {
            return hidden().get(0);
        }

        @Test
        void aTransactionThatAStatementHasEndedDoesNotCommit() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            execute(orders, ofUnknownEffect());

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(transaction.branch("orders").partCommitted()).contains("may be committed");
        }

        @Test
        void theNextWriteAfterAHiddenCommitIsRefused() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            execute(orders, ofUnknownEffect());

            assertThatThrownBy(() -> execute(orders, WITHDRAW_TEN)).hasMessageContaining("has ended");

            assertThat(transaction.rollbackOnly).isTrue();
            assertThat(rollBack(transaction)).contains("may be committed");
            assertThat(balance()).isEqualTo(90);
        }
    }

    abstract static class InnoDbContract extends ReleasingContract {
        @Override
        List<String> routines() {
            return List.of(
                    "create procedure commits() begin commit; end",
                    "create procedure starts() begin start transaction; end",
                    "create procedure stops() begin set autocommit = 1; end",
                    "create procedure counts() begin select count(*) from account; end",
                    "create procedure reports() begin create temporary table report (n int); insert into report select"
                            + " id from account; drop table report; end",
                    "create procedure undoes() begin commit; update account set balance = 0; rollback; end",
                    "create procedure rolls_back() begin rollback; end");
        }

        @Override
        String ofUnknownEffect() {
            return "call undoes()";
        }

        @Test
        void aTransactionCommitsWholeAfterAProcedureHasCommittedItsBeginning() throws SQLException {
            for (String call : List.of("call commits()", "call reports()", "call stops()")) {
                directly("update account set balance = 100");
                withdrawTen(orders);
                execute(orders, call);
                execute(orders, WITHDRAW_TEN);
                execute(orders, call);

                assertThat(transactions.commitOnePhase().ended()).as(call).isEqualTo(Ended.COMMITTED);
                assertThat(balance()).as(call).isEqualTo(80);
            }
        }

        @Test
        void aRollbackAfterFurtherWorkStillReportsWhatAProcedureHasCommitted() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            execute(orders, "call commits()");
            execute(orders, WITHDRAW_TEN);

            assertThat(rollBack(transaction)).contains("call commits", "committed");
            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void aTransactionThatAProcedureHasRolledBackDoesNotCommit() throws SQLException {
            withdrawTen(orders);
            execute(orders, "call rolls_back()");

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(balance()).isEqualTo(100);
        }

        @Override
        List<String> refused() {
            return List.of(
                    "lock tables account write",
                    "begin",
                    "start transaction",
                    "analyze table account",
                    "optimize table account",
                    "check table account",
                    "flush tables",
                    "set autocommit = 1",
                    "SET @@session.autocommit=ON",
                    "/*!50000 commit */",
                    "/*!40000 alter table account comment 'x' */",
                    "select 1; begin",
                    "set @one = 1, autocommit = 1",
                    "SET @@session.`autocommit`:=ON",
                    "# a comment\nbegin",
                    "# a comment\nCOMMIT",
                    "set @one = 'one', autocommit = 1",
                    "/* /* */ commit",
                    "select '\\\\'; commit",
                    "select 1 --1; commit",
                    "create table other (id int)");
        }

        @Override
        List<String> hidden() {
            return List.of("call commits()", "call starts()", "call stops()", "prepare s from 'commit'; execute s");
        }

        @Override
        List<String> harmless() {
            return List.of(
                    "call counts()",
                    "select 'it\\'s; commit; it\\'s'", // Only the session's mode tells that this is one literal.
                    "prepare s from 'select 1'",
                    "execute s",
                    "drop prepare s",
                    "set autocommit = 0",
                    "create temporary table scratch (id int)",
                    "drop temporary table scratch",
                    "select /*!40001 SQL_NO_CACHE */ ';' from account; select 2");
        }

        @Test
        void theIsolationLevelCanBeSetAfterAnotherStatementThatNeedsTheSavepoint() throws SQLException {
            Transaction transaction = transactions.begin();
            execute(orders, "set @a = ';', @b = 1");
            execute(orders, "set transaction isolation level serializable");
            execute(orders, WITHDRAW_TEN);

            assertThat(rollBack(transaction)).isEmpty();
        }
    }

    @Nested
    class OnMariaDb extends InnoDbContract {
        @Override
        String create() throws SQLException {
            TestMariaDb.recreateDatabase(DATABASE);
            return TestMariaDb.url(DATABASE, TestMariaDb.port()) + "&allowMultiQueries=true";
        }

        @Override
        List<String> hidden() {
            return Stream.concat(
                            super.hidden().stream(),
                            Stream.of(
                                    "execute immediate 'commit'",
                                    "begin not atomic commit; end",
                                    "set statement max_statement_time = 10 for commit"))
                    .toList();
        }
    }

    @Nested
    class OnMySql extends InnoDbContract {
        @Override
        String create() throws SQLException {
            TestMySql.execute("drop database if exists " + DATABASE, "create database " + DATABASE);
            return TestMySql.url(DATABASE, TestMySql.port()) + "&user=root&allowMultiQueries=true";
        }
    }

    @Nested
    class OnPostgresWithHiddenDriver extends ReleasingContract {
        @Override
        Connection connect() throws SQLException {
            return hidingDriver(super.connect());
        }

        @Test
        void aTransactionThatACaughtErrorHasAbortedDoesNotCommit() throws SQLException {
            withdrawTen(orders);
            assertThatThrownBy(() -> execute(orders, "select 1 / 0")).hasMessageContaining("division");

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        }

        @Test
        void aFailedCommitThatTheDriverRepeatsIsARollback() throws SQLException {
            directly(
                    "create function fail() returns trigger language plpgsql as $$ begin raise sqlstate '26000'; end $$");
            directly("create constraint trigger fail after update on account initially deferred for each row"
                    + " execute function fail()");
            withdrawTen(orders);

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        }

        @Override
        String create() throws SQLException {
            TestPostgres.resetDatabase(DATABASE);
            return TestPostgres.adminUrl(DATABASE, TestPostgres.port());
        }

        @Override
        List<String> routines() {
            return List.of("create procedure idle() language sql as 'select 1'");
        }

        @Override
        List<String> refused() {
            return List.of("select 1; commit", "end", "abort;", "select 1; END", "select '\\'; commit");
        }

        @Override
        List<String> hidden() {
            return List.of(LOOKS_LIKE_BLOCK + "commit");
        }

        @Override
        List<String> harmless() {
            return List.of("call idle()", "analyze account", "/* a comment */ select case when true then 1 end");
        }
    }

    @Nested
    class OnH2 extends Contract {
        @Override
        String create() throws SQLException {
            url = TestH2Server.url(DATABASE, TestH2Server.port()) + ";USER=sa";
            directly("drop all objects");
            return url;
        }

        @Override
        List<String> routines() {
            return List.of("create alias commits as 'int run(java.sql.Connection c) throws Exception {"
                    + " c.commit(); return 1; }'");
        }

        @Override
        List<String> refused() {
            return List.of("analyze", "set autocommit true", "set mode regular", "select 1; script");
        }

        @Override
        List<String> hidden() {
            return List.of(
                    "call commits()", "select commits()", "execute immediate 'commit'", LOOKS_LIKE_BLOCK + "commit");
        }

        @Override
        List<String> harmless() {
            return List.of("call 1", "set @a = 1", "execute immediate 'set @a = 2'");
        }
    }

    @Nested
    class OnAnUnknownDatabase extends ReleasingContract {
        @Override
        String create() {
            return TestDerby.url("memory:hidden" + System.nanoTime()) + ";create=true";
        }

        @Override
        List<String> routines() {
            String java = "() language java parameter style java external name '" + LocalHiddenEndIT.class.getName();
            return List.of(
                    "create procedure commits" + java + ".commit'", "create procedure idle" + java + ".nothing'");
        }

        @Override
        List<String> refused() {
            return List.of("commit");
        }

        @Override
        List<String> hidden() {
            return List.of("call commits()", "{call commits()}");
        }

        @Override
        List<String> harmless() {
            return List.of("call idle()", "lock table account in exclusive mode");
        }

        /** Derby refuses a savepoint in SQL while there is any other. */
        @Test
        void aSavepointInSqlWorksAndCallsAreRefusedFromThenOn() throws SQLException {
            withdrawTen(orders);
            execute(orders, "savepoint before_more on rollback retain cursors");
            execute(orders, WITHDRAW_TEN);
            execute(orders, "rollback to savepoint before_more");

            assertThatThrownBy(() -> execute(orders, "call commits()")).hasMessageContaining("is refused inside");

            assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void withoutSavepointsAStatementThatCouldCommitIsRefused() throws SQLException {
            NemconDataSource limited =
                    open(builder("limited").dataSource(DriverProxies.dataSource(this::withoutSavepoints)));
            Transaction transaction = withdrawTen(limited);

            assertThatThrownBy(() -> execute(limited, "call commits()")).hasMessageContaining("cannot set a savepoint");

            assertThat(rollBack(transaction)).isEmpty();
            assertThat(balance()).isEqualTo(100);
        }

        private Connection withoutSavepoints() throws SQLException {
            Connection connection = hidingDriver(connect());
            DatabaseMetaData facts = connection.getMetaData();
            doReturn(false).when(facts).supportsSavepoints();
            return connection;
        }
    }
}
