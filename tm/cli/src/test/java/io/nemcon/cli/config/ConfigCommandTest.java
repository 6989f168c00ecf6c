package io.nemcon.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FileModes;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.config.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Faults that would show at a node's start, or later, are found before it. */
class ConfigCommandTest {

    /** Knows two names, and asks nobody. */
    private static final Map<String, String> NAMES = Map.of("tm1", "127.0.1.1", "tm2", "10.0.0.2");

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        return new CommandLine(new ConfigCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
    }

    private Path file(String... lines) throws IOException {
        return Files.write(folder.resolve("any.properties"), List.of(lines));
    }

    private String node(int port) {
        return "node.listen=127.0.0.1:" + port;
    }

    @Test
    void aNodeThatWouldStartIsFitAndNothingIsWritten() throws Exception {
        Path file = file(node(FreePorts.find(1).get(0)), "http.listen=off", "data.folder=data");

        assertThat(run("check", file.toString())).as("%s", out).isZero();
        assertThat(out.toString()).contains("The node would start.");
        try (var files = Files.list(folder)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void anAgentNeedsConnectorJForMySqlExceptInUndoMode() throws Exception {
        Path file = Files.write(
                folder.resolve("agent.properties"),
                List.of(
                        "agent.name=beside-orders",
                        "group.nodes=127.0.0.1:7650",
                        "http.listen=off",
                        "resource.orders.url=jdbc:mysql://127.0.0.1/orders",
                        "resource.orders.user=recovery"));

        assertThat(run("check", file.toString())).as("%s", out).isEqualTo(5);
        assertThat(out.toString())
                .contains("resource.orders.url", "Connector/J is not on the class path", "NEMCON_CLASSPATH");

        assertThat(run("check", file.toString(), "--set", "resource.orders.mode=local"))
                .isEqualTo(5);
        assertThat(out.toString()).contains("Connector/J on NEMCON_CLASSPATH");
        assertThat(run("check", file.toString(), "--set", "resource.orders.mode=undo"))
                .as("%s", out)
                .isZero();
    }

    @Test
    void theCheckSaysWhatTheSharedSecretAndEachCredentialAllow() throws Exception {
        String[] node = {
            node(FreePorts.find(1).get(0)), "http.listen=off", "data.folder=data", "security.secret=correct horse"
        };
        assertThat(run("check", file(node).toString())).as("%s", out).isZero();
        assertThat(out.toString())
                .contains("whoever has the shared secret can resolve transactions", "security.credentialsFile");

        Files.write(
                folder.resolve("credentials"),
                List.of(
                        "shop.role=application",
                        "shop.secret=battery staple",
                        "shop.oldSecret=an older staple",
                        "shop.locks=shop/*"));
        Path file = file(node[0], node[1], node[2], node[3], "security.credentialsFile=credentials");
        assertThat(run("check", file.toString())).as("%s", out).isZero();
        assertThat(out.toString())
                .contains("shop has the role application (resources: *; locks: shop/*; services: *; joins: none)")
                .contains("list its databases in shop.resources", "shop.oldSecret is still accepted")
                .doesNotContain("staple");

        List<String> shop = List.of("shop.role=application", "shop.secret=battery staple");
        Files.writeString(folder.resolve("credentials"), String.join("\n", shop) + "\nshop.services=shop;billing");
        assertThat(run("check", file.toString())).as("%s", out).isZero();
        assertThat(out.toString()).contains("shop.services has the single name 'shop;billing'");

        Files.writeString(folder.resolve("credentials"), String.join("\n", shop) + "\nshop.resources=orders;stock");
        assertThat(run("check", file.toString())).as("%s", out).isEqualTo(5);
        assertThat(out.toString()).contains("shop.resources: 'orders;stock' is not a valid name");
    }

    @Test
    void aTakenPortAndAFolderOfSomethingElseAreFaults() throws Exception {
        Files.writeString(folder.resolve("letter"), "dear");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = file(node(taken.getLocalPort()), "http.listen=off", "data.folder=letter/data");

            assertThat(run("check", file.toString())).isEqualTo(5);
            assertThat(out.toString())
                    .contains("the port can't be used", "'ss -ltnp' shows which process uses it")
                    .contains("letter is not a folder", "2 faults need a fix.");

            Files.createDirectories(folder.resolve("mail"));
            Files.writeString(folder.resolve("mail/letter"), "dear");
            assertThat(run(
                            "check",
                            file.toString(),
                            "--set",
                            "data.folder=" + folder.resolve("mail"),
                            "--output",
                            "json"))
                    .isEqualTo(5);
            assertThat(out.toString())
                    .startsWith(
                            "{\"of\":\"node\",\"fit\":false,\"findings\":[{\"weight\":\"fault\",\"words\":\"data folder")
                    .contains("is not a node's data folder");
        }
    }

    @Test
    void mistakesInTheFileAndSecretsThatOthersCanReadAreFound() throws Exception {
        Path secret = Files.writeString(folder.resolve("group.secret"), "correct-horse-battery\n");
        FileModes.set(secret, "rw-r--r--");
        Path file = file(
                node(FreePorts.find(1).get(0)),
                "http.listen=off",
                "data.folder=data",
                "security.secretFile=group.secret");

        assertThat(run("check", file.toString())).as("%s", out).isZero();
        assertThat(out.toString().contains("warning  every user of this machine can read " + secret))
                .as("%s", out)
                .isEqualTo(FileModes.SUPPORTED);

        assertThat(run("check", file.toString(), "--set", "data.fodler=x")).isEqualTo(5);
        assertThat(out.toString()).contains("fault    unknown key 'data.fodler'");
    }

    @Test
    void theZooKeeperPortAndItsSecretsAreChecked() throws Exception {
        Path login = Files.writeString(folder.resolve("login"), "shop:battery staple\n");
        Path superuser = Files.writeString(folder.resolve("superuser"), "admin:paper lantern\n");
        for (Path secret : List.of(login, superuser)) {
            FileModes.set(secret, "rw-r--r--");
        }
        Path file = file(
                node(FreePorts.find(1).get(0)),
                "http.listen=off",
                "data.folder=data",
                "zookeeper.loginFile=login",
                "zookeeper.superuserFile=superuser");

        assertThat(run("check", file.toString())).as("%s", out).isZero();
        assertThat(out.toString()).contains("zookeeper.listen is not set");
        if (FileModes.SUPPORTED) {
            assertThat(out.toString()).contains("can read " + login, "can read " + superuser);
        }

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String listen = "zookeeper.listen=127.0.0.1:" + taken.getLocalPort();
            assertThat(run("check", file.toString(), "--set", listen)).isEqualTo(5);
            assertThat(out.toString()).contains("fault    " + listen);
        }
    }

