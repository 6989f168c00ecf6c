package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.ProxyConnection;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.TimedLock;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The risks of writes that are the same in every database. */
class WriteRisksTest {

    private static final String INSERT = "insert into item values (1)";

    @TempDir
    private Path folder;

    private Nemcon nemcon;
    private TransactionManager transactions;
    private NemconDataSource source;

    private void start(RiskPolicy policy) throws SQLException {
        nemcon = Nemcon.open(NemconConfig.inMemory().risks(policy).acceptedRisks("in-memory-ledger"));
        transactions = nemcon.transactionManager();
        source = NemconDataSource.builder(nemcon, "shop")
                .url("jdbc:h2:" + folder.resolve("shop"))
                .user("sa")
                .password("")
                .examine(false)
                .build();
        execute("create table item (id int primary key)");
    }

    @AfterEach
    void stop() {
        source.close();
        nemcon.close();
    }

    @Test
    void aWriteThroughAConnectionFromBeforeTheTransactionIsReported() throws Exception {
        start(RiskPolicy.WARN);
        try (Connection early = source.getConnection();
                PreparedStatement insert = early.prepareStatement(INSERT)) {
            transactions.begin();
            early.setAutoCommit(false);
            early.createStatement().executeQuery("select * from item for update");
            early.setAutoCommit(true);
            assertThat(risks()).isEmpty();
            insert.execute();
            transactions.rollback();
        }
        assertThat(risks()).containsExactly(RiskKind.CONNECTION_OUTSIDE_TRANSACTION.id() + ":shop");
        assertThat(rows()).isOne();
    }

    @Test
    void everyWayToWriteThroughSuchAConnectionIsRefused() throws Exception {
        start(RiskPolicy.REFUSE);
        try (Connection early = source.getConnection()) {
            transactions.begin();
            assertEveryWriteIsRefused(early);
            assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        }
        assertThat(rows()).isZero();
    }

    @Test
    void aSuspectedThreadCanReadButNotWriteWithoutATransaction() throws Exception {
        start(RiskPolicy.REFUSE);
        try (WriteChecks.Scope scope = suspect();
                Connection connection = source.getConnection()) {
            assertEveryWriteIsRefused(connection);
            assertThat(rows()).isZero();
        }
    }

    @Test
    void aSuspectedThreadCanReadButNotWriteInATransaction() throws Exception {
        start(RiskPolicy.REFUSE);
        transactions.begin();
        try (WriteChecks.Scope scope = suspect()) {
            execute("select * from item for update");
            assertRefused(() -> execute(INSERT));
        }
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        assertThat(rows()).isZero();
    }

    @Test
    void ordinaryWritesAndNemconsOwnAreNoRisk() throws Exception {
        start(RiskPolicy.REFUSE);
        try (Connection early = source.getConnection();
                Connection own = OwnStatements.connect(source)) {
            transactions.begin();
            execute(INSERT);
            own.createStatement().execute("insert into item values (2)");
            transactions.commit();
            early.createStatement().execute("insert into item values (3)");
        }
        assertThat(rows()).isEqualTo(3);
        assertThat(risks()).isEmpty();
    }

