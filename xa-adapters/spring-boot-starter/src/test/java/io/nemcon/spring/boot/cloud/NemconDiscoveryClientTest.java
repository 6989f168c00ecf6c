package io.nemcon.spring.boot.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.Registration;
import io.nemcon.core.protocol.Health;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

class NemconDiscoveryClientTest {

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().name("test"));
    private final WatchedServices services = new WatchedServices(nemcon.registry());
    private final NemconDiscoveryClient client =
            new NemconDiscoveryClient(services, new ServiceNames(nemcon.registry()));

    @AfterEach
    void close() {
        services.close();
        nemcon.close();
    }

    private void register(Registration... registrations) {
        Stream.of(registrations).forEach(nemcon.registry()::register);
    }

    private static Registration stock(String address) {
        return Registration.of("stock", address);
    }

    @Test
    void onlyInstancesThatAreUpAndHaveAWeightAreFoundIfThereAreAny() {
        register(
                stock("up:1"),
                stock("weightless:1").weight(0),
                stock("unknown:1").health(Health.UNKNOWN),
                stock("down:1").health(Health.DOWN),
                stock("draining:1").health(Health.DRAINING));

        assertThat(client.getInstances("stock"))
                .extracting(ServiceInstance::getHost)
                .containsExactly("up");
    }

    @Test
    void anInstanceOfUnknownHealthIsFoundIfNoCallableInstanceIsUp() {
        register(
                stock("grpc://up:1"),
                stock("unknown:1").health(Health.UNKNOWN),
                stock("down:1").health(Health.DOWN));

        assertThat(client.getInstances("stock"))
                .extracting(ServiceInstance::getHost)
                .containsExactly("unknown");
    }

    @Test
    void zoneAndWeightAppearInTheMetadata() {
        register(stock("https://a:1").id("first").zone("east").weight(7).metadata(Map.of("version", "3")));

        assertThat(client.getInstances("stock")).singleElement().satisfies(instance -> {
            assertThat(instance.getInstanceId()).isEqualTo("first");
            assertThat(instance.getUri()).hasToString("https://a:1");
            assertThat(instance.getMetadata()).isEqualTo(Map.of("zone", "east", "weight", "7", "version", "3"));
        });
    }

    @Test
    void nemconsWeightsAreLeftOutIfAnInstanceHasASpringWeight() {
        register(stock("a:1").metadata(Map.of("weight", "2")), stock("b:1"));

        assertThat(client.getInstances("stock"))
                .extracting(ServiceInstance::getMetadata)
                .containsExactly(Map.of("weight", "2"), Map.of());
    }

    @Test
    void dubboServicesAreNotListed() {
        register(stock("a:1"), Registration.of("dubbo:stock", "a:2"));

        assertThat(client.getServices()).containsExactly("stock");
    }

    @Test
    void anInvalidNameHasNoInstances() {
        assertThat(client.getInstances(" stock")).isEmpty();
    }

    @Test
    void unknownNamesDoNotUseUpTheLimitOfWatchedServices() {
        register(stock("a:1"));
        for (int i = 0; i < WatchedServices.WATCHED_SERVICES_MAX; i++) {
            assertThat(client.getInstances("unknown-" + i)).isEmpty();
        }

        assertThat(client.getInstances("stock")).hasSize(1);
    }

    @Test
    void aLookupBeyondTheLimitOfWatchedServicesIsRefused() {
        for (int i = 0; i < WatchedServices.WATCHED_SERVICES_MAX; i++) {
            register(Registration.of("service-" + i, "a:1"));
            assertThat(client.getInstances("service-" + i)).hasSize(1);
        }

        assertThatThrownBy(() -> client.getInstances("stock")).hasMessageContaining("watchedServicesMax of 500");
    }
}
