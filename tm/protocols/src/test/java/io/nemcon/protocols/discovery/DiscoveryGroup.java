package io.nemcon.protocols.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.GroupChannel;
import io.nemcon.protocols.InProcessGroup;
import io.nemcon.protocols.http.Json;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.metrics.NodeMetrics;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** A group in this process whose nodes serve the clients of Eureka and Consul. */
final class DiscoveryGroup extends InProcessGroup<DiscoveryGroup.Member> {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** One node with its ports for clients. */
    final class Member extends Node {
        final int eurekaPort = freePort();
        final int consulPort = freePort();
        boolean hasPorts = true;
        DiscoveryPorts ports;

        private Member() {
            super(DiscoveryGroup.this);
        }

        @Override
        protected List<String> portSettings() {
            return hasPorts
                    ? List.of("eureka.listen=127.0.0.1:" + eurekaPort, "consul.listen=127.0.0.1:" + consulPort)
                    : List.of();
        }

        @Override
        protected TmServer create(NodeConfig config) throws Exception {
            ports = new DiscoveryPorts(config);
            return new TmServer(config, "test", NodeMetrics.NONE, List.of(ports.wireService()));
        }

        @Override
        protected void openPorts(NodeConfig config) throws Exception {
            ports.start(node());
        }

        @Override
        protected void closePorts() {
            ports.close();
        }

        HttpResponse<String> eureka(String method, String path, String body, String... headers) {
            return send(eurekaPort, method, "/eureka" + path, body, headers).join();
        }

        HttpResponse<String> consul(String method, String path, String body, String... headers) {
            return send(consulPort, method, "/v1" + path, body, headers).join();
        }

        /** Returns the instances of a service as Nemcon's own client gets them. */
        List<Instance> instances(String service) {
            Answer answer = node().ledgerNode()
                    .look(ledger -> ledger.answer(new RegistryQuery.Instances(new ServiceName(service), "", 1_000)))
                    .join();
            return ((RegistryAnswer.Instances) answer)
                    .instances().stream().map(RegisteredInstance::instance).toList();
        }

        /** Sends a command of a new session, as Nemcon's own client does. This node has to be the leader. */
        void register(Instance instance) {
            GroupChannel channel = node().ledgerNode().channel("test");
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

    DiscoveryGroup(Path folder, int voters, String... settings) {
        super(folder, voters, settings);
        for (int i = 0; i < voters; i++) {
            add(new Member());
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
        startAll();
        members().forEach(DiscoveryGroup::awaitReady);
        return this;
    }

    static void awaitReady(Member member) {
        soon().until(() -> !member.hasPorts
                || member.consul("GET", "/health/service/any", "").statusCode() != 503);
    }
}
