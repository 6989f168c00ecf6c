package io.nemcon.protocols.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.protocols.InProcessGroup;
import io.nemcon.server.config.DiscoveryConfig;
import io.nemcon.wire.WireEndpoint;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port with room for four connections. Its route leaves the requests for {@code /wait} unanswered. */
@Timeout(60)
class ClientPortTest {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final BlockingQueue<CompletableFuture<Response>> waiting = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private ClientPort port;
    private int number;

    @BeforeEach
    void start() throws IOException {
        startWith(Duration.ofMinutes(2));
    }

    private void startWith(Duration idleTimeout) throws IOException {
        number = FreePorts.find(1).get(0);
        port = new ClientPort(
                new DiscoveryConfig.Port(
                        "consul",
                        new WireEndpoint("127.0.0.1", number),
                        List.of(),
                        null,
                        null,
                        null,
                        false,
                        new DiscoveryConfig.PortLimits(4, 8_192, Duration.ofMinutes(1), idleTimeout, 30)),
                () -> 20_000);
        port.start(loop.next(), (request, headers) -> {
            CompletableFuture<Response> response = new CompletableFuture<>();
            if (request.path().equals(List.of("wait"))) {
                waiting.add(response);
            } else {
                response.complete(Response.text(Response.OK, request.body()));
            }
            return response;
        });
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        port.close().join();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), number);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void silentConnectionsMakeRoomForAClientAndDoNotDisplaceOneThatWaits() throws Exception {
        Socket patient = send("GET /wait HTTP/1.0\r\n\r\n");
        CompletableFuture<Response> response = waiting.take();
        for (int i = 0; i < 20; i++) {
            send(i % 2 == 0 ? "" : "GET / HT");
        }

        assertThat(rest(send("GET / HTTP/1.0\r\n\r\n"))).startsWith("HTTP/1.1 200");
        response.complete(Response.empty(Response.OK));
        assertThat(rest(patient)).startsWith("HTTP/1.1 200");
    }

    @Test
    void theWaitOfAClientThatDisconnectsIsCancelled() throws Exception {
        Socket socket = send("GET /wait HTTP/1.1\r\n\r\n");
        CompletableFuture<Response> response = waiting.take();
        socket.close();

        assertThatThrownBy(response::join).isInstanceOf(CancellationException.class);
    }

    @Test
    void aPipelinedRequestIsNotCarriedOutAndItsConnectionIsClosed() throws Exception {
        String responses = rest(send("GET / HTTP/1.1\r\n\r\nGET /wait HTTP/1.1\r\n\r\n"));

        assertThat(responses).containsOnlyOnce("HTTP/1.1 200").contains("connection: close");
        assertThat(waiting).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no request\r\n\r\n",
                "GET /%zz?token=secret HTTP/1.0\r\n\r\n",
                "PUT / HTTP/1.1\r\nContent-Length: x\r\n\r\n",
                "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"
            })
    void malformedHttpIsABadRequest(String request) throws Exception {
        assertThat(rest(send(request))).startsWith("HTTP/1.1 400").doesNotContain("secret");
    }

    @Test
    void onlyListedNetworksAndThisMachineMayConnect() {
        Networks allowed = new Networks(List.of("10.1.0.0/16"));

        assertThat(allowed.admit(Networks.numeric("10.1.2.3"))).isTrue();
        assertThat(allowed.admit(Networks.numeric("::1"))).isTrue();
        assertThat(allowed.admit(Networks.numeric("10.2.2.3"))).isFalse();
    }

    @Test
    void anUnfinishedRequestThatOutgrowsTheBudgetIsClosedAndLeavesItsRoomToOthers() throws Exception {
        send("PUT / HTTP/1.0\r\nContent-Length: 20000\r\n\r\n" + "x".repeat(11_000));
        InProcessGroup.soon().until(() -> port.refusals() == 1);

        for (int i = 0; i < 3; i++) {
            assertThat(rest(send("PUT / HTTP/1.0\r\nContent-Length: 9000\r\n\r\n" + "x".repeat(9_000))))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void clientsThatReadTheSameLargeResponseShareItsRoom() {
        OpenConnections connections = new OpenConnections(DiscoveryConfig.OFF.eureka(), () -> 2_000);
        byte[] list = new byte[600];
        assertThat(connections.reserve(list, 1) + connections.reserve(list, 1)).isEmpty();
        assertThat(connections.reserve(new byte[600], 1)).contains("unsentBytesMax");
    }

    @Test
    void aSharedLimitWarnsOnceBeforeItIsReached() {
        List<String> warnings = new ArrayList<>();
        Capacity capacity = new Capacity("some", () -> 10, "raise it", warnings::add);
        assertThat(IntStream.rangeClosed(1, 12).filter(capacity::allows).count())
                .isEqualTo(10);
        assertThat(warnings).containsExactly("limit some of 10 is nearly reached, with 8 in use: raise it");
    }

    @Test
    void anIdleConnectionIsClosedAfterTheConfiguredTime() throws Exception {
        port.close().join();
        startWith(Duration.ofMillis(100));

        assertThat(rest(send("GET / HTTP/1.1\r\n\r\n")))
                .startsWith("HTTP/1.1 200")
                .doesNotContain("connection: close");
    }

    @Test
    void oversizedBodyIsRefusedBeforeItIsSentAndTheConnectionClosesAfterIt() throws Exception {
        int length = HttpLimits.BODY_BYTES_MAX + 1;
        Socket socket = send("PUT /wait HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n");

        assertThat(socket.getInputStream().readNBytes(12))
                .asString(StandardCharsets.ISO_8859_1)
                .isEqualTo("HTTP/1.1 413");
        socket.getOutputStream().write(new byte[length]);

        assertThat(rest(socket)).contains("connection: close", "limit bodyBytesMax of 524288 bytes");
        assertThat(waiting).isEmpty();
    }

    @Test
    void chunkedBodyReachesTheRouteInOnePiece() throws Exception {
        String head = "PUT / HTTP/1.1\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n";

        assertThat(rest(send(head + "2\r\nab\r\n1\r\nc\r\n0\r\n\r\n")))
                .startsWith("HTTP/1.1 200")
                .endsWith("abc");
    }
}
