package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.node.log.Role;
import io.nemcon.protocols.zookeeper.Ensemble.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's clients on a group of several nodes, which stop and come back. */
class GroupIT {

    @TempDir
    Path folder;

    @Test
    void everyRoleAnswersPipelinedRequestsInOrderAndTellsItsWatchers() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 1).start()) {
            for (Role role : List.of(Role.LEADER, Role.FOLLOWER, Role.OBSERVER)) {
                String path = "/" + role;
                Client watcher = group.client(group.with(Role.OBSERVER).address());
                watcher.zk.exists(path, true);
                Client writer = group.client(group.with(role).address());
                List<Integer> versions = new CopyOnWriteArrayList<>();

                writer.zk.create(
                        path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (a, b, c, d) -> {}, null);
                for (int version = 0; version < 300; version++) {
                    writer.zk.setData(path, null, version, (a, b, c, d) -> {}, null);
                    if (version % 10 == 9) {
                        writer.zk.exists(path, false, (a, b, c, stat) -> versions.add(stat.getVersion()), null);
                    }
                }

                assertThat(writer.eventsSoFar()).isEmpty();
                assertThat(versions)
                        .isEqualTo(IntStream.rangeClosed(1, 30)
                                .mapToObj(i -> 10 * i)
                                .toList());
                assertThat(watcher.nextEvent()).isEqualTo("NodeCreated " + path);
                assertThat(watcher.sees(path)).isTrue();
                assertThat(watcher.zk.exists(path, false).getVersion()).isEqualTo(300);
            }
        }
    }

    @Test
    void aSessionKeepsItsNodesAndLearnsWhatItsWatchesMissedWhileItsNodeWasDown() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 0).start()) {
            Member leader = group.with(Role.LEADER);
            Client other = group.client(group.with(Role.FOLLOWER).address());
            Client client = group.client(leader.address());
            for (String path : List.of("/changed", "/deleted", "/parent", "/later")) {
                client.create(path, CreateMode.PERSISTENT);
                client.zk.getData(path, !path.equals("/parent"), null);
            }
            client.zk.getChildren("/parent", true);
            client.zk.exists("/created", true);
            client.create("/mine", CreateMode.EPHEMERAL);

            leader.stop();
            group.with(Role.LEADER);
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> other.zk.setData("/changed", null, -1) != null);
            other.zk.delete("/deleted", -1);
            other.create("/parent/child", CreateMode.PERSISTENT);
            other.create("/created", CreateMode.PERSISTENT);
            leader.start();
            client.awaitState(KeeperState.SyncConnected);

            assertThat(client.eventsSoFar())
                    .containsExactlyInAnyOrder(
                            "NodeDataChanged /changed",
                            "NodeDeleted /deleted",
                            "NodeChildrenChanged /parent",
                            "NodeCreated /created");
            assertThat(client.zk.exists("/mine", false).getEphemeralOwner()).isEqualTo(client.zk.getSessionId());
            other.zk.setData("/later", null, -1);
            assertThat(client.nextEvent()).isEqualTo("NodeDataChanged /later");
        }
    }

    @Test
    void aNodeWithoutAMajorityDisconnectsItsClients() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 0).start()) {
            Member last = group.with(Role.FOLLOWER);
            Client client = group.keep(Client.connect(last.address(), 6_000));
            client.create("/mine", CreateMode.EPHEMERAL);

            group.running().stream().filter(member -> member != last).forEach(Member::stop);

            assertThatThrownBy(() -> {
                        long until = System.nanoTime() + TIMEOUT.toNanos();
                        while (System.nanoTime() - until < 0) {
                            client.zk.exists("/mine", false);
                        }
                    })
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
        }
    }

    @Test
    void aNodeThatMissedPurgedEntriesGetsTheTreeInASnapshot() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 0).start()) {
            Member away = group.with(Role.FOLLOWER);
            away.stop();
            Client client = group.client(group.with(Role.LEADER).address());
            for (String path : List.of("/first", "/second", "/third")) { // a snapshot purges up to the one before
                client.create(path, CreateMode.EPHEMERAL);
                for (Member member : group.running()) {
                    Snapshots.take(member);
                }
            }

            away.start();

            assertThat(group.client(away.address()).zk.getChildren("/", false))
                    .containsExactlyInAnyOrder("zookeeper", "first", "second", "third");
            assertThat(Snapshots.of(away)).isNotEmpty();
        }
    }

    @Test
    void aCuratorLockNeverHasTwoHoldersWhileLeadersStop() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 0).start()) {
            AtomicBoolean over = new AtomicBoolean();
            AtomicInteger holders = new AtomicInteger();
            AtomicInteger grants = new AtomicInteger();
            List<CompletableFuture<Void>> workers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                CuratorFramework curator = group.curator();
                InterProcessMutex lock = new InterProcessMutex(curator, "/locks/one");
                workers.add(Threads.run(() -> {
                    while (!over.get()) {
                        lock.acquire();
                        assertThat(holders.incrementAndGet()).isEqualTo(1);
                        curator.checkExists().forPath("/locks");
                        grants.incrementAndGet();
                        holders.decrementAndGet();
                        lock.release();
                    }
                }));
            }

            for (int round = 0; round < 3; round++) {
                Member leader = group.with(Role.LEADER);
                leader.stop();
                int before = grants.get();
                await().atMost(TIMEOUT).until(() -> grants.get() > before + 20);
                leader.start();
                group.awaitAvailable();
            }

            over.set(true);
            for (CompletableFuture<Void> worker : workers) {
                worker.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }
}
