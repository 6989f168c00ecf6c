package io.nemcon.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port without a login, asked as programs, browsers and other web sites do. */
class HttpPortTest {

    private static final HttpRoute ECHO = ask -> HttpAnswer.text(
            200,
            ask.method() + " " + ask.path() + " " + ask.query() + " " + new String(ask.body(), StandardCharsets.UTF_8));

    private static final String LONG_TEXT = "of locks and transactions ".repeat(1_000);

    private final CountDownLatch streamEnded = new CountDownLatch(1);
    private final Semaphore lateAsked = new Semaphore(0);
    private final Semaphore lateAnswered = new Semaphore(0);
    private HttpPort port;
    private PortCaller caller;

    @BeforeEach
    void open() throws IOException {
        port = HttpPort.onLoopback(Map.of(
                "/",
                ask -> HttpAnswer.text(200, "the page"),
                "/api/v1",
                ECHO,
                "/api/v1/broken",
                ask -> {
                    throw new IllegalStateException("secret detail");
                },
                "/api/v1/leaderless",
                ask -> {
                    throw new IOException("no \"leader\"");
                },
                "/long",
                ask -> new HttpAnswer(
                        200,
                        "text/plain",
                        Map.of("ETag", "\"1\"", "Cache-Control", "no-cache"),
                        LONG_TEXT.length(),
                        to -> to.write(LONG_TEXT.getBytes(StandardCharsets.US_ASCII))),
                "/late",
                ask -> {
                    lateAsked.release();
                    lateAnswered.acquire();
                    return HttpAnswer.text(200, "late");
                },
                "/late/stream",
                ask -> new HttpAnswer(200, "text/plain", Map.of(), HttpAnswer.UNKNOWN, to -> {
                    lateAsked.release();
                    lateAnswered.acquire();
                    to.write('x');
                }),
                "/events",
                ask -> new HttpAnswer(200, "text/event-stream", Map.of(), HttpAnswer.UNKNOWN, to -> {
                    try {
                        to.write("event: changed\n\n".getBytes(StandardCharsets.US_ASCII));
                        to.flush();
                        new CountDownLatch(1).await();
                    } finally {
                        streamEnded.countDown();
                    }
                })));
        caller = new PortCaller(port);
    }

    @AfterEach
    void close() {
        port.close();
    }

    @Test
    void theLongestPrefixAnswers() throws Exception {
        assertThat(caller.get("/api/v1/locks/a%2Fb?limit=5&prefix=x%20y&all").body())
                .startsWith("GET /api/v1/locks/a/b {")
                .contains("limit=5", "prefix=x y", "all=");
        assertThat(caller.send("POST", "/api/v1", "{\"why\":\"ü\"}").body())
                .isEqualTo("POST /api/v1 {} {\"why\":\"ü\"}");
        assertThat(caller.get("/api/v10").body()).isEqualTo("the page");
    }

    @Test
    void aPageMayDoNoMoreThanItSays() throws Exception {
        HttpResponse<String> answer = caller.get("/");

        assertThat(answer.headers().firstValue("Content-Security-Policy"))
                .hasValueSatisfying(
                        policy -> assertThat(policy).contains("default-src 'none'", "frame-ancestors 'none'"));
        assertThat(answer.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(answer.headers().firstValue("Referrer-Policy")).contains("no-referrer");
        assertThat(answer.headers().firstValue("Cache-Control")).contains("no-store");
    }

    @Test
    void aFailureIsToldInWordsAndAnUnexpectedOneWithoutDetails() throws Exception {
        HttpResponse<String> leaderless = caller.get("/api/v1/leaderless");
        assertThat(leaderless.statusCode()).isEqualTo(503);
        assertThat(leaderless.body()).isEqualTo("{\"error\":\"no \\\"leader\\\"\",\"exitCode\":3}");

        HttpResponse<String> broken = caller.get("/api/v1/broken");
        assertThat(broken.statusCode()).isEqualTo(500);
        assertThat(broken.body()).contains("\"exitCode\":1").doesNotContain("secret detail");
    }

    @Test
    void aLongAnswerIsCompressedAndSentOnce() throws Exception {
        HttpResponse<byte[]> zipped = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(caller.at("/long"))
                                .header("Accept-Encoding", "gzip, br")
                                .build(),
                        BodyHandlers.ofByteArray());
        assertThat(zipped.body()).hasSizeLessThan(LONG_TEXT.length() / 10);
        assertThat(new GZIPInputStream(new ByteArrayInputStream(zipped.body())).readAllBytes())
                .isEqualTo(LONG_TEXT.getBytes(StandardCharsets.US_ASCII));

        assertThat(caller.get("/long").body()).isEqualTo(LONG_TEXT);
        assertThat(caller.get("/long", "If-None-Match", "\"1\"").statusCode()).isEqualTo(304);
        assertThat(caller.raw("HEAD /long HTTP/1.1", "Host: localhost"))
                .startsWith("HTTP/1.1 200")
                .endsWith("\r\n\r\n");
    }

