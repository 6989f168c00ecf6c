package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import com.zaxxer.hikari.util.Credentials;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.internal.Overlap;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.testkit.TestPostgres;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Logger;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that an application makes on the pool itself. */
class PoolSettingsIT extends PostgresTest {

    private String withoutLogin;

    @BeforeEach
    void roles() throws SQLException {
        withoutLogin = url.substring(0, url.indexOf('?'));
        for (String role : new String[] {"first", "second"}) {
            if (ask("select 1 from pg_roles where rolname = '" + role + "'") == null) {
                TestPostgres.administer(url, "create role " + role + " login");
            }
        }
        TestPostgres.execute(
                url, "grant all on schema public to first, second", "grant all on account to first, second");
    }

    /** By whom the agent of the data source is connected now. */
    private String agentsUser(RecoverableResource agent) throws Exception {
        agent.close();
        agent.prepared();
        return ask("select string_agg(usename, ' ') from pg_stat_activity where application_name = 'nemcon orders'");
    }

    @Test
    void aLoginThatChangesHoldsForTheAgentToo() throws Exception {
        NemconDataSource orders = open(builder("orders").url(withoutLogin).pool(pool -> pool.setUsername("first")));
        RecoverableResource agent = registrar.resource("orders");
        assertThat(agentsUser(agent)).isEqualTo("first");

        HikariDataSource pool = orders.unwrap(HikariDataSource.class);
        pool.getHikariConfigMXBean().setUsername("second");
        pool.getHikariPoolMXBean().softEvictConnections();

        assertThat(agentsUser(agent)).isEqualTo("second");
        withdrawTen(orders);
        transactions.commit();
        agent.close();
    }

