package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static io.nemcon.server.raft.TestGroup.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.Role;
import io.nemcon.node.log.local.EntryLog;
import io.nemcon.server.raft.TestNode.Answer;
import io.nemcon.server.raft.disk.NodeStorages;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftLogStorageIT {

    private static final SnapshotPolicy EVERY_100 = new SnapshotPolicy(Duration.ofHours(1), 100, Long.MAX_VALUE);

    @TempDir
    Path folder;

    /** A log on a disk that breaks. */
    private static final class BreakableDisk extends NodeStorages {

        private volatile boolean broken;

        @Override
        public LogStorage createLogStorage(String folder, RaftOptions options) {
            LogStorage whole = super.createLogStorage(folder, options);
            return (LogStorage) Proxy.newProxyInstance(
                    LogStorage.class.getClassLoader(),
                    new Class<?>[] {LogStorage.class},
                    (proxy, method, arguments) ->
                            broken && method.getName().equals("appendEntries") ? 0 : method.invoke(whole, arguments));
        }
    }

    private List<String> commit(TestGroup group, String prefix, int count) {
        List<String> entries =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
        entries.forEach(group::commitSurely);
        return entries;
    }

    private Stream<Path> snapshotsOf(TestNode node) throws Exception {
        Path snapshots = node.config().folder().resolve("snapshots");
        return Files.exists(snapshots)
                ? Files.list(snapshots)
                        .filter(file -> file.getFileName().toString().startsWith("snapshot_"))
                : Stream.empty();
    }

    private void awaitSnapshot(TestNode node) {
        await().atMost(TIMEOUT).until(() -> {
            try (Stream<Path> snapshots = snapshotsOf(node)) {
                return snapshots.findAny().isPresent();
            }
        });
    }

    @Test
    void aForceThatFailsAcknowledgesNothingAndStopsTheNode() throws Exception {
        BreakableDisk disk = new BreakableDisk();
        try (TestGroup group = new TestGroup(folder, 1)) {
            TestNode node = group.node(0);
            node.useStorages(disk);
            group.start();
            group.commitSurely("before");
            disk.broken = true;

            CompletableFuture<Answer> answer = node.propose("into the void");

            assertThat(get(answer).failure()).isEqualTo(ProposeFailure.UNKNOWN);
            await().atMost(TIMEOUT).until(() -> node.state().role() == Role.STOPPED);
            assertThat(node.recorder().failure()).isInstanceOf(LogException.class);
            assertThat(get(node.propose("late")).committed()).isFalse();
            assertThat(get(node.read())).isFalse();
            assertThat(node.recorder().entries()).containsExactly("before");
        }
    }

    // the disk of the leader breaks, the others go on
    @Test
    void theGroupGoesOnWithoutTheNodeWhoseDiskBroke() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3)) {
            List<BreakableDisk> disks =
                    group.nodes().stream().map(node -> new BreakableDisk()).toList();
            for (int number = 0; number < 3; number++) {
                group.node(number).useStorages(disks.get(number));
            }
            group.start();
            group.commitSurely("before");
            TestNode broken = group.awaitLeader();
            disks.get(group.nodes().indexOf(broken)).broken = true;

            Answer answer = get(broken.propose("perhaps"));
            await().atMost(TIMEOUT).until(() -> broken.recorder().failure() != null);
            TestNode next = group.awaitLeaderAmong(group.others(broken));

            assertThat(get(next.propose("after")).committed()).isTrue();
            if (answer.committed()) {
                assertThat(next.recorder().entries()).contains("perhaps");
            }
        }
    }

    @Test
    void aSnapshotIsTakenAfterSoManyEntriesAndRestored() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1, 0, config -> config.with(EVERY_100)).start()) {
            List<String> entries = commit(group, "entry ", 250);
            TestNode node = group.node(0);
            awaitSnapshot(node);
            node.stop();
            node.start();
            group.awaitLeader();

            assertThat(node.recorder().restored()).isEqualTo(1);
            assertThat(node.recorder().entries()).containsExactlyElementsOf(entries);
            assertThat(node.recorder().complaints()).isEmpty();
        }
    }

    @Test
    void aSnapshotOnDemandIsTakenInTheBackground() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1).start()) {
            group.commitSurely("one");
            group.node(0).log().snapshot();
            awaitSnapshot(group.node(0));
        }
    }

    // what it lacks was purged, so it gets a snapshot
    @Test
    void aFollowerThatLagsFarBehindGetsASnapshotAndMayLead() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3, 0, config -> config.with(EVERY_100)).start()) {
            TestNode lagging = group.others(group.awaitLeader()).get(0);
            lagging.stop();
            // large enough for the copy to come in many pieces
            List<String> entries = commit(group, "x".repeat(4000), 450);
            for (TestNode node : group.others(lagging)) {
                awaitSnapshot(node);
            }
            lagging.start();
            group.awaitEntries(lagging, entries);

            assertThat(lagging.recorder().restored()).isGreaterThanOrEqualTo(1);
            group.commitSurely("after");
            group.checkAllTheSame();
        }
    }

    @Test
    void aDamagedSnapshotIsRefused() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1).start()) {
            TestNode node = group.node(0);
            group.commitSurely("one");
            node.log().snapshot();
            awaitSnapshot(node);
            node.stop();
            Path state;
            try (Stream<Path> snapshots = snapshotsOf(node)) {
                state = snapshots.findFirst().orElseThrow().resolve(SnapshotFile.NAME);
            }
            byte[] bytes = Files.readAllBytes(state);
            bytes[bytes.length / 2] ^= 1;
            Files.write(state, bytes);

            assertThatThrownBy(node::start)
                    .isInstanceOf(LogException.class)
                    .hasMessageContainingAll(state.getParent().toString(), "is damaged", "create it again");
            assertThat(node.recorder().restored()).isZero();
            assertThat(node.recorder().failure()).isNull();
        }
    }

    @Test
    void aLogThatAnotherProcessHasOpenIsRefused() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1).start()) {
            TestNode node = group.node(0);
            group.commitSurely("one");
            node.stop();
            Path log = node.config().folder().resolve("log");
            try (EntryLog other = EntryLog.open(log, (first, at, entries) -> {})) {
                assertThat(other.last()).isPositive();
                assertThatThrownBy(node::start)
                        .isInstanceOf(LogException.class)
                        .hasMessageContainingAll("cannot be opened", "another process");
            }
        }
    }
}
