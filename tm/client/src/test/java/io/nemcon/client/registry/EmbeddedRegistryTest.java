package io.nemcon.client.registry;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import io.nemcon.node.ReadLevel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services of a ledger inside this process, as an application sees them. */
class EmbeddedRegistryTest {

    @TempDir
    Path folder;

    private Nemcon nemcon;

    @BeforeEach
    void open() {
        nemcon = Nemcon.open(NemconConfig.embedded(folder).name("test"));
    }

    @AfterEach
    void close() {
        nemcon.close();
    }

    @Test
    void servicesAreListedByNameForAsLongAsTheyHaveAnInstance() {
        OwnInstance stock = nemcon.registry().register(Registration.of("stock", "a:1"));
        nemcon.registry().register(Registration.of("orders", "b:1").health(Health.DOWN));
        assertThat(nemcon.registry().services(ReadLevel.linearizable())).containsExactly("orders", "stock");

        stock.close();
        assertThat(nemcon.registry().services(ReadLevel.linearizable())).containsExactly("orders");
    }

    @Test
    void moreServicesThanFitOnOnePageAreListed() {
        try (Nemcon inMemory = Nemcon.open(NemconConfig.inMemory().name("many"))) {
            List<String> names = new ArrayList<>();
            for (int i = 0; i <= Query.PAGE_ROWS_MAX; i++) {
                names.add("service-" + (10_000 + i));
                inMemory.registry().register(Registration.of(names.get(i), "a:1"));
            }
            assertThat(inMemory.registry().services(ReadLevel.any())).isEqualTo(names);
        }
    }

    /** Writes down what it is told. */
    private static class Diary implements ServiceListener {

        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        @Override
        public void state(List<RegisteredInstance> instances) {
            lines.add("state "
                    + instances.stream().map(one -> one.key().toString()).toList());
        }

        @Override
        public void changed(RegisteredInstance instance) {
            lines.add(instance.key() + " " + instance.instance().health());
        }

        @Override
        public void removed(InstanceKey instance, Removal reason) {
            lines.add(instance + " " + reason);
        }

        String next() throws InterruptedException {
            return lines.poll(30, SECONDS);
        }
    }

    @Test
    void whatIsRegisteredIsFoundUntilItIsClosed() {
        Registration registration =
                Registration.of("cart", "host:1").zone("eu-1").tags("canary").metadata(Map.of("version", "7"));
        OwnInstance own = nemcon.registry().register(registration);
        assertThat(own.isRegistered()).isTrue();
        assertThat(nemcon.registry().instances("cart"))
                .extracting(RegisteredInstance::instance)
                .containsExactly(registration.instance());
        assertThat(nemcon.registry().instances("cart", ReadLevel.any()))
                .isEqualTo(nemcon.registry().instances("cart"));
        assertThat(nemcon.registry().choose("cart").instance().address()).isEqualTo("host:1");
        own.close();
        own.close();
        assertThat(nemcon.registry().instances("cart")).isEmpty();
        Awaitility.await()
                .untilAsserted(() -> assertThatThrownBy(() -> nemcon.registry().choose("cart"))
                        .isInstanceOf(NoInstanceException.class)
                        .hasMessageContaining("none is registered"));
    }

    /** Its 60 instances are not sent again, and that they are the same is asked each time. */
    @Test
    void aServiceThatIsReadAgainIsTheOneThatIsThereNow() {
        List<OwnInstance> own = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            own.add(nemcon.registry().register(Registration.of("large", "host:" + (100 + i))));
        }
        List<RegisteredInstance> first = nemcon.registry().instances("large");
        assertThat(first).hasSize(60);

        assertThat(nemcon.registry().instances("large")).isSameAs(first);

        nemcon.registry().register(Registration.of("small", "host:1"));
        assertThat(nemcon.registry().instances("large")).isSameAs(first);
        own.get(7).setHealth(Health.DRAINING); // which the group hears soon, not at once
        Awaitility.await().until(own.get(7)::isRegistered);
        assertThat(nemcon.registry().instances("large").get(7).instance().health())
                .isEqualTo(Health.DRAINING);
        own.get(8).close();
        assertThat(nemcon.registry().instances("large")).hasSize(59);
        own.forEach(OwnInstance::close);
        assertThat(nemcon.registry().instances("large")).isEmpty();
    }

    @Test
    void aListenerHearsTheStateAndThenEachChangeInOrder() throws Exception {
        nemcon.registry().register(Registration.of("cart", "host:1"));
        Diary diary = new Diary();
        try (AutoCloseable watch = nemcon.registry().watchAll("ca", diary)) {
            assertThat(diary.next()).isEqualTo("state [cart/host:1]");
            OwnInstance second = nemcon.registry().register(Registration.of("cart", "host:2"));
            nemcon.registry().register(Registration.of("search", "host:3"));
            second.setHealth(Health.DRAINING);
            assertThat(diary.next()).isEqualTo("cart/host:2 UP");
            assertThat(diary.next()).isEqualTo("cart/host:2 DRAINING");
            second.close();
            assertThat(diary.next()).isEqualTo("cart/host:2 DEREGISTERED");
        }
    }

    /** Whoever blocks in a callback misses no end of a session by it: heartbeats go on. */
    @Test
    void aListenerThatBlocksHoldsNobodyUp() throws Exception {
        CountDownLatch asleep = new CountDownLatch(1);
        CountDownLatch wake = new CountDownLatch(1);
        Diary diary = new Diary();
        ServiceListener sleeper = new Diary() {
            @Override
            public void state(List<RegisteredInstance> instances) {
                asleep.countDown();
                try {
                    wake.await();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        };
        try (AutoCloseable slow = nemcon.registry().watch("cart", sleeper);
                AutoCloseable quick = nemcon.registry().watch("cart", diary)) {
            assertThat(asleep.await(30, SECONDS)).isTrue();
            assertThat(diary.next()).isEqualTo("state []");
            nemcon.registry().register(Registration.of("cart", "host:1"));
            assertThat(diary.next()).isEqualTo("cart/host:1 UP");
        } finally {
            wake.countDown();
        }
    }
}
