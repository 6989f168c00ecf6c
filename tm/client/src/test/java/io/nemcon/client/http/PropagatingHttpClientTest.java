package io.nemcon.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.fake.FakePropagation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Headers that the client sends, seen by a real server. */
class PropagatingHttpClientTest {

    private static final String CONTEXT = new NumberedCall(FakePropagation.CONTEXT, 1).transactionHeader();

    private final FakePropagation propagation = new FakePropagation();
    private final HttpClient plain = HttpClient.newHttpClient();
    private HttpServer server;

    @BeforeEach
    void start() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            List<String> got = exchange.getRequestHeaders().get(TransactionContext.HEADER);
            byte[] body = (exchange.getRequestMethod() + " " + got).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path))
                .POST(HttpRequest.BodyPublishers.ofString("x"));
    }

    @Test
    void aShutdownReachesTheWrappedClient() throws Exception {
        HttpClient client = PropagatingHttpClient.of(plain, propagation, any -> true);
        assertThat(client.isTerminated()).isFalse();

        client.shutdown();

        assertThat(client.awaitTermination(Duration.ofMinutes(1))).isTrue();
        assertThat(client.isTerminated()).isTrue();
        assertThat(plain.isTerminated()).isTrue();
    }

    @Test
    void theThreadsTransactionGoesAlong() throws Exception {
        HttpClient client = PropagatingHttpClient.of(plain, propagation, any -> true);
        assertThat(client.send(request("/").build(), BodyHandlers.ofString()).body())
                .isEqualTo("POST null");
        propagation.currentContext = FakePropagation.CONTEXT;
        assertThat(client.send(request("/").build(), BodyHandlers.ofString()).body())
                .isEqualTo("POST [" + CONTEXT + "]");
        assertThat(client.sendAsync(request("/").build(), BodyHandlers.ofString())
                        .get(20, TimeUnit.SECONDS)
                        .body())
                .isEqualTo("POST [" + CONTEXT + "]");
    }

    @Test
    void eachRequestHasANumberOfItsOwn() throws Exception {
        List<String> numbers = new CopyOnWriteArrayList<>();
        server.createContext("/numbered", exchange -> {
            numbers.add(exchange.getRequestHeaders().getFirst(NumberedCall.HEADER));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        HttpClient client = PropagatingHttpClient.of(plain, propagation, any -> true);
        propagation.currentContext = FakePropagation.CONTEXT;
        HttpRequest request = request("/numbered").build();
        client.send(request, BodyHandlers.discarding());
        client.send(request, BodyHandlers.discarding());
        assertThat(numbers).hasSize(2).doesNotContainNull().doesNotHaveDuplicates();
    }

    @Test
    void aHeaderThatIsThereStays() throws Exception {
        HttpClient client = PropagatingHttpClient.of(plain, propagation, any -> true);
        propagation.currentContext = FakePropagation.CONTEXT;
        HttpRequest request =
                request("/").header(TransactionContext.HEADER, "another").build();
        assertThat(client.send(request, BodyHandlers.ofString()).body()).isEqualTo("POST [another]");
    }

    @Test
    void onlyThoseWhoTakePartHearOfIt() throws Exception {
        HttpClient client = PropagatingHttpClient.of(
                plain, propagation, address -> address.getPath().startsWith("/ours"));
        propagation.currentContext = FakePropagation.CONTEXT;
        assertThat(client.send(request("/ours").build(), BodyHandlers.ofString())
                        .body())
                .contains(CONTEXT);
        assertThat(client.send(request("/others").build(), BodyHandlers.ofString())
                        .body())
                .isEqualTo("POST null");
    }

    /** The server redirects /ours/STATUS/PATH to /PATH. */
    private void redirecting() {
        server.createContext("/ours/", exchange -> {
            String[] parts = exchange.getRequestURI().getPath().split("/", 4);
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Location", "/" + parts[3]);
            exchange.sendResponseHeaders(Integer.parseInt(parts[2]), -1);
            exchange.close();
        });
    }

    @Test
    void aRedirectTakesItOnlyWhereItMayGo() throws Exception {
        redirecting();
        propagation.currentContext = FakePropagation.CONTEXT;
        HttpClient follows = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
        HttpClient client = PropagatingHttpClient.of(
                follows, propagation, address -> address.getPath().startsWith("/ours"));
        for (String kind : List.of("307", "308", "301", "302", "303")) {
            String method = Integer.parseInt(kind) >= 307 ? "POST" : "GET";
            HttpRequest away = request("/ours/" + kind + "/others").build();
            HttpRequest within = request("/ours/307/ours/" + kind + "/ours").build();

            assertThat(client.send(away, BodyHandlers.ofString()).body()).isEqualTo(method + " null");
            assertThat(client.sendAsync(away, BodyHandlers.ofString())
                            .get(20, TimeUnit.SECONDS)
                            .body())
                    .isEqualTo(method + " null");
            HttpResponse<String> answer = client.send(within, BodyHandlers.ofString());
            assertThat(answer.body()).isEqualTo(method + " [" + CONTEXT + "]");
            assertThat(answer.uri().getPath()).isEqualTo("/ours");
            assertThat(answer.previousResponse())
                    .hasValueSatisfying(
                            previous -> assertThat(previous.statusCode()).isEqualTo(Integer.parseInt(kind)));
        }
    }

    @Test
    void redirectsAreFollowedAsTheWrappedClientDoes() throws Exception {
        redirecting();
        propagation.currentContext = FakePropagation.CONTEXT;
        for (HttpClient.Redirect policy : HttpClient.Redirect.values()) {
            HttpClient follows = HttpClient.newBuilder().followRedirects(policy).build();
            HttpClient client = PropagatingHttpClient.of(follows, propagation, address -> true);
            for (String path : List.of(
                    "/ours/307/others",
                    "/ours/304/others",
                    "/ours/307/".repeat(7).replace("//", "/"))) {
                HttpResponse<String> expected = follows.send(request(path).build(), BodyHandlers.ofString());
                HttpResponse<String> answer = client.send(request(path).build(), BodyHandlers.ofString());

                assertThat(answer.statusCode()).as(policy + " " + path).isEqualTo(expected.statusCode());
                assertThat(answer.uri()).as(policy + " " + path).isEqualTo(expected.uri());
            }
        }
    }

    @Test
    void otherwiseItIsTheClientThatItWraps() throws Exception {
        HttpClient client = PropagatingHttpClient.of(plain, propagation, any -> true);
        assertThat(client.version()).isEqualTo(plain.version());
        assertThat(client.followRedirects()).isEqualTo(plain.followRedirects());
        assertThat(client.sslContext()).isSameAs(plain.sslContext());
        assertThat(client.cookieHandler()).isEmpty();
        assertThat(client.connectTimeout()).isEmpty();
        assertThat(client.proxy()).isEmpty();
        assertThat(client.authenticator()).isEmpty();
        assertThat(client.executor()).isEmpty();
        assertThat(client.sslParameters().getProtocols())
                .isEqualTo(plain.sslParameters().getProtocols());
    }
}
