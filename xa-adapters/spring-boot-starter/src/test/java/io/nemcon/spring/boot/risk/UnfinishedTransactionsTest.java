package io.nemcon.spring.boot.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.micrometer.observation.ObservationRegistry;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** A transaction that is left open is rolled back and noted, and the thread's next work commits. */
class UnfinishedTransactionsTest {
    private static final long NEVER = 1_000_000_000;

    @EnableWebMvc
    @EnableScheduling
    @EnableAsync
    static class Application {
        /** Runs tasks on the test's thread, so that the test sees what they leave there. */
        @Bean
        SyncTaskExecutor taskExecutor() {
            return new SyncTaskExecutor();
        }
    }

    @RestController
    static class ManualTransactions {
        @Autowired
        private JdbcTemplate jdbc;

        @Autowired
        private PlatformTransactionManager manager;

        @Autowired
        private UserTransaction transaction;

        @PostMapping("/leavesSpringsOpen")
        public void leavesSpringsOpen() {
            manager.getTransaction(null);
            jdbc.update("INSERT INTO item VALUES (7)");
        }

        @PostMapping("/leavesTwoOpen")
        public void leavesTwoOpen() {
            leavesSpringsOpen();
            manager.getTransaction(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
        }

        @PostMapping("/leavesJtasOpen")
        public void leavesJtasOpen() throws Exception {
            transaction.begin();
            new TransactionTemplate(manager).executeWithoutResult(tx -> jdbc.update("INSERT INTO item VALUES (7)"));
        }

        @PostMapping("/commitsByHand")
        public void commitsByHand() {
            TransactionStatus status = manager.getTransaction(null);
            jdbc.update("INSERT INTO item VALUES (1)");
            manager.commit(status);
        }

        @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
        public void job() {
            leavesSpringsOpen();
        }

        @Async
        public void task() {
            leavesSpringsOpen();
        }
    }

    /** Replaces the registry after Nemcon's configurer has run, as Spring Boot's actuator does. */
    @AutoConfiguration(after = NemconAutoConfiguration.class)
    static class ObservingLater {
        @Bean
        SchedulingConfigurer observing() {
            return registrar -> registrar.setObservationRegistry(ObservationRegistry.create());
        }
    }

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withUserConfiguration(Application.class, ManualTransactions.class)
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID()
                            + ";INIT=CREATE TABLE IF NOT EXISTS item(id INT)");

    private static void send(WebApplicationContext context, String handler) throws Exception {
        MockMvcBuilders.webAppContextSetup(context)
                .addFilters(context.getBean("nemconWatchedRequests", FilterRegistrationBean.class)
                        .getFilter())
                .build()
                .perform(post("/" + handler))
                .andExpect(status().isOk());
    }

    private static void finishStart(ConfigurableApplicationContext context) {
        context.publishEvent(new ApplicationStartedEvent(new SpringApplication(), null, context, Duration.ZERO));
    }

    private static List<Integer> rows(ApplicationContext context) {
        return context.getBean(JdbcTemplate.class).queryForList("SELECT id FROM item", Integer.class);
    }

    private static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }

    private static void assertEndedAndNoted(ApplicationContext context, String method) {
        assertThat(TransactionSynchronizationManager.isSynchronizationActive()).isFalse();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        context.getBean(ManualTransactions.class).commitsByHand();

        assertThat(rows(context)).containsExactly(1);
        assertThat(risks(context))
                .extracting(Risk::kind, Risk::subject, Risk::status)
                .containsExactly(tuple(
                        RiskKind.UNFINISHED_TRANSACTION,
                        ManualTransactions.class.getName() + "." + method,
                        Risk.Status.NOTE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leavesSpringsOpen", "leavesTwoOpen", "leavesJtasOpen"})
    void theTransactionThatARequestLeavesOpenIsRolledBack(String handler) {
        application.run(context -> {
            send(context, handler);

            assertEndedAndNoted(context, handler);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTransactionThatAJobLeavesOpenIsRolledBack(boolean isObserved) {
        (isObserved ? application.withConfiguration(AutoConfigurations.of(ObservingLater.class)) : application)
                .run(context -> {
                    finishStart(context);
                    context.getBean(ScheduledTaskHolder.class)
                            .getScheduledTasks()
                            .forEach(scheduled ->
                                    scheduled.getTask().getRunnable().run());

                    assertEndedAndNoted(context, "job");
                });
    }

    @Test
    void theTransactionThatAnAsyncMethodLeavesOpenIsRolledBack() {
        application.run(context -> {
            context.getBean(ManualTransactions.class).task();

            assertEndedAndNoted(context, "task");
        });
    }

    @Test
    void aTransactionThatIsEndedByHandIsNoRisk() {
        application.run(context -> {
            send(context, "commitsByHand");

            assertThat(rows(context)).containsExactly(1);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void theTransactionOfATestAroundARequestStaysOpen() {
        application.run(context -> {
            PlatformTransactionManager manager = context.getBean(PlatformTransactionManager.class);
            TransactionStatus ofTest = manager.getTransaction(null);
            send(context, "commitsByHand");
            manager.commit(ofTest);

            assertThat(rows(context)).containsExactly(1);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void jobsWhoseObservationIsTurnedOffAreListedAsNotChecked() {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationPredicate((name, any) -> !name.startsWith("tasks."));

        application
                .withBean("observing", SchedulingConfigurer.class, () -> jobs -> jobs.setObservationRegistry(registry))
                .run(context -> {
                    finishStart(context);

                    assertThat(risks(context))
                            .extracting(Risk::key)
                            .containsExactly("unfinished-transaction:scheduled-methods");
                });
    }

    @Test
    void springBootStillCreatesItsScheduler() {
        application
                .withConfiguration(AutoConfigurations.of(TaskSchedulingAutoConfiguration.class))
                .run(context -> assertThat(context).hasSingleBean(TaskScheduler.class));
    }
}
