package io.nemcon.discovery.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestTemplate;

/** Spring Cloud's own clients for Eureka and Consul, with three node processes as their server. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("release")
class SpringCloudClientsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String LOGIN = "shop:a-long-password";
    private static final String TOKEN = "a-long-token";

    private final Teardown teardown = new Teardown();
    private final List<String> ports = new ArrayList<>();

    @TempDir
    Path folder;

    private TmGroup group;

    @AfterEach
    void stopEverything() {
        teardown.close();
    }

    @Test
    void eurekaClientsFollowAProviderThatDrainsAndOneThatIsKilledWithTheLeader() throws Exception {
        startGroup("eureka.listen", "eureka.loginFile", LOGIN);
        List<String> settings = List.of(
                "--spring.cloud.consul.enabled=false",
                "--eureka.client.jersey.enabled=false", // only the real server, in another test, brings Jersey
                "--eureka.client.service-url.defaultZone="
                        + ports.stream()
                                .map(port -> "http://" + LOGIN + "@" + port + "/eureka/")
                                .collect(Collectors.joining(",")),
                "--eureka.client.registry-fetch-interval-seconds=1",
                "--eureka.instance.hostname=127.0.0.1",
                "--eureka.instance.lease-renewal-interval-in-seconds=1",
                "--eureka.instance.lease-expiration-duration-in-seconds=4",
                "--eureka.instance.metadata-map.warehouse=${warehouse}");

        runScenario(
                settings,
                List.of(),
                (application, drains) -> setStatus(application, drains ? "OUT_OF_SERVICE" : "CANCEL_OVERRIDE"));
    }

    @Test
    void consulClientsFollowAProviderThatDrainsAndOneThatIsKilledWithTheLeader() throws Exception {
        startGroup("consul.listen", "consul.tokenFile", TOKEN);
        String follower = ports.get(group.nodes().indexOf(group.otherThan(group.awaitLeader())));
        List<String> settings = List.of(
                "--eureka.client.enabled=false",
                "--spring.cloud.consul.host=127.0.0.1",
                "--spring.cloud.consul.discovery.acl-token=" + TOKEN,
                "--spring.cloud.consul.port=" + WireEndpoint.parse(follower).port(),
                "--spring.cloud.consul.discovery.hostname=127.0.0.1",
                "--spring.cloud.consul.discovery.query-passing=true",
                "--spring.cloud.consul.discovery.health-check-interval=1s",
                "--spring.cloud.consul.discovery.metadata.warehouse=${warehouse}");
        List<String> heartbeats = List.of(
                "--spring.cloud.consul.discovery.heartbeat.enabled=true",
                "--spring.cloud.consul.discovery.heartbeat.ttl=6s");

        // Spring Cloud 2025.0 sends no token when it sets the status, so the test sends that request itself.
        String maintenance = "http://" + follower + "/v1/agent/service/maintenance/{id}?enable={drains}&token=" + TOKEN;
        runScenario(
                settings,
                heartbeats,
                (application, drains) -> new RestTemplate()
                        .put(
                                maintenance,
                                null,
                                application.getBean(Registration.class).getInstanceId(),
                                drains));
    }

    /** @param ofSouth more settings for the provider that drains */
    private void runScenario(
            List<String> settings,
            List<String> ofSouth,
            BiConsumer<ConfigurableApplicationContext, Boolean> setDraining)
            throws Exception {
        ChildProcess west = teardown.add(ChildProcess.start(
                "west",
                folder.resolve("west.log"),
                JvmLaunch.SMALL,
                Shop.class.getName(),
                arguments("west", settings, List.of())));
        west.ignoreOutput();
        ConfigurableApplicationContext north = teardown.add(Shop.start(arguments("north", settings, List.of())));
        ConfigurableApplicationContext south = teardown.add(Shop.start(arguments("south", settings, ofSouth)));
        awaitWarehouses(north, "north", "south", "west");

        setDraining.accept(south, true);
        awaitWarehouses(north, "north", "west");
        TmNodeProcess leader = group.awaitLeader();
        leader.process().kill();
        west.kill();
        if (!leader.equals(group.awaitLeader())) {
            leader.startAgain();
        }
        awaitWarehouses(north, "north");

        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> setDraining.accept(south, false));
        awaitWarehouses(north, "north", "south");
        south.close();
        awaitWarehouses(north, "north");
        assertThat(north.getBean(DiscoveryClient.class).getServices()).containsExactly("stock");
    }

    private void startGroup(String key, String secretKey, String secret) throws Exception {
        String file = Files.writeString(folder.resolve("secret"), secret).toString();
        FreePorts.find(3).forEach(port -> ports.add("127.0.0.1:" + port));
        group = teardown.add(TmGroup.start(
                folder, GroupLaunch.of(3).withSettings(node -> Map.of(key, ports.get(node), secretKey, file))));
    }

    private static List<String> arguments(String warehouse, List<String> settings, List<String> more)
            throws IOException {
        List<String> own = List.of(
                "--spring.application.name=stock",
                "--warehouse=" + warehouse,
                "--server.port=" + FreePorts.find(1).get(0));
        return Stream.of(own, settings, more).flatMap(List::stream).toList();
    }

    /** Does what the actuator's endpoint {@code serviceregistry} does. */
    @SuppressWarnings("unchecked")
    private static void setStatus(ConfigurableApplicationContext application, String status) {
        application.getBean(ServiceRegistry.class).setStatus(application.getBean(Registration.class), status);
    }

    /** Waits until the caller knows exactly these providers, and its load balancer calls each of them. */
    private static void awaitWarehouses(ConfigurableApplicationContext caller, String... warehouses) {
        RestTemplate calls = caller.getBean("calls", RestTemplate.class);
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            assertThat(caller.getBean(DiscoveryClient.class).getInstances("stock"))
                    .extracting(ServiceInstance::getMetadata)
                    .extracting(metadata -> metadata.get("warehouse"))
                    .containsExactlyInAnyOrder(warehouses);
            assertThat(Stream.generate(() -> calls.getForObject("http://stock/warehouse", String.class))
                            .limit(20))
                    .containsOnly(warehouses);
        });
    }
}
