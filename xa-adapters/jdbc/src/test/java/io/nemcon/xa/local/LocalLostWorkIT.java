package io.nemcon.xa.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.DriverProxies;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLRecoverableException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In local mode, only the transaction that did the work commits, and the caller is told what became of it. */
class LocalLostWorkIT {

    private static final String DATABASE = "local_lost";
    private static final String DUPLICATE = "insert into account values (1, 0)";

    /** A real database behind a wrapping driver, in which a test can replace single calls. */
    abstract static class Contract extends TestBank {

        String url;
        NemconDataSource orders;

        /** Makes the next plain statement roll back its transaction, and fail with this error. */
        volatile SQLException statementError;

        /** Is thrown by the next commit, after that has succeeded. */
        volatile SQLException commitError;

        /** Whether the connection breaks before a commit reaches the server. */
        volatile boolean losesCommit;

        volatile boolean failsValidation;

        abstract String create() throws SQLException;

        Connection wrap(Connection real) throws SQLException {
            Connection wrapper = mock(Connection.class, delegatesTo(real));
            doAnswer(call -> statementOf(real)).when(wrapper).createStatement();
            doAnswer(call -> {
                        if (losesCommit) {
                            real.abort(Runnable::run);
                            throw new SQLException("the connection broke", "08S01");
                        }
                        real.commit();
                        if (commitError != null) {
                            throw commitError;
                        }
                        return null;
                    })
                    .when(wrapper)
                    .commit();
            doAnswer(call -> !failsValidation && real.isValid(5)).when(wrapper).isValid(anyInt());
            return wrapper;
        }

        private Statement statementOf(Connection real) throws SQLException {
            SQLException error = statementError;
            statementError = null;
            if (error == null) {
                return real.createStatement();
            }
            Statement failing = mock(Statement.class);
            doAnswer(call -> {
                        real.rollback();
                        throw error;
                    })
                    .when(failing)
                    .execute(anyString());
            return failing;
        }

        @Override
        protected NemconDataSourceBuilder builder(String name) {
            return NemconDataSource.builder(transactions, registrar, name)
                    .dataSource(DriverProxies.dataSource(() -> wrap(DriverManager.getConnection(url))))
                    .mode(Mode.LOCAL)
                    .examine(false)
                    .maximumPoolSize(1);
        }

        @BeforeEach
        void createBank() throws SQLException {
            transactions.lastResourceCommitEnabled = true;
            url = create();
            for (String sql : ACCOUNT_SETUP_STATEMENTS) {
                directly(sql);
            }
            orders = open("orders");
        }

        @AfterEach
        void close() {
            closeSources();
        }

        @Test
        void aCaughtErrorThatHasRolledBackPreventsTheDecision() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            statementError = new SQLException("the lock table is full", "HY000", 1206);
            assertThatThrownBy(() -> execute(orders, WITHDRAW_TEN)).hasMessageContaining("lock table");
            execute(orders, WITHDRAW_TEN);

            assertThat(decide(transaction)).isEqualTo(Ended.ROLLED_BACK);
            assertThat(balance()).isEqualTo(100);
        }

        @Test
        void aSavepointThatSurvivesAFailedBatchAllowsTheDecision() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            try (Connection connection = orders.getConnection()) {
                Savepoint before = connection.setSavepoint();
                failBatch();
                connection.rollback(before);
            }

            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void aFailedBatchWithoutAnEarlierSavepointPreventsTheDecision() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            failBatch();
            try (Connection connection = orders.getConnection()) {
                connection.rollback(connection.setSavepoint());
            }

