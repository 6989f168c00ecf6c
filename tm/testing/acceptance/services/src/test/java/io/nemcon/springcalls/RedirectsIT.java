package io.nemcon.springcalls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.context.ServiceCall;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Spring Boot's clients take a transaction only to named services. Each property is set for Spring Boot 3 and 4. */
class RedirectsIT {

    /** The requests that were not redirected: the server, the method, the body and which secrets came along. */
    private final List<String> arrived = new CopyOnWriteArrayList<>();

    private HttpServer stock;
    private HttpServer billing;
    private HttpServer stranger;
    private ConfigurableApplicationContext application;

    @EnableAutoConfiguration
    static class Caller {}

    @BeforeEach
    void startServers() throws IOException {
        stock = start("stock");
        billing = start("billing");
        stranger = start("stranger");
    }

    @AfterEach
    void stop() {
        Stream.of(stock, billing, stranger).forEach(server -> server.stop(0));
        if (application != null) {
            application.close();
        }
    }

    private HttpServer start(String name) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> answer(name, exchange));
        server.start();
        return server;
    }

    /** Redirects {@code /STATUS?ADDRESS}. */
    private void answer(String name, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        URI asked = exchange.getRequestURI();
        if (asked.getQuery() == null) {
            boolean carries = ServiceCall.HEADERS.stream().anyMatch(exchange.getRequestHeaders()::containsKey);
            boolean authorized = exchange.getRequestHeaders().containsKey("Authorization");
            arrived.add(name + " " + exchange.getRequestMethod() + (body.isEmpty() ? "" : " " + body)
                    + (carries ? " +transaction" : "") + (authorized ? " +authorization" : ""));
            exchange.sendResponseHeaders(200, -1);
        } else {
            exchange.getResponseHeaders().set("Location", asked.getQuery());
            exchange.sendResponseHeaders(Integer.parseInt(asked.getPath().substring(1)), -1);
        }
        exchange.close();
    }

    private static String hostOf(HttpServer server) {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private static URI redirect(HttpServer from, int status, HttpServer to) {
        return URI.create("http://" + hostOf(from) + "/" + status + "?http://" + hostOf(to) + "/");
    }

    private void startApplication(String... properties) {
        application = new SpringApplicationBuilder(Caller.class)
                .web(WebApplicationType.NONE)
                .lazyInitialization(true)
                .properties(
                        "nemcon.in-memory=true",
                        "nemcon.services.called=" + hostOf(stock) + "," + hostOf(billing),
                        "spring.cloud.discovery.enabled=false")
                .properties(properties)
                .run();
    }

    private <T> T inTransaction(Supplier<T> call) {
        return new TransactionTemplate(application.getBean(PlatformTransactionManager.class))
                .execute(status -> call.get());
    }

    private static Stream<String> withReactorIfPresent(String... libraries) {
        boolean present = ClassUtils.isPresent("reactor.netty.http.client.HttpClient", null);
        return Stream.concat(Stream.of(libraries), present ? Stream.of("reactor") : Stream.empty());
    }

    static Stream<String> requestFactories() {
        return withReactorIfPresent("simple", "jdk", "http-components");
    }

    static Stream<String> connectors() {
        return withReactorIfPresent("jdk");
    }

    @ParameterizedTest
    @MethodSource("requestFactories")
    void aBlockingClientFollowsRedirectsAndTakesTheTransactionOnlyToNamedServices(String factory) {
        startApplication("spring.http.client.factory=" + factory, "spring.http.clients.imperative.factory=" + factory);
        RestClient client = application
                .getBean(RestClient.Builder.class)
                .defaultHeader("Authorization", "Bearer of-the-test")
                .build();
        RestTemplate template = ReflectionTestUtils.invokeMethod(application.getBean("restTemplateBuilder"), "build");

        for (HttpServer target : List.of(stock, billing, stranger)) {
            inTransaction(() -> client.post()
                    .uri(redirect(stock, 307, target))
                    .body("order")
                    .retrieve()
                    .toBodilessEntity());
        }
        inTransaction(() -> template.postForEntity(redirect(stock, 303, stranger), "order", Void.class));
        inTransaction(() -> template.getForEntity(redirect(stock, 302, stranger), Void.class));
        inTransaction(() -> template.getForEntity(redirect(stranger, 302, stranger), Void.class));

        assertThat(arrived)
                .containsExactly(
                        "stock POST order +transaction +authorization",
                        "billing POST order +transaction",
                        "stranger POST order",
                        "stranger GET",
                        "stranger GET",
                        "stranger GET");
    }

    @Test
    void aClientThatIsSetNotToFollowRedirectsGetsThem() {
        startApplication("spring.http.client.redirects=dont-follow", "spring.http.clients.redirects=dont-follow");
        RestClient client = application.getBean(RestClient.Builder.class).build();

        assertThat(inTransaction(() -> client.get()
                                .uri(redirect(stock, 302, billing))
                                .retrieve()
                                .toBodilessEntity())
                        .getStatusCode())
                .isEqualTo(HttpStatus.FOUND);
        assertThat(arrived).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("connectors")
    void aWebClientFollowsOnlyTheRedirectsOfRequestsWithoutTheTransaction(String connector) {
        startApplication(
                "spring.http.reactiveclient.connector=" + connector,
                "spring.http.clients.reactive.connector=" + connector);
        WebClient client = application.getBean(WebClient.Builder.class).build();
        Supplier<?> call = () -> client.get()
                .uri(redirect(stock, 302, stranger))
                .retrieve()
                .toBodilessEntity()
                .block();

        assertThatThrownBy(() -> inTransaction(call)).hasMessageContaining("is redirected");
        assertThat(arrived).isEmpty();
        assertThat(call.get()).isNotNull();
        assertThat(arrived).containsExactly("stranger GET");
    }
}