    @Test
    void aWatchedConnectionBehavesLikeThePoolsOwn() throws Exception {
        start(RiskPolicy.WARN);
        Connection connection = source.getConnection();
        assertThat(connection.unwrap(JdbcConnection.class)).isNotNull();
        assertThat(connection.unwrap(Connection.class))
                .isSameAs(WatchedConnections.unwatched(connection).unwrap(Connection.class));
        assertThat(connection.createStatement().getConnection()).isSameAs(connection);
        assertThat(connection.getMetaData().getConnection()).isSameAs(connection);
        assertThat(List.of(connection).indexOf(connection)).isZero();

        source.unwrap(HikariDataSource.class).evictConnection(connection);

        assertThat(source.unwrap(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
                .isZero();
    }

    @Test
    void aBatchUnderALockIsAllOrNothingAndSaysSo() throws Exception {
        start(RiskPolicy.REFUSE);
        nemcon.locks().lock("stock").lock();
        try (Connection connection = source.getConnection();
                Statement batch = connection.createStatement()) {
            batch.addBatch(INSERT);
            batch.addBatch(INSERT);

            assertThatThrownBy(batch::executeBatch)
                    .isInstanceOfSatisfying(
                            BatchUpdateException.class,
                            failed -> assertThat(failed.getUpdateCounts()).containsOnly(Statement.EXECUTE_FAILED));
        }
        assertThat(rows()).isZero();
    }

    @Test
    void aResultSetWritesAndTheSchemaChangesUnderALock() throws Exception {
        start(RiskPolicy.REFUSE);
        nemcon.locks().lock("stock").lock();
        execute("create table other (id int)");
        execute("truncate table item");
        try (Connection connection = source.getConnection()) {
            ResultSet rows = connection
                    .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)
                    .executeQuery("select * from item");
            rows.moveToInsertRow();
            rows.updateInt(1, 1);
            rows.insertRow();
        }
        assertThat(rows()).isOne();
        assertThat(risks()).isEmpty();
    }

    @Test
    void aConnectionsOwnTransactionUnderALockNeedsTheFencingToken() throws Exception {
        start(RiskPolicy.REFUSE);
        DistributedLock lock = nemcon.locks().lock("stock");
        lock.lock();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("begin");
            assertRefused(() -> statement.execute(INSERT));
            statement.execute("rollback");
            statement.execute(INSERT);

            connection.setAutoCommit(false);
            assertRefused(() -> statement.execute("delete from item"));
            statement.execute("insert into item values (" + (2 + lock.token() % 100) + ")");
            connection.commit();
        }
        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void aFrameworksOnlyDatabaseMayWriteBesideATransaction() throws Exception {
        start(RiskPolicy.REFUSE);
        RiskRegistry.of(nemcon.risks()).writes().spareOnlyDatabase();
        nemcon.locks().lock("stock").lock();
        try (Connection early = source.getConnection();
                HikariDataSource pool = ownPool()) {
            transactions.begin();
            early.createStatement().execute(INSERT);
            assertThat(transactions.getStatus()).isEqualTo(Status.STATUS_ACTIVE);

            NemconDataSource second = borrowingFrom(pool);
            assertRefused(() -> early.createStatement().execute("delete from item"));
            transactions.rollback();
            second.close();
        }
        assertThat(rows()).isOne();
    }

    @Test
    void aJobsTimedLockAllowsWritesWithoutATransaction() throws Exception {
        start(RiskPolicy.REFUSE);
        try (TimedLock job = nemcon.locks().tryLockFor("job", Duration.ZERO, Duration.ofMinutes(1))) {
            assertThat(job).isNotNull();
            execute(INSERT);
        }
        assertThat(risks()).isEmpty();
    }

    @Test
    void aSwallowedRefusalOfACommitPreventsTheTransactionsCommit() throws Exception {
        start(RiskPolicy.REFUSE);
        transactions.begin();
        writeAndTryToCommit();

        assertThatThrownBy(transactions::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining(RiskKind.LIBRARY_COMMIT.id());
        assertThat(rows()).isZero();
    }

    @Test
    void aRefusedCommitIsARiskOnlyIfItsWorkCommitsLater() throws Exception {
        start(RiskPolicy.WARN);
        transactions.begin();
        writeAndTryToCommit();
        transactions.rollback();
        transactions.begin();
        try (Connection reader = source.getConnection()) {
            execute("delete from item");
            assertThatThrownBy(() -> reader.setAutoCommit(true)).isInstanceOf(SQLException.class);
        }
        transactions.commit();
        assertThat(risks()).isEmpty();

        transactions.begin();
        writeAndTryToCommit();
        transactions.commit();
        assertThat(risks()).containsExactly("library-commit:shop");
        assertThat(rows()).isOne();
    }

    @Test
    void theConnectionsOfAnOwnHikariPoolAreWatched() throws Exception {
        start(RiskPolicy.REFUSE);
        try (HikariDataSource pool = ownPool();
                NemconDataSource own = borrowingFrom(pool)) {
            Connection early = own.getConnection();
            transactions.begin();
            assertRefused(() -> early.createStatement().execute("delete from item"));
            transactions.rollback();

            Connection physical = early.unwrap(JdbcConnection.class);
            pool.evictConnection(early.unwrap(ProxyConnection.class));
            await().until(physical::isClosed);
        }
    }

    private HikariDataSource ownPool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:h2:" + folder.resolve("own") + ";INIT=create table if not exists item (id int)");
        return pool;
    }

    private NemconDataSource borrowingFrom(HikariDataSource pool) throws SQLException {
        return NemconDataSource.builder(nemcon, "own")
                .borrowFrom(pool)
                .mode(Mode.LOCAL)
                .examine(false)
                .build();
    }

    private void writeAndTryToCommit() throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.createStatement().execute(INSERT);
            assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
        }
    }

    @Test
    void aWriteInAContainersTransactionIsRefused() throws Exception {
        start(RiskPolicy.REFUSE);
        when(Container.REGISTRY.getTransactionStatus()).thenReturn(Status.STATUS_NO_TRANSACTION);
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Container.class.getName());
        try {
            execute("delete from item");
        } finally {
            System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        }
        assertThat(risks()).isEmpty();

        when(Container.REGISTRY.getTransactionStatus()).thenReturn(Status.STATUS_ACTIVE);
        assertRefused(() -> execute(INSERT));
        assertThat(rows()).isZero();
        assertThat(risks()).containsExactly(RiskKind.FOREIGN_TRANSACTION.id() + ":shop");
    }

    @Test
    void aContainerIsFoundAlthoughTheFirstWriteCameFromAThreadThatItDoesNotManage() throws Exception {
        start(RiskPolicy.REFUSE);
        when(Container.REGISTRY.getTransactionStatus()).thenReturn(Status.STATUS_ACTIVE);
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Container.class.getName());
        try {
            FutureTask<Void> write = new FutureTask<>(() -> {
                execute("delete from item");
                return null;
            });
            new Thread(write, Container.UNMANAGED_THREAD).start();
            write.get();

            assertRefused(() -> execute(INSERT));
        } finally {
            System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        }
    }

    /** The naming service of an application server. */
    public static final class Container implements InitialContextFactory {

        static final String UNMANAGED_THREAD = "unmanaged";
        static final TransactionSynchronizationRegistry REGISTRY = mock(TransactionSynchronizationRegistry.class);

        @Override
        @SuppressWarnings("BanJNDI") // The context is a mock.
        public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
            if (Thread.currentThread().getName().equals(UNMANAGED_THREAD)) {
                throw new NameNotFoundException("java:comp");
            }
            Context names = mock(Context.class);
            when(names.lookup("java:comp/TransactionSynchronizationRegistry")).thenReturn(REGISTRY);
            return names;
        }
    }

    private WriteChecks.Scope suspect() {
        return RiskRegistry.of(nemcon.risks()).writes().suspect(RiskKind.UNJOINED_REQUEST, "/buy", "Found");
    }

    private static void assertEveryWriteIsRefused(Connection connection) throws SQLException {
        Statement statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        assertRefused(() -> statement.executeUpdate(INSERT));
        assertRefused(connection.prepareStatement(INSERT)::execute);
        statement.addBatch(INSERT);
        assertRefused(statement::executeBatch);
        ResultSet rows = statement.executeQuery("select * from item");
        rows.moveToInsertRow();
        rows.updateInt(1, 1);
        assertRefused(rows::insertRow);
    }

    private static void assertRefused(ThrowingCallable write) {
        assertThatThrownBy(write).isInstanceOf(SQLException.class).hasCauseInstanceOf(RiskRefusedException.class);
    }

    /** H2's own settings are the concern of other tests. */
    private List<String> risks() {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.needsAttention() && !risk.kind().needsCrash())
                .map(Risk::key)
                .toList();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private int rows() throws SQLException {
        try (Connection connection = source.getConnection();
                ResultSet count = connection.createStatement().executeQuery("select count(*) from item")) {
            count.next();
            return count.getInt(1);
        }
    }
}
