package io.nemcon.springcloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.recipes.cache.TreeCache;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.zookeeper.discovery.ZookeeperServiceWatch;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Runs Spring Boot applications that know nothing of Nemcon, with a node's address as their connect string. */
class SpringCloudZookeeperIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Teardown teardown = new Teardown();

    @TempDir
    Path folder;

    private String connectString;

    @AfterEach
    void stopEverything() {
        teardown.close();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aCallerFindsTheInstancesOfAServiceAsTheyStartAndStop() throws Exception {
        connectString = FreePorts.address();
        teardown.add(TmGroup.start(
                folder, GroupLaunch.of(1).withSettings(node -> Map.of("zookeeper.listen", connectString))));
        ConfigurableApplicationContext north = startStock("north");
        ConfigurableApplicationContext orders = start(Orders.class, "--spring.application.name=orders");
        DiscoveryClient discovery = orders.getBean(DiscoveryClient.class);
        RestClient calls = orders.getBean(RestClient.Builder.class)
                .baseUrl("http://stock/warehouse")
                .build();

        assertThat(discovery.getServices()).containsExactlyInAnyOrder("orders", "stock");
        assertThat(discovery.getInstances("stock")).singleElement().satisfies(instance -> {
            assertThat(instance.getUri()).isEqualTo(addressOf(north));
            assertThat(instance.getMetadata()).containsEntry("warehouse", "north");
        });
        assertThat(answers(calls)).containsOnly("north");
        awaitWatchedInstances(orders, 1);

        ConfigurableApplicationContext south = startStock("south");
        awaitWatchedInstances(orders, 2);
        assertThat(answers(calls)).containsExactlyInAnyOrder("north", "south");

        north.close();
        awaitWatchedInstances(orders, 1);
        assertThat(discovery.getInstances("stock"))
                .extracting(ServiceInstance::getUri)
                .containsExactly(addressOf(south));
        assertThat(answers(calls)).containsOnly("south");
    }

    /** Spring Cloud keeps a copy of the registry, which only watches bring up to date. */
    private static void awaitWatchedInstances(ConfigurableApplicationContext caller, int count) {
        TreeCache copy = caller.getBean(ZookeeperServiceWatch.class).getCache();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(copy.getCurrentChildren("/services/stock")).hasSize(count));
    }

    /** Makes two calls, which the load balancer sends to the instances in turn. */
    private static List<String> answers(RestClient calls) {
        return List.of(
                calls.get().retrieve().body(String.class),
                calls.get().retrieve().body(String.class));
    }

    private static URI addressOf(ConfigurableApplicationContext application) {
        return URI.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port"));
    }

    private ConfigurableApplicationContext startStock(String warehouse) {
        return start(
                Stock.class,
                "--spring.application.name=stock",
                "--spring.cloud.zookeeper.discovery.metadata.warehouse=" + warehouse);
    }

    private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
        return teardown.add(new SpringApplicationBuilder(application)
                .properties(
                        "spring.cloud.zookeeper.connect-string=" + connectString,
                        "spring.cloud.zookeeper.block-until-connected-wait=" + TIMEOUT.toSeconds(),
                        "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
                        "spring.cloud.inetutils.ignored-interfaces=.*", // or it looks up the names of their addresses
                        "spring.cloud.loadbalancer.cache.enabled=false",
                        "spring.http.client.read-timeout=" + TIMEOUT,
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.main.banner-mode=off",
                        "logging.level.root=WARN")
                .run(arguments));
    }

    @EnableAutoConfiguration
    @RestController
    static class Stock {
        private final Environment environment;

        Stock(Environment environment) {
            this.environment = environment;
        }

        @GetMapping("/warehouse")
        String warehouse() {
            return environment.getRequiredProperty("spring.cloud.zookeeper.discovery.metadata.warehouse");
        }
    }

    @EnableAutoConfiguration
    static class Orders {
        @Bean
        @LoadBalanced
        RestClient.Builder calls() {
            return RestClient.builder();
        }
    }
}
