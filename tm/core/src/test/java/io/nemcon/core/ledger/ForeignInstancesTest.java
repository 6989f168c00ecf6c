package io.nemcon.core.ledger;

import static io.nemcon.core.protocol.Command.UpdateForeign.Source.ZOOKEEPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Instances of other protocols beside those of sessions. The ledger is read back from a snapshot after every entry. */
class ForeignInstancesTest {

    private static final ServiceName CART = new ServiceName("cart");
    private static final Instance FOREIGN = instance("a", "foreign:1", Map.of());
    private static final Instance OWN = instance("a", "own:1", Map.of());

    private Ledger ledger = new Ledger();
    private List<Change> changes = List.of();
    private SessionId app;
    private long number;

    @BeforeEach
    void formTheGroup() {
        apply(new Command.FormGroup(StoryNames.GROUP, 1));
        apply(new Command.RaiseVersion(LedgerVersions.WITH_FOREIGN_INSTANCES));
        app = open();
    }

    @Test
    void readersAndWatchersSeeForeignInstanceAddedChangedAndRemoved() {
        assertThat(put(FOREIGN)).isEqualTo(new Result.Done());
        RegisteredInstance first =
                new RegisteredInstance(FOREIGN, new SessionId(1), false, ledger.timeMs(), ledger.index());
        assertThat(listed()).containsExactly(first);
        assertThat(changes).containsExactly(new Change.InstanceChanged(first));

        Instance draining = FOREIGN.withHealth(Health.DRAINING);
        put(draining);
        assertThat(changes)
                .containsExactly(new Change.InstanceChanged(new RegisteredInstance(
                        draining, first.session(), false, first.registeredMs(), ledger.index())));
        assertThat(ledger.foreignInstances(ZOOKEEPER)).containsExactly(draining);

        remove(FOREIGN);
        assertThat(changes).containsExactly(new Change.InstanceRemoved(FOREIGN.key(), Removal.DEREGISTERED));
        assertThat(ledger.registry.isEmpty()).isTrue();
    }

    @Test
    void repeatedUpdateDoesNotNotifyWatchers() {
        put(FOREIGN);
        assertThat(put(FOREIGN)).isEqualTo(new Result.Done());
        assertThat(changes).isEmpty();
        remove(FOREIGN);
        assertThat(remove(FOREIGN)).isEqualTo(new Result.Done());
        assertThat(changes).isEmpty();
    }

    @Test
    void foreignUpdateSkipsInstanceOwnedBySessionAndAppliesTheRest() {
        send(new RegistryCommand.Register(OWN, ++number));
        Instance other = instance("b", "foreign:2", Map.of());

        assertThat(put(FOREIGN, other))
                .isEqualTo(new Result.Refused("instance cart/a was registered through another protocol"));
        remove(FOREIGN);

        assertThat(listed()).extracting(RegisteredInstance::instance).containsExactly(OWN, other);
        assertThat(ledger.isTaken(OWN.key(), ZOOKEEPER)).isTrue();
        assertThat(ledger.isTaken(other.key(), ZOOKEEPER)).isFalse();
    }

    @Test
    void aRegistrationReplacesAForeignInstanceWithOneChange() {
        put(FOREIGN);

        assertThat(send(new RegistryCommand.Register(OWN, ++number))).isEqualTo(new Result.Done());

        assertThat(changes)
                .containsExactly(new Change.InstanceChanged(
                        new RegisteredInstance(OWN, app, false, ledger.timeMs(), ledger.index())));
        assertThat(ledger.foreignInstances(ZOOKEEPER)).isEmpty();
    }

