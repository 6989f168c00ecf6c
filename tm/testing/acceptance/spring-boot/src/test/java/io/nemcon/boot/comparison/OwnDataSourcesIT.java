package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_MANDATORY;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import com.alibaba.druid.pool.DruidDataSource;
import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.boot.comparison.Comparison.Run;
import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.datasource.lookup.JndiDataSourceLookup;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications that declare their data sources themselves. */
class OwnDataSourcesIT {

    private static HikariDataSource hikari(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(3);
        return pool;
    }

    private static DruidDataSource druid(String url) {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setConnectionProperties("ApplicationName=till");
        pool.setConnectionInitSqls(List.of("set work_mem = '5MB'"));
        return pool;
    }

    private static org.apache.tomcat.jdbc.pool.DataSource tomcat(String url) {
        org.apache.tomcat.jdbc.pool.DataSource pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setUrl(url);
        pool.setInitialSize(1);
        pool.setMaxActive(3);
        pool.setConnectionProperties("ApplicationName=till");
        pool.setInitSQL("set work_mem = '5MB'");
        pool.setJdbcInterceptors("ConnectionState; org.apache.tomcat.jdbc.pool.interceptor.StatementFinalizer");
        return pool;
    }

    private static BasicDataSource dbcp(String url) {
        BasicDataSource pool = new BasicDataSource();
        pool.setUrl(url);
        pool.setConnectionProperties("ApplicationName=till");
        pool.setConnectionInitSqls(List.of("set work_mem = '5MB'"));
        pool.setMaxWait(Duration.ofMillis(700));
        pool.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        return pool;
    }

    private static ComboPooledDataSource c3p0(String url) {
        Properties properties = new Properties();
        properties.putAll(Map.of("ApplicationName", "till", "options", "-c work_mem=5MB"));
        ComboPooledDataSource pool = new ComboPooledDataSource();
        pool.setJdbcUrl(url);
        pool.setProperties(properties);
        pool.setMaxPoolSize(3);
        return pool;
    }

    private static PGSimpleDataSource driversOwn(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        source.setApplicationName("till");
        source.setOptions("-c work_mem=5MB");
        return source;
    }

