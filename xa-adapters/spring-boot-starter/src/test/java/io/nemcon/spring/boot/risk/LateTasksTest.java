package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.items;
import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static io.nemcon.spring.boot.risk.OrdersApplication.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.orders.Items;
import com.example.orders.Tasks;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;

/** Nobody waits for these tasks, so they may run after the end of the transaction that has started them. */
class LateTasksTest {
    private static final String OTHER_THREAD = "work-on-other-thread:" + Tasks.class.getName();
    private static final String PARTIAL = "partial-commit:" + Tasks.class.getName();

    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private ApplicationContext beans;

    static class Heir extends Tasks {}

    @EnableAsync(proxyTargetClass = true)
    class Queued implements AsyncConfigurer {
        @Override
        public Executor getAsyncExecutor() {
            return queue::add;
        }
    }

    private void run(String policy, BiConsumer<Items, Tasks> steps) {
        OrdersApplication.with("nemcon.risks=" + policy)
                .withConfiguration(AutoConfigurations.of(ServicesAutoConfiguration.class))
                .withBean(Queued.class, Queued::new)
                .withUserConfiguration(Tasks.class)
                .run(context -> {
                    beans = context;
                    steps.accept(items(context), context.getBean(Tasks.class));
                });
    }

    /** Ignores the task's exception, as an application does that does not wait for it. */
    private void runTask() {
        CompletableFuture.runAsync(queue.remove(), task -> new Thread(task).start())
                .exceptionally(ignored -> null)
                .join();
    }

    private static void saveWithLambda(Items items, Tasks tasks, Executor executor, boolean commits) {
        if (commits) {
            tasks.saveWithLambda(executor, () -> {});
        } else {
            assertThatThrownBy(() -> tasks.saveWithLambda(executor, items::reject))
                    .hasMessageContaining("sold out");
        }
    }

    private List<String> keys() {
        return risks(beans).stream().filter(Risk::needsAttention).map(Risk::key).toList();
    }

    @Test
    void aTaskOfACommittedTransactionWritesAndTheNextTransactionIsRefused() {
        run("refuse", (items, tasks) -> {
            items.saveAndThen(1, () -> tasks.saveLater(2));
            runTask();

            assertThat(rows(beans)).containsExactly(1, 2);
            assertThat(keys()).containsExactly(OTHER_THREAD + ".saveLater");
            assertThatThrownBy(() -> items.saveAndThen(3, () -> tasks.saveLater(4)))
                    .hasMessageContaining("work-on-other-thread");
            assertThat(queue).isEmpty();

            tasks.saveLater(5);
            runTask();
            assertThat(rows(beans)).containsExactly(1, 2, 5);
        });
    }

    @Test
    void aTaskOfARolledBackTransactionIsRefused() {
        run("refuse", (items, tasks) -> {
            assertThatThrownBy(() -> items.saveAndThen(1, () -> {
                        tasks.saveLater(2);
                        items.reject();
                    }))
                    .hasMessageContaining("sold out");
            runTask();

            assertThat(rows(beans)).isEmpty();
            assertThat(keys()).containsExactly(OTHER_THREAD + ".saveLater");
        });
    }

    @Test
    void aLambdaOfACommittedTransactionWritesAndTheNextTransactionIsRefused() {
        run("refuse", (items, tasks) -> {
            tasks.saveWithLambda(queue::add, () -> {});
            runTask();

            assertThat(rows(beans)).containsExactly(1, 2);
            assertThat(keys()).containsExactly(OTHER_THREAD + ".saveWithLambda");
            assertThatThrownBy(() -> tasks.saveWithLambda(queue::add, () -> {}))
                    .hasStackTraceContaining("work-on-other-thread");
            assertThat(rows(beans)).containsExactly(1, 2);
        });
    }

    @Test
    void aLambdaOfARolledBackTransactionIsRefused() {
        run("refuse", (items, tasks) -> {
            assertThatThrownBy(() -> tasks.saveWithLambda(queue::add, items::reject))
                    .hasMessageContaining("sold out");
            runTask();

            assertThat(rows(beans)).isEmpty();
            assertThat(keys()).containsExactly(OTHER_THREAD + ".saveWithLambda");
        });
    }

