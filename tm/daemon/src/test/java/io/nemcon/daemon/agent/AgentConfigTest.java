package io.nemcon.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.VitalSigns;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.server.config.HttpConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentConfigTest {

    @TempDir
    Path folder;

    private Path file(String... lines) throws Exception {
        return Files.write(folder.resolve("agent.properties"), List.of(lines));
    }

    @Test
    void aFileNamesTheGroupAndTheDatabases() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "swordfish\n");
        AgentConfig config = AgentConfig.read(
                file(
                        "agent.name=beside-orders",
                        "group.nodes=tm1:7650,tm2:7650",
                        "session.ttl=5s",
                        "resource.orders.url=jdbc:postgresql://db1/orders",
                        "resource.orders.user=recovery",
                        "resource.orders.passwordFile=" + password.getFileName(),
                        "resource.orders.property.sslmode=require",
                        "resource.orders.witnessSchema=nemcon",
                        "resource.stock.url=jdbc:h2:tcp://db2/stock"),
                Map.of(),
                List.of());

        assertThat(config.client().kind()).isEqualTo(SessionKind.AGENT);
        assertThat(config.client().name()).isEqualTo("beside-orders");
        assertThat(config.client().endpoints()).containsExactly("tm1:7650", "tm2:7650");
        assertThat(config.client().sessionTtl()).isEqualTo(Duration.ofSeconds(5));
        assertThat(config.resources())
                .containsExactly(
                        new ResourceAddress(
                                new ResourceName("orders"),
                                "jdbc:postgresql://db1/orders",
                                "recovery",
                                "swordfish",
                                Map.of("sslmode", "require", "nemcon.witnessSchema", "nemcon")),
                        new ResourceAddress(
                                new ResourceName("stock"), "jdbc:h2:tcp://db2/stock", null, null, Map.of()));
    }

    @Test
    void aResourceMayTakePartByItsUndoLog() throws Exception {
        AgentConfig config = AgentConfig.read(
                file(
                        "resource.orders.url=jdbc:h2:mem:orders",
                        "resource.orders.mode=undo",
                        "resource.orders.redo.keep=7d"),
                Map.of(),
                List.of());

        assertThat(config.resources().get(0).properties())
                .isEqualTo(Map.of("nemcon.mode", "undo", "nemcon.redo.keep", "7d"));
        assertThatThrownBy(() -> AgentConfig.read(
                        null, Map.of(), List.of("resource.orders.url=jdbc:h2:mem:orders", "resource.orders.mode=undu")))
                .hasMessageContaining("resource.orders.mode=undu: the value must be two-phase, local or undo");
    }

    @Test
    void aResourceMayBeReachedThroughAClassOfItsDriver() throws Exception {
        AgentConfig config = AgentConfig.read(
                null,
                Map.of(),
                List.of(
                        "resource.stock.class=org.example.NoSuchSource",
                        "resource.stock.user=recovery",
                        "resource.stock.property.databaseName=stock"));

        ResourceAddress stock = config.resources().get(0);
        assertThat(stock.driverClass()).isEqualTo("org.example.NoSuchSource");
        assertThat(stock.url()).isEmpty();
        assertThat(stock.properties()).containsEntry("databaseName", "stock");
        assertThat(StandingAgent.whyNoAdapter(stock))
                .isEqualTo("resource.stock.class: there is no class org.example.NoSuchSource on the class path:"
                        + " add the driver's jar; for the nemcon command, add it to NEMCON_CLASSPATH");
    }

    @Test
    void thePasswordMayComeFromTheEnvironmentAndIsNeverShown() throws Exception {
        AgentConfig config = AgentConfig.read(
                file("resource.orders.url=jdbc:postgresql://db1/orders", "resource.orders.property.sslpassword=hidden"),
                Map.of("NEMCON_RESOURCE_ORDERS_PASSWORD", "swordfish"),
                List.of());

        assertThat(config.resources().get(0).password()).isEqualTo("swordfish");
        assertThat(config.described())
                .contains("resource.orders.password=***", "resource.orders.url=jdbc:postgresql://db1/orders")
                .doesNotContain("swordfish", "hidden");
        assertThat(config.resources().get(0).toString()).doesNotContain("swordfish", "hidden");
    }

    @Test
    void aPasswordInAUrlIsNeverShownEither() throws Exception {
        AgentConfig config = AgentConfig.read(
                null,
                Map.of(),
                List.of("resource.orders.url=jdbc:unheard-of://db1/orders?password=swordfish&ssl=true"));

        ResourceAddress orders = config.resources().get(0);
        assertThat(orders.url()).contains("swordfish");
        assertThat(List.of(config.described(), orders.toString(), StandingAgent.whyNoAdapter(orders)))
                .allSatisfy(told -> assertThat(told).contains("/orders?password=***&ssl=true"));
        assertThat(HealthText.of("a", List.of(VitalSigns.notOpen(orders.name(), "at " + orders.url()))))
                .contains("password=***")
                .doesNotContain("swordfish");
    }

    @Test
    void theCommandLineWinsOverTheEnvironment() throws Exception {
        AgentConfig config = AgentConfig.read(
                null,
                Map.of("NEMCON_AGENT_NAME", "from-environment", "NEMCON_RESOURCE_ORDERS_USER", "from-environment"),
                List.of(
                        "agent.name=from-command-line",
                        "resource.orders.user=from-command-line",
                        "resource.orders.url=jdbc:h2:mem:orders"));

        assertThat(config.client().name()).isEqualTo("from-command-line");
        assertThat(config.resources().get(0).user()).isEqualTo("from-command-line");
    }

    @Test
    void healthIsAskedNowhereUnlessAPortIsGivenAndThenOnlyFromThisMachine() throws Exception {
        List<String> resource = List.of("resource.orders.url=jdbc:h2:mem:orders");
        HealthConfig silent = AgentConfig.read(null, Map.of(), resource).health();
        HealthConfig told = AgentConfig.read(
                        null, Map.of("NEMCON_HEALTH_PORT", "7660", "NEMCON_HEALTH_PREPARED_WARNING", "50"), resource)
                .health();

        assertThat(silent).isEqualTo(new HealthConfig(null, 80));
        assertThat(told.preparedWarningPercent()).isEqualTo(50);
        assertThat(told.listen().getAddress().isLoopbackAddress()).isTrue();
        assertThat(told.listen().getPort()).isEqualTo(7_660);
    }

    @Test
    void theGroupsCertificateAndSecretAreThoseOfTheHttpPortToo() throws Exception {
        Path pem = Files.writeString(folder.resolve("agent.pem"), "a certificate");
        HttpConfig http = AgentConfig.read(
                        null,
                        Map.of(),
                        List.of(
                                "resource.orders.url=jdbc:h2:mem:orders",
                                "security.certificate=" + pem,
                                "security.privateKey=" + pem,
                                "security.secret=correct horse"))
                .http();

        assertThat(http)
                .isEqualTo(new HttpConfig(
                        new WireEndpoint("127.0.0.1", 7661), true, pem, pem, false, "correct horse", List.of(), null));
    }

    @Test
    void itsHttpPortLeavesTheHealthCheckItsPort() throws Exception {
        HttpConfig http = AgentConfig.read(
                        null, Map.of(), List.of("resource.orders.url=jdbc:h2:mem:orders", "health.port=7661"))
                .http();

        assertThat(http.listen()).isNull();
    }

    @Test
    void whatAClientCannotHaveIsAFaultToo() {
        assertThatThrownBy(() -> AgentConfig.read(
                        null,
                        Map.of(),
                        List.of("agent.name=", "session.ttl=0s", "resource.orders.url=\"jdbc:h2:mem:orders\"")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("agent.name=: a client's name must have 1 to 128 characters")
                .hasMessageContaining("session.ttl=0s: ")
                .message()
                .doesNotContain("orders");
    }

    @Test
    void everyFaultIsToldAtOnceAndNamesItsKey() {
        assertThatThrownBy(() -> AgentConfig.read(
                        file(
                                "group.node=tm1:7650",
                                "session.ttl=soon",
                                "health.port=70000",
                                "health.preparedWarning=0",
                                "resource.orders.pasword=x",
                                "resource.stock.user=agent",
                                "security.trust=/no/such/file.pem"),
                        Map.of(),
                        List.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("unknown key 'group.node'")
                .hasMessageContaining("unknown key 'resource.orders.pasword'")
                .hasMessageContaining("session.ttl=soon: a duration is a number and one of ms, s, min, h, d")
                .hasMessageContaining("health.port=70000: it must be a whole number from 1 to 65535")
                .hasMessageContaining("health.preparedWarning=0: it must be a whole number from 1 to 100")
                .hasMessageContaining("resource.stock.url is not set")
                .hasMessageContaining(
                        "security.trust=" + folder.resolve("/no/such/file.pem") + ": there is no such file")
                .hasMessageContaining("no database is configured");
    }

    private ResourceAddress orders(String... keys) throws Exception {
        return AgentConfig.read(
                        file("group.nodes=tm1:7650", "resource.orders.url=jdbc:h2:mem:orders", String.join("\n", keys)),
                        Map.of(),
                        List.of())
                .resources()
                .get(0);
    }

    @Test
    void aRelativeRedoFolderStartsAtTheFolderOfTheFile() throws Exception {
        assertThat(orders("resource.orders.redo.folder=redo").properties())
                .containsEntry("nemcon.redo.folder", folder.resolve("redo").toString());
    }

    @Test
    void aRedoFolderThatHasFilesOnlyInTheWorkingFolderStaysThereWithAWarning() throws Exception {
        Path file = file(
                "group.nodes=tm1:7650", "resource.orders.url=jdbc:h2:mem:orders", "resource.orders.redo.folder=target");
        List<String> warnings = new ArrayList<>();

        AgentConfig config = AgentConfig.read(file, Map.of(), List.of(), warnings::add);

        assertThat(config.resources().get(0).properties()).containsEntry("nemcon.redo.folder", "target");
        assertThat(warnings).singleElement().asString().contains("redo.folder", "relative to the working folder");
    }

    @Test
    void theKeysOfAnOutboxBecomeItsSettings() throws Exception {
        ResourceAddress orders = orders(
                "resource.orders.outbox=kafka",
                "resource.orders.outbox.concurrency=32",
                "resource.orders.outbox.owner=store",
                "resource.orders.outbox.otherOwners=shop, web",
                "resource.orders.outbox.adopt=false");

        assertThat(AgentOutboxes.settingsOf(orders))
                .hasToString("OutboxSettings[concurrency=32, owner=store, otherOwners=[shop, web], adopt=false]");
    }

    @Test
    void aKeyOfAnOutboxIsRefusedIfItIsWrongOrHasNoEffect() throws Exception {
        assertThat(AgentOutboxes.whyNoTarget(orders("resource.orders.outbox=kafka", "resource.orders.outbox.adopt=no")))
                .isEqualTo("resource.orders.outbox.adopt=no: the value must be true or false");
        assertThat(AgentOutboxes.whyNoTarget(orders("resource.orders.outbox.concurrency=8")))
                .contains("has no effect, because resource.orders.outbox is not set");
    }
}
