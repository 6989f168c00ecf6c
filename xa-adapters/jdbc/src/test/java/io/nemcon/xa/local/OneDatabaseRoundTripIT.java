package io.nemcon.xa.local;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.RequestCounter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPgBouncer;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Transactions that stay in one database, and work outside of transactions, send no more messages than without Nemcon, in
 * any order. The control does what Spring's transaction manager for JDBC does.
 */
@ParameterizedClass
@EnumSource(OneDatabaseRoundTripIT.Setup.class)
class OneDatabaseRoundTripIT {

    private static final String DATABASE = "only_round_trips";

    /** Its text begins the counting, which leaves out Nemcon's side connections. */
    private static final String QUERY = "select n from counted";

    private static final String UPDATE = "update counted set n = n + 1";

    private enum Work {
        QUERY_ALONE,
        UPDATE_ALONE,
        READ_ONLY_TRANSACTION,
        WRITING_TRANSACTION;

        String sql() {
            return this == QUERY_ALONE || this == READ_ONLY_TRANSACTION ? QUERY : UPDATE;
        }

        boolean isAlone() {
            return this == QUERY_ALONE || this == UPDATE_ALONE;
        }
    }

    private interface Application {
        void run(Work work) throws SQLException;
    }

    enum Setup {
        ONLY_DATABASE_ON_APPLICATIONS_POOL,
        ONLY_DATABASE_ON_POOL_WITHOUT_AUTO_COMMIT,
        ONLY_DATABASE_ON_OWN_POOL,
        TWO_PHASE_ON_APPLICATIONS_POOL,
        TWO_PHASE_ON_OWN_POOL,
        LOCAL_MODE_ON_OWN_POOL;

        boolean hasOwnPool() {
            return name().endsWith("OWN_POOL");
        }

        boolean autoCommits() {
            return this != ONLY_DATABASE_ON_POOL_WITHOUT_AUTO_COMMIT;
        }

        /** Without auto-commit the control has no work outside of transactions. */
        List<Work> works() {
            return Stream.of(Work.values())
                    .filter(work -> autoCommits() || !work.isAlone())
                    .toList();
        }
    }

    private final FakeTransactions transactions = new FakeTransactions();

    @Parameter
    private Setup setup;

    private int extraMax;

    @Test
    void postgresql() throws Exception {
        TestPostgres.resetDatabase(DATABASE);
        compare(TestPostgres.port(), port -> TestPostgres.ownerUrl(DATABASE, port));
    }

    @Test
    void postgresqlBehindPgBouncer() throws Exception {
        TestPostgres.resetDatabase(DATABASE);
        if (!setup.name().startsWith("ONLY_DATABASE")) {
            extraMax = 4; // Beside other databases, each of the two pieces of work first has to know its server.
        }
        try (PgBouncer pooler = TestPgBouncer.start(TestPostgres.server(), PgBouncer.PoolMode.TRANSACTION)) {
            compare(pooler.port(), port -> TestPostgres.ownerUrl(DATABASE, port) + "&prepareThreshold=0");
        }
    }

    @Test
    void mysql() throws Exception {
        TestMySql.resetDatabase(DATABASE);
        compare(
                TestMySql.port(),
                port -> TestMySql.url(DATABASE, port) + "&user=" + TestMySql.USER + "&password=" + TestMySql.PASSWORD);
    }

    @Test
    void mariadb() throws Exception {
        TestMariaDb.resetDatabase(DATABASE);
        compare(TestMariaDb.port(), port -> TestMariaDb.url(DATABASE, port));
    }

    private void compare(int port, IntFunction<String> urls) throws Exception {
        try (FaultProxy proxy = FaultProxy.start(port);
                HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(urls.apply(proxy.port()));
            RequestCounter requests = pool.getJdbcUrl().startsWith("jdbc:postgresql:")
                    ? RequestCounter.ofPostgresStartingWith(QUERY, proxy)
                    : RequestCounter.startingWith(QUERY, proxy);
            pool.setMaximumPoolSize(1);
            pool.setAutoCommit(setup.autoCommits());
            execute(DriverManager.getConnection(pool.getJdbcUrl()), "create table counted (n int)");
            execute(DriverManager.getConnection(pool.getJdbcUrl()), "insert into counted values (0)");
            try (NemconDataSource source = open(pool)) {
                runPlainly(pool, Work.READ_ONLY_TRANSACTION);
                run(source, Work.READ_ONLY_TRANSACTION);
                SoftAssertions all = new SoftAssertions();
                for (Work first : setup.works()) {
                    for (Work second : setup.works()) {
                        int plain = fewest(requests, work -> runPlainly(pool, work), first, second);
                        all.assertThat(fewest(requests, work -> run(source, work), first, second))
                                .as("%s, then %s", first, second)
                                .isBetween(2, plain + extraMax);
                    }
                }
                all.assertAll();
            }
        }
    }

    private NemconDataSource open(HikariDataSource pool) throws SQLException {
        FakeRegistrar registrar = new FakeRegistrar();
        registrar.embeddedLedger = true;
        transactions.lastResourceCommitEnabled = true;
        NemconDataSourceBuilder builder = NemconDataSource.builder(transactions, registrar, "shop")
                .url(pool.getJdbcUrl())
                .onlyResource(setup.name().startsWith("ONLY_DATABASE"));
        if (setup == Setup.LOCAL_MODE_ON_OWN_POOL) {
            builder.mode(Mode.LOCAL);
        }
        return (setup.hasOwnPool() ? builder.maximumPoolSize(1) : builder.borrowFrom(pool)).build();
    }

    /** A pool validates its connection after a pause, and Nemcon checks a server now and then. That is left out. */
    private static int fewest(RequestCounter requests, Application application, Work first, Work second)
            throws SQLException {
        int fewest = Integer.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            int before = requests.count();
            application.run(first);
            application.run(second);
            fewest = Math.min(fewest, requests.count() - before);
        }
        return fewest;
    }

    private void run(NemconDataSource source, Work work) throws SQLException {
        if (work.isAlone()) {
            execute(source.getConnection(), work.sql());
            return;
        }
        transactions.begin().settings =
                new BranchSettings(BranchSettings.DEFAULT_ISOLATION, work == Work.READ_ONLY_TRANSACTION);
        execute(source.getConnection(), work.sql());
        transactions.commitOnePhase();
    }

    private static void runPlainly(HikariDataSource pool, Work work) throws SQLException {
        if (work.isAlone()) {
            execute(pool.getConnection(), work.sql());
            return;
        }
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            if (work == Work.READ_ONLY_TRANSACTION) {
                connection.setReadOnly(true);
            }
            if (pool.isAutoCommit()) {
                connection.setAutoCommit(false);
            }
            statement.execute(work.sql());
            connection.commit();
            if (pool.isAutoCommit()) {
                connection.setAutoCommit(true);
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (connection;
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
