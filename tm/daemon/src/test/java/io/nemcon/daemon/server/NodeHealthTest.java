package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.daemon.http.HttpPort;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers of a node to those that restart it and send it work. */
class NodeHealthTest {

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();

    private static ServerSocket silentNode() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static String address(ServerSocket of) {
        return "127.0.0.1:" + of.getLocalPort();
    }

    private TmServer node(String others) throws Exception {
        String address = FreePorts.address();
        return new TmServer(
                NodeConfig.read(
                        null,
                        Map.of(),
                        List.of(
                                "node.listen=" + address,
                                "group.nodes=" + address + others,
                                "group.foundingTimeout=0s",
                                "data.folder=" + folder)),
                "test");
    }

    private HttpResponse<String> ask(HttpPort port, String path) throws Exception {
        return client.send(HttpRequest.newBuilder(port.uri().resolve(path)).build(), BodyHandlers.ofString());
    }

    @Test
    void itIsAliveWhileItReadsItsLogAndReadyOnceItHasALeader() throws Exception {
        try (TmServer node = node("");
                HttpPort port = HttpPort.onLoopback(NodeRoutes.of(node))) {
            assertThat(ask(port, "/livez").statusCode()).isEqualTo(200);
            HttpResponse<String> early = ask(port, "/readyz");
            assertThat(early.statusCode()).isEqualTo(503);
            assertThat(early.body()).startsWith("[-] log: the node is still replaying its Raft log");

            node.start();

            long beganNs = System.nanoTime();
            while (ask(port, "/readyz").statusCode() != 200) {
                assertThat(System.nanoTime() - beganNs).isLessThan(TIMEOUT_NS);
            }
            assertThat(ask(port, "/readyz?verbose").body()).isEqualTo("[+] log\n[+] leader\n[+] caught up\nok\n");
            assertThat(ask(port, "/livez").body()).isEqualTo("ok\n");
        }
    }

    @Test
    void aMissingMajorityIsNoReasonToRestartIt() throws Exception {
        try (ServerSocket silent = silentNode();
                ServerSocket other = silentNode();
                TmServer node = node("," + address(silent) + "," + address(other));
                HttpPort port = HttpPort.onLoopback(NodeRoutes.of(node))) {
            node.start();

            assertThat(ask(port, "/livez").statusCode()).isEqualTo(200);
            assertThat(ask(port, "/readyz").body())
                    .contains("[+] log\n[-] leader: this node knows no leader\n[-]" + " caught up: ");
        }
    }

    @Test
    void aNodeThatHasStoppedItselfIsNotAlive() throws Exception {
        try (TmServer node = node("");
                HttpPort port = HttpPort.onLoopback(NodeRoutes.of(node))) {
            node.start();
            long beganNs = System.nanoTime();
            while (ask(port, "/readyz").statusCode() != 200) {
                assertThat(System.nanoTime() - beganNs).isLessThan(TIMEOUT_NS);
            }
            Files.delete(folder.resolve("snapshots"));
            Files.writeString(folder.resolve("snapshots"), "a file in place of the folder");

            node.snapshot();

            assertThat(node.stopped()).failsWithin(Duration.ofNanos(TIMEOUT_NS));
            assertThat(node.stopped()).isCompletedExceptionally();
            HttpResponse<String> answer = ask(port, "/livez");
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("[-] log: the Raft log has failed");
        }
    }
}
