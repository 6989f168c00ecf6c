package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.google.protobuf.UnknownFieldSet;
import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose files are damaged or gone starts with all that it acknowledged, or not at all. */
final class DamagedFolderIT {

    private static final SnapshotPolicy EVERY_100 = new SnapshotPolicy(Duration.ofHours(1), 100, Long.MAX_VALUE);

    /** So that the log has several segments. */
    private static final int ENTRIES = 250;

    private static final String FILLING = "x".repeat(20_000);

    @TempDir
    static Path whole;

    private static RaftLogConfig config;

    private static List<String> entries;

    @TempDir
    Path parent;

    private Path folder;

    private final Network network = new Network();
    private TestNode node;

    @BeforeAll
    static void aNodeHasWorked() throws Exception {
        try (TestGroup group = new TestGroup(whole, 1, 0, config -> config.with(EVERY_100)).start()) {
            TestNode node = group.awaitLeader();
            config = node.config();
            IntStream.range(0, ENTRIES).forEach(number -> group.commitSurely("entry " + number + FILLING));
            entries = entries(node);
        }
    }

    private static List<String> entries(TestNode node) {
        return node.recorder().entries().stream()
                .map(entry -> entry.replace(FILLING, ""))
                .toList();
    }

    private static List<String> entriesOnceItLeads(TestNode node) {
        await().atMost(TestGroup.TIMEOUT)
                .pollInterval(10, TimeUnit.MILLISECONDS)
                .until(node::leads);
        return entries(node);
    }

    private TestNode copy() throws IOException {
        folder = parent.resolve("node");
        copy(config.folder(), folder);
        node = new TestNode(
                RaftLogConfig.of(config.group(), config.self(), config.voters(), List.of(), folder), network);
        return node;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path one : all.toList()) {
                Path target = to.resolve(from.relativize(one).toString());
                if (Files.isDirectory(one)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(one, target);
                }
            }
        }
    }

    private static void delete(Path path) throws IOException {
        Files.walkFileTree(path, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path dir, IOException e) throws IOException {
                Files.delete(dir);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static List<Path> files(Path below) throws IOException {
        try (Stream<Path> all = Files.walk(below)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.stop();
        }
        network.close();
    }

    private void refuses(String... parts) {
        assertThatThrownBy(node::start)
                .isInstanceOf(LogException.class)
                .hasMessageContaining("--restore-from")
                .hasMessageContainingAll(parts);
    }

    @Test
    void aWholeFolderIsOpened() throws Exception {
        copy().start();

        assertThat(entriesOnceItLeads(node)).isEqualTo(entries).hasSizeGreaterThanOrEqualTo(ENTRIES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "vote", "snapshots", "reached", "log/FORMAT", "vote/raft_meta"})
    void whatIsGoneIsMissed(String name) throws Exception {
        copy();
        Path gone = folder.resolve(name);
        if (Files.isDirectory(gone)) {
            delete(gone);
        } else {
            Files.delete(gone);
        }

        refuses(
                name.equals("snapshots")
                        ? "there is no snapshot"
                        : folder.resolve(name.split("/")[0]).toString());
    }

    @Test
    void filesOfTheLogThatAreGoneAreMissed() throws Exception {
        copy();
        for (Path file : files(folder.resolve("log"))) {
            if (file.toString().endsWith(".segment")) {
                Files.delete(file);
            }
        }

        refuses("no segment file is left");
    }

    private void flipABitInEachFile(int places) throws Exception {
        copy();
        List<Path> files =
                files(folder).stream().filter(file -> !file.endsWith("lock")).toList();
        for (Path file : files) {
            byte[] before = Files.readAllBytes(file);
            for (int place = 1; place <= places; place++) {
                byte[] damaged = before.clone();
                damaged[(int) ((long) before.length * place / (places + 1))] ^= 2;
                Files.write(file, damaged);
                refusesOrHasAll(file + " is damaged at place " + place);
            }
            delete(folder);
            copy();
        }
    }

    private void refusesOrHasAll(String damage) {
        try {
            node.start();
        } catch (LogException refused) {
            return;
        }
        assertThat(entriesOnceItLeads(node)).as(damage).isEqualTo(entries);
        node.stop();
    }

    @Test
    void aFlippedBitInAnyFileHidesNoEntry() throws Exception {
        flipABitInEachFile(1);
    }

    @Test
    void aFlippedBitAnywhereHidesNoEntry() throws Exception {
        flipABitInEachFile(12);
    }

    /** Neither notes nor checksums, as earlier releases left it. */
    @Test
    void aFolderOfAnEarlierReleaseIsOpenedAndNotedFromThenOn() throws Exception {
        copy();
        Files.delete(folder.resolve("reached"));
        Path identity = folder.resolve("identity");
        Files.writeString(identity, Files.readString(identity).replace("log=begun\n", ""));
        Path vote = folder.resolve("vote/raft_meta");
        StablePBMeta withChecksum = new ProtoBufFile(vote.toString()).load();
        new ProtoBufFile(vote.toString())
                .save(
                        withChecksum.toBuilder()
                                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                                .build(),
                        true);

        node.start();
        assertThat(entriesOnceItLeads(node)).isEqualTo(entries);
        node.stop();
        delete(folder.resolve("log"));
        delete(folder.resolve("vote"));
        delete(folder.resolve("snapshots"));

        refuses("had previously reached entry");
        Files.delete(folder.resolve("reached"));
        refuses("reached, which records the last index of this node's log, is missing");
    }

    /** A follower that lagged far behind was killed while the leader's snapshot took the place of its log. */
    @Test
    void aLogThatASnapshotWasTakingThePlaceOfIsReplaced() throws Exception {
        copy();
        Path snapshot;
        try (Stream<Path> snapshots = Files.list(folder.resolve("snapshots"))) {
            snapshot = snapshots.max(Comparator.naturalOrder()).orElseThrow();
        }
        String index = snapshot.getFileName().toString().replace("snapshot_", "");
        Files.writeString(folder.resolve("log.replaced"), "by a snapshot up to entry " + index + "\n");
        Files.delete(folder.resolve("log/FORMAT"));
        Files.write(folder.resolve("reached"), new byte[20]); // the follower had not come that far

        node.start();

        List<String> restored = entriesOnceItLeads(node);
        assertThat(restored).hasSizeGreaterThan(ENTRIES / 2).isEqualTo(entries.subList(0, restored.size()));
        assertThat(folder.resolve("log.replaced")).doesNotExist();
    }
}
