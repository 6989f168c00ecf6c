package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.core.protocol.LedgerVersions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class SuperuserIT {

    private static final String ADMIN = "admin:a long password";

    private final Logger log = (Logger) LoggerFactory.getLogger(ZooKeeperPort.class.getPackageName());
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    @BeforeEach
    void listen() {
        logged.list = new CopyOnWriteArrayList<>();
        logged.start();
        log.addAppender(logged);
    }

    @AfterEach
    void stopListening() {
        log.detachAppender(logged);
    }

    @Test
    void theSuperuserOfOneNodeRepairsAnAclOnEveryReplica(@TempDir Path folder) throws Exception {
        try (Ensemble group = new Ensemble(folder, 1, 1)) {
            Ensemble.Member plain = group.member(0);
            Ensemble.Member configured = group.member(1);
            plain.start();
            group.set("zookeeper.superuserFile=" + Files.writeString(folder.resolve("superuser"), ADMIN + "\n"));
            configured.start();
            group.awaitAvailable();
            await().atMost(TIMEOUT)
                    .until(() -> configured.node().tree().ledgerVersion() >= LedgerVersions.WITH_SUPERUSER);
            Client ordinary = loggedIn(group, plain);
            Client superuser = loggedIn(group, configured);
            byte[] data = "kept".getBytes(UTF_8);
            ordinary.zk.create(
                    "/locked", data, Arrays.asList(new ACL(0, ZooDefs.Ids.ANYONE_ID_UNSAFE)), CreateMode.PERSISTENT);
            assertThatThrownBy(() -> ordinary.zk.setACL("/locked", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);

            assertThat(superuser.sees("/locked")).isTrue();
            assertThatThrownBy(() ->
                            superuser.zk.setACL("/locked", Arrays.asList(new ACL(31, new Id("super", ""))), -1))
                    .isInstanceOf(KeeperException.InvalidACLException.class);
            superuser.zk.setACL("/locked", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);

            assertThat(ordinary.sees("/locked")).isTrue();
            assertThat(ordinary.zk.getData("/locked", false, null)).isEqualTo(data);
            assertThat(logged.list).anySatisfy(event -> {
                assertThat(event.getLevel()).isEqualTo(Level.WARN);
                assertThat(event.getFormattedMessage()).contains("superuser", "127.0.0.1");
            });
            assertThat(logged.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .noneMatch(line -> line.contains("a long password"));
        }
    }

    private static Client loggedIn(Ensemble group, Ensemble.Member at) throws Exception {
        Client client = group.client(at.address());
        client.zk.addAuthInfo("digest", ADMIN.getBytes(UTF_8));
        return client;
    }
}
