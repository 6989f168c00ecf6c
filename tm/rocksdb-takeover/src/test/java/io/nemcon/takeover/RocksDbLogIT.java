package io.nemcon.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.server.raft.disk.DamagedFileException;
import io.nemcon.server.raft.disk.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which entries a log has lost is told before anybody goes on with the rest of them. */
final class RocksDbLogIT {

    private static final int ENTRIES = 40;

    /** So that some writes fit into a block and some go over its end. */
    private static final int ENTRY_BYTES = 5_000;

    @TempDir
    Path folder;

    private Path log() {
        return folder.resolve("log");
    }

    private void write(int from, int to) {
        LogStorage log = KillableLog.open(log());
        for (long index = from; index <= to; index++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(index, 3));
            byte[] bytes = new byte[ENTRY_BYTES];
            Arrays.fill(bytes, (byte) index);
            entry.setData(ByteBuffer.wrap(bytes));
            assertThat(log.appendEntry(entry)).isTrue();
        }
        log.shutdown();
    }

    private Path newest(String ending) throws IOException {
        try (Stream<Path> files = Files.list(log())) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static int end(byte[] bytes) {
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private LogEnd look() throws Exception {
        return new RocksDbLog().inspect(log(), 0);
    }

    @Test
    void aWholeLogIsWhole() throws Exception {
        write(1, ENTRIES);
        assertThat(look()).isEqualTo(new LogEnd(1, ENTRIES, 3));
        write(ENTRIES + 1, ENTRIES + 2);
        assertThat(look()).isEqualTo(new LogEnd(1, ENTRIES + 2, 3));
    }

    @Test
    void aFlippedBitAnywhereIsDamageUnlessItMayBeTheTornEnd() throws Exception {
        write(1, ENTRIES);
        Path file = newest(".log");
        byte[] whole = Files.readAllBytes(file);
        int end = end(whole);
        int refused = 0;
        for (int at = 7; at < end; at += end / 60) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 4;
            Files.write(file, damaged);
            long last;
            try {
                last = look().last();
            } catch (DamagedFileException expected) {
                assertThat(expected).hasMessageContaining(file.toString());
                refused++;
                continue;
            }
            assertThat(last).as("with byte " + at + " of " + end).isEqualTo(ENTRIES - 1);
            assertThat(at).isGreaterThan(end - ENTRY_BYTES - 200);
        }
        assertThat(refused).isGreaterThan(50);
    }

    /** The last write is on the disk in part, in whatever part: a disk need not write sectors in order. */
    @Test
    void aWriteThatWasTornWhenThePowerWentIsTheEnd() throws Exception {
        write(1, ENTRIES - 1);
        int before = end(Files.readAllBytes(newest(".log")));
        folderAgain();
        write(1, ENTRIES);
        Path file = newest(".log");
        byte[] whole = Files.readAllBytes(file);
        for (int sector = before / 512; sector <= end(whole) / 512; sector++) {
            byte[] torn = whole.clone();
            int from = Math.max(sector * 512, before);
            Arrays.fill(torn, from, Math.min((sector + 1) * 512, torn.length), (byte) 0);
            Files.write(file, torn);
            assertThat(look().last()).as("without sector " + sector).isEqualTo(ENTRIES - 1);

            Arrays.fill(torn, from, torn.length, (byte) 0);
            Files.write(file, torn);
            assertThat(look().last()).as("up to sector " + sector).isEqualTo(ENTRIES - 1);
        }
    }

    private void folderAgain() throws IOException {
        try (Stream<Path> files = Files.list(log())) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }
}
