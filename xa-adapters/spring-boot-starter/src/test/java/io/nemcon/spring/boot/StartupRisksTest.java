package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The risks that an application's configuration shows, and the summary that lists them. */
@ExtendWith(OutputCaptureExtension.class)
class StartupRisksTest {
    static class OwnManager {
        @Bean
        PlatformTransactionManager ordersManager(@Qualifier("orders") DataSource orders) {
            return new DataSourceTransactionManager(orders);
        }
    }

    static class HandWrittenManager {
        @Bean
        PlatformTransactionManager transactionManager() {
            return mock(PlatformTransactionManager.class);
        }
    }

    static class OwnPool {
        @Bean
        HikariDataSource audit() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url());
            return pool;
        }
    }

    static class QualifiedPool {
        @Bean(defaultCandidate = false)
        HikariDataSource audit() {
            return new OwnPool().audit();
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "nemcon.datasource.orders.url=" + url(),
                    "nemcon.datasource.orders.primary=true",
                    "nemcon.datasource.stock.url=" + url());

    private static String url() {
        return "jdbc:h2:mem:" + UUID.randomUUID();
    }

    private static Arguments mistake(RiskKind kind, UnaryOperator<ApplicationContextRunner> change) {
        return Arguments.of(kind, change);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake(RiskKind.OWN_TRANSACTION_MANAGERS, runner -> runner.withUserConfiguration(OwnManager.class)),
                mistake(
                        RiskKind.OWN_TRANSACTION_MANAGERS,
                        runner -> runner.withUserConfiguration(HandWrittenManager.class)),
                mistake(RiskKind.UNKNOWN_PROPERTY, runner -> runner.withPropertyValues("nemcon.gruop=localhost:7650")),
                mistake(RiskKind.AMBIGUOUS_PRIMARY_DATABASE, StartupRisksTest::withoutOrder));
    }

    /** Declares the databases in a source that has no order, as environment variables have none. */
    private static ApplicationContextRunner withoutOrder(ApplicationContextRunner runner) {
        Map<String, Object> urls = Map.of("nemcon.datasource.orders.url", url(), "nemcon.datasource.stock.url", url());
        return runner.withPropertyValues("nemcon.datasource.orders.primary=false")
                .withInitializer(context ->
                        context.getEnvironment().getPropertySources().addLast(new MapPropertySource("urls", urls)));
    }

    @Test
    void aCorrectApplicationLogsOneSummaryAndNoWarning(CapturedOutput output) {
        application.run(context ->
                assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());

        assertThat(output.getAll())
                .containsSubsequence(
                        "uses a ledger in memory",
                        "and refuses risks",
                        "resource orders: H2",
                        "resource stock: H2",
                        "no risks found")
                .containsOnlyOnce("no risks found")
                .doesNotContain("WARN");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRiskIsLoggedOnceInTheSummaryIfRisksAreOnlyReported(
            RiskKind kind, UnaryOperator<ApplicationContextRunner> change, CapturedOutput output) {
        change.apply(application)
                .withPropertyValues("nemcon.risks=warn")
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().needingAttention())
                        .extracting(Risk::kind)
                        .containsExactly(kind));

        assertThat(output.getAll())
                .containsSubsequence("and warns of risks", "resource orders", "risk " + kind.id())
                .containsOnlyOnce("to go on as it is")
                .doesNotContain("no risks found");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedRiskStopsTheStartUnlessItIsAccepted(RiskKind kind, UnaryOperator<ApplicationContextRunner> change) {
        ApplicationContextRunner refusing = change.apply(application);

        refusing.run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                .extracting(refused -> refused.risk().kind())
                .isEqualTo(kind));
        refusing.withPropertyValues("nemcon.accepted-risks=" + kind.id())
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::status)
                        .containsExactly(Risk.Status.ACCEPTED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "stock"})
    void aNamedDatabaseDoesNotTakeThePlaceOfAnOwnDataSourceUnasked(String primary) {
        ApplicationContextRunner mixed = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withUserConfiguration(OwnPool.class)
                .withPropertyValues(
                        "nemcon.in-memory=true",
                        "spring.datasource.url=" + url(),
                        "nemcon.datasource.stock.url=" + url());

        mixed.run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                .hasMessageContainingAll(
                        "ambiguous-primary-database", "[audit]", "'stock'", "no pool for spring.datasource"));
        mixed.withPropertyValues("nemcon.datasource." + primary + ".primary=true")
                .run(context -> {
                    assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean(primary));
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
                });
    }

    @Test
    void anOwnDataSourceThatNeedsAQualifierIsNoRivalOfTheOnlyNamedDatabase() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withUserConfiguration(QualifiedPool.class)
                .withPropertyValues("nemcon.in-memory=true", "nemcon.datasource.stock.url=" + url())
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }

    @Test
    void anUnknownIdAmongTheAcceptedRisksIsAWarning(CapturedOutput output) {
        application
                .withPropertyValues("nemcon.accepted-risks=unforced-comits")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsPattern("WARN.*'unforced-comits', which is not the id of a risk");
    }

    @Test
    void anOwnClientThatOnlyWarnsIsRefusedIfThePropertyAsksForMore() {
        application
                .withBean(
                        Nemcon.class, () -> Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.WARN)))
                .withPropertyValues("nemcon.risks=refuse")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("own Nemcon bean only warns"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteThroughADataSourceThatIsNotEnlistedCommitsByItselfAndIsNoRisk(boolean ownBean) {
        (ownBean
                        ? application.withUserConfiguration(OwnPool.class)
                        : application.withPropertyValues("nemcon.datasource.audit.url=" + url()))
                .withPropertyValues("nemcon.datasource.audit.enlist=false")
                .run(context -> {
                    JdbcTemplate audit = new JdbcTemplate(context.getBean("audit", HikariDataSource.class));
                    audit.execute("CREATE TABLE entry(id INT)");

                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                            .executeWithoutResult(status -> {
                                audit.update("INSERT INTO entry VALUES (1)");
                                status.setRollbackOnly();
                            });

                    assertThat(audit.queryForList("SELECT id FROM entry", Integer.class))
                            .containsExactly(1);
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
                });
    }

    @Test
    void aLedgerInMemoryOutsideOfTestsIsANote() {
        application
                .withClassLoader(new FilteredClassLoader("org.springframework.test."))
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::kind, Risk::status)
                        .containsExactly(tuple(RiskKind.IN_MEMORY_LEDGER, Risk.Status.NOTE)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nemcon.transaction-managers=separate", "nemcon.datasource.stock.enlist=false"})
    void anOwnManagerIsNoRiskIfItIsMeantToBeSeparateOrHasTheOnlyResource(String property) {
        application
                .withUserConfiguration(OwnManager.class)
                .withPropertyValues(property)
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }

    static class WrappedPool extends OwnPool {
        @Bean
        @Primary
        DataSource wrapper(@Qualifier("audit") DataSource audit) {
            return new DelegatingDataSource(audit);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void eachEnlistedDatabaseCountsOnceFromTheStartAlsoIfItIsLazy(boolean lazy, boolean enlistsSecond) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withUserConfiguration(WrappedPool.class)
                .withInitializer(context -> {
                    if (lazy) {
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
                    }
                })
                .withPropertyValues(
                        "nemcon.in-memory=true",
                        "nemcon.datasource.stock.url=" + url(),
                        "nemcon.datasource.stock.enlist=" + enlistsSecond)
                .run(context -> {
                    RiskRegistry risks =
                            RiskRegistry.of(context.getBean(Nemcon.class).risks());
                    assertThat(risks.hasSeveralResources()).isEqualTo(enlistsSecond);

                    assertThat(context.getBeansOfType(DataSource.class)).hasSize(3);
                    assertThat(risks.hasSeveralResources()).isEqualTo(enlistsSecond);
                });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedRiskAlsoStopsAStartWithLazyBeans(RiskKind kind, UnaryOperator<ApplicationContextRunner> change) {
        change.apply(application)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                        .extracting(refused -> refused.risk().kind())
                        .isEqualTo(kind));
    }

    static class OwnJtaManager {
        @Bean
        JtaTransactionManager jta(Nemcon nemcon) {
            return new JtaTransactionManager(nemcon.userTransaction(), nemcon.transactionManager());
        }
    }

    @Test
    void anotherJtaManagerForNemconsTransactionsIsNoRisk() {
        application
                .withUserConfiguration(OwnJtaManager.class)
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }

    @Test
    void aDataSourceOfAParentContextIsListed() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.registerBean("audit", DataSource.class, () -> new DriverManagerDataSource(url()));
            parent.refresh();
            application
                    .withParent(parent)
                    .run(context -> assertThat(
                                    context.getBean(Nemcon.class).risks().list())
                            .extracting(Risk::key, Risk::status)
                            .containsExactly(tuple("connection-outside-transaction:audit", Risk.Status.NOT_CHECKED)));
        }
    }

    @Test
    void thePropertiesAreListedAsNotCheckedIfTheStartersMetadataIsMissing() {
        ClassLoader withoutMetadata = new ClassLoader(getClass().getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.endsWith("spring-configuration-metadata.json")
                        ? Collections.emptyEnumeration()
                        : super.getResources(name);
            }
        };
        application
                .withClassLoader(withoutMetadata)
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::kind, Risk::status)
                        .containsExactly(tuple(RiskKind.UNKNOWN_PROPERTY, Risk.Status.NOT_CHECKED)));
    }
}
