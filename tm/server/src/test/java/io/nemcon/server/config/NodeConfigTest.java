package io.nemcon.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.ConfigException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeConfigTest {

    @TempDir
    Path folder;

    private Path file(String... lines) throws Exception {
        return Files.write(folder.resolve("node.properties"), List.of(lines));
    }

    @Test
    void commandLineWinsOverEnvironmentOverFileOverDefault() throws Exception {
        Path file = file("data.folder=from-file", "group.name=from-file", "node.name=from-file");
        NodeConfig config = NodeConfig.read(
                file,
                Map.of("NEMCON_GROUP_NAME", "from-environment", "NEMCON_NODE_NAME", "from-environment"),
                List.of("node.name=from-command-line"));
        assertThat(config.folder()).isEqualTo(folder.resolve("from-file"));
        assertThat(config.group()).isEqualTo("from-environment");
        assertThat(config.name()).isEqualTo("from-command-line");
        assertThat(config.electionTimeout()).isEqualTo(Duration.ofMillis(750));
    }

    @Test
    void aNodeWithoutOthersIsAGroupOfOne() throws Exception {
        NodeConfig config = NodeConfig.read(file("data.folder=x", "node.listen=127.0.0.1:7000"), Map.of(), List.of());
        assertThat(config.voters()).containsExactly(new WireEndpoint("127.0.0.1", 7000));
        assertThat(config.observers()).isEmpty();
    }

    @Test
    void aNodeIsNotCountedTwiceForAnotherSpellingOfItsName() {
        List<String> settings =
                List.of("data.folder=x", "node.address=tm1:7650", "group.nodes=tm1:7650,tm2:7650,TM2:7650");
        assertThatThrownBy(() -> NodeConfig.read(null, Map.of(), settings))
                .hasMessageContaining("list TM2:7650 twice; host names are compared without case");
    }

    @Test
    void aNodeTakesItsAddressAsTheGroupSpellsIt() throws Exception {
        List<String> settings =
                List.of("data.folder=x", "node.address=TM1:7650", "group.nodes=tm1:7650,tm2:7650,tm3:7650");
        assertThat(NodeConfig.read(null, Map.of(), settings).address()).hasToString("tm1:7650");
    }

    @Test
    void everyFaultIsReportedAtOnceAndNamesItsKey() throws Exception {
        Path missing = Path.of("/no/such/file.pem").toAbsolutePath();
        Path file = file(
                "node.listne=127.0.0.1:7000",
                "raft.electionTimeout=soon",
                "group.nodes=127.0.0.1:7650,127.0.0.1:7651",
                "security.trust=" + missing.toString().replace('\\', '/'),
                "security.clientCertificateRequired=perhaps");
        assertThatThrownBy(() -> NodeConfig.read(file, Map.of(), List.of("nonsense")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("unknown key 'node.listne'")
                .hasMessageContaining("raft.electionTimeout=soon: a duration is a number and one of ms, s, min, h, d")
                .hasMessageContaining("2 voters tolerate no more failures than 1")
                .hasMessageContaining("security.trust=" + missing + ": there is no such file")
                .hasMessageContaining("security.clientCertificateRequired=perhaps: it must be true or false")
                .hasMessageContaining("data.folder is not set")
                .hasMessageContaining("--set takes key=value, not 'nonsense'");
    }

    @Test
    void aKeyOfTheRightNameInTheWrongPlaceIsSuggested() {
        assertThatThrownBy(() -> NodeConfig.read(null, Map.of(), List.of("electionTimeout=1s", "data.folder=x")))
                .hasMessageContaining("did you mean 'raft.electionTimeout'?");
    }

    @Test
    void aNodeOutsideItsOwnGroupIsRefused() {
        assertThatThrownBy(() -> NodeConfig.read(null, Map.of(), List.of("group.nodes=10.0.0.1:7650", "data.folder=x")))
                .hasMessageContaining("this node, 127.0.0.1:7650, is neither in group.nodes nor in group.observers");
    }

    @Test
    void aNodeThatJoinsARunningGroupNamesOthersAndNotItself() throws Exception {
        NodeConfig config = NodeConfig.read(
                null, Map.of(), List.of("group.join=true", "group.nodes=10.0.0.1:7650,10.0.0.2:7650", "data.folder=x"));
        assertThat(config.joins()).isTrue();
        assertThat(config.voters()).hasSize(2);

        assertThatThrownBy(() -> NodeConfig.read(null, Map.of(), List.of("group.join=true", "data.folder=x")))
                .hasMessageContaining("needs the address of at least one node of the group");
        assertThatThrownBy(() -> NodeConfig.read(
                        null,
                        Map.of(),
                        List.of("group.join=true", "group.nodes=127.0.0.1:7650,10.0.0.2:7650", "data.folder=x")))
                .hasMessageContaining("it belongs to the group already");
    }

    @Test
    void anAddressThatLeadsNobodyThereIsRefusedWithWhatToSet() throws Exception {
        assertThatThrownBy(() -> read("node.listen=0.0.0.0:7650"))
                .hasMessageContaining("node.address 0.0.0.0:7650 is a wildcard address")
                .hasMessageContaining("set node.address to the host name or address at which others reach this node");
        assertThatThrownBy(() -> read("node.listen=[fe80::1%eth0]:7650"))
                .hasMessageContaining("node.address [fe80::1%eth0]:7650 is an IPv6 address");
        assertThatThrownBy(() -> read("node.address=tm1:7650", "group.nodes=tm1:7650,0.0.0.0:7651,tm3:7650"))
                .hasMessageContaining("0.0.0.0:7651 is a wildcard address");

        NodeConfig config = read("node.listen=[::]:7650", "node.address=tm1:7650");
        assertThat(config.listen()).isEqualTo(new WireEndpoint("::", 7650));
        assertThat(config.address()).isEqualTo(new WireEndpoint("tm1", 7650));
    }

    @Test
    void aNodeThatListensOnTheLoopbackOfIpv6IsCalledLocalhostWhereThatLeadsThere() throws Exception {
        boolean leadsThere =
                Arrays.stream(InetAddress.getAllByName("localhost")).anyMatch(Inet6Address.class::isInstance);
        if (leadsThere) {
            assertThat(read("node.listen=[::1]:7650").address()).isEqualTo(new WireEndpoint("localhost", 7650));
        } else {
            assertThatThrownBy(() -> read("node.listen=[::1]:7650"))
                    .hasMessageContaining("set node.address to a host name that resolves to it");
        }
    }

    @Test
    void aNodeThatHasLivedUnderSuchAnAddressLivesOn() throws Exception {
        Files.writeString(folder.resolve("identity"), "of a node");

        assertThat(NodeConfig.read(null, Map.of(), List.of("data.folder=" + folder, "node.listen=0.0.0.0:7650"))
                        .address())
                .isEqualTo(new WireEndpoint("0.0.0.0", 7650));
    }

    private NodeConfig read(String... settings) throws ConfigException {
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("data.folder=" + folder.resolve("new"));
        return NodeConfig.read(null, Map.of(), all);
    }

    @Test
    void theSecretIsNeverShown() throws Exception {
        NodeConfig config =
                NodeConfig.read(null, Map.of(), List.of("security.secret=correct-horse-battery", "data.folder=x"));
        assertThat(config.security().secret()).isEqualTo("correct-horse-battery");
        assertThat(config.described()).contains("security.secret=***").doesNotContain("correct-horse-battery");
        assertThat(config.toString()).doesNotContain("correct-horse-battery");
    }

    @Test
    void aSecretComesFromAFileToo() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "correct-horse-battery\n");
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of("security.secretFile=" + secret, "data.folder=x"));
        assertThat(config.security().secret()).isEqualTo("correct-horse-battery");
    }

    @Test
    void theHttpPortHasItsOwnPasswordOrTheGroupsSecret() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "open sesame\n");
        assertThat(read().http())
                .isEqualTo(new HttpConfig(
                        new WireEndpoint("127.0.0.1", 7660), true, null, null, false, null, List.of(), null));
        assertThat(read("security.secret=correct horse").http().password()).isEqualTo("correct horse");
        HttpConfig own = read(
                        "security.secret=correct horse",
                        "http.listen=tm1:80",
                        "http.passwordFile=" + password,
                        "http.names=tm1.example, console.example")
                .http();
        assertThat(own.listen()).isEqualTo(new WireEndpoint("tm1", 80));
        assertThat(own.isDefault()).isFalse();
        assertThat(own.password()).isEqualTo("open sesame");
        assertThat(own.names()).containsExactly("tm1.example", "console.example");
        assertThat(own.toString()).doesNotContain("sesame");
        assertThat(read("http.listen=off").http().listen()).isNull();
        assertThat(read("http.probes=0.0.0.0:7662").http().probes()).isEqualTo(new WireEndpoint("0.0.0.0", 7662));
    }

    @Test
    void theDefaultHttpPortLeavesTheGroupItsPorts() throws Exception {
        assertThat(read("node.listen=127.0.0.1:7660").http().listen()).isNull();
        assertThat(read("group.nodes=127.0.0.1:7650,127.0.0.1:7660,127.0.0.1:7670")
                        .http()
                        .listen())
                .isNull();
        assertThat(read("http.probes=0.0.0.0:7660").http().listen()).isNull();
    }

    @Test
    void whoeverNeedsACertificateForTheGroupNeedsAPasswordForItsHttpPort() throws Exception {
        Path pem = Files.writeString(folder.resolve("node.pem"), "a certificate");
        Path password = Files.writeString(folder.resolve("password"), "open sesame\n");
        String[] byCertificate = {
            "security.certificate=" + pem,
            "security.privateKey=" + pem,
            "security.trust=" + pem,
            "security.clientCertificateRequired=true",
            "http.listen="
        };
        assertThat(read(byCertificate).http().listen()).isNull();
        byCertificate[4] = "http.passwordFile=" + password;
        assertThat(read(byCertificate).http().listen()).isEqualTo(new WireEndpoint("127.0.0.1", 7660));
        byCertificate[4] = "http.listen=127.0.0.1:7660";
        assertThatThrownBy(() -> read(byCertificate)).hasMessageContaining("set http.passwordFile");
    }

    @Test
    void aFaultOfTheHttpPortNamesItsKey() throws Exception {
        Path empty = Files.writeString(folder.resolve("password"), "\n");
        assertThatThrownBy(() -> read("http.listen=7660", "http.passwordFile=" + empty, "http.certificate=" + empty))
                .hasMessageContaining("http.listen=7660: \"7660\" is not host:port")
                .hasMessageContaining(
                        "http.passwordFile=" + empty + ": the password on its first line has 0 characters")
                .hasMessageContaining("http.certificate and http.privateKey go together");
    }
}
