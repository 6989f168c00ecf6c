package io.nemcon.springcloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.node.ReadLevel;
import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import io.nemcon.spring.boot.cloud.CloudAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** When Spring Cloud uses Nemcon's registry, and what an application registers. No address here is connected to. */
class DiscoverySettingsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().name("test"));
    private final ApplicationContextRunner stock = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CloudAutoConfiguration.class))
            .withBean(Nemcon.class, () -> nemcon, definition -> definition.setDestroyMethodName(""))
            .withPropertyValues(
                    "spring.application.name=stock",
                    "nemcon.group=127.0.0.1:7650",
                    "nemcon.discovery.drain-time=0",
                    "server.address=127.0.0.1",
                    "local.server.port=8080");

    @AfterEach
    void close() {
        nemcon.close();
    }

    private List<Instance> registered() {
        return nemcon.registry().instances("stock").stream()
                .map(RegisteredInstance::instance)
                .toList();
    }

    private void assertNemconIsNotUsed(ApplicationContextRunner application) {
        application.run(context -> {
            assertThat(context).hasNotFailed().doesNotHaveBean(CloudAutoConfiguration.class);
            assertThat(registered()).isEmpty();
        });
    }

    private void awaitHealth(Health health) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(registered()).extracting(Instance::health).containsExactly(health));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nemcon.group=", "nemcon.discovery.enabled=false", "spring.cloud.discovery.enabled=false"})
    void nemconIsNotUsedWithoutAGroupOrIfDiscoveryIsSwitchedOff(String property) {
        assertNemconIsNotUsed(stock.withPropertyValues(property));
    }

    @Test
    void nemconIsNotUsedWithoutTheLoadBalancer() {
        assertNemconIsNotUsed(stock.withClassLoader(new FilteredClassLoader(
                new ClassPathResource("org/springframework/cloud/loadbalancer/cache/LoadBalancerCacheManager.class"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "netflix/eureka/EurekaDiscoveryClient",
                "consul/discovery/ConsulDiscoveryClient",
                "zookeeper/discovery/ZookeeperDiscoveryClient"
            })
    void nemconIsNotUsedIfTheClassFileOfAnotherRegistrysClientIsPresent(String client, @TempDir Path classes)
            throws IOException {
        Path file = classes.resolve("org/springframework/cloud/" + client + ".class");
        Files.createDirectories(file.getParent());
        Files.createFile(file);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            assertNemconIsNotUsed(stock.withClassLoader(loader));
        }
    }

    @Test
    void nemconIsNotUsedIfTheApplicationHasADiscoveryClientOfItsOwn() {
        assertNemconIsNotUsed(stock.withBean(DiscoveryClient.class, OwnDiscoveryClient::new));
    }

    private static final class OwnDiscoveryClient extends SimpleDiscoveryClient {

        OwnDiscoveryClient() {
            super(new SimpleDiscoveryProperties());
        }
    }

    private record OwnRegistration(String getServiceId, String getHost, int getPort, boolean isSecure)
            implements Registration {

        @Override
        public URI getUri() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> getMetadata() {
            return Map.of();
        }
    }

    @Test
    void ifItIsSwitchedOnBesideAnotherRegistryThatOnesRegistrationIsStillInjected() {
        Registration other = new OwnRegistration("other", "127.0.0.1", 1, false);
        stock.withBean(DiscoveryClient.class, OwnDiscoveryClient::new)
                .withBean(Registration.class, () -> other)
                .withPropertyValues("nemcon.discovery.enabled=true")
                .run(context -> {
                    assertThat(registered()).hasSize(1);
                    assertThat(context.getBean(Registration.class)).isSameAs(other);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.cloud.service-registry.auto-registration.enabled=false",
                "spring.application.name=",
                "local.server.port=-1"
            })
    @SuppressWarnings("unchecked")
    void anApplicationThatIsNotRegisteredCanStillRegisterAndFindInstances(String property) {
        stock.withPropertyValues(property).run(context -> {
            assertThat(nemcon.registry().services(ReadLevel.linearizable())).isEmpty();

            ServiceRegistry<Registration> registry = context.getBean(ServiceRegistry.class);
            registry.register(new OwnRegistration("stock", "127.0.0.1", 1, false));
            assertThat(context.getBean(DiscoveryClient.class).getInstances("stock"))
                    .hasSize(1);

            registry.deregister(new OwnRegistration("stock", "127.0.0.1", 1, false));
            assertThat(registered()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "server.port=0, 127.0.0.1:8080",
        "nemcon.discovery.host=stock-1.internal, stock-1.internal:8080",
        "nemcon.discovery.host=::1, [::1]:8080",
        "nemcon.discovery.port=30080, 127.0.0.1:30080",
        "nemcon.discovery.secure=true, https://127.0.0.1:8080",
        "server.ssl.bundle=web, https://127.0.0.1:8080",
        "server.ssl.bundle=web server.ssl.enabled=false, 127.0.0.1:8080",
        "server.ssl.bundle=web nemcon.discovery.secure=false, 127.0.0.1:8080"
    })
    void theRegisteredAddressFollowsTheProperties(String properties, String address) {
        stock.withPropertyValues(properties.split(" "))
                .run(context ->
                        assertThat(registered()).extracting(Instance::address).containsExactly(address));
    }

    @Test
    void aServerOnAllInterfacesRegistersTheAddressThatSpringCloudFinds() {
        stock.withPropertyValues("server.address=0.0.0.0")
                .withBean(InetUtils.class, () -> new InetUtils(new InetUtilsProperties()) {
                    @Override
                    public InetAddress findFirstNonLoopbackAddress() {
                        return new InetSocketAddress("127.0.0.7", 0).getAddress();
                    }
                })
                .run(context ->
                        assertThat(registered()).extracting(Instance::address).containsExactly("127.0.0.7:8080"));
    }

    @Test
    void idZoneAndMetadataAreRegistered() {
        stock.withPropertyValues(
                        "nemcon.discovery.instance-id=first",
                        "nemcon.discovery.metadata.version=7",
                        "spring.cloud.loadbalancer.zone=east")
                .run(context -> assertThat(registered()).singleElement().satisfies(instance -> {
                    assertThat(instance.key().id()).isEqualTo("first");
                    assertThat(instance.zone()).isEqualTo("east");
                    assertThat(instance.metadata()).containsEntry("version", "7");
                }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"host=my_stock", "port=70000", "health-interval=0", "drain-time=-1s"})
    void anInvalidPropertyStopsTheStartAndIsNamed(String property) {
        stock.withPropertyValues("nemcon.discovery." + property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("nemcon.discovery." + property.split("=")[0]));
    }

    @Test
    void anInstanceIsUpOnlyWhileTheApplicationRunsAndAcceptsTraffic() {
        stock.run(context -> {
            awaitHealth(Health.DOWN);
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            awaitHealth(Health.UP);
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            awaitHealth(Health.DRAINING);
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            awaitHealth(Health.UP);
            context.stop();
            awaitHealth(Health.DRAINING);
            context.start();
            awaitHealth(Health.UP);
        });
        assertThat(registered()).isEmpty();
    }

    static class PropagatingClients {

        @Bean
        @LoadBalanced
        RestTemplate template(CalledServices called) {
            RestTemplate template = new RestTemplate();
            template.getInterceptors().add(new PropagatingRequests(called));
            return template;
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClients(CalledServices called) {
            return WebClient.builder().apply(new PropagatingWebClient(called));
        }

        @Bean
        RestTemplate notBalanced() {
            return new RestTemplate();
        }
    }

    @Test
    void clientsThatPropagateAlreadyOrAreNotLoadBalancedStayAsTheyAre() {
        stock.withBean(CalledServices.class, () -> CalledServices.named(nemcon, "stock"))
                .withUserConfiguration(PropagatingClients.class)
                .run(context -> {
                    assertThat(context.getBean("template", RestTemplate.class).getInterceptors())
                            .hasSize(1);
                    assertThat(context.getBean("notBalanced", RestTemplate.class)
                                    .getInterceptors())
                            .isEmpty();
                    context.getBean(WebClient.Builder.class)
                            .filters(filters -> assertThat(filters).hasSize(1));
                });
    }
}