    @Test
    void whereTheDatabaseGivesNoConnectionItsOwnWordsComeFirstAndNobodyAdvisesALargerPool() throws Exception {
        NemconDataSource orders =
                open(builder("orders").url(withoutLogin).user("first").connectionTimeout(Duration.ofSeconds(1)));
        TestPostgres.administer(
                url,
                "alter role first nologin",
                "select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = 'first'");
        try {
            assertThatThrownBy(() -> {
                        while (true) {
                            try (Connection connection = orders.getConnection()) {
                                connection.isValid(1);
                            } catch (SQLTransientConnectionException e) {
                                throw e;
                            } catch (SQLException ended) {
                                // one that was in use a moment ago: the pool does not look at it, and drops it now
                            }
                        }
                    })
                    .isInstanceOf(SQLTransientConnectionException.class)
                    .hasMessageStartingWith("resource orders: its database refuses connections: FATAL: role \"first\"")
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("maximumPoolSize"));
        } finally {
            TestPostgres.administer(url, "alter role first login");
        }
    }

    @Test
    void aCredentialsProviderIsAskedForEveryConnection() throws Exception {
        NemconDataSource orders = open(builder("orders")
                .url(withoutLogin)
                .pool(pool -> pool.setCredentialsProvider(() -> Credentials.of("second", ""))));
        RecoverableResource agent = registrar.resource("orders");

        assertThat(agentsUser(agent)).isEqualTo("second");
        assertThat(query(orders, "select current_user")).isEqualTo("second");
        agent.close();
    }

    /** Counts the connections that the driver makes with it. */
    public static final class Counting extends SocketFactory {
        private static final AtomicInteger MADE = new AtomicInteger();

        @Override
        public Socket createSocket() {
            MADE.incrementAndGet();
            return new Socket();
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aThreadBeginsItsNextCallWhileItWaitsForTheDatabase() throws Exception {
        NemconDataSource orders = open(builder("orders"));
        query(orders, "select 1"); // now the pool has a connection
        List<String> ended = new ArrayList<>();

        Overlap.all(List.of(() -> ended.add(answered(orders)), () -> ended.add("next")));

        assertThat(ended).containsExactly("next", "answered");
    }

    private static String answered(NemconDataSource source) {
        try {
            query(source, "select 1");
            return "answered";
        } catch (SQLException unanswered) {
            throw new IllegalStateException(unanswered);
        }
    }

    @Test
    void driverPropertiesOfThePoolReachTheAgent() throws Exception {
        open(builder("orders").pool(pool -> pool.addDataSourceProperty("socketFactory", Counting.class.getName())));
        RecoverableResource agent = registrar.resource("orders");
        int before = Counting.MADE.get();

        agent.prepared();

        assertThat(Counting.MADE.get()).isGreaterThan(before);
        agent.close();
    }

    @Test
    void theApplicationsWordOnBrokenConnectionsCounts() throws SQLException {
        List<SQLException> asked = new CopyOnWriteArrayList<>();
        NemconDataSource orders = open(builder("orders")
                .pool(pool -> pool.setExceptionOverride(new SQLExceptionOverride() {
                    @java.lang.Override
                    public SQLExceptionOverride.Override adjudicate(SQLException error) {
                        asked.add(error);
                        return SQLExceptionOverride.Override.CONTINUE_EVICT;
                    }
                })));

        assertThatThrownBy(() -> execute(orders, "select pg_terminate_backend(pg_backend_pid())"))
                .isInstanceOf(SQLException.class);

        assertThat(asked).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select 1", "select current_user"})
    void aTestQueryGoesWithAnIsolationLevel(String test) throws SQLException {
        NemconDataSource orders = open(builder("orders").pool(pool -> {
            pool.setConnectionTestQuery(test);
            pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        }));
        withdrawTen(orders);
        assertThat(query(orders, "show transaction_isolation")).isEqualTo("serializable");
        transactions.commit();
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void whatTheAdapterDoesNotNeedIsAsThePoolHasIt() throws SQLException {
        for (Consumer<HikariConfig> settings : List.<Consumer<HikariConfig>>of(
                pool -> pool.setDriverClassName("org.postgresql.Driver"),
                pool -> pool.setDataSourceClassName("org.postgresql.ds.PGSimpleDataSource"),
                pool -> pool.setJdbcUrl(url),
                pool -> pool.setAutoCommit(true),
                pool -> pool.setSchema("public"),
                pool -> {
                    pool.setMinimumIdle(0);
                    pool.setInitializationFailTimeout(-1);
                    pool.setAllowPoolSuspension(true);
                })) {
            try (NemconDataSource orders =
                    builder("orders").examine(false).pool(settings).build()) {
                withdrawTen(orders);
                transactions.commit();
                assertThat(query(orders, "select current_schema")).isEqualTo("public");
            }
        }
        assertThat(balance(1)).isEqualTo("40");
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "conservative"})
    void savepointsOfTheDriverAreNoFault(String autosave) throws SQLException {
        NemconDataSource orders =
                open(builder("orders").property("autosave", autosave).property("cleanupSavepoints", "true"));
        withdrawTen(orders);
        assertThatThrownBy(() -> execute(orders, "select 1 / 0")).isInstanceOf(SQLException.class);
        if (autosave.equals("always")) {
            transactions.commit();
            assertThat(balance(1)).isEqualTo("90");
        } else {
            transactions.rollback();
            assertThat(balance(1)).isEqualTo("100");
        }
    }

    /** As P6Spy's: hands on connections that note what is prepared on them. */
    private static final class Looking implements Driver {
        private static final String PREFIX = "jdbc:p6spy:";
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Override
        public Connection connect(String url, Properties info) throws SQLException {
            if (!acceptsURL(url)) {
                return null;
            }
            Connection real = DriverManager.getConnection("jdbc:" + url.substring(PREFIX.length()), info);
            return new DelegatingConnection() {
                @Override
                public Connection delegate() {
                    return real;
                }

                @Override
                public PreparedStatement prepareStatement(String sql) throws SQLException {
                    seen.add(sql);
                    return real.prepareStatement(sql);
                }
            };
        }

        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith(PREFIX);
        }

        @Override
        public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
            return new DriverPropertyInfo[0];
        }

        @Override
        public int getMajorVersion() {
            return 1;
        }

        @Override
        public int getMinorVersion() {
            return 0;
        }

        @Override
        public boolean jdbcCompliant() {
            return false;
        }

        @Override
        public Logger getParentLogger() throws SQLFeatureNotSupportedException {
            throw new SQLFeatureNotSupportedException();
        }
    }

    @Test
    void aDriverThatOnlyLooksOnMayStandBeforeTheDatabases() throws SQLException {
        Looking looking = new Looking();
        DriverManager.registerDriver(looking);
        try {
            NemconDataSource orders = open(builder("orders").url(url.replace("jdbc:", "jdbc:p6spy:")));
            transactions.begin();
            try (Connection connection = orders.getConnection();
                    Statement statement = connection.prepareStatement(WITHDRAW_TEN)) {
                ((PreparedStatement) statement).executeUpdate();
            }
            transactions.commit();
            assertThat(balance(1)).isEqualTo("90");
            assertThat(looking.seen).contains(WITHDRAW_TEN);
        } finally {
            DriverManager.deregisterDriver(looking);
        }
    }

    @Test
    void whatCannotBePreparedIsRefusedWithTheWayOut() throws SQLException {
        NemconDataSource orders = open("orders");
        for (String[] one : new String[][] {
            {"notify news", "afterCompletion"},
            {"create temporary table mine (id int)", "unlogged table"},
            {"declare c cursor with hold for select 1", "without WITH HOLD"},
            {"select pg_advisory_lock(7), pg_advisory_xact_lock(7)", "different keys"}
        }) {
            var transaction = transactions.begin();
            execute(orders, one[0]);
            var branch = ending(transaction);
            assertThat(branch.prepare().why()).as(one[0]).contains(one[1]);
            branch.release();
        }
    }
}
