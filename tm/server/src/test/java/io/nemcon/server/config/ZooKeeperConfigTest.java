package io.nemcon.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of the port for ZooKeeper's clients. No test here opens a port. */
class ZooKeeperConfigTest {

    @TempDir
    Path folder;

    private NodeConfig read(String... settings) throws Exception {
        return NodeConfig.read(
                null,
                Map.of(),
                Stream.concat(Stream.of("data.folder=" + folder), Stream.of(settings))
                        .toList());
    }

    private Path file(String name, String text) throws Exception {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void thereIsNoPortUnlessItIsSet() throws Exception {
        assertThat(read().zooKeeper()).isEqualTo(ZooKeeperConfig.OFF);
    }

    @Test
    void beyondLoopbackThePortNeedsNetworksOrBothTlsAndALogin() throws Exception {
        String everywhere = "zookeeper.listen=0.0.0.0:2181";
        String login = "zookeeper.loginFile=" + file("login", "shop:a long password");
        String certificate = "zookeeper.certificate=" + file("certificate", "");
        String key = "zookeeper.privateKey=" + file("key", "");

        assertThatThrownBy(() -> read(everywhere)).hasMessageContaining("zookeeper.allow");
        assertThatThrownBy(() -> read(everywhere, login)).hasMessageContaining("zookeeper.allow");
        assertThatThrownBy(() -> read(everywhere, certificate, key)).hasMessageContaining("zookeeper.allow");
        assertThat(read(everywhere, "zookeeper.allow=10.0.0.0/8, ::1")
                        .zooKeeper()
                        .allow())
                .hasSize(2);
        assertThat(read(everywhere, login, certificate, key).toString()).doesNotContain("a long password");
    }

    @Test
    void theSuperuserNeedsAPasswordOfItsOwnWhichIsNeverPrinted() throws Exception {
        String superuser = "zookeeper.superuserFile=" + file("superuser", "admin:a long password");
        String login = "zookeeper.loginFile=" + file("login", "shop:a long password");

        assertThat(read(superuser).zooKeeper().superuser()).isEqualTo("admin:a long password");
        assertThat(read(superuser).toString()).doesNotContain("a long password");
        assertThatThrownBy(() -> read(superuser, login))
                .hasMessageContaining("must differ from that of zookeeper.loginFile")
                .hasMessageNotContaining("a long password");
        assertThatThrownBy(() -> read(superuser, "security.secret=a long password"))
                .hasMessageContainingAll("zookeeper.superuserFile", "must differ from the group's secret");
        assertThatThrownBy(() -> read("zookeeper.superuserFile=" + file("short", "admin:abc")))
                .hasMessageContainingAll("zookeeper.superuserFile", "at least 8 characters")
                .hasMessageNotContaining("admin:abc");
    }

    @Test
    void aHostNameIsNoNetwork() {
        assertThatThrownBy(() -> read("zookeeper.allow=app1.internal")).hasMessageContaining("not a numeric address");
    }

    @Test
    void theLoginMustNotBeTheSecretOfTheGroup() throws Exception {
        String login = "zookeeper.loginFile=" + file("login", "shop:the group's secret");

        assertThatThrownBy(() -> read(login, "security.secret=the group's secret"))
                .hasMessageContaining("must differ from the group's secret");
    }
}
