package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.protocols.zookeeper.Ensemble.Member;
import io.nemcon.server.TmServer;
import io.nemcon.server.backup.BackupWriter;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tree in a node's log, snapshots and backups, and the ledger's independence of it. */
class StorageIT {

    @TempDir
    Path folder;

    @Test
    void aRestartedNodeHasTheTreeOfItsSnapshotAndOfTheEntriesAfterIt() throws Exception {
        try (Ensemble group = new Ensemble(folder, 1, 0).start()) {
            Client client = group.client();
            client.create("/before", CreateMode.EPHEMERAL);
            Snapshots.take(group.member(0));
            String after = client.create("/after-", CreateMode.PERSISTENT_SEQUENTIAL);
            Stat stat = client.zk.exists(after, false);

            group.member(0).stop();
            group.member(0).start();
            client.awaitState(KeeperState.SyncConnected);

            assertThat(client.zk.exists("/before", false).getEphemeralOwner()).isEqualTo(client.zk.getSessionId());
            assertThat(client.zk.exists(after, false)).isEqualTo(stat);
            assertThat(client.create("/after-", CreateMode.PERSISTENT_SEQUENTIAL))
                    .isGreaterThan(after);
        }
    }

    @ParameterizedTest(name = "from a backup file: {0}")
    @ValueSource(booleans = {true, false})
    void aRestoredGroupHasThePersistentNodesWithoutSessionsAndContinuesWithHigherZxids(boolean fromFile)
            throws Exception {
        Path copy;
        long lastZxid;
        try (Ensemble lost = new Ensemble(folder.resolve("lost"), 1, 0).start()) {
            Client client = lost.client();
            client.create("/in-snapshot", CreateMode.PERSISTENT);
            Snapshots.take(lost.member(0));
            client.create("/in-log", CreateMode.PERSISTENT);
            client.create("/ephemeral", CreateMode.EPHEMERAL);
            copy = fromFile ? saveBackup(lost.member(0)) : lost.member(0).folder();
            lastZxid = client.zk.setData("/in-log", null, -1).getMzxid();
            lost.member(0).stop();
        }

        try (Ensemble restored = new Ensemble(folder.resolve("restored"), 1, 0)) {
            Throwable asksForName =
                    catchThrowable(() -> TmServer.restore(restored.member(0).config(), copy));
            Matcher name = Pattern.compile("group\\.name=\\S+").matcher(asksForName.getMessage());
            assertThat(name.find()).as(asksForName.getMessage()).isTrue();
            restored.set(name.group());
            TmServer.restore(restored.member(0).config(), copy);
            Client client = restored.start().client();

            assertThat(client.zk.getChildren("/", false))
                    .containsExactlyInAnyOrder("zookeeper", "in-snapshot", "in-log");
            assertThat(client.zk.setData("/in-log", null, -1).getMzxid()).isGreaterThan(lastZxid);
        }
    }

    private Path saveBackup(Member member) throws Exception {
        Path file = folder.resolve("backup");
        byte[] state = member.node()
                .tree()
                .copy()
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .toByteArray();
        try (BackupWriter writer = BackupWriter.create(file, false)) {
            writer.begin(0, "node", "test", state.length);
            writer.write(state);
            writer.finish(written -> written.ledger());
        }
        return file;
    }

    @Test
    void anExceptionInTheTreeClosesItsPortAndLosesNothing() throws Exception {
        try (Ensemble group = new Ensemble(folder, 1, 0).start()) {
            Member member = group.member(0);
            Client client = group.client();
            client.create("/kept", CreateMode.PERSISTENT);

            member.node().tree().execute(() -> {
                throw new IllegalStateException("a planted fault");
            });

            client.awaitState(KeeperState.Disconnected);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> new Socket("127.0.0.1", member.clientPort()).close())
                            .isInstanceOf(ConnectException.class));
            assertThat(member.node().tree().hasFailed()).isTrue();
            member.node().snapshot();
            try (Nemcon nemcon = Nemcon.open(NemconConfig.group(group.nodeAddresses()))) {
                nemcon.userTransaction().begin();
                nemcon.userTransaction().lock("account");
                nemcon.userTransaction().commit();
            }
            assertThat(saveBackup(member)).as("a backup of the ledger").exists();
            assertThat(member.node().stopped()).isNotDone();

            member.stop();
            assertThat(Snapshots.of(member))
                    .as("snapshots, which would lack the tree")
                    .isEmpty();
            member.start();
            assertThat(group.client().sees("/kept")).isTrue();
        }
    }
}
