package io.nemcon.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.daemon.server.ServedNode;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.host.Host;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.TextFile;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes run on loopback, directly from the folders that {@code nemcon init} wrote. */
class InitializedGroupIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<ServedNode> NODES = new ArrayList<>();
    private static final List<NodeConfig> CONFIGS = new ArrayList<>();

    @TempDir
    private static Path home;

    private static Operator operator;
    private static List<String> addresses;
    private static String printedByFound;

    @BeforeAll
    static void initAndStart() throws Exception {
        operator = new Operator(home);
        addresses = List.of(FreePorts.address(), FreePorts.address(), "localhost:" + FreePorts.port());
        String data = home.resolve("the data").toString();
        operator.expect(0, "init", "--nodes", String.join(",", addresses), "--data-folder", data, "--locks", "app/*");
        for (String address : addresses) {
            Path file = operator.setup().resolve("nodes/" + address.replace(':', '_') + "/node.properties");
            NodeConfig config = NodeConfig.read(file, Map.of(), List.of("http.listen=off"));
            CONFIGS.add(config);
            ServedNode node = ServedNode.open(Host.real(), config, "test", List.of());
            NODES.add(node);
            node.start();
        }
        printedByFound = awaitSuccess(operator, "group", "found", "--context", "nemcon");
        awaitSuccess(operator, "status", "--check");
    }

    @AfterAll
    static void stop() {
        NODES.forEach(ServedNode::close);
    }

    private static String awaitSuccess(Operator who, String... command) {
        AtomicReference<String> said = new AtomicReference<>();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Operator.Ended ended = who.run(command);
            assertThat(ended.code()).as(ended.said()).isZero();
            said.set(ended.said());
        });
        return said.get();
    }

    @Test
    void foundingShowsTheLedgerVersionThatTheNodesSupport() {
        assertThat(printedByFound).containsPattern("(?s) (\\d+) +localhost:.*supported by all nodes\\): \\1\\R");
    }

    @Test
    void theBackupCommandsOfTheManualCreateAMissingFolder() throws Exception {
        for (String page : List.of("install", "production", "group")) {
            List<MatchResult> commands = Pattern.compile("nemcon backup save /?([^ `\n]+)")
                    .matcher(Files.readString(Path.of("../../docs/operations", page + ".md")))
                    .results()
                    .toList();
            assertThat(commands).isNotEmpty();
            for (MatchResult command : commands) {
                String target = Files.createTempDirectory(home, page) + "/" + command.group(1);

                awaitSuccess(operator, "backup", "save", target);

                assertThat(Path.of(target)).as(command.group()).isDirectoryContaining("glob:**.backup");
            }
        }
    }

    @Test
    void theOperatorsContextReachesAllNodesAndMayChangeTheGroup() {
        assertThat(operator.run("status", "--context", "nemcon").said()).contains(addresses);

        awaitSuccess(operator, "backup", "save", home.resolve("backups") + "/");

        assertThat(operator.run("audit", "list").said()).contains("operator (");
    }

    @Test
    void aClientWithoutASecretIsRefused() {
        String trust = operator.setup().resolve("authority/ca.pem").toString();

        Operator.Ended ended =
                operator.run("status", "--context", "none", "--nodes", addresses.get(0), "--trust", trust);

        assertThat(ended.code()).isNotZero();
        assertThat(ended.said()).contains("secret");
    }

    @Test
    void theApplicationsPropertiesConnectItWithinItsLimits() throws Exception {
        Path folder = operator.setup().resolve("clients/app");
        Map<String, String> spring = TextFile.properties(folder.resolve("application.properties"), repeated -> {});
        String reference = Files.readString(Path.of("../../docs/reference/settings.md")); // generated from the starter
        assertThat(spring.keySet()).allMatch(key -> reference.contains("| `" + key + "` |"));
        assertThat(spring).doesNotContainKey("nemcon.risks");

        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(spring.get("nemcon.group"))
                .risks(RiskPolicy.REFUSE)
                .trust(folder.resolve(spring.get("nemcon.trust")))
                .secretFile(folder.resolve(spring.get("nemcon.secret-file"))))) {
            DistributedLock lock = nemcon.locks().lock("app/report");
            lock.lock();
            assertThat(operator.run("lock", "list").said()).contains("app/report");
            lock.unlock();

            assertThatThrownBy(() -> nemcon.locks().lock("other").lock()).hasMessageContaining("permission denied");
        }
    }

    @Test
    void anAddedReaderCanLookWithoutARestartAndChangeNothing(@TempDir Path otherHome) throws Exception {
        operator.expect(0, "credential", "add", "anna", "--role", "reader");
        Files.move(operator.setup().resolve("clients/anna"), otherHome.resolve("nemcon"));
        Operator anna = new Operator(otherHome);

        for (String address : addresses) {
            awaitSuccess(anna, "status", "--nodes", address);
        }

        assertThat(anna.run("backup", "save", otherHome.resolve("backup").toString())
                        .said())
                .contains("permission denied");
    }

    @Test
    void runningNodesPresentTheirRenewedCertificates() throws Exception {
        Certificate before = presentedBy(CONFIGS.get(0));

        operator.expect(0, "certificate", "renew");

        for (NodeConfig node : CONFIGS) {
            Certificate renewed = certificate(node.security().certificate());
            await().atMost(TIMEOUT).until(() -> presentedBy(node).equals(renewed));
        }
        assertThat(presentedBy(CONFIGS.get(0))).isNotEqualTo(before);
        awaitSuccess(operator, "status", "--check");
    }

    private static Certificate presentedBy(NodeConfig node) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", certificate(node.security().trust()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        WireEndpoint address = node.address();
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(address.host(), address.port())) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private static Certificate certificate(Path file) throws Exception {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(file)));
    }
}
