package io.nemcon.protocols.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.Role;
import io.nemcon.protocols.http.Json;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.metrics.NodeMetrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** A group in this process whose nodes serve the clients of Eureka and Consul. */
final class DiscoveryGroup implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** One node, which can be stopped and started again on the same folder and ports. */
    final class Member {
        final int eurekaPort = freePort();
        final int consulPort = freePort();
        final int nodePort = freePort();
        boolean hasPorts = true;
        LedgerVersions versions;
        TmServer node;
        DiscoveryPorts ports;

        void start() throws Exception {
            List<String> all = new ArrayList<>(List.of(
                    "node.listen=127.0.0.1:" + nodePort,
                    "group.nodes="
                            + members.stream()
                                    .map(member -> "127.0.0.1:" + member.nodePort)
                                    .collect(Collectors.joining(",")),
                    "data.folder=" + folder.resolve("node-" + nodePort),
                    "raft.electionTimeout=" + (members.size() == 1 ? "100ms" : "1s")));
            if (hasPorts) {
                all.addAll(List.of("eureka.listen=127.0.0.1:" + eurekaPort, "consul.listen=127.0.0.1:" + consulPort));
            }
            all.addAll(settings);
            NodeConfig config = NodeConfig.read(null, Map.of(), all);
            ports = new DiscoveryPorts(config);
            node = versions == null
                    ? new TmServer(config, "test", NodeMetrics.NONE, List.of(ports.wireService()))
                    : new TmServer(Host.real(), config, "older", versions);
            node.start();
            ports.start(node);
        }

        void stop() {
            if (node != null) {
                ports.close();
                node.close();
                node = null;
            }
        }

        HttpResponse<String> eureka(String method, String path, String body, String... headers) {
            return send(eurekaPort, method, "/eureka" + path, body, headers).join();
        }

        HttpResponse<String> consul(String method, String path, String body, String... headers) {
            return send(consulPort, method, "/v1" + path, body, headers).join();
        }

        /** Returns the instances of a service as Nemcon's own client gets them. */
        List<Instance> instances(String service) {
            Answer answer = node.ledgerNode()
                    .look(ledger -> ledger.answer(new RegistryQuery.Instances(new ServiceName(service), "", 1_000)))
                    .join();
            return ((RegistryAnswer.Instances) answer)
                    .instances().stream().map(RegisteredInstance::instance).toList();
        }

        /** Sends a command of a new session, as Nemcon's own client does. This node has to be the leader. */
        void register(Instance instance) {
            GroupChannel channel = node.ledgerNode().channel("test");
            long key = ThreadLocalRandom.current().nextLong();
            Result opened = channel.propose(new Command.OpenSession(key, key, SessionKind.CLIENT, "test", 600_000))
                    .join();
            RequestHeader header =
                    new RequestHeader(((Result.SessionOpened) opened).session(), RequestHeader.IDEMPOTENT, 1, 1);
            assertThat(channel.propose(new Command.FromSession(header, new RegistryCommand.Register(instance, 1)))
                            .join())
                    .isEqualTo(new Result.Done());
        }
    }

    final List<Member> members = new ArrayList<>();
    private final Path folder;
    private final List<String> settings;

    DiscoveryGroup(Path folder, int voters, String... settings) {
        this.folder = folder;
        this.settings = List.of(settings);
        for (int i = 0; i < voters; i++) {
            members.add(new Member());
        }
    }

    static ConditionFactory soon() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20));
    }

    /** Returns a port below those that the system gives to outgoing connections, so that it stays free. */
    static int freePort() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 30_000);
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // tries another one
            }
        }
    }

    static CompletableFuture<HttpResponse<String>> send(
            int port, String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static Json json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.parse("{\"body\":" + response.body() + "}");
    }

    static String eurekaInstance(String service, String id, String more) {
        return "{'instance':{'instanceId':'%s','app':'%s','hostName':'%s.example','ipAddr':'10.0.0.7','vipAddress':'%s','port':{'$':8080,'@enabled':'true'}%s}}"
                .formatted(id, service.toUpperCase(Locale.ROOT), id, service, more.isEmpty() ? "" : "," + more);
    }

    /** Starts all nodes, and returns when those with ports answer reads. */
    DiscoveryGroup start() throws Exception {
        for (Member member : members) {
            member.start();
        }
        members.forEach(DiscoveryGroup::awaitReady);
        return this;
    }

    static void awaitReady(Member member) {
        soon().until(() -> !member.hasPorts
                || member.consul("GET", "/health/service/any", "").statusCode() != 503);
    }

    Member with(Role role) {
        return soon().until(
                        () -> members.stream()
                                .filter(member -> member.node != null
                                        && member.node.state().role() == role)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() {
        members.forEach(Member::stop);
    }
}
