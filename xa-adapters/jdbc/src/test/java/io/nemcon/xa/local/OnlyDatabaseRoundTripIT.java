package io.nemcon.xa.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.RequestCounter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Work on an application's only database, with connections from its own pool, sends no more messages than without
 * Nemcon. The control does what Spring's transaction manager for JDBC does.
 */
class OnlyDatabaseRoundTripIT {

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

    private final FakeTransactions transactions = new FakeTransactions();
    private boolean onlyResource = true;

    /** With PostgreSQL that also holds in two-phase mode, which an application with further resources has. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void postgresql(boolean only) throws Exception {
        onlyResource = only;
        TestPostgres.resetDatabase(DATABASE);
        compare(TestPostgres.port(), port -> TestPostgres.ownerUrl(DATABASE, port));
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
            execute(pool.getConnection(), "create table counted (n int)");
            execute(pool.getConnection(), "insert into counted values (0)");
            FakeRegistrar registrar = new FakeRegistrar();
            registrar.embeddedLedger = true;
            transactions.lastResourceCommitEnabled = true;
            try (NemconDataSource source = NemconDataSource.builder(transactions, registrar, "shop")
                    .url(pool.getJdbcUrl())
                    .borrowFrom(pool)
                    .onlyResource(onlyResource)
                    .build()) {
                for (Work first : Work.values()) {
                    for (Work second : Work.values()) {
                        int plain = fewest(requests, work -> runPlainly(pool, work), first, second);
                        assertThat(fewest(requests, work -> run(source, work), first, second))
                                .as("%s, then %s", first, second)
                                .isBetween(2, plain);
                    }
                }
            }
        }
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
            connection.setAutoCommit(false);
            statement.execute(work.sql());
            connection.commit();
            connection.setAutoCommit(true);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (connection;
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
