package io.nemcon.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that connect and then send nothing, or too little, keep nobody else out. */
class SilentClientsTest {

    /** More than the port has room for. */
    private static final int CLIENTS = 700;

    private final List<Socket> sockets = new ArrayList<>();
    private final Semaphore blocked = new Semaphore(0);

    @AutoClose
    private final HttpPort port = HttpPort.onLoopback(Map.of(
            "/livez", new HealthRoute(Map.of()),
            "/", ask -> HttpAnswer.text(200, "the page"),
            "/blocks",
                    ask -> {
                        blocked.release();
                        new CountDownLatch(1).await();
                        return HttpAnswer.text(200, "never");
                    }));

    private final PortCaller caller = new PortCaller(port);

    SilentClientsTest() throws IOException {}

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Socket connect(String sent) throws IOException {
        Socket socket = new Socket(port.address().getAddress(), port.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /liv", "POST / HTTP/1.1\r\nContent-Length: 10\r\n\r\n{"})
    void thePortAnswersWhileMoreClientsAreSilentThanItHasRoomFor(String sent) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            connect(sent);
        }

        assertThat(caller.raw("GET /livez HTTP/1.1")).startsWith("HTTP/1.1 200").endsWith("ok\n");
        assertThat(caller.raw("GET / HTTP/1.1")).endsWith("the page");
        assertThat(sockets.get(0).getInputStream().read())
                .as("the oldest has made room")
                .isEqualTo(-1);
    }

    @Test
    void theLivenessCheckAnswersWhileAllThreadsAreBusy() throws Exception {
        for (int i = 0; i < 400; i++) {
            connect("GET /blocks HTTP/1.1\r\n\r\n");
        }
        assertThat(blocked.tryAcquire(HttpThreads.STREAMS_MAX, 30, TimeUnit.SECONDS))
                .isTrue();
        assertThat(new String(
                        sockets.get(sockets.size() - 1).getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                .as("the queue is full")
                .isEqualTo("HTTP/1.1 503");

        assertThat(caller.raw("GET /livez HTTP/1.1")).startsWith("HTTP/1.1 200");
    }

    @Test
    void aClientThatClosesItsSideAfterTheRequestGetsItsResponse() throws Exception {
        Socket client = connect("GET / HTTP/1.0\r\n\r\n");
        client.shutdownOutput();

        assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .endsWith("the page");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "GET /a%zz HTTP/1.1", "OPTIONS * HTTP/1.1"})
    void aMalformedRequestIsRefused(String line) throws Exception {
        assertThat(caller.raw(line)).startsWith("HTTP/1.1 400");
    }
}
