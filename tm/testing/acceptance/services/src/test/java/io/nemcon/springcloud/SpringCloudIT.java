package io.nemcon.springcloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.registry.Registry;
import io.nemcon.core.protocol.Health;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/**
 * Three processes of one service, two callers and a node. The tests that end a process run last. The load balancer's
 * cache keeps its entries for a day here, so a test that sees a change has not waited for the cache.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SpringCloudIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Logger LOG = LoggerFactory.getLogger(SpringCloudIT.class);

    @TempDir
    private static Path folder;

    private static Teardown teardown;
    private static TmGroup group;
    private static StockInstance east;
    private static StockInstance west;
    private static StockInstance north;

    /** Its load balancer uses the reactive discovery client. */
    private static ApplicationContext caller;

    /** Its load balancer uses the blocking discovery client, and prefers the zone {@code west}. */
    private static ApplicationContext callerInTheWest;

    private static Registry registry;
    private static UserTransaction transaction;
    private static JdbcTemplate database;
    private static RestClient http;

    @BeforeAll
    static void start() throws Exception {
        teardown = new Teardown();
        group = teardown.add(TmGroup.start(folder, 1));
        ChildProcess first = launch("east", "management.server.port=0", "management.server.address=127.0.0.1");
        ChildProcess second = launch("west");
        ChildProcess third = launch("north");
        caller = startCaller(
                "orders",
                "spring.cloud.loadbalancer.hint.hinted=blue",
                "spring.cloud.discovery.client.simple.instances.listed[0].uri=http://127.0.0.1:1");
        callerInTheWest = startCaller(
                "orders-west",
                "spring.cloud.discovery.reactive.enabled=false",
                "spring.cloud.loadbalancer.zone=west",
                "spring.cloud.loadbalancer.configurations=zone-preference");
        east = StockInstance.awaitStart(first);
        west = StockInstance.awaitStart(second);
        north = StockInstance.awaitStart(third);
        registry = caller.getBean(Nemcon.class).registry();
        transaction = caller.getBean(Nemcon.class).userTransaction();
        http = caller.getBean(RestClient.Builder.class).build();
        database = caller.getBean(JdbcTemplate.class);
        database.execute("CREATE TABLE purchase (id varchar(100))");
        assertThat(registry.instances("stock")).hasSize(3);
        awaitChosen(caller, "stock", east, west, north);
    }

    private static ChildProcess launch(String zone, String... more) throws IOException {
        List<String> properties = new ArrayList<>(List.of(more));
        properties.add("nemcon.group=" + group.endpoints());
        properties.add("spring.cloud.loadbalancer.zone=" + zone);
        ChildProcess process = StockInstance.launch(folder, zone, properties.toArray(String[]::new));
        teardown.addEnding(process::kill);
        return process;
    }

    private static ApplicationContext startCaller(String name, String... properties) {
        return teardown.add(Applications.of(OrderService.class, name)
                .web(WebApplicationType.NONE)
                .properties(
                        "nemcon.group=" + group.endpoints(),
                        "nemcon.services.called=stock, 127.0.0.1",
                        "spring.datasource.url=jdbc:h2:mem:cloud-" + name + ";DB_CLOSE_DELAY=-1",
                        "spring.cloud.openfeign.circuitbreaker.enabled=false",
                        "spring.cloud.loadbalancer.cache.ttl=1d")
                .properties(properties)
                .run());
    }

    @AfterAll
    static void stop() {
        teardown.close();
    }

    @AfterEach
    void rollBack() throws SystemException {
        if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
            transaction.rollback();
        }
    }

    /** Returns the ports that the load balancer chooses in two rounds. */
    private static Set<Integer> chosen(ApplicationContext application, String service) {
        LoadBalancerClient balancer = application.getBean(LoadBalancerClient.class);
        return Stream.generate(() -> balancer.choose(service))
                .limit(6)
                .filter(Objects::nonNull)
                .map(ServiceInstance::getPort)
                .collect(Collectors.toSet());
    }

    private static void awaitChosen(ApplicationContext application, String service, StockInstance... expected) {
        Set<Integer> ports = Stream.of(expected).map(StockInstance::port).collect(Collectors.toSet());
        await().atMost(TIMEOUT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(chosen(application, service)).isEqualTo(ports));
    }

    private static Optional<Health> registeredHealth(StockInstance instance) {
        return registry.instances("stock").stream()
                .filter(one -> one.instance().address().equals(instance.address()))
                .map(one -> one.instance().health())
                .findAny();
    }

    private static String nameFrom(String service) {
        return http.get().uri("http://" + service + "/name").retrieve().body(String.class);
    }

    /** Writes to the caller's database and to that of one instance, and returns that instance's name. */
    private static String purchase(String client, String id) {
        database.update("INSERT INTO purchase VALUES (?)", id);
        String url = "http://stock/reserve?purchase=" + id;
        return switch (client) {
            case "RestClient" -> http.post().uri(url).retrieve().body(String.class);
            case "RestTemplate" -> caller.getBean(RestTemplate.class).postForObject(url, null, String.class);
            case "Feign" -> caller.getBean(OrderService.FeignStock.class).reserve(id);
            default ->
                caller.getBean(WebClient.Builder.class)
                        .build()
                        .post()
                        .uri(url)
                        .retrieve()
                        .bodyToMono(String.class)
                        .block(TIMEOUT);
        };
    }

    /** Returns the number of rows of a purchase in all four databases, when all branches have ended. */
    private static int rowsOf(String id) {
        int rows = database.queryForObject("SELECT count(*) FROM purchase WHERE id = ?", Integer.class, id);
        for (StockInstance instance : List.of(east, west, north)) {
            await().atMost(TIMEOUT)
                    .pollInterval(POLL)
                    .until(() -> instance.get("/open-transactions").equals("0"));
            rows += Integer.parseInt(instance.get("/reservations?purchase=" + id));
        }
        return rows;
    }

    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {"RestClient", "RestTemplate", "WebClient", "Feign"})
    void aCallByNameCommitsAndRollsBackWithItsCaller(String client) throws Exception {
        transaction.begin();
        purchase(client, client + "-committed");
        transaction.commit();
        transaction.begin();
        purchase(client, client + "-rolled-back");
        transaction.rollback();

        assertThat(rowsOf(client + "-committed")).isEqualTo(2);
        assertThat(rowsOf(client + "-rolled-back")).isZero();
    }

    /** The host of the instance is listed in {@code nemcon.services.called}, and the same process serves both names. */
    @Order(1)
    @Test
    void onlyTheNameOfTheServiceDecidesWhetherItGetsTheTransaction() throws Exception {
        registry.register(Registration.of("audit", east.address()));
        awaitChosen(caller, "audit", east);
        RestTemplate template = caller.getBean(RestTemplate.class);
        WebClient web = caller.getBean(WebClient.Builder.class).build();

        transaction.begin();
        for (String service : List.of("stock", "audit")) {
            String url = "http://" + service + "/has-transaction";
            assertThat(List.of(
                            http.get().uri(url).retrieve().body(String.class),
                            template.getForObject(url, String.class),
                            web.get()
                                    .uri(url)
                                    .retrieve()
                                    .bodyToMono(String.class)
                                    .block(TIMEOUT)))
                    .as(service)
                    .containsOnly(String.valueOf(service.equals("stock")));
        }
    }

    @Order(1)
    @Test
    void bothDiscoveryClientsReturnAddressesZonesAndManagementPorts() {
        List<ServiceInstance> instances = caller.getBean(DiscoveryClient.class).getInstances("stock");
        ReactiveDiscoveryClient reactive = caller.getBean(ReactiveDiscoveryClient.class);

        assertThat(instances)
                .extracting(one -> one.getUri() + " " + one.getMetadata().get("zone") + " "
                        + one.getMetadata().get("management.port"))
                .containsExactlyInAnyOrder(
                        "http://" + east.address() + " east " + east.managementPort(),
                        "http://" + west.address() + " west null",
                        "http://" + north.address() + " north null");
        assertThat(reactive.getInstances("stock").collectList().block(TIMEOUT)).isEqualTo(instances);
        assertThat(reactive.getServices().collectList().block(TIMEOUT))
                .contains("stock")
                .doesNotContain("orders");
    }

    @Order(1)
    @Test
    void persistentInstancesAreFoundAndUnusableAddressesAreSkipped() {
        assertThat(chosen(caller, "legacy")).isEmpty();
        registry.register(Registration.of("legacy", "grpc://" + west.address()).persistent());
        registry.register(Registration.of("legacy", east.address()).persistent());

        awaitChosen(caller, "legacy", east);
        assertThat(nameFrom("legacy")).isEqualTo("east");
    }

    @Order(1)
    @Test
    void instancesInTheCallersPropertiesTakePrecedence() {
        registry.register(Registration.of("listed", east.address()));

        assertThat(chosen(caller, "listed")).containsExactly(1);
    }

    @Order(1)
    @Test
    void theApplicationsOwnSupplierAppliesItsHintsAndSeesChanges() {
        registry.register(Registration.of("hinted", east.address()));
        OwnInstance blue =
                registry.register(Registration.of("hinted", west.address()).metadata(Map.of("hint", "blue")));
        assertThat(List.of(nameFrom("hinted"), nameFrom("hinted"))).containsOnly("west");

        blue.close();
        awaitChosen(caller, "hinted", east);
    }

    @Order(1)
    @Test
    void aCallerPrefersItsZoneExceptWhileTheInstanceThereIsUnhealthy() throws IOException {
        awaitChosen(callerInTheWest, "stock", west);

        Files.delete(folder.resolve("west"));
        awaitChosen(callerInTheWest, "stock", east, north);
        assertThat(registeredHealth(west)).hasValue(Health.DOWN);

        Files.createDirectory(folder.resolve("west"));
        awaitChosen(callerInTheWest, "stock", west);
        awaitChosen(caller, "stock", east, west, north);
    }

    @Order(1)
    @Test
    void theActuatorTakesAnInstanceOutOfServiceUntilItIsSetUpAgain() {
        east.setStatus("OUT_OF_SERVICE");
        awaitChosen(caller, "stock", west, north);
        await("several health checks")
                .during(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> east.actuator("serviceregistry").contains("OUT_OF_SERVICE"));

        east.setStatus("UP");
        awaitChosen(caller, "stock", east, west, north);
    }

    @Order(2)
    @Test
    void anInstanceDrainsOnSigtermWithoutAFailedRequestOrTransaction() throws Exception {
        CompletableFuture<String> held = CompletableFuture.supplyAsync(() -> north.get("/hold"));
        north.process().awaitLine("holding");
        AtomicBoolean ended = new AtomicBoolean();
        Set<String> served = ConcurrentHashMap.newKeySet();
        FutureTask<Void> load = new FutureTask<>(() -> {
            while (!ended.get()) {
                transaction.begin();
                served.add(purchase("RestClient", "while-draining"));
                transaction.commit();
            }
            return null;
        });
        new Thread(load, "load").start();
        try {
            await().atMost(TIMEOUT).until(() -> served.size() == 3 || load.isDone());
            Signals.TERM.send(List.of(north.process().pid()));
            await().atMost(TIMEOUT).until(() -> !north.acceptsConnections());
            assertThat(registeredHealth(north)).hasValue(Health.DRAINING);

            north.process().tell("finished");
            assertThat(held).succeedsWithin(TIMEOUT).isEqualTo("finished");
            assertThat(north.process().awaitEnd(TIMEOUT)).isTrue();
        } finally {
            ended.set(true);
        }
        assertThat(load).succeedsWithin(TIMEOUT);
        assertThat(registeredHealth(north)).isEmpty();
    }

    @Order(3)
    @Test
    void aKilledInstanceIsNoLongerChosen() {
        awaitChosen(caller, "stock", east, west);
        awaitChosen(callerInTheWest, "stock", west);

        long killedNs = System.nanoTime();
        west.process().kill();
        awaitChosen(caller, "stock", east);
        awaitChosen(callerInTheWest, "stock", east);

        LOG.warn("The killed instance was chosen for {} ms", (System.nanoTime() - killedNs) / 1_000_000);
        assertThat(List.of(nameFrom("stock"), nameFrom("stock"))).containsOnly("east");
    }

    @Order(4)
    @Test
    void whileNoNodeIsReachableKnownInstancesAreCalledAndStayUp() {
        assertThat(caller.getBean(DiscoveryClient.class).getServices()).contains("stock");
        group.processes().forEach(ChildProcess::kill);

        Flux<ServiceInstance> firstLookup =
                caller.getBean(ReactiveDiscoveryClient.class).getInstances("never-seen");
        Disposable waiting = firstLookup.onErrorComplete().subscribe();
        assertThat(waiting.isDisposed())
                .as("the lookup has ended on the subscriber's thread")
                .isFalse();

        await().atMost(TIMEOUT).until(() -> east.actuator("health/nemcon").contains("DOWN"));
        await("several health checks")
                .during(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> east.actuator("serviceregistry").contains("UP"));
        assertThat(nameFrom("stock")).isEqualTo("east");
        assertThat(chosen(callerInTheWest, "stock")).containsExactly(east.port());
        assertThat(caller.getBean(DiscoveryClient.class).getServices()).contains("stock");
        waiting.dispose();
    }
}