    @Test
    void noOtherCommandOfASessionChangesAForeignInstance() {
        put(FOREIGN);
        List<RegisteredInstance> before = listed();

        assertThat(send(new RegistryCommand.SetHealth(FOREIGN.key(), Health.DOWN, ++number)))
                .isEqualTo(new Result.NotApplicable());
        assertThat(send(new RegistryCommand.Renew(FOREIGN.key(), ++number))).isEqualTo(new Result.NotApplicable());
        assertThat(send(new RegistryCommand.Deregister(FOREIGN.key(), ++number)))
                .isEqualTo(new Result.Done());
        assertThat(send(new RegistryCommand.Register(OWN, number - 1)))
                .as("a registration that its deregistration has overtaken")
                .isEqualTo(new Result.NotApplicable());

        assertThat(listed()).isEqualTo(before);
    }

    @Test
    void foreignInstancesDoNotRaiseMassExpiryLimitOfService() {
        put(IntStream.range(0, 100)
                .mapToObj(i -> instance("foreign" + i, "foreign:1", Map.of()))
                .toArray(Instance[]::new));

        registerAndExpire(10);

        assertThat(listed()).filteredOn(RegisteredInstance::suspect).hasSize(7);
        assertThat(ledger.foreignInstances(ZOOKEEPER)).hasSize(100);
    }

    @Test
    void aForeignInstanceDoesNotKeepTheExpiryWindowOfAServiceWhoseOtherInstancesAreGone() {
        put(FOREIGN);
        registerAndExpire(3);
        app = open();

        registerAndExpire(3);

        assertThat(listed()).extracting(RegisteredInstance::instance).containsExactly(FOREIGN);
    }

    @Test
    void atByteLimitInstanceMayShrinkButNotGrowOrBeAdded() {
        Map<String, String> large = Map.of("k", "v".repeat(4_000));
        int fit = Limits.FOREIGN_BYTES_MAX / ForeignInstances.bytesOf(instance("1000", "foreign:1", large));
        List<Instance> all = IntStream.rangeClosed(1_000, 1_000 + fit)
                .mapToObj(i -> instance(String.valueOf(i), "foreign:1", large))
                .toList();
        Result refused = new Result.Refused("limit foreignBytesMax of 33554432 reached");
        ForeignInstances foreign = new ForeignInstances(ledger); // snapshots of this size would make the test slow

        assertThat(all.stream().map(one -> foreign.update(putting(one))).toList())
                .endsWith(new Result.Done(), refused)
                .containsOnlyOnce(refused);
        assertThat(foreign.update(putting(instance("1000", "foreign:1", Map.of()))))
                .isEqualTo(new Result.Done());
        assertThat(foreign.update(putting(all.get(fit)))).isEqualTo(new Result.Done());
        assertThat(foreign.update(putting(all.get(0)))).isEqualTo(refused);
        assertThat(ledger.foreignInstances(ZOOKEEPER)).hasSize(fit + 1);

        ledger.version = LedgerVersions.WITH_LARGE_SITES;
        assertThat(foreign.update(putting(all.get(0))))
                .as("without fixed limits")
                .isEqualTo(new Result.Done());
    }

