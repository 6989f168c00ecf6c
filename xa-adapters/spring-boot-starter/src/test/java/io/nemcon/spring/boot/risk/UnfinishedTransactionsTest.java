package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.items;
import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static io.nemcon.spring.boot.risk.OrdersApplication.rows;
import static io.nemcon.spring.boot.risk.PartialCommitsTest.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.example.orders.ManualTransactions;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A transaction that is left open is rolled back and reported, and the thread's next work commits. */
class UnfinishedTransactionsTest {

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}

    private static WebApplicationContextRunner application(String policy) {
        return OrdersApplication.with("nemcon.risks=" + policy).withUserConfiguration(ManualTransactions.class);
    }

    private static void assertEndedAndReported(ApplicationContext context, String method) {
        assertThat(TransactionSynchronizationManager.isSynchronizationActive()).isFalse();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        items(context).save(1);

        assertThat(rows(context)).containsExactly(1);
        assertThat(risks(context))
                .extracting(Risk::kind, Risk::subject, Risk::status)
                .containsExactly(tuple(
                        RiskKind.UNFINISHED_TRANSACTION,
                        ManualTransactions.class.getName() + "." + method,
                        Risk.Status.OPEN));
    }

    @ParameterizedTest
    @CsvSource({
        "leavesSpringsOpen, warn",
        "leavesSpringsOpen, refuse",
        "leavesTwoOpen, refuse",
        "leavesJtasOpen, refuse"
    })
    void ofARequest(String handler, String policy) {
        application(policy).run(context -> {
            send(context, handler);

            assertEndedAndReported(context, handler);
        });
    }

    @Test
    void ofAJob() {
        application("refuse").withUserConfiguration(Scheduling.class).run(context -> {
            items(context);
            context.getBean(ScheduledTaskHolder.class)
                    .getScheduledTasks()
                    .forEach(scheduled -> scheduled.getTask().getRunnable().run());

            assertEndedAndReported(context, "job");
        });
    }

    @Test
    void aTransactionThatIsEndedByHandIsNoRisk() {
        application("refuse").run(context -> {
            send(context, "commitsByHand");

            assertThat(rows(context)).containsExactly(1);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void theTransactionOfATestAroundARequestStaysOpen() {
        application("refuse").run(context -> {
            items(context);
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
                try {
                    PartialCommitsTest.sendWithoutSetUp(context, "commitsByHand");
                } catch (Exception failed) {
                    throw new AssertionError(failed);
                }
            });

            assertThat(rows(context)).containsExactly(1);
            assertThat(risks(context)).isEmpty();
        });
    }
}
