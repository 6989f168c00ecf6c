package io.nemcon.protocols.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.server.tree.service.TreeService;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights of named credentials at the port for ZooKeeper's clients. */
class NamedCredentialsIT {

    private static final String CREDENTIALS = """
            shop.role=application
            shop.secret=secret-of-shop
            shop.services=stock,web,dubbo:shop.*
            mail.role=application
            mail.secret=secret-of-mail
            mail.services=mail
            viewer.role=reader
            viewer.secret=secret-of-viewer
            ops.role=operator
            ops.secret=secret-of-ops
            """;

    private static Path file;
    private static Ensemble group;
    private static Client shop;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        file = Files.writeString(
                folder.resolve("credentials"), CREDENTIALS + "job.role=application\njob.secret=first-secret");
        group = new Ensemble(
                        folder,
                        1,
                        0,
                        "security.credentialsFile=" + file,
                        "security.secretFile=" + Files.writeString(folder.resolve("secret"), "the secret of the nodes"),
                        "zookeeper.loginFile=" + Files.writeString(folder.resolve("login"), "legacy:secret-of-legacy"))
                .start();
        shop = logIn("shop:secret-of-shop");
        for (String path : List.of(
                "/services",
                "/services/stock",
                "/services/stock/1",
                "/dubbo",
                "/dubbo/shop.Stock",
                "/dubbo/shop.Stock/providers",
                "/dubbo/shop.Stock/providers/1")) {
            shop.create(path, CreateMode.PERSISTENT);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        group.close();
    }

    private static Client logIn(String login) throws Exception {
        Client client = group.client();
        client.zk.addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    @ParameterizedTest
    @ValueSource(strings = {"legacy", "mail", "viewer"})
    void othersCanLookAProtectedServiceUpButNotChangeIt(String user) throws Exception {
        Client other = logIn(user + ":secret-of-" + user);
        for (String service : List.of("/services/stock", "/dubbo/shop.Stock/providers")) {
            assertThatThrownBy(() -> other.create(service + "/2", CreateMode.EPHEMERAL))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> other.zk.setData(service + "/1", null, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> other.zk.multi(List.of(Op.check("/", -1), Op.delete(service + "/1", -1))))
                    .isInstanceOf(KeeperException.NoAuthException.class);

            assertThat(other.zk.getChildren(service, false)).containsExactly("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"legacy", "mail"})
    void othersCannotLockTheOwnerOutOfTheNodesAboveItsInstances(String user) throws Exception {
        Client other = logIn(user + ":secret-of-" + user);
        for (String path : List.of("/services", "/services/stock", "/dubbo", "/dubbo/shop.Stock")) {
            assertThatThrownBy(() -> other.zk.setACL(path, ZooDefs.Ids.READ_ACL_UNSAFE, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
        for (String path : List.of("/services/web", "/dubbo/shop.Web", "/dubbo/shop.Stock/routers")) {
            assertThatThrownBy(() -> other.zk.create(path, null, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> other.create(path, CreateMode.EPHEMERAL))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            shop.zk.delete(other.create(path, CreateMode.CONTAINER), -1);
        }
    }

    @Test
    void theLoginFileStillRegistersServicesThatNobodyProtects() throws Exception {
        Client legacy = logIn("legacy:secret-of-legacy");
        legacy.create("/services/free", CreateMode.PERSISTENT);
        legacy.create("/services/free/1", CreateMode.EPHEMERAL);

        assertThatThrownBy(() -> shop.create("/services/free/2", CreateMode.EPHEMERAL))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }

    @Test
    void theTreeKnowsWhoHasRegisteredAnInstanceAndAnOperatorCanRemoveIt() throws Exception {
        TreeService tree = group.member(0).node().tree();
        String path = shop.create("/services/stock/3", CreateMode.EPHEMERAL);
        assertThat(tree.look(now -> now.nodes().find(path).credential()).get()).isEqualTo("shop");

        tree.remove(path).get();

        assertThat(shop.sees(path)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ops:secret-of-ops", "shared:the secret of the nodes", "shop:secret-of-mail"})
    void otherSecretsDoNotOpenThePort(String login) {
        assertThatThrownBy(() -> logIn(login).zk.exists("/", false))
                .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
    }

    @Test
    void bothSecretsWorkDuringARotationAndTheOldOneIsDisconnectedAfterIt() throws Exception {
        Client old = logIn("job:first-secret");
        String rotated = CREDENTIALS + "job.role=application\njob.secret=second-secret\n";
        Files.writeString(file, rotated + "job.oldSecret=first-secret");
        Ensemble.soon()
                .until(() -> !group.member(0)
                        .node()
                        .credentials()
                        .current()
                        .rotating()
                        .isEmpty());
        Client current = logIn("job:second-secret");
        assertThat(old.sees("/")).isTrue();

        Files.writeString(file, rotated);

        old.awaitState(KeeperState.Disconnected);
        assertThat(current.sees("/")).isTrue();
    }
}
