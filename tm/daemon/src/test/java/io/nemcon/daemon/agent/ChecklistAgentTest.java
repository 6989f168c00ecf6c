package io.nemcon.daemon.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the HTTP port of the agent that docs/operations/production.md configures. It contacts no node or database. */
class ChecklistAgentTest {

    private static final Path PAGE = Path.of("../../docs/operations/production.md");

    @Test
    void prometheusScrapesTheAgentWithItsOwnSecret(@TempDir Path folder) throws Exception {
        Matcher block = Pattern.compile("(?s)```properties\n(.*?)```").matcher(Files.readString(PAGE));
        assertThat(block.find()).isTrue();
        Path file = Files.writeString(folder.resolve("agent.properties"), block.group(1));
        Files.writeString(folder.resolve("agent.secret"), "secret-of-the-agent");
        Files.writeString(folder.resolve("recovery.password"), "password-of-recovery");
        Files.createFile(folder.resolve("ca.pem"));
        Files.writeString(
                folder.resolve("readers.properties"), "prometheus.role=reader\nprometheus.secret=secret-of-a-reader\n");
        String address = FreePorts.address();

        AgentPorts ports = new AgentPorts(AgentConfig.read(file, Map.of(), List.of("http.listen=" + address)), "test");
        try (ports) {
            assertThat(scrape(address, "secret-of-a-reader")).isEqualTo(200);
            assertThat(scrape(address, "another-secret")).isEqualTo(401);
        }
    }

    private static int scrape(String address, String secret) throws Exception {
        String login = Base64.getEncoder().encodeToString(("prometheus:" + secret).getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
                .header("Authorization", "Basic " + login)
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }
}
