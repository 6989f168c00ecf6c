package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static io.nemcon.server.raft.TestGroup.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.node.log.RestartNeededException;
import io.nemcon.server.raft.disk.NodeStorages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot make progress reports it, leaves its group, and can be closed. */
final class StuckNodeIT {

    /** An operation is stuck after six seconds. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    @TempDir
    Path folder;

    private final CountDownLatch testEnded = new CountDownLatch(1);
    private final List<Thread> closingBefore = closingThreads();
    private volatile boolean hung;

    /** A disk on which one kind of call can be made to hang. */
    private final class HangingDisk extends NodeStorages {

        private volatile String hanging = "";

        @Override
        public LogStorage createLogStorage(String folder, RaftOptions options) {
            LogStorage whole = super.createLogStorage(folder, options);
            return (LogStorage) Proxy.newProxyInstance(
                    LogStorage.class.getClassLoader(), new Class<?>[] {LogStorage.class}, (proxy, method, values) -> {
                        if (method.getName().equals(hanging)) {
                            hang();
                        }
                        return method.invoke(whole, values);
                    });
        }
    }

    private void hang() {
        hung = true;
        Uninterrupted.await(testEnded);
    }

    /** Once released, a stuck node finishes closing its files, which has to be over before they are deleted. */
    @AfterEach
    void releaseStuckThreads() {
        testEnded.countDown();
        if (hung) {
            await().atMost(TIMEOUT).until(() -> closingBefore.containsAll(closingThreads()));
        }
    }

    private static List<Thread> closingThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("nemcon-raft-(stop|close).*"))
                .toList();
    }

    @Test
    void aLeaderThatCannotReadAnEntryForAFollowerStopsAndTheOthersGoOn() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            TestNode damaged = group.awaitLeader();
            TestNode follower = group.others(damaged).get(0);
            String last = "the last entry that the follower has";
            group.commitSurely(last);
            group.awaitEntries(follower, List.of(last));
            flipOneBit(damaged, last);
            follower.stop();

            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
                damaged.propose("an entry that displaces an older one from the leader's memory");
                return damaged.recorder().failure() != null;
            });

            assertThat(damaged.recorder().failure()).hasMessageContaining("cannot be read");
            assertThat(get(damaged.log().failure())).hasCauseInstanceOf(RestartNeededException.class);
            follower.start();
            TestNode next = group.awaitLeaderAmong(group.others(damaged));
            await().atMost(TIMEOUT).until(() -> get(next.propose("after")).committed());
            get(CompletableFuture.runAsync(damaged::stop));
        }
    }

    private static void flipOneBit(TestNode node, String entry) throws IOException {
        try (Stream<Path> files = Files.list(node.config().folder().resolve("log"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".segment")).toList()) {
                int at = Files.readString(file, StandardCharsets.ISO_8859_1).lastIndexOf(entry);
                if (at >= 0) {
                    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                        open.seek(at);
                        open.write(entry.charAt(0) ^ 1);
                    }
                }
            }
        }
    }

    @Test
    void aNodeWhoseDiskHangsInAWriteReportsItAndThenStops() throws Exception {
        HangingDisk disk = new HangingDisk();
        try (TestGroup group = new TestGroup(folder, 1)) {
            TestNode node = group.node(0);
            node.useStorages(disk);
            node.useCheckInterval(CHECK_INTERVAL);
            group.start().commitSurely("before");
            disk.hanging = "appendEntries";

            var write = node.propose("never written");

            await().atMost(TIMEOUT).until(node.log()::isDiskSlow);
            assertThat(node.log().failure()).isNotDone();
            assertThat(get(write).committed()).isFalse();

            assertThat(get(node.log().failure()))
                    .isInstanceOf(RestartNeededException.class)
                    .hasMessageContaining("a write to the log");
            get(CompletableFuture.runAsync(node::stop));
        }
    }

    @Test
    void aLeaderWhoseDiskHangsInAReadUnderRaftsLocksStopsAndTheOthersGoOn() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3)) {
            List<HangingDisk> disks = List.of(new HangingDisk(), new HangingDisk(), new HangingDisk());
            for (int i = 0; i < disks.size(); i++) {
                group.node(i).useStorages(disks.get(i));
                group.node(i).useCheckInterval(CHECK_INTERVAL);
            }
            group.start().commitSurely("before");
            TestNode leader = group.awaitLeader();
            disks.get(group.nodes().indexOf(leader)).hanging = "getEntry";

            assertThat(get(leader.log().failure())).hasMessageContaining("cannot make progress");

            TestNode next = group.awaitLeaderAmong(group.others(leader));
            await().atMost(TIMEOUT).until(() -> get(next.propose("after")).committed());
            get(CompletableFuture.runAsync(leader::stop));
            group.others(leader)
                    .forEach(other -> assertThat(other.log().failure()).isNotDone());
        }
    }

    @Test
    void aLeaderWhoseApplyThreadHangsStopsAndTheOthersGoOn() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3)) {
            group.nodes().forEach(node -> node.useCheckInterval(CHECK_INTERVAL));
            group.start().commitSurely("before");
            TestNode leader = group.awaitLeader();

            leader.log().execute(this::hang);

            assertThat(get(leader.log().failure())).hasMessageContaining("a step of the apply thread");
            TestNode next = group.awaitLeaderAmong(group.others(leader));
            await().atMost(TIMEOUT).until(() -> get(next.propose("after")).committed());
            get(CompletableFuture.runAsync(leader::stop));
        }
    }

    @Test
    void nodesThatAreOnlyCutOffFromEachOtherAreNotStuck() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3)) {
            group.nodes().forEach(node -> node.useCheckInterval(CHECK_INTERVAL));
            group.start().commitSurely("before");
            group.nodes().forEach(node -> group.network().cutOff(node.self()));

            await().during(CHECK_INTERVAL.multipliedBy(2 * Watchdog.CHECKS_MAX))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        group.nodes().forEach(TestNode::read);
                        return group.nodes().stream()
                                .allMatch(node -> node.recorder().failure() == null);
                    });

            group.network().heal();
            group.commitSurely("after");
        }
    }
}
