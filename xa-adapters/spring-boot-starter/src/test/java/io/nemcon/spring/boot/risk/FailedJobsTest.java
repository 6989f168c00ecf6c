package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.items;
import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static io.nemcon.spring.boot.risk.OrdersApplication.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import com.example.orders.Jobs;
import io.micrometer.observation.ObservationRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** A run of a {@code @Scheduled} method that has committed in part is reported. */
class FailedJobsTest {

    /** Sets a registry as Spring Boot's actuator does. */
    record Observing(ObservationRegistry registry) implements SchedulingConfigurer {
        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            registrar.setObservationRegistry(registry);
        }
    }

    /** Replaces the registry after Nemcon's configurer has run. */
    @AutoConfiguration(after = NemconAutoConfiguration.class)
    static class ObservingLater {
        @Bean
        Observing observing() {
            return new Observing(ObservationRegistry.create());
        }
    }

    private static WebApplicationContextRunner application() {
        return OrdersApplication.with("nemcon.risks=refuse").withBean(Jobs.class);
    }

    private static void run(ConfigurableApplicationContext context, String job) {
        items(context);
        context.publishEvent(new ApplicationStartedEvent(new SpringApplication(), null, context, Duration.ZERO));
        Runnable task = context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .map(scheduled -> scheduled.getTask().getRunnable())
                .filter(runnable -> runnable.toString().endsWith("." + job))
                .findFirst()
                .orElseThrow();
        assertThat(catchThrowable(task::run) == null).isEqualTo(job.equals("success"));
    }

    @ParameterizedTest
    @CsvSource({"twoTransactions, false", "twoTransactions, true", "autoCommit, false"})
    void aJobThatFailsAfterACommitIsReported(String job, boolean isObserved) {
        WebApplicationContextRunner application = isObserved
                ? application().withConfiguration(AutoConfigurations.of(ObservingLater.class))
                : application();
        application.run(context -> {
            run(context, job);

            assertThat(rows(context)).containsExactly(1);
            assertThat(risks(context))
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple("partial-commit:" + Jobs.class.getName() + "." + job, Risk.Status.OPEN));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"transactionForEachItem", "success"})
    void aCorrectJobIsNotReported(String job) {
        application().run(context -> {
            run(context, job);

            assertThat(rows(context)).startsWith(1);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void jobsWhoseObservationIsTurnedOffAreNotChecked() {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationPredicate((name, any) -> !name.startsWith("tasks."));

        application().withBean(Observing.class, () -> new Observing(registry)).run(context -> {
            run(context, "twoTransactions");

            assertThat(risks(context))
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple("partial-commit:scheduled-methods", Risk.Status.NOT_CHECKED));
        });
    }

    @Test
    void springBootStillCreatesItsScheduler() {
        application()
                .withConfiguration(AutoConfigurations.of(TaskSchedulingAutoConfiguration.class))
                .run(context -> assertThat(context).hasSingleBean(TaskScheduler.class));
    }
}
