package io.nemcon.protocols.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.ledger.Limits;
import io.nemcon.core.protocol.Command.UpdateForeign;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Result;
import io.nemcon.server.registry.FittedLabels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The way of changes into the log. */
class RegistrationsTest {
    private final List<UpdateForeign> updates = new ArrayList<>();
    private final List<CompletableFuture<Result>> results = new ArrayList<>();
    private String refusalOfBudget = "";
    private int version = LedgerVersions.WITH_LARGE_SITES;
    private final Registrations registrations = new Registrations(
            UpdateForeign.Source.EUREKA,
            new Registrations.Log() {
                @Override
                public CompletableFuture<Result> update(UpdateForeign update) {
                    updates.add(update);
                    results.add(new CompletableFuture<>());
                    return results.get(results.size() - 1);
                }

                @Override
                public CompletableFuture<Boolean> isTaken(InstanceKey key) {
                    throw new AssertionError();
                }

                @Override
                public CompletableFuture<Boolean> lacks(InstanceKey key) {
                    return CompletableFuture.completedFuture(false);
                }

                @Override
                public int version() {
                    return version;
                }

                @Override
                public String admitOrRefuse(long bytes) {
                    return refusalOfBudget;
                }
            },
            List.of(),
            30);

    private static Instance instance(String id) {
        return Instances.of(
                new InstanceKey(new ServiceName("stock"), id),
                new Location("h", 1, false),
                FittedLabels.of(List.of(), Map.of()),
                Health.UP);
    }

    @Test
    void changesWaitForTheUpdateUnderWayAndOnlyTheLastOfEachInstanceIsLogged() {
        registrations.put(instance("a"), "first");
        registrations.put(instance("b"), "added and removed");
        registrations.remove(instance("b").key(), false);
        registrations.remove(instance("a").key(), true);
        registrations.put(instance("a"), "second");
        results.get(0).complete(new Result.Done());

        assertThat(updates.get(1).documents()).containsExactly("second");
        assertThat(updates.get(1).removed()).containsExactly(instance("b").key());
        assertThat(updates.get(1).expired()).isEmpty();
        assertThat(registrations.logged()).isNotDone();
        results.get(1).complete(new Result.Done());
        assertThat(registrations.logged()).isCompleted();
    }

    @Test
    void afterAFailedUpdateNothingIsAcknowledgedOrLogged() {
        registrations.put(instance("a"), "first");
        registrations.put(instance("b"), "waiting");
        CompletableFuture<Void> waiting = registrations.logged();
        results.get(0).completeExceptionally(new IOException("the leader was deposed"));
        registrations.put(instance("c"), "later");

        assertThat(waiting).isCompletedExceptionally();
        assertThat(registrations.logged()).isCompletedExceptionally();
        assertThat(updates).hasSize(1);
    }

    @Test
    void theNumberOfInstancesHasAFixedLimitOnlyUntilAllNodesAreUpgraded() {
        version--;
        IntStream.range(0, Limits.INSTANCES_PER_PROTOCOL_MAX).forEach(i -> registrations.put(instance("i" + i), "{}"));

        registrations.requireRoom(instance("i0"), "{ }");
        assertThatThrownBy(() -> registrations.requireRoom(instance("new"), "{}"))
                .hasMessageContaining("needs ledger version 13");

        version++;
        registrations.requireRoom(instance("new"), "{}");
    }

    @Test
    void whenTheMemoryBudgetIsUsedUpOnlyThoseThatAreThereCanRegisterAgain() {
        registrations.put(instance("a"), "{}");
        refusalOfBudget = "the memory budget has no room";

        registrations.requireRoom(instance("a"), "[]");
        assertThatThrownBy(() -> registrations.requireRoom(instance("new"), "{}"))
                .hasMessage(refusalOfBudget);
    }

    @Test
    void aLongRegistrationWaitsUntilAllNodesAreUpgraded() {
        String document = "x".repeat(RegistryLimits.REGISTRATION_LENGTH_MAX);
        registrations.requireRoom(instance("new"), document);

        version--;
        assertThatThrownBy(() -> registrations.requireRoom(instance("new"), document))
                .hasMessageContaining("needs ledger version 13");
    }
}
