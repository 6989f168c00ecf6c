package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.DamagedLogException;
import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of a node: what is refused, what is left of a damaged one, and what it costs. */
class EntryLogTest {

    private static final EntryLog.Contents UNSEEN = (first, at, entries) -> {};

    private final SimulatedDisk disk = new SimulatedDisk();

    private EntryLog open() throws LogException {
        return EntryLog.open(disk.process(), RestartedEntryLog.SEGMENT_BYTES, UNSEEN);
    }

    private static List<byte[]> entries(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(index -> (index + "x".repeat(90)).getBytes(StandardCharsets.US_ASCII))
                .toList();
    }

    /** Writes entries 1 to 200, each in a record, in some ten segments. */
    private void write() throws Exception {
        try (EntryLog log = open()) {
            for (int index = 1; index <= 200; index++) {
                log.append(index, entries(index, index));
            }
        }
    }

    private void requireRefused(String... words) {
        assertThatThrownBy(this::open).isInstanceOf(DamagedLogException.class).hasMessageContainingAll(words);
    }

    private StoredEntries left() throws Exception {
        return StoredEntries.of(disk.process(), UNSEEN);
    }

    @Test
    void appendNeedsOneWriteAndOneFsync() throws Exception {
        try (EntryLog log = open()) {
            log.append(1, entries(1, 1));
            long before = disk.forcesOf(name -> true);
            int steps = disk.steps();
            for (int index = 2; index <= 11; index++) {
                log.append(index, entries(index, index));
            }
            assertThat(disk.forcesOf(name -> true) - before).isEqualTo(10);
            assertThat(disk.steps() - steps).isEqualTo(20);
        }
    }

    @Test
    void segmentsWithoutNeededEntriesAreDeleted() throws Exception {
        write();
        int all = FileNames.segments(disk.names()).size();
        assertThat(all).isGreaterThan(5);
        try (EntryLog log = open()) {
            log.cutBefore(150);

            assertThat(FileNames.segments(disk.names())).hasSizeLessThan(all / 2 + 1);
            assertThat(log.read(149)).isNull();
            assertThat(log.read(150)).isEqualTo(entries(150, 150).get(0));
            log.restart(1000);
            assertThat(FileNames.segments(disk.names())).hasSize(1);
        }
    }

    @Test
    void missingSegmentWithEntriesIsDetected() throws Exception {
        write();
        List<Long> segments = FileNames.segments(disk.names());
        for (long first : segments.subList(0, segments.size() - 1)) {
            String name = FileNames.segment(first);
            byte[] content = disk.content(name);
            disk.remove(name);
            requireRefused("damaged");
            disk.overwrite(name, content);
        }
        try (EntryLog log = open()) {
            assertThat(log.last()).isEqualTo(200);
        }
    }

    @Test
    void bitFlipIsDetectedAndEarlierEntriesStayReadable() throws Exception {
        write();
        List<Long> segments = FileNames.segments(disk.names());
        String name = FileNames.segment(segments.get(2));
        byte[] content = disk.content(name);
        content[1000] ^= 1;
        disk.overwrite(name, content);

        requireRefused(name, "offset");
        StoredEntries left = left();
        assertThat(left.damage()).isNotNull();
        assertThat(left.last()).isBetween(20L, 100L);
        assertThat(left.read(left.last()))
                .isEqualTo(entries((int) left.last(), (int) left.last()).get(0));
    }

    @Test
    void aLogThatWasReadIsOpenedWithoutReadingItAgain() throws Exception {
        write();
        StoredEntries read = left();
        String name = FileNames.segment(FileNames.segments(disk.names()).get(2));
        byte[] content = disk.content(name);
        content[1000] ^= 1;
        disk.overwrite(name, content);

        try (EntryLog log = EntryLog.open(read, RestartedEntryLog.SEGMENT_BYTES)) {
            log.append(201, entries(201, 201));
            assertThat(log.read(201)).isEqualTo(entries(201, 201).get(0));
            assertThatThrownBy(() -> {
                        for (long index = 1; index <= 200; index++) {
                            log.read(index);
                        }
                    })
                    .hasMessageContaining(name);
        }
        requireRefused(name, "offset");
    }

    @Test
    void logOpenedByAnotherProcessAfterBeingReadIsRefused() throws Exception {
        write();
        LogFiles files = disk.process();
        StoredEntries read = StoredEntries.of(files, UNSEEN);
        EntryLog.open(files, RestartedEntryLog.SEGMENT_BYTES, UNSEEN).close();

        assertThatThrownBy(() -> EntryLog.open(read, RestartedEntryLog.SEGMENT_BYTES))
                .isInstanceOf(LogException.class)
                .hasMessageContaining("opened by another process");
    }