    @Test
    void namesWithoutAnAddressAndOneThatStandsForLoopbackAreFound() throws Exception {
        NodeConfig config = NodeConfig.read(
                null,
                Map.of(),
                List.of(
                        "node.listen=tm1:7650",
                        "group.nodes=tm1:7650,tm2:7650,tm3:7650",
                        "http.listen=off",
                        "data.folder=" + folder.resolve("data")));
        ConfigFindings findings = new ConfigFindings();
        NodeCheck check = new NodeCheck(
                config,
                new LocalMachine() {
                    @Override
                    Optional<InetAddress> find(String host) {
                        try {
                            return NAMES.containsKey(host)
                                    ? Optional.of(InetAddress.getByName(NAMES.get(host)))
                                    : Optional.empty();
                        } catch (UnknownHostException impossible) {
                            throw new AssertionError(impossible);
                        }
                    }
                },
                findings);

        check.names();
        check.addresses();

        assertThat(findings.all())
                .extracting(ConfigFindings.Finding::words)
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("host name tm3 can't be resolved: add it to your DNS or to /etc/hosts"),
                        second -> assertThat(second)
                                .startsWith(
                                        "node.listen=tm1:7650 resolves to the loopback address 127.0.1.1, which other"
                                                + " machines can't reach"));
    }

    @Test
    void itShowsWhatIsSetAndWhereWithTheDefaultsIfAsked() throws Exception {
        Path file = file("node.listen=127.0.0.1:7650", "data.folder=data", "security.secret=correct-horse-battery");

        assertThat(run("show", file.toString(), "--set", "node.name=tm1")).isZero();
        assertThat(out.toString().lines())
                .containsExactly(
                        "# From --set",
                        "node.name=tm1",
                        "# From " + file,
                        "node.listen=127.0.0.1:7650",
                        "data.folder=" + folder.resolve("data"),
                        "security.secret=***");

        assertThat(run("show", "--effective", file.toString())).isZero();
        assertThat(out.toString().lines()).contains("# Defaults", "group.name=nemcon", "outcomes.retention=7d");
    }
}
