package io.nemcon.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.services.testkit.OneLedger;
import jakarta.transaction.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadHandOffTest extends OneLedger {

    private final CalledServices called = CalledServices.named(NEMCON, "stock");
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    /** Returns the id of the transaction that a call carries. */
    private String call() {
        CarriedTransaction carried = called.carriedTo("stock");
        return carried == null ? "none" : carried.context().gtrid().toString();
    }

    private <T> CompletableFuture<T> elsewhere(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, thread);
    }

    /** As docs/guides/services.md shows it. */
    private <T> T onAnotherThread(Supplier<T> call) {
        try (ThreadHandOff handOff = called.handOff()) {
            return CompletableFuture.supplyAsync(handOff.wrap(call)).join();
        }
    }

    @Test
    void callsOfTheOtherThreadCarryTheTransactionAndNothingStaysBehind() throws Exception {
        try (ThreadHandOff handOff = called.handOff()) {
            assertThat(elsewhere(handOff.wrap(this::call)).get()).isEqualTo(transactionId);
            assertThat(elsewhere(handOff.wrap(NEMCON.synchronizationRegistry()::getTransactionStatus))
                            .get())
                    .as("its databases are not in the transaction")
                    .isEqualTo(Status.STATUS_NO_TRANSACTION);
        }
        assertThat(elsewhere(this::call).get()).isEqualTo("none");
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void theOtherThreadCanHandItOffAgain() throws Exception {
        try (ThreadHandOff handOff = called.handOff()) {
            Supplier<String> twice = handOff.wrap(() -> onAnotherThread(this::call));
            assertThat(elsewhere(twice).get()).isEqualTo(transactionId);
            handOff.abandon();
        }
        assertThat(rollsBack())
                .as("the inner call counts for the outer hand-off")
                .isTrue();
    }

    @Test
    void aCallThatIsStillRunningRollsBack() throws Exception {
        CompletableFuture<String> sent = new CompletableFuture<>();
        CompletableFuture<String> answer = new CompletableFuture<>();
        try (ThreadHandOff handOff = called.handOff()) {
            elsewhere(handOff.wrap(() -> sent.complete(call()) + answer.join()));
            sent.get();
        }
        assertThat(rollsBack()).isTrue();
        answer.complete("late");
    }

    @Test
    void aCallThatBeginsTooLateIsRefusedAndTheTransactionCommits() throws Exception {
        ThreadHandOff handOff = called.handOff();
        Supplier<String> late = handOff.wrap(this::call);
        handOff.abandon();
        assertThatThrownBy(elsewhere(late)::get).hasMessageContaining("stock is not called");
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void workThatFailsByItselfLeavesTheDecisionToTheCaller() throws Exception {
        ThreadHandOff handOff = called.handOff();
        Supplier<String> notFound = handOff.wrap(() -> {
            throw new IllegalArgumentException("404 in " + call());
        });
        assertThatThrownBy(elsewhere(notFound)::get).hasMessageContaining(transactionId);
        handOff.abandon();
        assertThat(rollsBack()).isFalse();
    }
}