    /** Answers every JNDI lookup with a pool for the URL that is looked up, as a container's context would. */
    public static class Container implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
            return new InitialContext(true) {
                @Override
                public Object lookup(String name) {
                    return tomcat(name);
                }
            };
        }
    }

    /** Routes by a field, as others do by the tenant of the thread. */
    static class Tenants extends AbstractRoutingDataSource {
        private volatile String tenant = "first";

        void serve(Map<Object, Object> databases, String current) {
            setTargetDataSources(databases);
            afterPropertiesSet();
            tenant = current;
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return tenant;
        }
    }

    /** A data source of which Nemcon knows nothing. */
    static class Homemade extends AbstractDataSource {
        private final Connector connector;

        interface Connector {
            Connection connect() throws SQLException;
        }

        Homemade(Connector connector) {
            this.connector = connector;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return connector.connect();
        }

        @Override
        public Connection getConnection(String user, String password) {
            throw new UnsupportedOperationException();
        }
    }

    @EnableAutoConfiguration
    static class OnePool {

        @Bean
        DataSource dataSource(@Value("${kind}") String kind, @Value("${first.url}") String url) {
            switch (kind) {
                case "running hikari" -> {
                    HikariConfig config = new HikariConfig();
                    config.setJdbcUrl(url);
                    return new HikariDataSource(config);
                }
                case "tomcat with an interceptor" -> {
                    org.apache.tomcat.jdbc.pool.DataSource pool = tomcat(url);
                    pool.setJdbcInterceptors("SlowQueryReport");
                    return pool;
                }
                case "dbcp" -> {
                    return dbcp(url);
                }
                case "dbcp with a query timeout" -> {
                    BasicDataSource pool = dbcp(url);
                    pool.setDefaultQueryTimeout(Duration.ofSeconds(5));
                    return pool;
                }
                case "c3p0" -> {
                    return c3p0(url);
                }
                case "jndi" -> {
                    JndiDataSourceLookup lookup = new JndiDataSourceLookup();
                    Properties environment = new Properties();
                    environment.put(Context.INITIAL_CONTEXT_FACTORY, Container.class.getName());
                    lookup.setJndiEnvironment(environment);
                    return lookup.getDataSource(url);
                }
                case "routing" -> {
                    Tenants tenants = new Tenants();
                    tenants.setTargetDataSources(Map.of("first", hikari(url)));
                    return tenants;
                }
                case "dynamic" -> {
                    DynamicRoutingDataSource routing =
                            new DynamicRoutingDataSource(List.of(() -> Map.of("master", hikari(url))));
                    routing.setPrimary("master");
                    return routing;
                }
                default -> {
                    return Map.of(
                                    "druid",
                                    druid(url),
                                    "tomcat",
                                    tomcat(url),
                                    "driver's own",
                                    driversOwn(url),
                                    "driver",
                                    new DriverManagerDataSource(url),
                                    "lazy",
                                    new LazyConnectionDataSourceProxy(hikari(url)),
                                    "homemade",
                                    new Homemade(() -> DriverManager.getConnection(url)))
                            .get(kind);
                }
            }
        }
    }

    @EnableAutoConfiguration
    static class TwoPools {

        @Bean
        @Primary
        HikariDataSource orders(Environment environment) {
            return hikari(environment.getProperty("first.url"));
        }

        @Bean
        DruidDataSource stock(Environment environment) {
            return druid(environment.getProperty("second.url"));
        }

        /** Injects a pool by its class, and hides it. */
        @Bean
        DataSource audited(HikariDataSource orders) {
            return new Homemade(orders::getConnection);
        }
    }

    @EnableAutoConfiguration
    static class PoolsWithoutUrls {

        @Bean
        @Primary
        DataSource orders(@Value("${first.url}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
            pool.addDataSourceProperty("url", url);
            pool.setMaximumPoolSize(2);
            return pool;
        }

        @Bean
        DataSource stock(@Value("${stock.url:${second.url}}") String url) {
            HikariDataSource pool = new TokenPool();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(2);
            return pool;
        }
    }

    /** Nemcon can't know how a subclass logs in. */
    static class TokenPool extends HikariDataSource {}

    @EnableAutoConfiguration
    static class PoolGivenToNemcon {

        @Bean
        HikariDataSource pool(Environment environment) {
            return hikari(environment.getProperty("first.url"));
        }

        @Bean
        @Primary
        NemconDataSource orders(Nemcon nemcon, HikariDataSource pool) throws SQLException {
            return NemconDataSource.builder(nemcon, "orders").dataSource(pool).build();
        }
    }

    private static Object commitOneAndFailInTheNext(Run run) {
        run.sell(1);
        run.in(PROPAGATION_REQUIRED, status -> run.sell(2));
        return run.in(PROPAGATION_REQUIRED, status -> {
            run.sell(3);
            throw new ArithmeticException();
        });
    }

    private static ConfigurableApplicationContext start(Class<?> application, String... more) {
        String[] properties = new String[more.length + 1];
        System.arraycopy(more, 0, properties, 1, more.length);
        properties[0] = Applications.WITHOUT_JPA;
        return Applications.start(application, true, properties);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"running hikari", "tomcat with an interceptor", "jndi", "driver", "lazy", "routing", "dynamic"})
    void aMethodThatFailsIsRolledBackAsWithoutNemcon(String kind) {
        try (Comparison both = Comparison.of(OnePool.class, Applications.WITHOUT_JPA, "kind=" + kind)) {
            both.expect(ArithmeticException.class, List.of("1:0", "2:0"), OwnDataSourcesIT::commitOneAndFailInTheNext);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tomcat", "druid", "dbcp", "c3p0", "driver's own"})
    void aDataSourceWhoseSettingsCanBeReadKeepsThemAndCanPrepare(String kind) throws SQLException {
        try (Comparison both = Comparison.of(OnePool.class, Applications.WITHOUT_JPA, "kind=" + kind)) {
            both.expect(ArithmeticException.class, List.of("1:0", "2:0"), OwnDataSourcesIT::commitOneAndFailInTheNext);
            both.expect(
                    "till 5MB",
                    List.of(),
                    run -> run.transaction()
                            .execute(status -> run.jdbc()
                                    .queryForObject(
                                            "select current_setting('application_name') || ' ' || current_setting('work_mem')",
                                            String.class)));
            assertThatThrownBy(() -> new Run(both.with()).in(PROPAGATION_REQUIRED, status -> {
                        Run run = new Run(both.with());
                        run.sell(1);
                        int backend = run.jdbc().queryForObject("select pg_backend_pid()", Integer.class);
                        run.outside().execute("select pg_terminate_backend(" + backend + ", 10000)");
                    }))
                    .isInstanceOf(RuntimeException.class);
            for (int i = 0; i < 4; i++) { // The broken connection does not come back.
                both.expect(1, List.of(), run -> run.jdbc().queryForObject("select 1", Integer.class));
            }

            assertThat(both.with()
                            .getBean(DataSource.class)
                            .unwrap(NemconDataSource.class)
                            .limits())
                    .as("local mode has limits")
                    .isEmpty();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aPoolKeepsASettingThatNoOtherPoolHasAndCanStillPrepare(CapturedOutput output) throws SQLException {
        try (ConfigurableApplicationContext shop = start(OnePool.class, "kind=dbcp with a query timeout")) {
            Run run = new Run(shop);
            run.in(PROPAGATION_REQUIRED, status -> {
                assertThat(run.jdbc().execute((StatementCallback<Integer>) Statement::getQueryTimeout))
                        .isEqualTo(5);
                assertThat(shop.getBean(BasicDataSource.class).getNumActive()).isOne();
            });

            assertThat(shop.getBean(DataSource.class)
                            .unwrap(NemconDataSource.class)
                            .limits())
                    .isEmpty();
        }

        assertThat(output).doesNotContain("failed to close", "local mode");
    }

    /** Asks for the transaction manager by the class that it has without Nemcon. */
    @EnableAutoConfiguration
    static class Job {
        @Bean
        Supplier<TransactionTemplate> steps(DataSourceTransactionManager transactionManager) {
            return () -> new TransactionTemplate(transactionManager);
        }
    }

    @Test
    void aManagerThatIsInjectedByItsJdbcClassSharesItsTransactionsWithTheBean() {
        try (Comparison both =
                Comparison.of(Job.class, Applications.WITHOUT_JPA, "spring.datasource.url=${first.url}")) {
            both.expect(ArithmeticException.class, List.of("1:0", "3:0", "5:0"), run -> {
                step(run, PROPAGATION_REQUIRED, () -> {
                    run.sell(1);
                    assertThatThrownBy(() -> step(run, PROPAGATION_NESTED, () -> sellAndFail(run, 2)))
                            .isInstanceOf(ArithmeticException.class);
                    run.in(PROPAGATION_MANDATORY, status -> run.sell(3));
                });
                return run.in(PROPAGATION_REQUIRED, status -> {
                    step(run, PROPAGATION_REQUIRED, () -> run.sell(4));
                    step(run, PROPAGATION_REQUIRES_NEW, () -> run.sell(5));
                    sellAndFail(run, 6);
                });
            });
        }
    }

    private static void step(Run run, int propagation, Runnable work) {
        TransactionTemplate step = (TransactionTemplate)
                run.application().getBean("steps", Supplier.class).get();
        step.setPropagationBehavior(propagation);
        step.executeWithoutResult(status -> work.run());
    }

    private static void sellAndFail(Run run, int id) {
        run.sell(id);
        throw new ArithmeticException();
    }

    @Test
    void twoPoolsKeepTheirClassesAndCommitTogetherOrNotAtAll() {
        try (ConfigurableApplicationContext shop = start(TwoPools.class)) {
            JdbcTemplate orders = new JdbcTemplate(shop.getBean("audited", DataSource.class));
            JdbcTemplate stock = new JdbcTemplate(shop.getBean(DruidDataSource.class));
            Run run = new Run(shop);
            run.in(PROPAGATION_REQUIRED, status -> {
                orders.update("insert into sale (id) values (1)");
                stock.update("insert into sale (id) values (1)");
            });

            for (List<JdbcTemplate> order : List.of(List.of(orders, stock), List.of(stock, orders))) {
                assertThatThrownBy(() -> run.in(PROPAGATION_REQUIRED, status -> {
                            order.get(0).update("insert into sale (id) values (2)");
                            order.get(1).update("insert into sale (id, receipt) values (2, 7), (3, 7)");
                        }))
                        .isInstanceOf(DuplicateKeyException.class);
            }

            assertThat(Applications.sales(shop, "first")).containsExactly("1:0");
            assertThat(Applications.sales(shop, "second")).containsExactly("1:0");
            assertThat(shop.getBean(HikariDataSource.class)
                            .getHikariPoolMXBean()
                            .getTotalConnections())
                    .isBetween(1, 3);
        }
    }

    @Test
    void poolsWithoutReadableLoginsPrepareTheirBranches() {
        try (ConfigurableApplicationContext shop = start(PoolsWithoutUrls.class, "nemcon.decided-by=group")) {
            new Run(shop).in(PROPAGATION_REQUIRED, status -> {
                for (String name : List.of("orders", "stock")) {
                    new JdbcTemplate(shop.getBean(name, DataSource.class)).update("insert into sale (id) values (1)");
                }
            });

            assertThat(Applications.sales(shop, "first")).containsExactly("1:0");
            assertThat(Applications.sales(shop, "second")).containsExactly("1:0");
        }
    }

    @Test
    void aModeThatAPoolDoesNotAllowStopsTheStart() {
        assertThatThrownBy(() -> start(
                        PoolsWithoutUrls.class,
                        "stock.url=jdbc:h2:mem:token",
                        "nemcon.datasource.stock.mode=two-phase"))
                .hasStackTraceContaining("two-phase mode is not possible");
    }

    @Test
    void aTargetThatARouterGetsLaterIsEnlistedToo() {
        try (ConfigurableApplicationContext shop = start(OnePool.class, "kind=routing");
                HikariDataSource second = hikari(shop.getEnvironment().getProperty("second.url"))) {
            shop.getBean(Tenants.class).serve(Map.of("second", second), "second");

            assertThatThrownBy(() -> commitOneAndFailInTheNext(new Run(shop))).isInstanceOf(ArithmeticException.class);

            assertThat(Applications.sales(shop, "second")).containsExactly("1:0", "2:0");
            assertThat(Applications.sales(shop, "first")).isEmpty();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anUnknownDataSourceStopsTheStartWithItsNameAndTheRemedies(CapturedOutput output) {
        assertThatThrownBy(() -> start(OnePool.class, "kind=homemade")).hasStackTraceContaining("takes no part");

        assertThat(output)
                .contains(
                        "APPLICATION FAILED TO START",
                        "The data source 'dataSource'",
                        "nemcon.datasource.datasource.mode=local",
                        "nemcon.datasource.datasource.enlist=false");
    }

    @Test
    void anUnknownDataSourceTakesPartInLocalModeOrStaysOutsideAsItsPropertySays() {
        Map.of("mode=local", List.of("1:0", "2:0"), "enlist=false", List.of("1:0", "2:0", "3:0"))
                .forEach((property, sales) -> {
                    try (ConfigurableApplicationContext shop =
                            start(OnePool.class, "kind=homemade", "nemcon.datasource.datasource." + property)) {
                        assertThat(Comparison.play(shop, OwnDataSourcesIT::commitOneAndFailInTheNext)
                                        .sales())
                                .as(property)
                                .isEqualTo(sales);
                    }
                });
    }

    @Test
    void aPoolThatTheApplicationGivesToNemconItselfStillWorks() {
        try (ConfigurableApplicationContext shop = start(PoolGivenToNemcon.class)) {
            assertThat(Comparison.play(shop, OwnDataSourcesIT::commitOneAndFailInTheNext)
                            .sales())
                    .containsExactly("1:0", "2:0");
        }
    }

    @Test
    void aNamedDatabaseThatIsNotEnlistedCommitsByItselfAndIsNotThePrimaryOne() {
        try (ConfigurableApplicationContext shop = start(
                JdbcTransactionsIT.Shop.class,
                "nemcon.datasource.a-replica.url=${second.url}",
                "nemcon.datasource.a-replica.enlist=false",
                "nemcon.datasource.orders.url=${first.url}")) {
            HikariDataSource replica = shop.getBean("a-replica", HikariDataSource.class);

            new Run(shop).in(PROPAGATION_REQUIRED, status -> {
                new JdbcTemplate(replica).update("insert into sale (id) values (1)");
                status.setRollbackOnly();
            });

            assertThat(Applications.sales(shop, "second")).containsExactly("1:0");
            assertThat(shop.getBean(DataSource.class)).isSameAs(shop.getBean("orders"));
        }
    }
}
