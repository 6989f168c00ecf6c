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

/** Tests settings that an application makes directly on the HikariCP pool. */
class PoolSettingsIT extends PostgresTest {

    private String urlWithoutLogin;

    @BeforeEach
    void createRoles() throws SQLException {
        urlWithoutLogin = url.substring(0, url.indexOf('?'));
        for (String role : new String[] {"first", "second"}) {
            if (queryValue("select 1 from pg_roles where rolname = '" + role + "'") == null) {
                TestPostgres.executeAsSuperuser(url, "create role " + role + " login");
            }
        }
        TestPostgres.execute(
                url, "grant all on schema public to first, second", "grant all on account to first, second");
    }

    /** Makes the recovery agent reconnect, and returns the user that it logged in as. */
    private String agentUserAfterReconnect(RecoverableResource agent) throws Exception {
        agent.close();
        agent.prepared();
        return queryValue(
                "select string_agg(usename, ' ') from pg_stat_activity where application_name = 'nemcon orders'");
    }

    @Test
    void changedPoolUsernameAppliesToRecoveryAgent() throws Exception {
        NemconDataSource orders = open(builder("orders").url(urlWithoutLogin).pool(pool -> pool.setUsername("first")));
        RecoverableResource agent = registrar.resource("orders");
        assertThat(agentUserAfterReconnect(agent)).isEqualTo("first");

        HikariDataSource pool = orders.unwrap(HikariDataSource.class);
        pool.getHikariConfigMXBean().setUsername("second");
        pool.getHikariPoolMXBean().softEvictConnections();

        assertThat(agentUserAfterReconnect(agent)).isEqualTo("second");
        withdrawTen(orders);
        transactions.commit();
        agent.close();
    }

