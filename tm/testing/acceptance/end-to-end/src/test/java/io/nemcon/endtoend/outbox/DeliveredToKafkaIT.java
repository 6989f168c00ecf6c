package io.nemcon.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.xa.NemconDataSource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standalone agent delivers to Kafka by its configuration alone. */
class DeliveredToKafkaIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Teardown TEARDOWN = new Teardown();

    @TempDir
    static Path folder;

    private static KafkaBroker broker;

    private final HttpClient client = HttpClient.newHttpClient();
    private int port;

    @BeforeAll
    static void start() throws Exception {
        broker = TEARDOWN.add(KafkaBroker.start(folder));
    }

    @AfterAll
    static void stop() {
        TEARDOWN.close();
    }

    private List<String> arrived(String topic) {
        return broker.received(topic).stream()
                .map(one -> one.key() + " " + one.value())
                .toList();
    }

    @Test
    void aStandingAgentDeliversAndSaysWhatIsRefused() throws Exception {
        BankServer database = TEARDOWN.add(DatabaseKind.POSTGRESQL.start("orders", folder, 20));
        TmGroup group = TEARDOWN.add(TmGroup.start(folder, 1));
        BankLogin login = database.login("agent");
        port = FreePorts.find(1).get(0);
        TEARDOWN.add(AgentProcess.start(
                "agent",
                group.endpoints(),
                List.of(login),
                List.of(
                        "http.listen=127.0.0.1:" + port,
                        "resource." + login.database() + ".outbox=kafka",
                        "resource." + login.database() + ".outbox.property.bootstrap.servers=" + broker.address()),
                folder));
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(group.endpoints()));
                NemconDataSource orders =
                        database.login("app").dataSource(nemcon).build()) {
            nemcon.userTransaction().begin();
            nemcon.outbox(orders).send("by-agent", "customer-7", "an order");
            nemcon.outbox(orders).send("no topic of Kafka", "customer-7", "refused");
            nemcon.userTransaction().commit();
        }

        String of = "{resource=\"" + login.database() + "\"} ";
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(ask("/metrics"))
                        .contains(
                                "nemcon_outbox_delivered_total" + of + "1",
                                "nemcon_outbox_active" + of + "1",
                                "nemcon_outbox_healthy" + of + "0",
                                "nemcon_outbox_waiting" + of + "1",
                                "nemcon_outbox_failing" + of + "1"));
        assertThat(ask("/health"))
                .contains(
                        "\"healthy\":false",
                        "outbox: 1 message in nemcon_messages.nemcon_outbox could not be delivered");
        assertThat(arrived("by-agent")).containsExactly("customer-7 an order");
    }

    private String ask(String path) throws Exception {
        return client.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
