package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.annotation.Transactional;

/** Beside the transaction manager of another store, the start gives advice that includes the SQL databases. */
@ExtendWith(OutputCaptureExtension.class)
class OtherStoresTest {
    private static final String JOIN = "nemcon.transaction-managers=join";

    static class Shop {
        @Transactional
        public void run(Runnable work) {
            work.run();
        }
    }

    static class SqlManager {
        @Bean
        @Primary
        JdbcTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    static class DefaultManager {
        @Bean
        TransactionManagementConfigurer defaultManager(PlatformTransactionManager transactionManager) {
            return () -> transactionManager;
        }
    }

    /** Comes after Nemcon's manager, as Spring Boot's for Kafka does. */
    @AutoConfiguration(after = NemconAutoConfiguration.class)
    static class AddedByBoot {
        @Bean
        JmsTransactionManager storeManager() {
            return new JmsTransactionManager(mock(ConnectionFactory.class));
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, TransactionAutoConfiguration.class))
            .withBean(Shop.class)
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "nemcon.datasource.orders.url=jdbc:h2:mem:" + UUID.randomUUID(),
                    "nemcon.datasource.orders.primary=true",
                    "nemcon.datasource.stock.url=jdbc:h2:mem:" + UUID.randomUUID());

    /** MongoDB's and Kafka's managers have a resource, like that of JMS. Neo4j's has none. */
    static Stream<TransactionManager> managers() {
        return Stream.of(
                new JmsTransactionManager(mock(ConnectionFactory.class)),
                mock(PlatformTransactionManager.class),
                mock(ReactiveTransactionManager.class));
    }

    private ApplicationContextRunner with(TransactionManager manager) {
        return application.withBean("storeManager", TransactionManager.class, () -> manager);
    }

    @ParameterizedTest
    @MethodSource("managers")
    void theStartIsRefusedWithTheStepsThatAreStillMissing(TransactionManager manager) {
        with(manager)
                .run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                        .hasMessageContainingAll("[storeManager]", "Declare a JdbcTransactionManager", JOIN));
        with(manager)
                .withPropertyValues(JOIN)
                .run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                        .hasMessageContainingAll("[storeManager]", "Declare a JdbcTransactionManager")
                        .hasMessageNotContaining("join"));
        with(manager)
                .withUserConfiguration(SqlManager.class)
                .run(context -> assertThat(RiskRegistry.refusalIn(context.getStartupFailure()))
                        .hasMessageContainingAll("[transactionManager]", JOIN));
    }

    @ParameterizedTest
    @MethodSource("managers")
    void afterThoseStepsATransactionIncludesAllDatabases(TransactionManager manager, CapturedOutput output) {
        with(manager)
                .withUserConfiguration(SqlManager.class)
                .withPropertyValues(JOIN)
                .run(OtherStoresTest::assertRollsBackEverywhere);

        assertThat(output).doesNotContain("WARN");
    }

    @Test
    void anApplicationWithOneDatabaseIsOnlyWarned(CapturedOutput output) {
        with(mock(PlatformTransactionManager.class))
                .withPropertyValues("nemcon.datasource.stock.enlist=false")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsPattern("WARN.*storeManager.*Declare a JdbcTransactionManager");
    }

    @Test
    void aManagerThatIsMeantToBeSeparateIsNotReported(CapturedOutput output) {
        with(mock(PlatformTransactionManager.class))
                .withPropertyValues("nemcon.transaction-managers=separate")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).doesNotContain("WARN");
    }

    @Test
    void aManagerBesideNemconsIsNoRiskAndTheStartSaysHowToChoose(CapturedOutput output) {
        ApplicationContextRunner both = application.withConfiguration(AutoConfigurations.of(AddedByBoot.class));

        both.withUserConfiguration(DefaultManager.class).run(OtherStoresTest::assertRollsBackEverywhere);
        assertThat(output).doesNotContain("@Transactional fails");

        both.run(context -> assertThat(context).hasNotFailed());
        assertThat(output).contains("@Transactional(\"transactionManager\")", "TransactionManagementConfigurer");
    }

    private static void assertRollsBackEverywhere(ApplicationContext context) {
        List<JdbcTemplate> databases = Stream.of("orders", "stock")
                .map(name -> new JdbcTemplate(context.getBean(name, DataSource.class)))
                .toList();
        databases.forEach(database -> database.execute("CREATE TABLE item(id INT)"));

        assertThatThrownBy(() -> context.getBean(Shop.class).run(() -> {
                    databases.forEach(database -> database.update("INSERT INTO item VALUES (1)"));
                    throw new IllegalStateException("sold out");
                }))
                .hasMessage("sold out");

        assertThat(databases)
                .allMatch(
                        database -> database.queryForList("SELECT * FROM item").isEmpty());
        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
    }
}