    @Test
    void aRepeatedRemovalByAnOperatorSparesALaterRegistration() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_LARGE_SITES));
        send(new RegistryCommand.Register(OWN, ++number));
        Command removal = new Command.FromOperator(
                "ann", "it is gone", new OperatorCommand.RemoveInstance(OWN.key(), ledger.timeMs()));
        assertThat(LedgerVersions.OURS.neededBy().applyAsInt(removal)).isEqualTo(LedgerVersions.WITH_LARGE_SITES);

        apply(removal);
        assertThat(changes).containsExactly(new Change.InstanceRemoved(OWN.key(), Removal.DEREGISTERED));

        send(new RegistryCommand.Register(OWN, ++number));
        apply(removal);
        assertThat(listed()).hasSize(1);
    }

    @Test
    void aRestoredGroupHasNoForeignInstances() {
        put(FOREIGN);
        ledger = Restoration.of(ledger);
        assertThat(listed()).isEmpty();
    }

    @Test
    void instanceDocumentSurvivesSnapshotAndRestoreAndItsUpdateChangesService() {
        apply(withDocument(Source.CONSUL, FOREIGN, "first"));
        long before = ledger.index();
        apply(withDocument(Source.CONSUL, FOREIGN, "first"));
        assertThat(changes).isEmpty();
        apply(withDocument(Source.CONSUL, FOREIGN, "second"));
        assertThat(changes).hasSize(1);
        assertThat(RegistryCopy.of(ledger, before).changed())
                .extracting(RegistryCopy.Service::name)
                .containsExactly(CART);

        ledger = Restoration.of(ledger);
        assertThat(RegistryCopy.of(ledger, Source.CONSUL))
                .extracting(RegistryCopy.Row::document)
                .containsExactly("second");
    }

    @Test
    void onlyItsOwnSourceExpiresOrReplacesAnInstance() {
        apply(withDocument(Source.EUREKA, FOREIGN, "{}"));
        assertThat(apply(withDocument(Source.CONSUL, FOREIGN, "{}"))).isInstanceOf(Result.Refused.class);
        apply(new Command.UpdateForeign(Source.CONSUL, List.of(), List.of(), List.of(), List.of(FOREIGN.key())));
        assertThat(changes).isEmpty();
        apply(new Command.UpdateForeign(Source.EUREKA, List.of(), List.of(), List.of(), List.of(FOREIGN.key())));
        assertThat(changes).containsExactly(new Change.InstanceRemoved(FOREIGN.key(), Removal.EXPIRED));
    }

    private static Command withDocument(Source source, Instance instance, String document) {
        return new Command.UpdateForeign(source, List.of(instance), List.of(document), List.of(), List.of());
    }

    @Test
    void commandWithForeignInstanceThatHasTtlIsRejected() {
        Instance withTtl = new Instance(FOREIGN.key(), "h:1", 1, "", List.of(), Map.of(), Health.UP, Life.TTL, 1_000);
        assertThatThrownBy(() -> putting(withTtl)).hasMessageContaining("can't have a ttl");
    }

    private void registerAndExpire(int count) {
        for (int i = 0; i < count; i++) {
            send(new RegistryCommand.Register(instance("own" + i, "own:1", Map.of()), ++number));
        }
        apply(new Command.EndSession(app, EndReason.EXPIRED, 1));
    }

    private static Instance instance(String id, String address, Map<String, String> metadata) {
        return new Instance(
                new InstanceKey(CART, id), address, 100, "", List.of(), metadata, Health.UP, Life.SESSION, 0);
    }

    private List<RegisteredInstance> listed() {
        return ((RegistryAnswer.Instances) ledger.answer(new RegistryQuery.Instances(CART, "", 1_000))).instances();
    }

    private SessionId open() {
        Result opened = apply(new Command.OpenSession(1, ledger.index(), SessionKind.CLIENT, "app", 10_000));
        return ((Result.SessionOpened) opened).session();
    }

    private static Command.UpdateForeign putting(Instance... instances) {
        return new Command.UpdateForeign(ZOOKEEPER, List.of(instances), List.of());
    }

    private Result put(Instance... instances) {
        return apply(putting(instances));
    }

    private Result remove(Instance instance) {
        return apply(new Command.UpdateForeign(ZOOKEEPER, List.of(), List.of(instance.key())));
    }

    private Result send(RegistryCommand command) {
        return apply(new Command.FromSession(new RequestHeader(app, RequestHeader.IDEMPOTENT, 1, 1), command));
    }

    private Result apply(Command command) {
        byte[] entry = EntryCodec.encode(new Entry(ledger.timeMs() + 1, List.of(command)));
        Applied applied = ledger.apply(ledger.index() + 1, 1, EntryCodec.decode(entry));
        changes = applied.effects().stream()
                .filter(Effect.Changed.class::isInstance)
                .map(effect -> ((Effect.Changed) effect).change())
                .toList();
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        return applied.results().get(0);
    }
}
