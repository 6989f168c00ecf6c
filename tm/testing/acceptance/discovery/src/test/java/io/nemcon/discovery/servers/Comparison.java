package io.nemcon.discovery.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends each request to a real server and to a node, and compares the status and every value of the JSON. The texts of
 * errors are not compared.
 *
 * @param ignored matches the paths of the values that have to differ, such as times
 */
record Comparison(String real, String node, Pattern ignored) {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Compares the answers to a request that changes something. */
    void write(String method, String path, String body) throws Exception {
        assertThat(ask(node, method, path, body)).as(method + " " + path).isEqualTo(ask(real, method, path, body));
    }

    /** Waits until the answers are the same, because the real servers show a change only a little later. */
    void read(String... paths) {
        for (String path : paths) {
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(ask(node, "GET", path, ""))
                            .as("GET " + path)
                            .containsExactlyInAnyOrderElementsOf(ask(real, "GET", path, "")));
        }
    }

    /** Returns the real server's and the node's index of an answer, once both give the same answer. */
    Indexes indexes(String path) throws Exception {
        read(path);
        return new Indexes(index(real, path), index(node, path));
    }

    record Indexes(long real, long node) {}

    private static long index(String server, String path) throws Exception {
        return send(server, "GET", path, "")
                .headers()
                .firstValueAsLong("X-Consul-Index")
                .orElseThrow();
    }

    static void awaitAnswer(String server, String path, String part) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> send(server, "GET", path, "").body().contains(part));
    }

    static HttpResponse<String> send(String server, String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + path))
                .timeout(TIMEOUT)
                .header("Accept", "application/json")
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private Set<String> ask(String server, String method, String path, String body) throws Exception {
        HttpResponse<String> response = send(server, method, path, body);
        Set<String> values = new TreeSet<>(List.of("status " + response.statusCode()));
        if (response.statusCode() == 200 && !response.body().isBlank()) {
            flatten("", new ObjectMapper().readTree(response.body()), values);
            values.add(
                    "index " + response.headers().firstValue("X-Consul-Index").isPresent());
        }
        return values;
    }

    /** The order of lists is not compared. A missing value is the same as null and as an empty object or list. */
    private void flatten(String path, JsonNode json, Set<String> values) {
        if (ignored.matcher(path).matches()) {
            return;
        }
        if (json.isObject()) {
            json.properties().forEach(field -> flatten(path + "/" + field.getKey(), field.getValue(), values));
        } else if (json.isArray()) {
            json.forEach(element -> flatten(path + "/" + nameOf(element), element, values));
        } else if (!json.isNull()) {
            values.add(path + " = " + json);
        }
    }

    private static String nameOf(JsonNode element) {
        return Stream.of("/CheckID", "/Service/ID", "/ServiceID", "/instanceId", "/name")
                .map(pointer -> element.at(pointer).asText())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("-");
    }
}
