package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.LinkState;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/** The server ends the transactions of a lost client, and no other use of a connection is limited by that. */
@ParameterizedClass
@EnumSource(value = DatabaseAndMode.class, mode = EnumSource.Mode.MATCH_ALL, names = "(POSTGRES|MYSQL|MARIADB)_.*")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerTimeoutsIT {

    /** The limit of a transaction with the default timeout of a minute. */
    private static final int DEFAULT_LIMIT = 70;

    @Parameter
    private DatabaseAndMode combination;

    private ConformanceDatabase database;
    private ContractLogin login;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void createDatabase(@TempDir Path folder) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        database.installModeSchema();
        login = combination.createLogin(database);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void emptyDatabase() throws SQLException {
        database.reset();
        database.shutDown();
    }

    private boolean isPostgres() {
        return combination.product() == Product.POSTGRES;
    }

    private String variable() {
        return combination.product() == Product.MYSQL ? "wait_timeout" : "idle_transaction_timeout";
    }

    /** Returns after how many seconds the server ends a silent transaction of this session. */
    private int limit(DataSource source) throws SQLException {
        return PlainSql.number(source, limitQuery());
    }

    private String limitQuery() {
        return isPostgres()
                ? "select setting::int / 1000 from pg_settings where name = 'idle_in_transaction_session_timeout'"
                : "select @@session." + variable();
    }

    /** Returns the limit of a local transaction that the application begins by itself. */
    private int limitOfOwnTransaction(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            return limitOfSession(connection);
        }
    }

    private String setLimit(int seconds) {
        return isPostgres()
                ? "set idle_in_transaction_session_timeout = '" + seconds + "s'"
                : "set session " + variable() + " = " + seconds;
    }

    private int serversLimit() {
        return combination.product() == Product.MYSQL ? 28_800 : 0;
    }

    private int limitInTransaction(FakeTransactions transactions, DataSource source, Duration timeout)
            throws SQLException {
        transactions.begin().millisLeft = timeout.toMillis();
        try {
            return limit(source);
        } finally {
            transactions.rollback();
        }
    }

    private NemconDataSourceBuilder builder(FakeTransactions transactions) {
        return login.configure(NemconDataSource.builder(transactions, new FakeRegistrar(), "orders"))
                .examine(false)
                .maximumPoolSize(1);
    }

    private HikariDataSource applicationsPool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(login.url());
        pool.setUsername(login.user().isEmpty() ? null : login.user());
        pool.setPassword(login.password().isEmpty() ? null : login.password());
        pool.setMaximumPoolSize(1);
        return pool;
    }

    @Test
    void theLimitFollowsTheTimeoutOfEachTransactionAndIsGoneInLocalTransactions() throws SQLException {
        FakeTransactions transactions = new FakeTransactions();
        try (NemconDataSource orders = builder(transactions).build()) {
            assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                    .isEqualTo(DEFAULT_LIMIT);
            assertThat(limitInTransaction(transactions, orders, Duration.ofHours(1)))
                    .isEqualTo(3_610);
            assertThat(limitOfOwnTransaction(orders)).isEqualTo(serversLimit());

            assertThat(limitInTransaction(transactions, orders, Duration.ofMillis(59_990)))
                    .isEqualTo(DEFAULT_LIMIT);
            assertThat(limit(orders.unwrap(HikariDataSource.class))).isEqualTo(serversLimit());

            assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(1)))
                    .as("MySQL's limit has to be longer than the pool's keepalive interval")
                    .isEqualTo(combination.product() == Product.MYSQL ? 40 : 15);
            assertThat(limitInTransaction(transactions, orders, Duration.ofDays(30)))
                    .isEqualTo(serversLimit());

            PlainSql.execute(orders, setLimit(65));
            assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                    .as("a stricter setting")
                    .isEqualTo(65);
            assertThat(limit(orders)).isEqualTo(65);
            PlainSql.execute(orders, setLimit(9_000));
            assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                    .as("a looser setting")
                    .isEqualTo(DEFAULT_LIMIT);
            assertThat(orders.limits()).doesNotContain("vanish");
        }
    }

    @Test
    void theLimitsThatStayOutsideOfTransactionsEndNoWorkThere(@TempDir Path folder) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders = login.configure(NemconDataSource.builder(nemcon, "orders"))
                        .examine(false)
                        .maximumPoolSize(1)
                        .build()) {
            Connection driver;
            try (Connection pooled = orders.unwrap(HikariDataSource.class).getConnection()) {
                driver = pooled.unwrap(Connection.class);
            }
            LockingTransaction transaction = nemcon.userTransaction();
            transaction.begin();
            assertThat(limit(orders)).isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            transaction.commit();

            switch (combination.product()) {
                case POSTGRES -> assertStatementsAreLimitedOnlyWhereNeeded(transaction, orders);
                case MYSQL -> assertIdleConnectionLosesItsLimit(orders, driver);
                default -> assertThat(limit(orders)).isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            }
        }
    }

    private static void assertStatementsAreLimitedOnlyWhereNeeded(LockingTransaction transaction, DataSource source)
            throws Exception {
        String query = "show statement_timeout";
        List<ThrowingConsumer<Connection>> needs =
                List.of(connection -> transaction.lock("account"), connection -> connection.unwrap(PGConnection.class));
        for (ThrowingConsumer<Connection> need : needs) {
            assertThat(PlainSql.text(source, query))
                    .as("outside of a transaction")
                    .isEqualTo("0");
            transaction.begin();
            try (Connection connection = source.getConnection()) {
                need.accept(connection);
                assertThat(text(connection, query)).isNotEqualTo("0");
            }
            transaction.commit();

            transaction.begin();
            assertThat(PlainSql.text(source, query))
                    .as("in the next transaction")
                    .isNotEqualTo("0");
            transaction.commit();
        }
    }

    /** Queries the driver's connection, which does not count as a use. */
    private void assertIdleConnectionLosesItsLimit(DataSource source, Connection driver) throws SQLException {
        try (Connection held = source.getConnection()) {
            assertThat(limitOfSession(held)).isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            await().atMost(Duration.ofSeconds(30)).until(() -> limitOfSession(driver) == serversLimit());
        }
    }

    @Test
    void aReadOnlyPoolGetsTheLimitToo() throws SQLException {
        FakeTransactions transactions = new FakeTransactions();
        try (NemconDataSource orders =
                builder(transactions).pool(pool -> pool.setReadOnly(true)).build()) {
            assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                    .isEqualTo(DEFAULT_LIMIT);
            assertThat(limitOfOwnTransaction(orders)).isEqualTo(serversLimit());
        }
    }

    @Test
    void theOtherUsersOfABorrowedPoolMayBeSilentForAsLongAsBefore() throws SQLException {
        FakeTransactions transactions = new FakeTransactions();
        try (HikariDataSource pool = applicationsPool()) {
            try (NemconDataSource orders =
                    builder(transactions).borrowFrom(pool).build()) {
                assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                        .isEqualTo(serversLimit());
                if (isPostgres()) {
                    assertThat(PlainSql.text(pool, "show tcp_user_timeout")).isEqualTo("0");
                    assertKeepalivesEndBefore(
                            connection -> connection.unwrap(PGConnection.class), transactions, orders);
                    assertKeepalivesEndBefore(connection -> connection.setAutoCommit(false), transactions, orders);
                    assertKeepalivesEndBefore(
                            connection -> connection.createStatement().execute("begin; commit"), transactions, orders);
                }
                assertThat(orders.limits()).doesNotContain("vanish");
            }
            try (NemconDataSource orders =
                    builder(transactions).borrowFrom(pool).serverTimeouts(true).build()) {
                assertThat(limitInTransaction(transactions, orders, Duration.ofSeconds(60)))
                        .isEqualTo(DEFAULT_LIMIT);
                assertThat(limit(pool)).isEqualTo(serversLimit());
                assertThat(orders.limits()).doesNotContain("vanish");
            }
        }
    }

    /** For other statements they stay, which saves two round trips. */
    private void assertKeepalivesEndBefore(
            ThrowingConsumer<Connection> work, FakeTransactions transactions, DataSource source) throws SQLException {
        limitInTransaction(transactions, source, Duration.ofSeconds(60));
        try (Connection alone = source.getConnection()) {
            assertThat(text(alone, "show tcp_keepalives_idle")).isEqualTo("10");
            work.accept(alone);
            assertThat(text(alone, "show tcp_keepalives_idle")).isNotEqualTo("10");
        }
    }

    /** Asks without a call through the data source, which would apply a limit that is still due. */
    private int limitOfSession(Connection driver) throws SQLException {
        return Integer.parseInt(text(driver, limitQuery()));
    }

    @Test
    void aTransactionOnABorrowedPoolIsLimitedFromTheMomentThatItIsCoordinated(@TempDir Path folder) throws Exception {
        try (HikariDataSource pool = applicationsPool();
                Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders = login.configure(NemconDataSource.builder(nemcon, "orders"))
                        .examine(false)
                        .borrowFrom(pool)
                        .build();
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url("jdbc:h2:mem:" + folder.getFileName())
                        .build()) {
            Connection driver;
            try (Connection pooled = pool.getConnection()) {
                driver = pooled.unwrap(Connection.class);
            }
            LockingTransaction transaction = nemcon.userTransaction();
            List<Executable> coordinations =
                    List.of(() -> transaction.lock("account"), () -> PlainSql.number(stock, "select 1"));
            for (Executable coordination : coordinations) {
                transaction.begin();
                PlainSql.execute(orders, "update account set balance = balance + 1 where id = 1");
                assertThat(limitOfSession(driver)).isEqualTo(serversLimit());
                assertThatCode(coordination::execute).doesNotThrowAnyException();
                assertThat(limitOfSession(driver)).isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
                transaction.commit();
                assertThat(limit(pool)).isEqualTo(serversLimit());
            }

            transaction.begin();
            transaction.lock("account");
            assertThat(limit(orders)).isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            transaction.rollback();
            assertThat(limit(pool)).isEqualTo(serversLimit());

            transaction.begin();
            PlainSql.execute(orders, "update account set balance = balance + 1 where id = 1");
            try (Connection handle = orders.getConnection()) {
                Savepoint before = handle.setSavepoint();
                transaction.lock("account");
                handle.rollback(before);
            }
            assertThat(limit(orders))
                    .as("after a rollback to a savepoint")
                    .isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            transaction.rollback();

            transaction.begin();
            try (Connection handle = orders.getConnection();
                    Statement statement = handle.createStatement()) {
                statement.setFetchSize(combination.product() == Product.MYSQL ? Integer.MIN_VALUE : 1);
                ResultSet streamed = statement.executeQuery("select id from account");
                PlainSql.number(stock, "select 1");
                assertThat(streamed.next()).isTrue();
            }
            assertThat(limit(orders)).as("after a streamed query").isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
            transaction.rollback();

            if (combination.product() == Product.POSTGRES) {
                transaction.begin();
                PlainSql.number(orders, "select 1");
                try (Connection handle = orders.getConnection()) {
                    CopyOut copy =
                            handle.unwrap(PGConnection.class).getCopyAPI().copyOut("copy (select 1) to stdout");
                    PlainSql.number(stock, "select 1");
                    assertThat(copy.readFromCopy())
                            .asString(StandardCharsets.UTF_8)
                            .isEqualTo("1\n");
                    assertThat(copy.readFromCopy()).isNull();
                }
                assertThat(limit(orders)).as("after a COPY").isBetween(DEFAULT_LIMIT - 30, DEFAULT_LIMIT);
                transaction.rollback();
            }

            PlainSql.execute(pool, setLimit(25));
            transaction.begin();
            transaction.lock("account");
            assertThat(limit(orders)).as("a stricter setting").isEqualTo(25);
            transaction.commit();
        }
    }

    @Test
    void nemconsOwnTransactionsAreLimitedAndLeaveTheSessionAsItWas() throws SQLException {
        String query = isPostgres() ? "show idle_in_transaction_session_timeout" : "select @@session.wait_timeout";
        try (Connection connection = database.connect()) {
            String before = text(connection, query);

            OwnTransaction.run(
                    connection, () -> assertThat(text(connection, query)).startsWith("20"));
            assertThatThrownBy(() -> OwnTransaction.run(connection, () -> text(connection, "select no_such_column")))
                    .hasMessageContaining("no_such_column");

            assertThat(text(connection, query)).isEqualTo(before);
            assertThat(connection.getAutoCommit()).isTrue();
        }
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    /** The proxy's own machine answers, so this is the harder case, which the timeouts of TCP do not find. */
    @Test
    @Tag("release")
    void theRowsOfASilentClientBecomeFreeWhileALongTransactionAndAnIdlePoolGoOn(@TempDir Path folder) throws Exception {
        FakeTransactions silent = new FakeTransactions();
        try (ContractCase test = new ContractCase(combination, database, login, folder);
                FaultProxy proxy = FaultProxy.start(database.port());
                NemconDataSource lost = login.withProxyPort(database.port(), proxy.port())
                        .configure(NemconDataSource.builder(silent, new FakeRegistrar(), "orders"))
                        .examine(false)
                        .build();
                NemconDataSource idle = builder(silent).build()) {
            limitInTransaction(silent, idle, Duration.ofSeconds(1));
            String idleSession = sessionInTransaction(silent, idle);
            ContractApplication healthy = test.open();
            healthy.transaction().setTransactionTimeout(600);
            healthy.beginTransfer(2);

            silent.begin().millisLeft = 1_000;
            PlainSql.execute(lost, "update account set balance = 99 where id = 1");
            proxy.link("").become(LinkState.HALF_OPEN);
            assertThat(isLocked(1)).isTrue();
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> !isLocked(1));
            proxy.clear();
            silent.rollback();

            healthy.transaction().commit();
            test.assertTransferred(2, 1);
            test.assertTransferred(1, 0);
            assertThat(sessionInTransaction(silent, idle)).isEqualTo(idleSession);
        }
    }

    private String sessionInTransaction(FakeTransactions transactions, DataSource source) throws SQLException {
        transactions.begin().millisLeft = 1_000;
        try (Connection connection = source.getConnection()) {
            return database.sessionIdOf(connection);
        } finally {
            transactions.rollback();
        }
    }

    private boolean isLocked(int account) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select id from account where id = " + account + " for update skip locked")) {
            return !row.next();
        }
    }
}
