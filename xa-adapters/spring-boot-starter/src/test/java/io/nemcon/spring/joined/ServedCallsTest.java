package io.nemcon.spring.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_ROLLED_BACK;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Rolls a transaction back while the thread that serves a call is still in it. */
class ServedCallsTest {

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, ServicesAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true", "nemcon.services.join=supported");

    /** The statuses with which the call's {@code afterCompletion} callback has run. */
    private final List<Integer> completions = new CopyOnWriteArrayList<>();

    @Test
    void aRollbackThatOvertakesTheEndOfACallReturnsAfterItsCallbacks() {
        application.run(context -> {
            List<Integer> whenRollbackReturned = rollBackDuringCall(
                    context.getBean(Nemcon.class), caller -> isWaitingForCall(caller) || !caller.isAlive());

            assertThat(whenRollbackReturned).containsExactly(STATUS_ROLLED_BACK);
            assertThat(completions).containsExactly(STATUS_ROLLED_BACK);
        });
    }

    @Test
    void aCallThatOutlastsTheRollbackRunsItsCallbacksWhenItEnds() {
        application.run(context -> {
            List<Integer> whenRollbackReturned =
                    rollBackDuringCall(context.getBean(Nemcon.class), caller -> !caller.isAlive());

            assertThat(whenRollbackReturned).isEmpty();
            assertThat(completions).containsExactly(STATUS_ROLLED_BACK);
        });
    }

    private static boolean isWaitingForCall(Thread caller) {
        return Stream.of(caller.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(ServedCalls.class.getName()))
                && caller.getState() == Thread.State.TIMED_WAITING;
    }

    /**
     * Serves a call on this thread, and rolls back on another one. Returns the completions at the moment when the
     * rollback returned.
     *
     * @param callEndsWhen the state of that other thread in which the call ends
     */
    private List<Integer> rollBackDuringCall(Nemcon nemcon, Predicate<Thread> callEndsWhen) throws Exception {
        nemcon.transactionManager().begin();
        TransactionContext propagated = nemcon.propagation().require();
        Transaction transaction = nemcon.transactionManager().suspend();
        FutureTask<List<Integer>> rollback = new FutureTask<>(() -> {
            transaction.rollback();
            return List.copyOf(completions);
        });
        Thread caller = new Thread(rollback);

        JoinedScope call = nemcon.propagation().join(propagated);
        try (call) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    completions.add(status);
                }
            });
            caller.start();
            await().pollInterval(Duration.ofMillis(5)).until(() -> callEndsWhen.test(caller));
        }
        return rollback.get();
    }
}
