package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One {@link EntryLog} through many incarnations on one disk, and a simple model of what must be in it. */
final class RestartedEntryLog {

    static final int SEGMENT_BYTES = 4096;

    final SimulatedDisk disk = new SimulatedDisk();
    private final Random random;
    private Model sure = new Model(1, List.of());

    /** What the log may hold in place of that, if a change was not finished. */
    private @Nullable Model possible;

    private int named;
    private int opened;

    RestartedEntryLog(Random random) {
        this.random = random;
    }

    /** A log as it should behave: the index of its first entry, and all entries. */
    record Model(long first, List<String> entries) {

        long last() {
            return first + entries.size() - 1;
        }

        Model append(long at, List<String> more) {
            List<String> all = new ArrayList<>(entries.subList(0, (int) (at - first)));
            all.addAll(more);
            return new Model(first, all);
        }

        Model cutBefore(long newFirst) {
            int cut = (int) Math.min(entries.size(), Math.max(0, newFirst - first));
            return newFirst <= first ? this : new Model(newFirst, entries.subList(cut, entries.size()));
        }

        Model cutAfter(long newLast) {
            return newLast >= last() ? this : new Model(first, entries.subList(0, (int) (newLast + 1 - first)));
        }
    }

    private interface Change {
        void make(EntryLog log) throws IOException;
    }

    int opened() {
        return opened;
    }

    /** Opens the log, checks it, and makes some changes or as many as the disk allows. */
    void live(int changes) {
        live(disk.process(), changes);
    }

    /** As {@link #live}, and the machine dies in the midst of its n-th change to the disk. */
    void liveUntilStep(int step, int changes) {
        SimulatedDisk.SimulatedFiles files = disk.process();
        disk.crashAtStep(step, random);
        live(files, changes);
    }

    void cutPower() {
        disk.cutPower(random);
    }

    private void live(LogFiles files, int changes) {
        TreeMap<Long, String> told = new TreeMap<>();
        EntryLog.Contents contents = (first, at, entries) -> {
            told.tailMap(at, true).clear();
            told.headMap(first, false).clear();
            for (int i = 0; i < entries.size(); i++) {
                told.put(at + i, text(entries.get(i)));
            }
        };
        try (EntryLog log = EntryLog.open(files, SEGMENT_BYTES, contents)) {
            check(log, told);
            for (int made = 0; made < changes && change(log); made++) {
                assertThat(log.last()).isEqualTo(sure.last());
            }
        } catch (LogException e) {
            assertThat(e).hasMessageContaining("cannot be used"); // the disk failed it; never: "is damaged"
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("dead"); // the machine died between two changes
        }
    }

    private void check(EntryLog log, TreeMap<Long, String> told) throws IOException {
        Model found = read(log);
        if (possible == null || !found.equals(possible)) {
            assertThat(found).as("as before the last change, or as after it").isEqualTo(sure);
        }
        assertThat(told.values()).containsExactlyElementsOf(found.entries());
        assertThat(log.read(log.first() - 1)).isNull();
        assertThat(log.read(log.last() + 1)).isNull();
        opened++;
        sure = found;
        possible = null;
    }

    private static Model read(EntryLog log) throws IOException {
        List<String> entries = new ArrayList<>();
        for (long index = log.first(); index <= log.last(); index++) {
            entries.add(text(log.read(index)));
        }
        return new Model(log.first(), entries);
    }

    private static String text(byte[] entry) {
        assertThat(entry).isNotNull();
        return new String(entry, StandardCharsets.US_ASCII);
    }

    private boolean change(EntryLog log) throws IOException {
        int kind = random.nextInt(20);
        if (kind == 0) {
            long last = sure.first() - 1 + random.nextInt(sure.entries().size() + 1);
            return change(log, sure.cutAfter(last), changed -> changed.cutAfter(last));
        } else if (kind == 1) {
            long next = sure.first() + random.nextInt(1000);
            return change(log, new Model(next, List.of()), changed -> changed.restart(next));
        } else if (kind <= 4) {
            long first = sure.first() + random.nextInt(sure.entries().size() + 5);
            return change(log, sure.cutBefore(first), changed -> changed.cutBefore(first));
        } else if (kind == 5 && !sure.entries().isEmpty()) {
            long index = sure.first() + random.nextInt(sure.entries().size());
            assertThat(text(log.read(index))).isEqualTo(sure.entries().get((int) (index - sure.first())));
            return true;
        }
        long back = kind == 6 ? random.nextInt(sure.entries().size() + 1) : 0;
        long at = sure.last() + 1 - back;
        List<String> more = texts();
        List<byte[]> bytes = more.stream()
                .map(text -> text.getBytes(StandardCharsets.US_ASCII))
                .toList();
        return change(log, sure.append(at, more), changed -> changed.append(at, bytes));
    }

    private boolean change(EntryLog log, Model after, Change change) {
        try {
            change.make(log);
            sure = after;
            return true;
        } catch (IOException unfinished) {
            possible = after;
            return false;
        }
    }

    private List<String> texts() {
        List<String> texts = new ArrayList<>();
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            int size = random.nextInt(30) == 0 ? 2 * SEGMENT_BYTES : random.nextInt(300);
            texts.add(named++ + "-" + "x".repeat(size));
        }
        return texts;
    }
}
