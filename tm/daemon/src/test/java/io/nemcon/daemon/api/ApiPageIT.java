package io.nemcon.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.daemon.http.HttpPort;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireSecurity;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API of a whole node, and docs/reference/api.md: each of its commands is run as it stands there. */
class ApiPageIT {

    private static final Path PAGE = Path.of("..", "..", "docs", "reference", "api.md");
    private static final Pattern COMMANDS = Pattern.compile("```\n(curl .*?)```", Pattern.DOTALL);
    private static final String ADDRESS = "127.0.0.1:7660";

    @TempDir
    static Path folder;

    private static TmServer node;
    private static ApiRoute api;
    private static HttpPort port;
    private static GroupClient client;

    @BeforeAll
    static void start() throws Exception {
        int free = FreePorts.find(1).get(0);
        NodeConfig config = NodeConfig.read(
                null, Map.of(), List.of("node.listen=127.0.0.1:" + free, "data.folder=" + folder.resolve("data")));
        node = new TmServer(config, "test");
        api = new ApiRoute(node, config);
        port = HttpPort.onLoopback(Map.of(ApiRoute.PREFIX, api));
        node.start();
        client = new GroupClient(List.of(config.address()), WireSecurity.none(), Duration.ofSeconds(30));
        lockOrders();
    }

    private static void lockOrders() throws Exception {
        Result opened = client.group()
                .propose(new JoinSecret(1, 0).openSession(SessionKind.CLIENT, "shop", 600_000))
                .get();
        LockWant orders = LockWant.exclusive(new LockName("orders"));
        client.group()
                .propose(new Command.FromSession(
                        new RequestHeader(((Result.SessionOpened) opened).session(), 1, 0, 0),
                        new LockCommand.Acquire(1, 0, List.of(orders), true, 0, "")))
                .get();
    }

    @AfterAll
    static void stop() {
        client.close();
        port.close();
        node.close();
    }

    /** Returns the process, whose connections to the address on the page lead to this node. */
    private static Process run(String command) throws IOException {
        Path settings = folder.resolve(".curlrc");
        Files.writeString(
                settings,
                "silent\nconnect-to = \"" + ADDRESS + ":127.0.0.1:"
                        + port.address().getPort() + "\"\n");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command);
        shell.environment().put("CURL_HOME", folder.toString());
        return shell.start();
    }

    @Test
    void everyCommandOfThePageIsAnswered() throws Exception {
        List<String> commands = COMMANDS.matcher(Files.readString(PAGE))
                .results()
                .flatMap(block -> Pattern.compile("\n(?=curl )").splitAsStream(block.group(1)))
                .toList();
        assertThat(commands).hasSize(5);
        for (String command : commands) {
            Process curl = run(command);
            try (BufferedReader answer = curl.inputReader()) {
                if (command.contains("/events")) {
                    assertThat(answer.readLine()).startsWith("retry: ");
                } else {
                    assertThat(answer.readLine()).as(command).startsWith("{").doesNotContain("\"error\":\"");
                }
            } finally {
                curl.destroy();
            }
        }
    }

    @Test
    void thePortSaysWhoHasLoggedIn() throws Exception {
        Process curl = run("curl http://" + ADDRESS + "/api/v1/session");
        try (BufferedReader answer = curl.inputReader()) {
            assertThat(new Description().faultsOf("GET /session", 200, answer.readLine()))
                    .isEmpty();
        }
    }

    @Test
    void aNodeTellsOfItsMachineAndWhoLeads() throws Exception {
        Object status = new ApiCaller(api, "").get("/status");
        String self = ApiJson.at(status, "self");
        assertThat((String) ApiJson.at(status, "leader")).isEqualTo(self);
        List<?> nodes = ApiJson.at(status, "nodes");
        assertThat(nodes).hasSize(1);
        assertThat((Long) ApiJson.at(nodes.get(0), "diskFree")).isPositive();
        List<?> elections = ApiJson.at(status, "elections");
        assertThat((String) ApiJson.at(elections.get(0), "leader")).isEqualTo(self);
    }

    @Test
    void theLastVoterStaysAndIsToldWhy() throws Exception {
        ApiCaller caller = new ApiCaller(api, "ann");
        String self = ApiJson.at(caller.get("/status"), "self");
        String remove = "{'verb':'remove','node':'" + self + "',";
        Object rehearsal = caller.post("/members", remove + "'dryRun':true}");
        assertThat((Boolean) ApiJson.at(rehearsal, "accepted")).isFalse();
        caller.post("/members", remove + "'why':'maintenance'}");
        assertThat(caller.status).isEqualTo(409);
        caller.post("/leader", "{'node':'" + self + "','why':'maintenance'}");
        assertThat(caller.status).as("it leads already").isEqualTo(200);
        Object unnamed = caller.post("/leader", "{'why':'maintenance'}");
        assertThat((String) ApiJson.at(unnamed, "error")).endsWith("give 'from' as " + self);
        caller.post("/leader", "{'from':'127.0.0.1:1','node':'" + self + "','why':'maintenance'}");
        assertThat(caller.status).as("the operator has seen another leader").isEqualTo(409);
    }

    @Test
    void anOpenPageHearsOfAChange() throws Exception {
        Process curl = run("curl -N http://" + ADDRESS + "/api/v1/events");
        try (BufferedReader events = curl.inputReader()) {
            assertThat(events.readLine()).isEqualTo("retry: 1000");
            assertThat(events.readLine()).isEmpty();
            client.group()
                    .propose(new JoinSecret(2, 0).openSession(SessionKind.CLIENT, "shop", 600_000))
                    .thenCompose(opened -> client.group()
                            .propose(new Command.FromSession(
                                    new RequestHeader(((Result.SessionOpened) opened).session(), 0, 0, 0),
                                    new LockCommand.Release(List.of(7L)))))
                    .get();
            String line = events.readLine();
            while (!line.startsWith("data: {\"index\":") || !line.contains("\"locks\"")) {
                assertThat(line).matches("|event: changed|: .*|data: .*");
                line = events.readLine();
            }
        } finally {
            curl.destroy();
        }
    }
}