            assertThat(decide(transaction)).isEqualTo(Ended.ROLLED_BACK);
        }

        @Test
        void aOnePhaseCommitAfterAnErrorWhoseEffectIsUnknownIsLeftToTheDriver() throws SQLException {
            withdrawTen(orders);
            failBatch();

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.COMMITTED);
        }

        @Test
        void aFailedValidationPreventsFurtherWorkAndTheCommit() throws SQLException {
            withdrawTen(orders);
            failsValidation = true;
            try (Connection connection = orders.getConnection()) {
                assertThat(connection.isValid(1)).isFalse();
            }
            failsValidation = false;

            assertThatThrownBy(() -> execute(orders, WITHDRAW_TEN)).hasMessageContaining("connection was lost");
            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        }

        @Test
        void aConnectionErrorPreventsTheCommitAlthoughTheConnectionWorksAgain() throws SQLException {
            withdrawTen(orders);
            statementError = new SQLRecoverableException("reconnected");
            assertThatThrownBy(() -> execute(orders, WITHDRAW_TEN)).hasMessageContaining("reconnected");

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        }

        @Test
        void aCommitDuringWhichTheDriverReconnectedIsUnknown() throws SQLException {
            withdrawTen(orders);
            commitError = new SQLException("reconnected during a COMMIT", "25S03");

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.UNSETTLED);
            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void aQueryAloneDoesNotProveThatNothingWasWritten() throws SQLException {
            Transaction transaction = transactions.begin();
            execute(orders, "select balance from account");

            assertThat(transaction.branch("orders").endReadOnly().vote()).isEqualTo(Vote.YES);
            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
        }

        private void failBatch() throws SQLException {
            try (Connection connection = orders.getConnection();
                    Statement batch = connection.createStatement()) {
                batch.addBatch(DUPLICATE);
                batch.addBatch(WITHDRAW_TEN);
                assertThatThrownBy(batch::executeBatch).isInstanceOf(BatchUpdateException.class);
            }
        }

        final Ended decide(Transaction transaction) {
            Branch branch = endWorkAndGetBranch(transaction);
            try {
                return branch.decide().ended();
            } finally {
                branch.release();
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

    abstract static class InnoDbContract extends Contract {

        /** Returns the URL with which the driver reconnects by itself. */
        abstract String reconnectingUrl();

        @Test
        void aCaughtDuplicateKeyKeepsTheEarlierWork() throws SQLException {
            Transaction transaction = withdrawTen(orders);
            assertThatThrownBy(() -> execute(orders, DUPLICATE)).hasMessageContaining("Duplicate");

            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void aSessionThatTheDriverHasReplacedUnobservedDoesNotCommit() throws SQLException {
            url = reconnectingUrl();
            NemconDataSource moving = open("moving");
            withdrawTen(moving);
            try (Connection connection = moving.getConnection()) {
                directly("kill " + query(moving, "select connection_id()"));
                assertThatThrownBy(() -> queryUnobserved(connection)).isInstanceOf(SQLException.class);
            }

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        }

        abstract Class<? extends Connection> driverType();

        /** Makes the driver send a query that Nemcon does not see. */
        abstract void queryUnobserved(Connection handle) throws SQLException;

        @Test
        void workOnTheUnwrappedConnectionCountsAsAWrite() throws SQLException {
            Transaction transaction = transactions.begin();
            try (Connection connection = orders.getConnection();
                    Statement statement = connection.unwrap(driverType()).createStatement()) {
                statement.execute(WITHDRAW_TEN);
            }

            assertThat(transaction.branch("orders").looksReadOnly()).isFalse();
            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
        }

        @Test
        void aProceduresCommitIsReportedAfterAnEarlierErrorAndAfterALostConnection() throws SQLException {
            directly("create procedure commits() commit");
            for (boolean lost : List.of(false, true)) {
                Transaction transaction = withdrawTen(orders);
                execute(orders, "savepoint early");
                assertThatThrownBy(() -> execute(orders, DUPLICATE)).hasMessageContaining("Duplicate");
                execute(orders, "call commits()");
                if (lost) {
                    directly("kill " + query(orders, "select connection_id()"));
                }
                transactions.rollback();

                assertThat(transaction.branch("orders").partCommitted()).contains("call commits", "committed");
            }
        }

        @Test
        void anUnansweredCommitAfterAProceduresCommitIsMixedAndOpensAnIncident(@TempDir Path ledger) throws Exception {
            directly("create procedure commits() commit");
            try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(ledger));
                    NemconDataSource source = NemconDataSource.builder(nemcon, "orders")
                            .dataSource(DriverProxies.dataSource(() -> wrap(DriverManager.getConnection(url))))
                            .mode(Mode.LOCAL)
                            .examine(false)
                            .build()) {
                nemcon.userTransaction().begin();
                execute(source, WITHDRAW_TEN);
                execute(source, "call commits()");
                execute(source, WITHDRAW_TEN);
                Synchronization listener = mock(Synchronization.class);
                nemcon.synchronizationRegistry().registerInterposedSynchronization(listener);
                losesCommit = true;

                assertThatThrownBy(nemcon.userTransaction()::commit)
                        .isInstanceOf(HeuristicMixedException.class)
                        .hasMessageContainingAll("call commits", "committed what was done before it", "not answered");

                verify(listener).afterCompletion(Status.STATUS_UNKNOWN);
                losesCommit = false;
                assertThat(balance()).isEqualTo(90);
                await().until(() -> !incidents(nemcon).isEmpty());
                assertThat(incidents(nemcon)).singleElement().satisfies(incident -> {
                    assertThat(incident.kind()).isEqualTo(IncidentKind.HEURISTIC_MIXED);
                    assertThat(incident.evidence()).contains("call commits");
                });
            }
        }

        private static List<Answer.IncidentInfo> incidents(Nemcon nemcon) {
            Answer answer =
                    nemcon.agentPort().query(new Query.Incidents(0, 10, false)).join();
            return ((Answer.Incidents) answer).incidents();
        }

        @Test
        void anUnansweredCommitAfterAHarmlessProcedureIsUnknown() throws SQLException {
            directly("create procedure idles() do 1");
            withdrawTen(orders);
            execute(orders, "call idles()");
            losesCommit = true;

            assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.UNSETTLED);
            assertThat(balance()).isEqualTo(100);
        }
    }

    @Nested
    class OnMariaDb extends InnoDbContract {
        @Override
        String create() throws SQLException {
            TestMariaDb.recreateDatabase(DATABASE);
            return TestMariaDb.url(DATABASE, TestMariaDb.port());
        }

        @Override
        String reconnectingUrl() {
            return url.replace("mariadb:", "mariadb:sequential:");
        }

        @Override
        Class<? extends Connection> driverType() {
            return org.mariadb.jdbc.Connection.class;
        }

        @Override
        void queryUnobserved(Connection handle) throws SQLException {
            handle.unwrap(driverType()).createStatement().execute("select 1");
        }

        @Test
        void aBlockThatClosesWithEndIsPartOfTheTransaction() throws SQLException {
            Transaction transaction = transactions.begin();
            execute(orders, "if true then " + WITHDRAW_TEN + "; begin " + WITHDRAW_TEN + "; end; end if");

            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
            assertThat(balance()).isEqualTo(80);
        }
    }

    @Nested
    class OnMySql extends InnoDbContract {
        @Override
        String create() throws SQLException {
            TestMySql.execute("drop database if exists " + DATABASE, "create database " + DATABASE);
            return TestMySql.url(DATABASE, TestMySql.port()) + "&user=root";
        }

        @Override
        String reconnectingUrl() {
            return url.replaceFirst("//([^/]+)", "//$1,$1") + "&failOverReadOnly=false";
        }

        @Override
        Class<? extends Connection> driverType() {
            return com.mysql.cj.jdbc.JdbcConnection.class;
        }

        @Override
        void queryUnobserved(Connection handle) throws SQLException {
            handle.getTransactionIsolation();
        }

        @Test
        void aValidationDoesNotMakeTheDriverSkipTheRollbackOrTheCommit() throws SQLException {
            url += "&useLocalSessionState=true&useLocalTransactionState=true";
            NemconDataSource tuned = open("tuned");
            for (Runnable end : List.<Runnable>of(transactions::rollback, transactions::commitOnePhase)) {
                withdrawTen(tuned);
                try (Connection connection = tuned.getConnection()) {
                    assertThat(connection.isValid(5)).isTrue();
                }
                end.run();
            }

            assertThat(balance()).isEqualTo(90);
        }

        @Test
        void aReaderEndsEarlyIfTheServerRefusesItsWrites() throws SQLException {
            Branch branch = endWorkAndGetBranch(readInReadOnlyMode());

            assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.READ_ONLY);
            branch.release();
        }

        @Test
        void aReaderDecidesIfOnlyTheDriverKnowsOfReadOnlyMode() throws SQLException {
            url += "&readOnlyPropagatesToServer=false";
            Transaction transaction = readInReadOnlyMode();

            assertThat(transaction.branch("orders").endReadOnly().vote()).isEqualTo(Vote.YES);
            assertThat(decide(transaction)).isEqualTo(Ended.COMMITTED);
        }

        private Transaction readInReadOnlyMode() throws SQLException {
            orders.close();
            orders = open(builder("orders").pool(pool -> pool.setReadOnly(true)));
            Transaction transaction = transactions.begin();
            execute(orders, "select balance from account");
            return transaction;
        }
    }

    /** H2 under another name, with a driver that releases no savepoints, like those of Oracle and SQL Server. */
    @Nested
    class OnAnUnknownDatabase extends Contract {
        @Override
        String create() throws SQLException {
            url = "jdbc:h2:mem:" + DATABASE + ";DB_CLOSE_DELAY=-1";
            directly("drop all objects");
            return url;
        }

        @Override
        Connection wrap(Connection real) throws SQLException {
            DatabaseMetaData facts = mock(DatabaseMetaData.class, delegatesTo(real.getMetaData()));
            doReturn("Other").when(facts).getDatabaseProductName();
            doReturn("jdbc:other:bank").when(facts).getURL();
            Connection wrapper = super.wrap(real);
            doReturn(facts).when(wrapper).getMetaData();
            doReturn(false).when(wrapper).isWrapperFor(any());
            doReturn(wrapper).when(wrapper).unwrap(Connection.class);
            doThrow(new SQLFeatureNotSupportedException()).when(wrapper).releaseSavepoint(any());
            return wrapper;
        }
    }
}