    @Test
    void aLambdaIsRefusedAfterAnotherOneHasRolledTheirTransactionBack() {
        run("refuse", (items, tasks) -> {
            Executor twice = task -> queue.addAll(List.of(task, task));
            assertThatThrownBy(() -> tasks.saveWithLambda(twice, this::runTask))
                    .hasStackTraceContaining("work-on-other-thread");
            runTask();

            assertThat(rows(beans)).isEmpty();
        });
    }

    @Test
    void aLambdaThatARefusedTransactionHasAlreadyStartedIsRefused() {
        run("refuse", (items, tasks) -> {
            tasks.saveAfterLambda(queue::add);
            runTask();
            assertThat(rows(beans)).containsExactly(1, 2);

            assertThatThrownBy(() -> tasks.saveAfterLambda(queue::add)).hasStackTraceContaining("work-on-other-thread");
            runTask();

            assertThat(rows(beans)).containsExactly(1, 2);
        });
    }

    @Test
    void aLambdaOfACommittedTransactionWritesDespiteAnEarlierRollback() {
        run("refuse", (items, tasks) -> {
            assertThatThrownBy(() -> tasks.saveWithLambda(dropped -> {}, items::reject))
                    .hasMessageContaining("sold out");
            tasks.saveWithLambda(queue::add, () -> {});
            runTask();

            assertThat(rows(beans)).containsExactly(1, 2);
        });
    }

    @ParameterizedTest
    @CsvSource({"true, was refused", "false, was let through"})
    void aLambdaThatMayBelongToATransactionWithTheOtherOutcomeIsReportedAsAPartialCommit(
            boolean commits, String detail) {
        run("refuse", (items, tasks) -> {
            saveWithLambda(items, tasks, queue::add, commits);
            saveWithLambda(items, tasks, dropped -> {}, !commits);
            runTask();

            assertThat(risks(beans))
                    .filteredOn(risk -> risk.key().equals(PARTIAL + ".saveWithLambda"))
                    .singleElement()
                    .satisfies(risk -> assertThat(risk.detail()).contains(detail));
        });
    }

    @Test
    void anInheritedLambdaOfARolledBackTransactionIsRefused() {
        OrdersApplication.with("nemcon.risks=refuse").withBean(Heir.class).run(context -> {
            Items items = items(context);
            assertThatThrownBy(() -> context.getBean(Heir.class).saveWithLambda(queue::add, items::reject))
                    .hasMessageContaining("sold out");
            runTask();

            assertThat(rows(context)).isEmpty();
        });
    }

    @Test
    void aRefusedLambdaRollsItsOpenTransactionBack() {
        run("refuse", (items, tasks) -> {
            assertThatThrownBy(() -> tasks.saveWithLambda(queue::add, this::runTask))
                    .hasStackTraceContaining("work-on-other-thread");

            assertThat(rows(beans)).isEmpty();
        });
    }

    @Test
    void anAsyncMethodThatFailsAfterItsOwnCommitIsReported() {
        run("refuse", (items, tasks) -> {
            tasks.saveAndFail();
            runTask();

            assertThat(keys()).containsExactly(PARTIAL + ".saveAndFail");
        });
    }

    @Test
    void anAsyncMethodThatRollsBackAfterItsCallersCommitIsReported() {
        run("warn", (items, tasks) -> {
            items.saveAndThen(1, () -> tasks.saveLater(-1));
            runTask();

            assertThat(keys()).contains(PARTIAL + ".saveLater");
        });
    }

    @Test
    void anAsyncMethodThatFailsWithoutDatabaseWorkOrWithoutACallersTransactionIsNoRisk() {
        run("refuse", (items, tasks) -> {
            items.saveAndThen(1, tasks::failWithoutWriting);
            runTask();
            tasks.saveLater(-1);
            runTask();

            assertThat(keys()).isEmpty();
        });
    }
}
