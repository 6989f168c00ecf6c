package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.admin.GroupNodes;
import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.host.Host;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.wire.WireEndpoint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings about a group's set-up, from real nodes. */
class NodeWarningsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SECRET = "secret-of-the-nodes";

    private final List<ServedNode> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        nodes.forEach(ServedNode::close);
    }

    private NodeConfig start(String... settings) throws Exception {
        List<String> all = Stream.concat(
                        Stream.of(settings),
                        Stream.of(
                                "http.listen=" + FreePorts.address(),
                                "security.secret=" + SECRET,
                                "data.folder=" + folder.resolve("node" + nodes.size())))
                .toList();
        NodeConfig config = NodeConfig.read(null, Map.of(), all);
        ServedNode node = ServedNode.open(Host.real(), config, "test", List.of());
        nodes.add(node);
        node.start();
        return config;
    }

    private static String get(NodeConfig node, String path) throws Exception {
        String login = Base64.getEncoder().encodeToString(("me:" + SECRET).getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + node.http().listen() + path))
                .header("Authorization", "Basic " + login)
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static List<Problem> problemsSeenBy(GroupClient client) throws Exception {
        return new HealthCheck(client)
                .ofGroup(GroupNodes.ask(client, List.of(), TIMEOUT))
                .problems();
    }

    private void keytool(String arguments) throws Exception {
        ProcessBuilder keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        keytool.command().addAll(List.of((arguments + " -J-XX:TieredStopAtLevel=1 -storepass changeit").split(" ")));
        Path log = folder.resolve("keytool.log");
        keytool.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        assertThat(keytool.start().waitFor()).as(Files.readString(log)).isZero();
    }

    /** Returns a key store with a self-signed certificate that is valid for a year, of which these days have passed. */
    private Path certificate(int ageDays) throws Exception {
        Path store = folder.resolve(ageDays + ".p12");
        keytool("-genkeypair -keyalg EC -dname CN=node -ext san=ip:127.0.0.1 -validity 365 -startdate -" + ageDays
                + "d -keystore " + store.getFileName());
        return store;
    }

    @Test
    void anExpiredCertificateIsCriticalAndOneThatExpiresSoonIsAWarning() throws Exception {
        Path store = Files.copy(certificate(400), folder.resolve("node.p12"));
        Files.writeString(folder.resolve("node.p12.password"), "changeit");
        Path trust = Files.copy(certificate(350), folder.resolve("trust.p12"));
        Files.writeString(folder.resolve("trust.p12.password"), "changeit");
        NodeConfig node = start(
                "node.listen=" + FreePorts.address(),
                "security.certificate=" + store,
                "security.privateKey=" + store,
                "security.trust=" + trust);

        assertThat(get(node, "/api/v1/problems"))
                .as("the node reports it although it can't connect to itself")
                .contains("CERTIFICATE_INVALID", "node.p12 (CN=node) expired at");

        Files.write(store, Files.readAllBytes(trust));

        try (GroupClient client = new GroupClient(List.of(node.address()), node.security(), TIMEOUT)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(problemsSeenBy(client))
                            .extracting(Problem::rule)
                            .containsExactly(Rule.CERTIFICATE_EXPIRING));
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(node, "/api/v1/problems"))
                        .containsOnlyOnce("CERTIFICATE_EXPIRING")
                        .doesNotContain("CERTIFICATE_INVALID", "NO_LEADER"));
        String metrics = get(node, "/metrics");
        assertThat(metrics).containsPattern("nemcon_certificate_expiring\\{file=\".*node.p12.* 1");
        double expires = metrics.lines()
                .filter(line -> line.startsWith("nemcon_certificate_expiry_timestamp_seconds{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
        assertThat(Duration.ofSeconds((long) expires).minusMillis(System.currentTimeMillis()))
                .isBetween(Duration.ofDays(14), Duration.ofDays(16));
    }

    @Test
    void aClientThatRefusesTheExpiredCertificateOfANodeSaysSoAndAdvisesNoRestart() throws Exception {
        keytool("-genkeypair -keyalg EC -alias ca -dname CN=ca -ext bc:c -validity 900 -startdate -500d"
                + " -keystore ca.p12");
        Path store = Files.copy(folder.resolve("ca.p12"), folder.resolve("node.p12"));
        keytool("-genkeypair -keyalg EC -alias node -signer ca -dname CN=node -ext san=ip:127.0.0.1 -validity 365"
                + " -startdate -400d -keystore node.p12");
        keytool("-delete -alias ca -keystore node.p12");
        Files.writeString(folder.resolve("node.p12.password"), "changeit");
        Files.writeString(folder.resolve("ca.p12.password"), "changeit");
        NodeConfig node = start(
                "node.listen=" + FreePorts.address(),
                "security.certificate=" + store,
                "security.privateKey=" + store,
                "security.trust=" + folder.resolve("ca.p12"));

        try (GroupClient client = new GroupClient(List.of(node.address()), node.security(), TIMEOUT)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(new HealthCheck(client)
                                    .ofGroup(GroupNodes.ask(client, List.of(), Duration.ofSeconds(1)))
                                    .problems())
                            .allSatisfy(problem -> assertThat(problem.advice()).contains("Do not restart"))
                            .extracting(Problem::rule)
                            .containsOnly(Rule.NO_LEADER, Rule.CERTIFICATE_INVALID));
        }
    }

    @Test
    void twoVotersAreAWarningAndThreeAreNot() throws Exception {
        List<String> addresses =
                FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
        List<NodeConfig> configs = new ArrayList<>();
        for (String address : addresses) {
            configs.add(start("node.listen=" + address, "group.nodes=" + String.join(",", addresses)));
        }
        List<WireEndpoint> remaining =
                List.of(configs.get(0).address(), configs.get(1).address());
        try (GroupClient client = new GroupClient(remaining, configs.get(0).security(), TIMEOUT)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(problemsSeenBy(client)).isEmpty());

            client.members(
                    new MemberRequest(MemberRequest.Verb.REMOVE, configs.get(2).address(), false, "me", "test"));

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(problemsSeenBy(client))
                            .extracting(Problem::rule)
                            .containsExactly(Rule.TWO_VOTERS));
        }
    }
}
