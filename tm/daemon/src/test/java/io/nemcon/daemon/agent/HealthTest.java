package io.nemcon.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.VitalSigns;
import io.nemcon.core.id.ResourceName;
import io.nemcon.daemon.api.Description;
import io.nemcon.daemon.http.HttpPort;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The health endpoint, with vital signs that the test makes up. */
class HealthTest {

    private static final VitalSigns WELL = new VitalSigns(
            new ResourceName("orders"), true, true, true, 120, 77, 1, 30, 45, new PreparedUse(3, 64), List.of());

    private final HttpClient client = HttpClient.newHttpClient();
    private volatile List<VitalSigns> signs = List.of(WELL);
    private HttpPort port;

    @BeforeEach
    void start() throws IOException {
        port = HttpPort.onLoopback(Map.of(HealthPath.PATH, new HealthPath("beside", () -> signs, true)));
    }

    @AfterEach
    void stop() {
        port.close();
    }

    private HttpResponse<String> ask(String method, String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(port.uri().resolve(path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void oneThatIsWellSaysSo() throws Exception {
        HttpResponse<String> answer = ask("GET", "/health");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(answer.body())
                .isEqualTo(
                        "{\"agent\":\"beside\",\"healthy\":true,\"resources\":[{\"resource\":\"orders\",\"healthy\":true,"
                                + "\"faults\":[],\"active\":true,\"groupAnswers\":true,\"resourceAnswers\":true,\"scannedAgoMs\":120,"
                                + "\"index\":77,\"unfinished\":1,\"oldestUnfinishedMs\":30,\"prepared\":3,\"preparedMax\":64,\"oldestPreparedMs\":45}]}");
    }

    @Test
    void oneUnwellResourceMakesTheAgentUnwell() throws Exception {
        signs = List.of(WELL, VitalSigns.notOpen(new ResourceName("stock"), "no \"stock\"\n\\here"));

        HttpResponse<String> answer = ask("GET", "/health");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body())
                .contains("\"agent\":\"beside\",\"healthy\":false", "\"no \\\"stock\\\"\\u000a\\\\here\"")
                .contains(
                        "\"scannedAgoMs\":null",
                        "\"oldestUnfinishedMs\":null",
                        "\"prepared\":null,\"preparedMax\":null,\"oldestPreparedMs\":null");
    }

    /** Whoever reaches the port may ask. */
    @Test
    void itTellsNoPasswordThatADriverRepeats() throws Exception {
        signs = List.of(VitalSigns.notOpen(
                new ResourceName("stock"), "no driver for jdbc:postgresql://db/stock?user=app&password=s3cret"));

        assertThat(ask("GET", "/health").body())
                .contains("db/stock?user=app&password=***")
                .doesNotContain("s3cret");
    }

    @Test
    void aServerWithoutLimitHasACountAndNoMaximum() {
        VitalSigns unlimited = new VitalSigns(
                WELL.resource(),
                true,
                true,
                true,
                1,
                1,
                0,
                VitalSigns.NEVER,
                VitalSigns.NEVER,
                PreparedUse.withoutLimit(5),
                List.of());

        assertThat(HealthText.of("beside", List.of(unlimited))).contains("\"prepared\":5,\"preparedMax\":null");
    }

    @Test
    void aResourceInUndoModeTellsWhatWaitsInItsUndoLog() {
        VitalSigns undo = new VitalSigns(
                WELL.resource(), true, true, true, 1, 1, 0, 2, 3, null, List.of(), new UndoUse(7, 1_500, 12, ""));

        String told = HealthText.of("beside", List.of(undo));
        assertThat(told).contains("\"undoUndecided\":7,\"undoOldestUndecidedMs\":1500,\"undoUnclean\":12}");
        assertThat(Pattern.compile("\"(\\w+)\":").matcher(told).results().map(field -> field.group(1)))
                .hasSizeGreaterThan(15)
                .allSatisfy(field -> assertThat(HealthText.HELP).contains(field));
    }

    @Test
    void theApiTellsOfEachResourceAsItIsDescribed() throws Exception {
        signs = List.of(WELL, VitalSigns.notOpen(new ResourceName("stock"), "it can't be opened"));
        Description described = new Description(AgentApi.description());
        try (HttpPort api = HttpPort.onLoopback(Map.of(AgentApi.PREFIX, new AgentApi("beside", () -> signs)))) {
            String all = ask(api, "/api/v1/resources").body();
            String one = ask(api, "/api/v1/resources/stock").body();
            HttpResponse<String> none = ask(api, "/api/v1/resources/paper");

            assertThat(described.faultsOf("GET /resources", 200, all)).isEmpty();
            assertThat(all).contains("\"healthy\":false", "\"prepared\":3,\"preparedLimit\":64");
            assertThat(described.faultsOf("GET /resources/{resource}", 200, one))
                    .isEmpty();
            assertThat(one).contains("\"resource\":\"stock\"", "\"faults\":[\"it can't be opened\"]");
            assertThat(none.statusCode()).isEqualTo(404);
            assertThat(described.faultsOf("GET /resources/{resource}", 404, none.body()))
                    .isEmpty();
            assertThat(ask(api, "/api/v1/openapi.json").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void nothingElseIsTold() throws Exception {
        assertThat(ask("GET", "/healthy").statusCode()).isEqualTo(404);
        assertThat(ask("GET", "/").statusCode()).isEqualTo(404);
        assertThat(ask("POST", "/health").statusCode()).isEqualTo(405);
    }

    @Test
    void beforeTheGroupAnswersTheAgentIsAliveAndNotReady() throws Exception {
        AgentConfig config = AgentConfig.read(null, Map.of(), List.of("resource.orders.url=jdbc:h2:mem:orders"));
        try (HttpPort whole = HttpPort.onLoopback(
                AgentRoutes.of(config, "test", () -> StandingAgent.vitalsBefore(config), List::of))) {
            assertThat(ask(whole, "/livez").statusCode()).isEqualTo(200);
            assertThat(ask(whole, "/readyz").statusCode()).isEqualTo(503);
            assertThat(ask(whole, "/readyz").body())
                    .isEqualTo("[-] group: the coordinator group does not answer\n[+] databases\nfailed\n");
            assertThat(ask(whole, "/health").body()).contains("the group has not answered yet");
        }
    }

    private HttpResponse<String> ask(HttpPort of, String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(of.uri().resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
