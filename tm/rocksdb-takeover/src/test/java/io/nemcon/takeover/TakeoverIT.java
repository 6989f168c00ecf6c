package io.nemcon.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import io.nemcon.node.log.local.StoredEntries;
import io.nemcon.server.raft.disk.DamagedFileException;
import io.nemcon.server.raft.disk.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** A node's folder is taken over at the first start, whatever interrupts that. */
class TakeoverIT {

    private static final int LAST = 40;
    private static final NodeFiles.Step NOTHING = () -> {};

    @TempDir
    Path parent;

    private Path log;
    private NodeFiles files;

    @BeforeEach
    void anEarlierReleaseWasHere() throws Exception {
        log = parent.resolve("log");
        files = new NodeFiles(log, parent.resolve("vote"), parent.resolve("snapshots"), parent.resolve("reached"));
        LogStorage written = KillableLog.open(log);
        for (int index = 1; index <= LAST; index++) {
            assertThat(written.appendEntry(KillableLog.entry(index))).isTrue();
        }
        assertThat(written.truncatePrefix(1)).isTrue();
        written.shutdown();
        Files.createDirectory(parent.resolve("vote"));
        StablePBMeta vote =
                StablePBMeta.newBuilder().setTerm(1).setVotedfor("0.0.0.0:0").build();
        new ProtoBufFile(parent.resolve("vote/raft_meta").toString()).save(vote, true);
    }

    private void requireTakenOver() throws Exception {
        assertThat(parent.toFile().list()).containsExactlyInAnyOrder("log", "vote");
        StoredEntries entries = StoredEntries.of(log);
        assertThat(entries.first()).isEqualTo(1);
        assertThat(entries.last()).isEqualTo(LAST);
        for (int index = 1; index <= LAST; index++) {
            String bytes = new String(entries.read(index), java.nio.charset.StandardCharsets.ISO_8859_1);
            String data = new String(
                    KillableLog.entry(index).getData().array(), java.nio.charset.StandardCharsets.ISO_8859_1);
            assertThat(bytes.endsWith(data)).as("entry " + index).isTrue();
        }
    }

    private Map<String, Integer> picture() throws IOException {
        Map<String, Integer> sizes = new TreeMap<>();
        try (Stream<Path> all = Files.walk(parent)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                sizes.put(parent.relativize(file).toString(), java.util.Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return sizes;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path one : all.toList()) {
                Files.copy(one, to.resolve(from.relativize(one).toString()));
            }
        }
    }

    @Test
    void allEntriesAreTakenOverOnce() throws Exception {
        files.requireWhole(NOTHING);
        requireTakenOver();
        Map<String, Integer> before = picture();

        files.requireWhole(NOTHING);

        assertThat(picture()).isEqualTo(before);
    }

    /** The first release takes a log that it can't read for none, and begins an empty one. */
    @Test
    void earlierReleasesAreKeptOutBeforeTheLogIsReplaced() throws Exception {
        Map<String, Integer> before = picture();
        assertThatThrownBy(() -> files.requireWhole(() -> {
                    throw new IOException("full");
                }))
                .hasMessageContaining("(full): it is unchanged");
        assertThat(picture()).isEqualTo(before);

        files.requireWhole(() -> assertThat(log.resolve("CURRENT")).exists());

        requireTakenOver();
    }

    @Test
    void aCrashWhileTheNewLogIsMadeBeginsAgain() throws Exception {
        Files.createDirectory(parent.resolve("log.taken-over"));
        Files.writeString(parent.resolve("log.taken-over/FORMAT"), "half");

        files.requireWhole(NOTHING);

        requireTakenOver();
    }

    @Test
    void aCrashWhileTheFoldersAreRenamedLosesNothing() throws Exception {
        copy(log, parent.resolve("kept"));
        files.requireWhole(NOTHING);
        Path old = Files.move(parent.resolve("kept"), parent.resolve("log.earlier"));

        files.requireWhole(NOTHING); // before the old folder was deleted

        requireTakenOver();
        assertThat(old).doesNotExist();

        Files.createDirectory(old);
        Files.move(log, parent.resolve("log.taken-over"));

        files.requireWhole(NOTHING); // before the new folder was renamed

        requireTakenOver();
    }

    @Test
    void aDamagedLogIsRefusedAndLeftAsItWas() throws Exception {
        LogStorage again = KillableLog.open(log); // begins a file, in which nothing else comes last
        assertThat(again.appendEntry(KillableLog.entry(LAST + 1))).isTrue();
        assertThat(again.appendEntry(KillableLog.entry(LAST + 2))).isTrue();
        again.shutdown();
        Path newest;
        try (Stream<Path> all = Files.list(log)) {
            newest = all.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(newest);
        bytes[20] ^= 1;
        Files.write(newest, bytes);
        Map<String, Integer> before = picture();

        assertThatThrownBy(() -> files.requireWhole(NOTHING))
                .isInstanceOf(DamagedFileException.class)
                .hasMessageContaining(newest.toString());

        assertThat(picture()).isEqualTo(before);
    }

    @Test
    void aLogThatIsOpenElsewhereIsRefused() throws Exception {
        try (Options options = new Options().setCreateIfMissing(true)) {
            Path other = parent.resolve("other");
            try (RocksDB open = RocksDB.open(options, other.toString())) {
                assertThat(open.getLatestSequenceNumber()).isZero();
                NodeFiles opened = new NodeFiles(other, parent.resolve("vote"), parent, parent.resolve("reached"));
                assertThatThrownBy(() -> opened.requireWhole(NOTHING))
                        .hasMessageContaining("another process has it open");
            }
        }
    }
}
