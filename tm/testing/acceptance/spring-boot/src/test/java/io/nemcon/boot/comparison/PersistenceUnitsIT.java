package io.nemcon.boot.comparison;

import static io.nemcon.boot.comparison.JpaTransactionsIT.entities;
import static io.nemcon.boot.comparison.JpaTransactionsIT.unit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.boot.comparison.Comparison.Result;
import io.nemcon.boot.comparison.Comparison.Run;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.spring.transaction.SpringTransactionManager;
import jakarta.jms.ConnectionFactory;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Wherever a persistence unit gets its connections, its work is part of the transaction or is refused. */
class PersistenceUnitsIT {

    private static final String BOOTS_POOL = "spring.datasource.url=${first.url}";

    private static HikariDataSource pool(String url, boolean autoCommit) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        pool.setMinimumIdle(0);
        pool.setAutoCommit(autoCommit);
        return pool;
    }

    /** Keeps a pool from being a bean, and closes it with the application. */
    record Hidden(HikariDataSource pool) implements AutoCloseable {
        @Override
        public void close() {
            pool.close();
        }
    }

    private static Object commitOneAndFailInTheNext(Run run) {
        run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(1)));
        return run.in(PROPAGATION_REQUIRED, status -> {
            entities(run).persist(new Sale(2));
            entities(run).flush();
            throw new ArithmeticException();
        });
    }

    @EnableAutoConfiguration
    static class OwnManager {
        @Bean
        PlatformTransactionManager transactionManager(EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BOOTS_POOL,
                "nemcon.datasource.first.url=${first.url}",
                BOOTS_POOL + " nemcon.datasource.second.url=${second.url} nemcon.transaction-managers=separate"
            })
    void anOwnManagerKeepsItsTransactions(String databases) {
        try (ConfigurableApplicationContext shop = Applications.start(OwnManager.class, true, databases.split(" "))) {
            assertThat(Comparison.play(shop, PersistenceUnitsIT::commitOneAndFailInTheNext))
                    .isEqualTo(new Result(ArithmeticException.class, List.of("1:0")));
        }
    }

    @EnableAutoConfiguration
    static class UnitWithItsOwnPool {
        @Bean
        Hidden hidden(@Value("${first.url}") String url) {
            return new Hidden(pool(url, true));
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(
                Hidden hidden, @Value("${disguised:false}") boolean disguised) {
            return unit(disguised ? new OwnDataSourcesIT.Homemade(hidden.pool()::getConnection) : hidden.pool());
        }

        @Bean
        JdbcTemplate jdbcTemplate(Hidden hidden) {
            return new JdbcTemplate(hidden.pool());
        }

        /** Spring Boot creates this manager only beside a data source. */
        @Bean
        @ConditionalOnProperty(name = "nemcon.enabled", havingValue = "false")
        PlatformTransactionManager transactionManager(EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }

    @Test
    void aPoolThatIsNoBeanTakesPartWithJpaAndJdbc() {
        try (Comparison both = Comparison.of(UnitWithItsOwnPool.class, "spring.datasource.url=${second.url}")) {
            both.expect(ArithmeticException.class, List.of("1:0"), PersistenceUnitsIT::commitOneAndFailInTheNext);
            both.expect(
                    "done",
                    List.of(),
                    run -> run.in(PROPAGATION_REQUIRED, status -> {
                        run.sell(1);
                        assertThat(entities(run).find(Sale.class, 1)).isNotNull();
                        status.setRollbackOnly();
                    }));
        }
    }

    @Test
    void aDataSourceThatCannotBeEnlistedServesQueriesAndRefusesWrites() {
        try (ConfigurableApplicationContext shop = Applications.start(
                UnitWithItsOwnPool.class, true, "spring.datasource.url=${second.url}", "disguised=true")) {
            Run run = new Run(shop);
            run.sell(7);
            run.in(
                    PROPAGATION_REQUIRED,
                    status -> assertThat(entities(run).find(Sale.class, 7)).isNotNull());

            assertThatThrownBy(() -> commitOneAndFailInTheNext(run))
                    .hasStackTraceContaining("nemcon.datasource.entitymanagerfactory.mode=local");
            assertThat(Applications.sales(shop, "first")).containsExactly("7:0");
        }
    }

    /** Prepares each transaction in its own way, as an application does for row-level security. */
    @SuppressWarnings("serial") // like its superclass
    static class OwnDialect extends HibernateJpaDialect {
        @Override
        public Object beginTransaction(EntityManager manager, TransactionDefinition definition) throws SQLException {
            Object settings = super.beginTransaction(manager, definition);
            manager.createNativeQuery("set local shop.tenant = 'north'").executeUpdate();
            return settings;
        }
    }

    /** Follows the advice of the refusal. */
    @SuppressWarnings("serial") // like its superclass
    static class PreparingDialect extends HibernateJpaDialect {
        @Override
        public Object prepareTransaction(EntityManager manager, boolean readOnly, String name) {
            Object settings = super.prepareTransaction(manager, readOnly, name);
            manager.createNativeQuery("select set_config('shop.tenant', 'north', true)")
                    .getSingleResult();
            return settings;
        }
    }

    @EnableAutoConfiguration
    static class UnitWithDialect {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(
                DataSource source, @Value("${prepares:false}") boolean prepares) {
            LocalContainerEntityManagerFactoryBean unit = unit(source);
            unit.setJpaDialect(prepares ? new PreparingDialect() : new OwnDialect());
            return unit;
        }

        @Bean
        @ConditionalOnProperty("nemcon.transaction-managers")
        PlatformTransactionManager transactionManager(EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }

    @Test
    void aDialectThatBeginsTransactionsIsRefusedAndKeepsItsManagerFromJoining() {
        assertThatThrownBy(() -> Applications.start(UnitWithDialect.class, true, BOOTS_POOL))
                .hasStackTraceContaining("refused risk " + RiskKind.CUSTOM_JPA_DIALECT.id())
                .hasStackTraceContaining(OwnDialect.class.getName() + ", overrides beginTransaction");

        assertThatThrownBy(() -> Applications.start(
                        UnitWithDialect.class,
                        true,
                        BOOTS_POOL,
                        "nemcon.transaction-managers=join",
                        "nemcon.accepted-risks=" + RiskKind.CUSTOM_JPA_DIALECT.id()))
                .hasStackTraceContaining("'transactionManager' cannot join, because its JpaDialect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nemcon.enabled=true", "nemcon.transaction-managers=join"})
    @ExtendWith(OutputCaptureExtension.class)
    void aDialectThatPreparesTransactionsIsCalled(String managers, CapturedOutput output) {
        try (ConfigurableApplicationContext shop =
                Applications.start(UnitWithDialect.class, true, BOOTS_POOL, "prepares=true", managers)) {
            Run run = new Run(shop);

            run.in(
                    PROPAGATION_REQUIRED,
                    status -> assertThat(entities(run)
                                    .createNativeQuery("select current_setting('shop.tenant')")
                                    .getSingleResult())
                            .isEqualTo("north"));
        }
        assertThat(output).doesNotContain("overrides beginTransaction");
    }

    @Test
    void aUnitThatOpensConnectionsByItsOwnUrlStopsTheStart() {
        assertThatThrownBy(() -> Applications.start(
                        JpaTransactionsIT.BootsUnit.class,
                        true,
                        BOOTS_POOL,
                        "spring.jpa.properties.jakarta.persistence.jdbc.url=${second.url}"))
                .hasStackTraceContaining("opens connections by itself");
    }

    @EnableAutoConfiguration
    static class UnitBuiltByHand {
        @Bean
        EntityManagerFactory entityManagerFactory(DataSource source) {
            LocalContainerEntityManagerFactoryBean unit = unit(source);
            unit.afterPropertiesSet();
            return unit.getObject();
        }
    }

    @Test
    void changesOfAUnitThatWasBuiltByHandFailTheCommit() {
        try (ConfigurableApplicationContext shop = Applications.start(UnitBuiltByHand.class, true, BOOTS_POOL)) {
            Run run = new Run(shop);
            run.sell(7);
            run.in(
                    PROPAGATION_REQUIRED,
                    status -> assertThat(entities(run).find(Sale.class, 7)).isNotNull());

            assertThatThrownBy(() -> run.in(PROPAGATION_REQUIRED, status -> {
                        run.sell(8);
                        entities(run).persist(new Sale(1));
                    }))
                    .hasMessageContaining("would not be written");
            assertThat(Applications.sales(shop, "first")).containsExactly("7:0");
        }
    }

    /** Has a manager of each kind beside Nemcon's, as if a later auto-configuration had added them. */
    @EnableAutoConfiguration
    static class SeveralManagers extends JpaTransactionsIT.TwoUnits {
        @Bean
        @Primary
        JtaTransactionManager transactionManager(Nemcon nemcon) {
            return new SpringTransactionManager(nemcon, new StaticListableBeanFactory());
        }

        @Bean
        JmsTransactionManager brokerManager() {
            return new JmsTransactionManager(Mockito.mock(ConnectionFactory.class));
        }

        @Bean
        PlatformTransactionManager secondManager(@Qualifier("secondUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }

    @Test
    void onlyAUnitWithAManagerOfItsOwnStaysLocal() {
        try (ConfigurableApplicationContext shop = Applications.start(
                SeveralManagers.class,
                true,
                "nemcon.transaction-managers=separate",
                "nemcon.datasource.first.primary=true",
                "nemcon.datasource.first.url=${first.url}",
                "nemcon.datasource.second.url=${second.url}")) {
            EntityManager second = SharedEntityManagerCreator.createSharedEntityManager(
                    shop.getBean("secondUnit", EntityManagerFactory.class));

            assertThat(Comparison.play(shop, PersistenceUnitsIT::commitOneAndFailInTheNext)
                            .sales())
                    .containsExactly("1:0");
            new TransactionTemplate(shop.getBean("secondManager", PlatformTransactionManager.class))
                    .executeWithoutResult(status -> {
                        assertThat(shop.getBean(Nemcon.class).enlister().inTransaction())
                                .isFalse();
                        second.persist(new Sale(3));
                    });
            assertThat(Applications.sales(shop, "second")).containsExactly("3:0");
        }
    }

    /** Gives each tenant the connections of one data source. */
    static class Databases extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
        private final DataSource any;
        private final DataSource ofTenant;

        Databases(DataSource any, DataSource ofTenant) {
            this.any = any;
            this.ofTenant = ofTenant;
        }

        @Override
        protected DataSource selectAnyDataSource() {
            return any;
        }

        @Override
        protected DataSource selectDataSource(String tenant) {
            return ofTenant;
        }
    }

    static class Schemas extends Databases {
        Schemas(DataSource any, DataSource ofTenant) {
            super(any, ofTenant);
        }

        @Override
        public Connection getConnection(String tenant) throws SQLException {
            Connection connection = super.getConnection(tenant);
            switchTo(tenant, connection);
            return connection;
        }

        @Override
        public void releaseConnection(String tenant, Connection connection) throws SQLException {
            switchTo("public", connection);
            connection.close();
        }

        @Override
        public boolean supportsAggressiveRelease() {
            return false;
        }

        /** No pool undoes this statement. */
        private static void switchTo(String schema, Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("set search_path to " + schema);
            }
        }
    }

    @EnableAutoConfiguration
    static class Tenants {
        @Bean
        Hidden hidden(@Value("${first.url}") String url, @Value("${auto-commit:true}") boolean autoCommit) {
            return new Hidden(pool(url, autoCommit));
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(
                DataSource main, Hidden hidden, @Value("${tenancy}") String tenancy) {
            LocalContainerEntityManagerFactoryBean unit = unit(main);
            unit.setJpaPropertyMap(Map.of(
                    "hibernate.multi_tenant_connection_provider",
                    switch (tenancy) {
                        case "databases" -> new Databases(main, hidden.pool());
                        case "schemas" -> new Schemas(main, main);
                        default -> new Schemas(main, hidden.pool());
                    },
                    "hibernate.tenant_identifier_resolver",
                    new CurrentTenantIdentifierResolver<String>() {
                        @Override
                        public String resolveCurrentTenantIdentifier() {
                            return "north";
                        }

                        @Override
                        public boolean validateExistingCurrentSessions() {
                            return false;
                        }
                    }));
            return unit;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDatabaseOfATenantTakesPartWithJpaAndJdbc(boolean autoCommit) {
        try (Comparison both = Comparison.of(
                Tenants.class,
                "spring.datasource.url=${second.url}",
                "tenancy=databases",
                "auto-commit=" + autoCommit)) {
            both.expect(ArithmeticException.class, List.of("1:0"), PersistenceUnitsIT::commitOneAndFailInTheNext);
            both.expect("done", List.of("3:0"), run -> run.in(PROPAGATION_REQUIRED, status -> run.sell(3)));
        }
    }

    @Test
    void theDatabaseOfATenantIsRetiredByItsNameWhileTheApplicationRuns() {
        try (ConfigurableApplicationContext shop =
                Applications.start(Tenants.class, true, "spring.datasource.url=${second.url}", "tenancy=databases")) {
            Run run = new Run(shop);
            ParticipantAgent agent = ParticipantAgent.of(shop.getBean(Nemcon.class));
            List<ResourceName> others = resourcesOf(agent);
            run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(1)));
            List<ResourceName> ofTenant = resourcesOf(agent).stream()
                    .filter(resource -> !others.contains(resource))
                    .toList();
            assertThat(ofTenant).hasSize(1);

            assertThat(agent.retire(ofTenant.get(0))).isTrue();

            assertThatThrownBy(() ->
                            run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(2))))
                    .hasStackTraceContaining("closed");
            assertThat(resourcesOf(agent)).isEqualTo(others);
            assertThat(run.outside().queryForList("select id from sale", Integer.class))
                    .containsExactly(1);
        }
    }

    private static List<ResourceName> resourcesOf(ParticipantAgent agent) {
        return agent.vitals().stream().map(VitalSigns::resource).toList();
    }

    private static List<Integer> salesOfTenant(Run run, Runnable work) {
        run.outside()
                .execute(
                        "drop schema if exists north cascade; create schema north; create table north.sale (like sale including all)");
        work.run();
        return run.outside().queryForList("select id from north.sale order by id", Integer.class);
    }

    @Test
    void jdbcWorksInTheSchemaOfTheTenantUntilTheLastCallback() {
        try (Comparison both = Comparison.of(
                Tenants.class, BOOTS_POOL, "tenancy=schemas", "spring.datasource.hikari.maximum-pool-size=2")) {
            both.expect(
                    List.of(1, 2, 3, 4, 5, 6),
                    List.of("7:0"),
                    run -> salesOfTenant(run, () -> {
                        run.in(PROPAGATION_REQUIRED, status -> {
                            run.sell(1);
                            entities(run).persist(new Sale(2));
                            entities(run).flush();
                            run.in(PROPAGATION_REQUIRES_NEW, inner -> run.sell(3));
                            run.sell(4);
                            entities(run).persist(new Sale(5));
                            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                                @Override
                                public void beforeCommit(boolean readOnly) {
                                    run.sell(6);
                                }

                                @Override
                                public void afterCommit() {
                                    assertThat(run.jdbc().queryForObject("select count(*) from sale", Integer.class))
                                            .isEqualTo(6);
                                }
                            });
                        });
                        run.sell(7);
                    }));
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void noConnectionReturnsToThePoolInTheSchemaOfATenant(CapturedOutput output) {
        try (ConfigurableApplicationContext shop = Applications.start(
                Tenants.class, true, BOOTS_POOL, "tenancy=schemas", "spring.datasource.hikari.maximum-pool-size=1")) {
            Run run = new Run(shop);
            List<Runnable> transactions = List.of(
                    () -> run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(1))),
                    () -> assertThatThrownBy(() -> run.in(
                                    PROPAGATION_REQUIRED,
                                    status -> entities(run).persist(new Sale(1))))
                            .isInstanceOf(DataIntegrityViolationException.class),
                    () -> run.in(PROPAGATION_REQUIRED, status -> {
                        assertThat(entities(run)
                                        .createQuery("select s from Sale s")
                                        .getResultStream()
                                        .findFirst())
                                .isPresent();
                        entities(run).persist(new Sale(2));
                    }));

            assertThat(salesOfTenant(
                            run,
                            () -> transactions.forEach(transaction -> {
                                transaction.run();
                                assertThat(run.jdbc().queryForObject("select current_schema()", String.class))
                                        .isEqualTo("public");
                            })))
                    .containsExactly(1, 2);
        }
        assertThat(output).doesNotContain("takes no more work");
    }

    @Test
    void aTenantsPoolThatIsOutOfReachServesQueriesAndRefusesWrites() {
        try (ConfigurableApplicationContext shop =
                Applications.start(Tenants.class, true, "spring.datasource.url=${second.url}", "tenancy=hidden")) {
            Run run = new Run(shop);

            assertThat(salesOfTenant(run, () -> {
                        run.in(
                                PROPAGATION_REQUIRED,
                                status -> assertThat(entities(run).find(Sale.class, 1))
                                        .isNull());
                        assertThatThrownBy(() -> commitOneAndFailInTheNext(run))
                                .hasStackTraceContaining("its connection for the tenant 'north' takes no part");
                        run.outside()
                                .execute("create function north.sell() returns int language sql as"
                                        + " 'insert into north.sale (id) values (9) returning id'");
                        assertThatThrownBy(() -> run.in(
                                        PROPAGATION_REQUIRED,
                                        status -> entities(run)
                                                .createNativeQuery("select sell()")
                                                .getSingleResult()))
                                .hasStackTraceContaining("its connection for the tenant 'north' takes no part");
                        assertThat(new JdbcTemplate(shop.getBean(Hidden.class).pool())
                                        .queryForObject("select current_schema()", String.class))
                                .isEqualTo("public");
                    }))
                    .isEmpty();
        }
    }
}