    @Test
    void refusedLoginReportsDatabaseErrorAndDoesNotSuggestLargerPool() throws Exception {
        NemconDataSource orders =
                open(builder("orders").url(urlWithoutLogin).user("first").connectionTimeout(Duration.ofSeconds(1)));
        TestPostgres.executeAsSuperuser(
                url,
                "alter role first nologin",
                "select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = 'first'");
        try {
            assertThatThrownBy(() -> {
                        while (true) {
                            try {
                                // A connection that was logging in meanwhile has survived.
                                execute(orders, "select pg_terminate_backend(pg_backend_pid())");
                            } catch (SQLTransientConnectionException e) {
                                throw e;
                            } catch (SQLException ended) {
                                // The pool does not validate a recently used connection. It evicts this one now.
                            }
                        }
                    })
                    .isInstanceOf(SQLTransientConnectionException.class)
                    .hasMessageStartingWith("resource orders: its database refuses connections: FATAL: role \"first\"")
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("maximumPoolSize"));
        } finally {
            TestPostgres.executeAsSuperuser(url, "alter role first login");
        }
    }

    @Test
    void aCredentialsProviderIsAskedForEveryConnection() throws Exception {
        NemconDataSource orders = open(builder("orders")
                .url(urlWithoutLogin)
                .pool(pool -> pool.setCredentialsProvider(() -> Credentials.of("second", ""))));
        RecoverableResource agent = registrar.resource("orders");

        assertThat(agentUserAfterReconnect(agent)).isEqualTo("second");
        assertThat(query(orders, "select current_user")).isEqualTo("second");
        agent.close();
    }

    /** Counts the sockets that the driver creates. */
    public static final class CountingSocketFactory extends SocketFactory {
        private static final AtomicInteger SOCKETS_CREATED = new AtomicInteger();

        @Override
        public Socket createSocket() {
            SOCKETS_CREATED.incrementAndGet();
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
        query(orders, "select 1"); // This makes sure that the pool has a connection.
        List<String> ended = new ArrayList<>();

        Overlap.all(List.of(() -> ended.add(runQuery(orders)), () -> ended.add("next")));

        assertThat(ended).containsExactly("next", "answered");
    }

    private static String runQuery(NemconDataSource source) {
        try {
            query(source, "select 1");
            return "answered";
        } catch (SQLException unanswered) {
            throw new IllegalStateException(unanswered);
        }
    }

    @Test
    void driverPropertiesOfThePoolReachTheAgent() throws Exception {
        open(builder("orders")
                .pool(pool -> pool.addDataSourceProperty("socketFactory", CountingSocketFactory.class.getName())));
        RecoverableResource agent = registrar.resource("orders");
        int before = CountingSocketFactory.SOCKETS_CREATED.get();

        agent.prepared();

        assertThat(CountingSocketFactory.SOCKETS_CREATED.get()).isGreaterThan(before);
        agent.close();
    }

    @Test
    void applicationsSqlExceptionOverrideIsConsultedForBrokenConnection() throws SQLException {
        List<SQLException> adjudicated = new CopyOnWriteArrayList<>();
        NemconDataSource orders = open(builder("orders")
                .pool(pool -> pool.setExceptionOverride(new SQLExceptionOverride() {
                    @java.lang.Override
                    public SQLExceptionOverride.Override adjudicate(SQLException error) {
                        adjudicated.add(error);
                        return SQLExceptionOverride.Override.CONTINUE_EVICT;
                    }
                })));

        assertThatThrownBy(() -> execute(orders, "select pg_terminate_backend(pg_backend_pid())"))
                .isInstanceOf(SQLException.class);

        assertThat(adjudicated).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select 1", "select current_user"})
    void connectionTestQueryWorksTogetherWithIsolationLevel(String test) throws SQLException {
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
    void ordinaryHikariSettingsDoNotBreakTransactions() throws SQLException {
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
    void driverAutosaveWorksInsideTransactions(String autosave) throws SQLException {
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

    /** A wrapping driver like P6Spy, whose connections record the SQL of prepared statements. */
    private static final class SpyDriver implements Driver {
        private static final String URL_PREFIX = "jdbc:p6spy:";
        private final List<String> recordedSql = new CopyOnWriteArrayList<>();

        @Override
        public Connection connect(String url, Properties info) throws SQLException {
            if (!acceptsURL(url)) {
                return null;
            }
            Connection real = DriverManager.getConnection("jdbc:" + url.substring(URL_PREFIX.length()), info);
            return new DelegatingConnection() {
                @Override
                public Connection delegate() {
                    return real;
                }

                @Override
                public PreparedStatement prepareStatement(String sql) throws SQLException {
                    recordedSql.add(sql);
                    return real.prepareStatement(sql);
                }
            };
        }

        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith(URL_PREFIX);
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
    void transactionCommitsThroughWrappingDriverLikeP6Spy() throws SQLException {
        SpyDriver spyDriver = new SpyDriver();
        DriverManager.registerDriver(spyDriver);
        try {
            NemconDataSource orders = open(builder("orders").url(url.replace("jdbc:", "jdbc:p6spy:")));
            transactions.begin();
            try (Connection connection = orders.getConnection();
                    Statement statement = connection.prepareStatement(WITHDRAW_TEN)) {
                ((PreparedStatement) statement).executeUpdate();
            }
            transactions.commit();
            assertThat(balance(1)).isEqualTo("90");
            assertThat(spyDriver.recordedSql).contains(WITHDRAW_TEN);
        } finally {
            DriverManager.deregisterDriver(spyDriver);
        }
    }

    @Test
    void prepareFailureAfterUnsupportedStatementSuggestsWorkaround() throws SQLException {
        NemconDataSource orders = open("orders");
        for (String[] sqlAndAdvice : new String[][] {
            {"notify news", "afterCompletion"},
            {"create temporary table mine (id int)", "unlogged table"},
            {"declare c cursor with hold for select 1", "without WITH HOLD"},
            {"select pg_advisory_lock(7), pg_advisory_xact_lock(7)", "different keys"}
        }) {
            var transaction = transactions.begin();
            execute(orders, sqlAndAdvice[0]);
            var branch = endWorkAndGetBranch(transaction);
            assertThat(branch.prepare().why()).as(sqlAndAdvice[0]).contains(sqlAndAdvice[1]);
            branch.release();
        }
    }
}
