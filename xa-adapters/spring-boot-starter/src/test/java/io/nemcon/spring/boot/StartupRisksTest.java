package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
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
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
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
                mistake(
                        RiskKind.AMBIGUOUS_PRIMARY_DATABASE,
                        runner -> runner.withPropertyValues("nemcon.datasource.orders.primary=false")),
                mistake(
                        RiskKind.IN_MEMORY_LEDGER,
                        runner -> runner.withClassLoader(new FilteredClassLoader("org.springframework.test."))));
    }

    @Test
    void aCorrectApplicationLogsOneSummaryAndNoWarning(CapturedOutput output) {
        application.withPropertyValues("nemcon.risks=refuse").run(context -> assertThat(
                        context.getBean(Nemcon.class).risks().list())
                .isEmpty());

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
    void aRiskIsLoggedOnceInTheSummaryByDefault(
            RiskKind kind, UnaryOperator<ApplicationContextRunner> change, CapturedOutput output) {
        change.apply(application)
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().needingAttention())
                        .extracting(Risk::kind)
                        .containsExactly(kind));

        assertThat(output.getAll())
                .containsSubsequence("and warns of risks", "resource orders", "risk " + kind.id(), kind.remedy())
                .containsOnlyOnce(kind.consequence())
                .doesNotContain("no risks found");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedRiskStopsTheStartUnlessItIsAccepted(RiskKind kind, UnaryOperator<ApplicationContextRunner> change) {
        ApplicationContextRunner refusing = change.apply(application).withPropertyValues("nemcon.risks=refuse");

        refusing.run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                .extracting(refused -> refused.risk().kind())
                .isEqualTo(kind));
        refusing.withPropertyValues("nemcon.accepted-risks=" + kind.id())
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::status)
                        .containsExactly(Risk.Status.ACCEPTED));
    }

    @Test
    void aLocalManagerThatIsNoBeanMayWriteOnlyToItsOwnDatabase() {
        application.withPropertyValues("nemcon.risks=refuse").run(context -> {
            DataSource orders = context.getBean("orders", DataSource.class);
            JdbcTemplate own = new JdbcTemplate(orders);
            JdbcTemplate other = new JdbcTemplate(context.getBean("stock", DataSource.class));
            own.execute("CREATE TABLE entry(id INT)");
            other.execute("CREATE TABLE entry(id INT)");
            TransactionTemplate local = new TransactionTemplate(new DataSourceTransactionManager(orders));
            local.executeWithoutResult(status -> own.update("INSERT INTO entry VALUES (1)"));
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();

            assertThatThrownBy(() -> local.executeWithoutResult(status -> {
                        own.update("INSERT INTO entry VALUES (2)");
                        other.update("INSERT INTO entry VALUES (2)");
                    }))
                    .hasMessageContaining(RiskKind.OWN_TRANSACTION_MANAGERS.id());
            assertThat(own.queryForList("SELECT id FROM entry", Integer.class)).containsExactly(1);
            assertThat(other.queryForList("SELECT id FROM entry")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "stock"})
    void aNamedDatabaseDoesNotTakeThePlaceOfAnOwnDataSourceUnasked(String primary) {
        ApplicationContextRunner mixed = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withUserConfiguration(OwnPool.class)
                .withPropertyValues(
                        "nemcon.in-memory=true",
                        "nemcon.risks=refuse",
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
                .withPropertyValues(
                        "nemcon.in-memory=true", "nemcon.risks=refuse", "nemcon.datasource.stock.url=" + url())
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }

    @Test
    void anAcceptedRiskNeedsAKnownId() {
        application.withPropertyValues("nemcon.accepted-risks=unforced-comits").run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining("'unforced-comits', which is not the id of a risk"));
    }

    @Test
    void anOwnClientThatOnlyWarnsIsRefusedIfThePropertyAsksForMore() {
        application
                .withBean(Nemcon.class, () -> Nemcon.open(NemconConfig.inMemory()))
                .withPropertyValues("nemcon.risks=refuse")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("own Nemcon bean only warns"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionMayOnlyReadThroughADataSourceThatIsNotEnlisted(boolean ownBean) {
        (ownBean
                        ? application.withUserConfiguration(OwnPool.class)
                        : application.withPropertyValues("nemcon.datasource.audit.url=" + url()))
                .withPropertyValues("nemcon.risks=refuse", "nemcon.datasource.audit.enlist=false")
                .run(context -> {
                    JdbcTemplate audit = new JdbcTemplate(context.getBean("audit", HikariDataSource.class));
                    TransactionTemplate transaction =
                            new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    audit.execute("CREATE TABLE entry(id INT)");
                    audit.update("INSERT INTO entry VALUES (1)");
                    transaction.executeWithoutResult(status -> audit.queryForList("SELECT id FROM entry"));
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();

                    assertThatThrownBy(() -> transaction.executeWithoutResult(
                                    status -> audit.update("INSERT INTO entry VALUES (2)")))
                            .hasRootCauseInstanceOf(RiskRefusedException.class)
                            .hasMessageContaining(RiskKind.CONNECTION_OUTSIDE_TRANSACTION.id() + ":audit");
                    assertThat(audit.queryForList("SELECT id FROM entry", Integer.class))
                            .containsExactly(1);
                });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedRiskAlsoStopsAStartWithLazyBeans(RiskKind kind, UnaryOperator<ApplicationContextRunner> change) {
        change.apply(application)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withPropertyValues("nemcon.risks=refuse")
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
        application.withUserConfiguration(OwnJtaManager.class).run(context -> assertThat(
                        context.getBean(Nemcon.class).risks().list())
                .isEmpty());
    }

    @Test
    void aDataSourceOfAParentContextIsListed() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.registerBean("audit", DataSource.class, () -> new DriverManagerDataSource(url()));
            parent.refresh();
            application.withParent(parent).run(context -> assertThat(
                            context.getBean(Nemcon.class).risks().list())
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple("connection-outside-transaction:audit", Risk.Status.NOT_CHECKED)));
        }
    }

    private static DataSource routerTo(DataSource target) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "only";
            }
        };
        router.setTargetDataSources(Map.of("only", target));
        return router;
    }

    static Stream<UnaryOperator<DataSource>> wrappers() {
        return Stream.of(DelegatingDataSource::new, StartupRisksTest::routerTo);
    }

    @ParameterizedTest
    @MethodSource("wrappers")
    void aWrapperThatIsNotEnlistedIsListedIfItsTargetIsNoBean(UnaryOperator<DataSource> wrapper) {
        application
                .withBean("audit", DataSource.class, () -> wrapper.apply(new DriverManagerDataSource(url())))
                .withPropertyValues("nemcon.risks=refuse", "nemcon.datasource.audit.enlist=false")
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::key, Risk::status)
                        .containsExactly(tuple("connection-outside-transaction:audit", Risk.Status.NOT_CHECKED)));
    }

    static class WrappedPool {
        @Bean
        DataSource wrapper(@Qualifier("audit") DataSource audit) {
            return new DelegatingDataSource(audit);
        }
    }

    @Test
    void aWrapperThatIsNotEnlistedIsNoRiskIfItsTargetIsAWatchedBean() {
        application
                .withUserConfiguration(OwnPool.class, WrappedPool.class)
                .withPropertyValues(
                        "nemcon.risks=refuse",
                        "nemcon.datasource.audit.enlist=false",
                        "nemcon.datasource.wrapper.enlist=false")
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }

    @Test
    void aTransactionThatARouterSendsToATargetThatIsNotEnlistedMayOnlyRead() {
        application
                .withBean(
                        "audit",
                        DataSource.class,
                        () -> routerTo(new DriverManagerDataSource(url() + ";DB_CLOSE_DELAY=-1")))
                .withPropertyValues("nemcon.risks=refuse", "nemcon.datasource.audit-only.enlist=false")
                .run(context -> {
                    JdbcTemplate audit = new JdbcTemplate(context.getBean("audit", DataSource.class));
                    TransactionTemplate transaction =
                            new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    audit.execute("CREATE TABLE entry(id INT)");
                    transaction.executeWithoutResult(status -> audit.queryForList("SELECT id FROM entry"));
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();

                    assertThatThrownBy(() -> transaction.executeWithoutResult(
                                    status -> audit.update("INSERT INTO entry VALUES (1)")))
                            .hasMessageContaining("connection-outside-transaction:audit:only");
                    assertThat(audit.queryForList("SELECT id FROM entry")).isEmpty();
                });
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
        application.withClassLoader(withoutMetadata).run(context -> assertThat(
                        context.getBean(Nemcon.class).risks().list())
                .extracting(Risk::kind, Risk::status)
                .containsExactly(tuple(RiskKind.UNKNOWN_PROPERTY, Risk.Status.NOT_CHECKED)));
    }
}