    @Test
    void entriesCanBeSalvagedFromLogWithDamagedHeader() throws Exception {
        write();
        for (String name : List.of(FormatFile.FILE, FileNames.segment(1))) {
            byte[] content = disk.content(name);
            byte[] damaged = content.clone();
            damaged[20] ^= 1;
            disk.overwrite(name, damaged);

            requireRefused(name);
            assertThat(left().last()).as(name).isEqualTo(200);
            disk.overwrite(name, content);
        }
    }

    @Test
    void aLogThatLostItsLastRecordAfterItWasClosedIsRefused() throws Exception {
        write();
        String name = FileNames.segment(Collections.max(FileNames.segments(disk.names())));
        byte[] content = disk.content(name);
        int end = content.length;
        while (content[end - 1] == 0) {
            end--;
        }
        Arrays.fill(content, end - 50, end, (byte) 0);
        disk.overwrite(name, content);

        requireRefused("had been written to disk");
    }

    @Test
    void nothingIsAppendedAfterAWriteThatFailed() throws Exception {
        try (EntryLog log = open()) {
            log.append(1, entries(1, 2));
            disk.failForcesOf(name -> name.endsWith(".segment"));
            assertThatThrownBy(() -> log.append(3, entries(3, 3))).isInstanceOf(IOException.class);
            disk.failForcesOf(name -> false);
            assertThatThrownBy(() -> log.append(3, entries(3, 3))).hasMessageContaining("a write has failed");
            assertThat(log.last()).isEqualTo(2);
        }
        try (EntryLog log = open()) {
            assertThat(log.last()).isBetween(2L, 3L);
        }
    }

    /** It is the node that goes on, when somebody has made room and started it again. */
    @Test
    void fullDiskStopsLogAndLosesNothing() throws Exception {
        try (EntryLog log = open()) {
            disk.usable(0);
            assertThatThrownBy(() -> {
                        for (int index = 1; index <= 200; index++) {
                            log.append(index, entries(index, index));
                        }
                    })
                    .hasMessageContaining("no room")
                    .hasMessageNotContaining("by itself");
            long last = log.last();
            disk.usable(Long.MAX_VALUE);
            assertThatThrownBy(() -> log.append(last + 1, entries(1, 1)))
                    .hasMessageContaining("accepts no more" + " entries");
        }
        try (EntryLog log = open()) {
            assertThat(log.last()).isGreaterThan(10);
            log.append(log.last() + 1, entries(1, 1));
        }
    }

    /** As a leader reads that brings several nodes up to date. */
    @Test
    void interleavedReadersDoNotOpenFileForEachEntry() throws Exception {
        write();
        try (EntryLog log = open()) {
            int before = disk.opened();
            for (int index = 1; index <= 60; index++) {
                for (int reader = 0; reader < 3; reader++) {
                    int entry = index + 65 * reader;
                    assertThat(log.read(entry)).isEqualTo(entries(entry, entry).get(0));
                }
            }
            assertThat(disk.opened() - before).isLessThan(20);
        }
    }

    @Test
    void entriesThatWouldLeaveAGapAreRefused() throws Exception {
        try (EntryLog log = open()) {
            log.append(1, entries(1, 2));
            assertThatThrownBy(() -> log.append(4, entries(4, 4))).hasMessageContaining("entry 4 can't be written");
            assertThatThrownBy(() -> log.append(0, entries(0, 0))).hasMessageContaining("entry 0 can't be written");
        }
    }

    @Test
    void theLogsOfNodesAndOfApplicationsAreNotMistakenForEachOther(@TempDir Path folder) throws Exception {
        EntryLog.open(folder.resolve("node"), UNSEEN).close();
        assertThatThrownBy(() -> OpenedLog.on(
                        LocalLogConfig.of(folder.resolve("node")), new FolderFiles(folder.resolve("node"))))
                .hasMessageContaining("the log of a node of a group");
        OpenedLog.on(LocalLogConfig.of(folder.resolve("app")), new FolderFiles(folder.resolve("app")))
                .close();
        assertThatThrownBy(() -> EntryLog.open(folder.resolve("app"), UNSEEN))
                .hasMessageContaining("the log of an application");
    }

    /** One in some 250 entries is kept. */
    @Test
    void indexOfMillionEntriesStaysSmall() {
        EntryIndex index = new EntryIndex();
        int recordBytes = 250;
        int inASegment = (4 << 20) / recordBytes;
        for (int entry = 0; entry < 1_000_000; entry++) {
            int offset = entry % inASegment * recordBytes;
            index.add(new EntryPlace(1, entry + 1), 1, 1 + entry / inASegment, offset, offset + recordBytes);
        }
        assertThat(index.size()).isLessThan(5_000);
        Stretch found = index.find(500_000);
        assertThat(found.index()).isBetween(500_000L - Stretch.FULL_BYTES / recordBytes - 1, 500_000L);
    }
}
