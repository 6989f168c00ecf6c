package io.nemcon.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The endpoint of an application with an embedded ledger that has one open incident. */
class IncidentsEndpointIT {

    private static final String EXPOSE_ALL = "management.endpoints.web.exposure.include=*";
    private static final String REQUEST = "{\"who\": \"alice\", \"reason\": \"finished by hand\", \"dryRun\": false}";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    private ConfigurableApplicationContext context;
    private long incident;

    @EnableAutoConfiguration
    static class Application {}

    @AfterEach
    void stop() {
        context.close();
    }

    @Test
    void byDefaultOnlyTheHealthDetailsShowAnIncident() throws Exception {
        start("management.endpoint.health.show-details=always");

        assertThat(get("nemconincidents").statusCode()).isEqualTo(404);
        HttpResponse<String> health = get("health/nemcon");
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.body()).contains("\"risks\":[", "incident " + incident + " on resource orders");
    }

    @Test
    void exposingAllEndpointsAllowsNoChange() throws Exception {
        start(EXPOSE_ALL);

        assertThat(get("nemconincidents").body())
                .contains("FOREIGN_BRANCH", "POST /actuator/nemconincidents/close/" + incident, "access=unrestricted");
        assertThat(post("close/" + incident, REQUEST).statusCode()).isEqualTo(404);
        assertThat(nemcon().incidents().open()).hasSize(1);
    }

    @Test
    void withUnrestrictedAccessACompleteRequestClosesTheIncident() throws Exception {
        start(EXPOSE_ALL, "management.endpoint.nemconincidents.access=unrestricted");
        String close = "close/" + incident;

        assertThat(post(close, REQUEST.replace("finished by hand", " ")).statusCode())
                .isEqualTo(400);
        assertThat(post(close, REQUEST.replace("dryRun", "dry-run")).statusCode())
                .isEqualTo(400);
        assertThat(post("forget/" + incident, REQUEST).statusCode()).isEqualTo(400);
        assertThat(post("close/1", REQUEST).statusCode()).isEqualTo(409);
        assertThat(post(close, REQUEST.replace("false", "true")).body()).contains("would be done");
        assertThat(get("nemconincidents").body()).contains("FOREIGN_BRANCH", "allowed");

        assertThat(post(close, REQUEST).statusCode()).isEqualTo(200);

        assertThat(nemcon().incidents().open()).isEmpty();
    }

    private void start(String... properties) throws Exception {
        context = new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.application.name=shop",
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=servlet",
                        "logging.level.root=warn",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.cloud.discovery.enabled=false",
                        "spring.data.jpa.repositories.enabled=false",
                        "nemcon.datasource.orders.url=jdbc:h2:" + folder.resolve("orders"),
                        "nemcon.folder=" + folder.resolve("ledger"))
                .properties(properties)
                .run();
        Result opened = nemcon().agentPort()
                .request(SessionCommand.OpenIncident.of(
                        IncidentKind.FOREIGN_BRANCH, new ResourceName("orders"), "other-1", "prepared for an hour"))
                .get();
        incident = ((Result.IncidentOpened) opened).incident();
    }

    private Nemcon nemcon() {
        return context.getBean(Nemcon.class);
    }

    private HttpResponse<String> get(String path) throws Exception {
        return http.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String json) throws Exception {
        HttpRequest request = request("nemconincidents/" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        String port = context.getEnvironment().getRequiredProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path));
    }
}