    @Test
    void aBodyIsJsonAndNotTooLarge() throws Exception {
        assertThat(caller.send("POST", "/api/v1", "x".repeat(70_000)).statusCode())
                .isEqualTo(413);
        assertThat(caller.raw(
                        "POST /api/v1 HTTP/1.1", "Host: localhost", "Content-Type: text/plain", "Content-Length: 0"))
                .startsWith("HTTP/1.1 415")
                .contains("send JSON");
    }

    @Test
    void anotherWebSiteCanOnlyLinkHere() throws Exception {
        assertThat(caller.raw("GET / HTTP/1.1", "Host: evil.example:7660"))
                .startsWith("HTTP/1.1 421")
                .contains("http.names");
        assertThat(caller.send("POST", "/api/v1", "{}", "Origin", "http://evil.example")
                        .statusCode())
                .isEqualTo(403);
        assertThat(caller.send("POST", "/api/v1", "{}", "Origin", "http://localhost:1")
                        .statusCode())
                .isEqualTo(403);
        assertThat(caller.send("POST", "/api/v1", "{}", "Origin", port.uri().toString())
                        .statusCode())
                .isEqualTo(200);
        assertThat(caller.get("/api/v1", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "no-cors")
                        .statusCode())
                .isEqualTo(403);
        assertThat(caller.get("/", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate")
                        .statusCode())
                .isEqualTo(200);
        assertThat(caller.send("POST", "/api/v1", "{}", "Sec-Fetch-Site", "same-origin")
                        .statusCode())
                .isEqualTo(200);
    }

    /** More of them than the port has connections. */
    @ParameterizedTest
    @ValueSource(strings = {"/late", "/late/stream"})
    void clientsThatHangUpBeforeTheirAnswerUseNothingUp(String path) throws Exception {
        for (int i = 0; i < 300; i++) {
            try (Socket hasty =
                    new Socket(port.address().getAddress(), port.address().getPort())) {
                hasty.getOutputStream()
                        .write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                assertThat(lateAsked.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
                hasty.setSoLinger(true, 0); // the port's next write fails
            }
            lateAnswered.release();
        }

        assertThat(caller.get("/").body()).isEqualTo("the page");
    }

    @Test
    void aStreamGoesOnUntilThePortIsClosed() throws Exception {
        var stream = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(caller.at("/events")).build(), BodyHandlers.ofInputStream());
        var lines = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8));
        assertThat(lines.readLine()).isEqualTo("event: changed");
        assertThat(caller.get("/").body()).isEqualTo("the page");

        port.close();

        assertThat(streamEnded.await(30, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(() -> caller.get("/")).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE"})
    void aRequestThatChangesSomethingIsRefusedIfItHasAQuery(String method) throws Exception {
        for (String path : new String[] {"/api/v1/locks/a/release?dryRun=true", "/api/v1/x?y", "/api/v1/session?a=b"}) {
            HttpResponse<String> answer = caller.send(method, path, "{}");

            assertThat(answer.statusCode()).as(path).isEqualTo(400);
            assertThat(answer.body()).contains("nothing was changed", "dryRun in the JSON body", "\"exitCode\":2");
        }
        assertThat(caller.send(method, "/api/v1/locks/a/release", "{}").body()).startsWith(method + " /api/v1/locks");
    }
}
