package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.daemon.metrics.NodeMeters;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Sends every request that a node's HTTP port knows with every role. */
class HttpRolesTest {

    private static final String[] CREDENTIALS = {
        "operator.role=operator", "application.role=application", "reader.role=reader"
    };
    private static final List<String> CALLERS = List.of("nobody", "application", "reader", "operator", "node");
    private static final String API = "/api/v1";
    private static final String EVERYBODY = "nobody application reader operator node";
    private static final String READERS = "reader operator node";
    private static final String OPERATORS = "operator node";

    /** Who may use GET on each route. */
    private static final Map<String, String> ROUTES =
            Map.of("/", EVERYBODY, "/livez", EVERYBODY, "/readyz", EVERYBODY, "/metrics", READERS, API, READERS);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path folder;

    @AutoClose
    private static SharedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = new SharedNode(folder, CREDENTIALS);
    }

    private static HttpRequest.Builder request(String caller, String method, String path, String json) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + node.config().http().listen() + path))
                .header("Content-Type", "application/json")
                .method(
                        method,
                        method.equals("GET")
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(json));
        byte[] login = ("anna:" + SharedNode.secretOf(caller)).getBytes(StandardCharsets.UTF_8);
        return caller.equals("nobody")
                ? request
                : request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String whoMay(String method, String path) throws Exception {
        List<String> allowed = new ArrayList<>();
        for (String caller : CALLERS) {
            HttpResponse<InputStream> response =
                    HTTP.send(request(caller, method, path, "{}").build(), BodyHandlers.ofInputStream());
            response.body().close();
            if (response.statusCode() != 401 && response.statusCode() != 403) {
                allowed.add(caller);
            }
        }
        return String.join(" ", allowed);
    }

    @Test
    void everyRouteHasARuleAndEveryRoleFollowsIt() throws Exception {
        Map<String, String> found = new TreeMap<>();
        for (var route : NodeRoutes.of(node.server(), node.config(), new NodeMeters("test"))
                .entrySet()) {
            found.put(route.getKey(), whoMay("GET", route.getKey()));
            if (route.getValue() instanceof AutoCloseable unused) {
                unused.close();
            }
        }
        assertThat(found).containsExactlyInAnyOrderEntriesOf(ROUTES);
    }

    @Test
    void aReaderMayUseEveryOperationOfTheApiThatReadsAndNoneThatChanges() throws Exception {
        Map<String, Map<String, Map<String, Object>>> description = new Yaml()
                .load(send(request("reader", "GET", API + "/openapi.json", "")).body());
        Map<String, Map<String, Object>> paths = new TreeMap<>(description.get("paths"));
        assertThat(paths.remove("/session")).as("logging in needs no login").isNotNull();
        assertThat(paths).containsKeys("/events", "/members");

        for (var path : paths.entrySet()) {
            for (String method : path.getValue().keySet()) {
                assertThat(whoMay(
                                method.toUpperCase(Locale.ROOT),
                                API + path.getKey().replaceAll("\\{\\w+}", "1")))
                        .as("%s %s", method, path.getKey())
                        .isEqualTo(method.equals("get") ? READERS : OPERATORS);
            }
        }
    }

    @Test
    void theAuditHasTheCredentialOfWhoeverHasLoggedIn() throws Exception {
        String status = send(request("reader", "GET", API + "/status", "")).body();
        String from = status.replaceFirst("(?s).*?\"self\":(\"[^\"]+\").*", "$1");
        send(request(
                "operator", "POST", API + "/leader", "{\"from\":" + from + ",\"who\":\"mallory\",\"why\":\"a test\"}"));

        await().atMost(SharedNode.TIMEOUT)
                .untilAsserted(() -> assertThat(send(request("reader", "GET", API + "/audit", ""))
                                .body())
                        .contains("\"operator (anna)\"")
                        .doesNotContain("mallory"));
    }

    private static BufferedReader events(HttpRequest.Builder request) throws Exception {
        InputStream stream =
                HTTP.send(request.build(), BodyHandlers.ofInputStream()).body();
        BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
        assertThat(lines.readLine()).startsWith("retry");
        return lines;
    }

    private static void assertEnds(BufferedReader events) {
        assertThat(CompletableFuture.runAsync(() -> events.lines().forEach(line -> {})))
                .failsWithin(SharedNode.TIMEOUT)
                .withThrowableOfType(ExecutionException.class);
    }

    private static String logIn(String caller) throws Exception {
        String login = "{\"person\":\"anna\",\"password\":\"" + SharedNode.secretOf(caller) + "\"}";
        HttpResponse<String> opened = send(request("nobody", "POST", API + "/session", login));
        assertThat(opened.body()).contains("\"name\":\"" + caller + "\"", "\"role\":\"reader\"");
        return opened.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    @Test
    void loggingOutEndsTheEventStreamsOfThatLogin() throws Exception {
        String cookie = logIn("reader");
        BufferedReader events =
                events(request("nobody", "GET", API + "/events", "").header("Cookie", cookie));

        send(request("nobody", "DELETE", API + "/session", "{}").header("Cookie", cookie));

        assertEnds(events);
    }

    @Test
    void revokingACredentialEndsItsLoginsAndEventStreams() throws Exception {
        node.writeCredentials(Stream.concat(Stream.of(CREDENTIALS), Stream.of("guest.role=reader"))
                .toArray(String[]::new));
        await().atMost(SharedNode.TIMEOUT)
                .until(() -> node.server().credentials().current().named().size() > CREDENTIALS.length);
        String cookie = logIn("guest");
        BufferedReader ofConsole =
                events(request("nobody", "GET", API + "/events", "").header("Cookie", cookie));
        BufferedReader ofProgram = events(request("guest", "GET", API + "/events", ""));

        node.writeCredentials(CREDENTIALS);

        assertEnds(ofConsole);
        assertEnds(ofProgram);
        assertThat(send(request("nobody", "GET", "/metrics", "").header("Cookie", cookie))
                        .statusCode())
                .isEqualTo(401);
    }
}
