package io.nemcon.discovery.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the processor time of three nodes while nothing changes. 5,000 Eureka instances and 5,000 Consul instances
 * send heartbeats, and 1,000 clients repeat a blocking query, all at Spring Cloud's default intervals and spread over the
 * nodes. Surefire runs it only if it is named.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class DiscoveryBenchmark {
    private static final int NODES = 3;
    private static final int INSTANCES_PER_PROTOCOL = 5_000;
    private static final int SERVICES = 250;
    private static final int QUERIES = 1_000;
    private static final Duration WARM_UP = Duration.ofSeconds(Long.getLong("warmup", 90));
    private static final Duration MEASURED = Duration.ofSeconds(Long.getLong("seconds", 60));

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final LongAdder heartbeats = new LongAdder();
    private final LongAdder queries = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private List<Integer> ports;

    @Test
    void idleInstancesAndBlockingQueries(@TempDir Path folder) throws Exception {
        ports = FreePorts.find(3 * NODES);
        GroupLaunch launch = GroupLaunch.of(NODES)
                .with(JvmLaunch.NODE)
                .withSettings(node -> Map.of(
                        "eureka.listen",
                        eureka(node),
                        "consul.listen",
                        consul(node),
                        "http.listen",
                        operators(node),
                        "raft.electionTimeout",
                        "2s"));
        try (TmGroup group = TmGroup.start(folder, launch)) {
            registerAll();
            IntStream.range(0, QUERIES)
                    .forEach(client -> timer.schedule(() -> watch(client, "0"), 3 * client, TimeUnit.MILLISECONDS));
            Thread.sleep(WARM_UP.toMillis());
            measure(group);
        } finally {
            timer.shutdownNow();
        }
    }

    private void measure(TmGroup group) throws Exception {
        int leader = group.nodes().indexOf(group.awaitLeader());
        double commandsBefore = commands(leader);
        List<Duration> before =
                group.pids().stream().map(DiscoveryBenchmark::processorTime).toList();
        heartbeats.reset();
        queries.reset();
        failures.reset();
        Thread.sleep(MEASURED.toMillis());
        for (int node = 0; node < NODES; node++) {
            Duration used = processorTime(group.pids().get(node)).minus(before.get(node));
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.3f of a core%n",
                    node == leader ? "leader" : "follower",
                    (double) used.toMillis() / MEASURED.toMillis());
        }
        System.out.printf(
                "%d heartbeats and %d blocking queries a second%n",
                heartbeats.sum() / MEASURED.toSeconds(), queries.sum() / MEASURED.toSeconds());
        assertThat(failures.sum()).as("failed requests").isZero();
        assertThat(commands(leader) - commandsBefore).as("commands in the log").isZero();
        assertThat(send(eureka(0), "GET", "/eureka/apps/", "").join().body())
                .contains("\"UP_" + 2 * INSTANCES_PER_PROTOCOL + "_\"");
    }

    private void registerAll() throws InterruptedException {
        Semaphore room = new Semaphore(32);
        for (int i = 0; i < INSTANCES_PER_PROTOCOL; i++) {
            room.acquire();
            register(i).whenComplete((done, failure) -> room.release());
        }
        room.acquire(32);
    }

    private CompletableFuture<Void> register(int number) {
        String eurekaService = "e" + number % SERVICES;
        String id = "host-" + number;
        String toEureka =
                "{'instance':{'instanceId':'%1$s','app':'%2$s','vipAddress':'%2$s','hostName':'%1$s','ipAddr':'10.0.0.1','port':{'$':8080},'homePageUrl':'http://%1$s:8080/','statusPageUrl':'http://%1$s:8080/actuator/info','healthCheckUrl':'http://%1$s:8080/actuator/health'}}"
                        .formatted(id, eurekaService);
        String toConsul =
                "{'ID':'%1$s','Name':'c%2$d','Address':'%1$s','Port':8080,'Check':{'TTL':'30s','Status':'passing'}}"
                        .formatted(id, number % SERVICES);
        return send(eureka(number), "POST", "/eureka/apps/" + eurekaService, toEureka)
                .thenRun(() -> repeat(
                        eureka(number), "/eureka/apps/" + eurekaService + "/" + id + "?status=UP", 30_000, number))
                .thenCompose(done -> send(consul(number), "PUT", "/v1/agent/service/register", toConsul))
                .thenRun(() -> repeat(consul(number), "/v1/agent/check/pass/service:" + id, 20_000, number));
    }

    private void repeat(String server, String path, int intervalMs, int seed) {
        timer.scheduleAtFixedRate(
                () -> send(server, "PUT", path, "").thenRun(heartbeats::increment),
                Math.floorMod(seed * 7_919L, intervalMs),
                intervalMs,
                TimeUnit.MILLISECONDS);
    }

    private void watch(int client, String index) {
        send(consul(client), "GET", "/v1/catalog/services?wait=2s&index=" + index, "")
                .whenComplete((response, failure) -> {
                    queries.increment();
                    String next = response == null
                            ? index
                            : response.headers().firstValue("X-Consul-Index").orElse(index);
                    timer.schedule(() -> watch(client, next), 1, TimeUnit.SECONDS);
                });
    }

    private CompletableFuture<HttpResponse<String>> send(String server, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + path))
                .timeout(Duration.ofSeconds(30))
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .whenComplete(
                        (response, failure) -> failures.add(response == null || response.statusCode() >= 300 ? 1 : 0));
    }

    private double commands(int node) {
        return send(operators(node), "GET", "/metrics", "")
                .join()
                .body()
                .lines()
                .filter(line -> line.startsWith("nemcon_raft_commands_total"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static Duration processorTime(long pid) {
        return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow();
    }

    private String eureka(int client) {
        return "127.0.0.1:" + ports.get(client % NODES);
    }

    private String consul(int client) {
        return "127.0.0.1:" + ports.get(NODES + client % NODES);
    }

    private String operators(int node) {
        return "127.0.0.1:" + ports.get(2 * NODES + node);
    }
}
