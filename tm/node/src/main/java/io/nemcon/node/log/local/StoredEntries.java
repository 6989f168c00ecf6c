package io.nemcon.node.log.local;

import io.nemcon.node.log.DamagedLogException;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.LogRecovery.Recovered;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the entries of an {@link EntryLog}. Writes nothing. Thread-safe. */
public final class StoredEntries {

    private static final EntryLog.Contents UNSEEN = (first, at, entries) -> {};

    /**
     * Number of stretches that are kept after reading: most entries are read one after another, and a leader that
     * brings other nodes up to date reads at one place for each.
     */
    private static final int KEPT = 4;

    private final LogFiles files;
    private final long logId;
    private final EntryIndex index;
    private final @Nullable DamagedLogException damage;

    /** State of the whole log, for an opening; null if the log is damaged or open. */
    private final @Nullable Whole whole;

    /** Stretches that were read last, the newest first. Guarded by itself. */
    private final Deque<Loaded> latest = new ArrayDeque<>();

    /** The entries of a stretch, from its first one on. */
    private record Loaded(Stretch stretch, List<byte[]> entries) {

        boolean has(Stretch wanted, long entry) {
            return stretch.index() == wanted.index()
                    && stretch.segment() == wanted.segment()
                    && stretch.offset() == wanted.offset()
                    && entry - stretch.index() < entries.size();
        }
    }

    /**
     * A log without damage.
     *
     * @param format null if there is no log yet
     */
    private record Whole(@Nullable FormatFile format, Recovered recovered) {

        /** Whether nobody has opened the log since: each opening changes its format file. */
        boolean isStill(FormatFile now) {
            return format == null ? now.term() == 0 : now.equals(format);
        }
    }

    private StoredEntries(
            LogFiles files, long logId, EntryIndex index, @Nullable DamagedLogException damage, @Nullable Whole whole) {
        this.files = files;
        this.logId = logId;
        this.index = index;
        this.damage = damage;
        this.whole = whole;
    }

    /** Returns those of an open log. */
    static StoredEntries ofOpen(LogFiles files, long logId, EntryIndex index) {
        return new StoredEntries(files, logId, index, null, null);
    }

    /** Whether there is a log in this folder. */
    public static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(FormatFile.FILE));
    }

    /**
     * Reads the log in this folder, which nobody has open. Without a folder there are no entries.
     *
     * @throws DamagedLogException if anything is damaged or missing
     */
    public static StoredEntries of(Path folder) throws IOException, LogException {
        return of(folder, UNSEEN);
    }

    /** Like {@link #of(Path)}, and tells what the log holds. {@link EntryLog#open(StoredEntries)} then opens it. */
    public static StoredEntries of(Path folder, EntryLog.Contents contents) throws IOException, LogException {
        StoredEntries found = of(new FolderFiles(folder), contents);
        if (found.damage != null) {
            throw found.damage;
        }
        return found;
    }

    /** Like {@link #of}, but takes what is before the first damage. {@link #damage} tells of it. */
    public static StoredEntries upToDamage(Path folder) throws IOException, LogException {
        return of(new FolderFiles(folder), UNSEEN);
    }

    static StoredEntries of(LogFiles files, EntryLog.Contents contents) throws IOException, LogException {
        try {
            FormatFile format = FormatFile.read(files, files.list());
            if (format == null) {
                return new StoredEntries(files, 0, new EntryIndex(), null, new Whole(null, Recovered.NOTHING));
            }
            EntryRecovery recovery = new EntryRecovery(files, format, contents, false);
            Whole whole = new Whole(format, recovery.recover());
            return new StoredEntries(files, format.logId(), recovery.index(), null, whole);
        } catch (DamagedLogException damaged) {
            return salvaged(files, damaged);
        }
    }

    private static StoredEntries salvaged(LogFiles files, DamagedLogException damage) throws IOException, LogException {
        long logId = logId(files);
        FormatFile unknown = new FormatFile(FormatFile.NODE, logId, Long.MAX_VALUE, 0);
        EntryRecovery recovery = new EntryRecovery(files, unknown, UNSEEN, true);
        try {
            recovery.recover();
        } catch (DamagedLogException known) {
            return new StoredEntries(files, logId, recovery.index(), damage, null);
        }
        return new StoredEntries(files, logId, recovery.index(), damage, null);
    }

    /** Returns the log's id as FORMAT has it, or a segment; 0 if all of them are damaged. */
    private static long logId(LogFiles files) throws IOException, LogException {
        List<String> names = files.list();
        try {
            FormatFile format = FormatFile.read(files, names);
            if (format != null) {
                return format.logId();
            }
        } catch (DamagedLogException damaged) {
            for (long first : FileNames.segments(names)) {
                long logId = SegmentHeader.logId(files, first);
                if (logId != 0) {
                    return logId;
                }
            }
        }
        return 0;
    }

    LogFiles files() {
        return files;
    }

    EntryIndex index() {
        return index;
    }

    /** Returns what was found here, for an opening of the log. */
    Recovered recoveredFor(FormatFile format) throws LogException {
        if (whole == null || !whole.isStill(format)) {
            throw new LogException("the log in " + files.folder()
                    + " was opened by another process after it had been read: stop that one, and start again");
        }
        return whole.recovered();
    }

    /** Returns what is damaged; null if nothing is. */
    public @Nullable DamagedLogException damage() {
        return damage;
    }

    /** Returns the index of the first entry, or of the next one if there is none. */
    public long first() {
        return index.first();
    }

    /** Returns the index of the last entry; one less than {@link #first} if there is none. */
    public long last() {
        return index.last();
    }

    /** Returns an entry; null if the log does not have it. Nobody may change the bytes. */
    public byte @Nullable [] read(long entry) throws IOException {
        Stretch stretch = index.find(entry);
        if (stretch == null) {
            return null;
        }
        Loaded loaded = latest(stretch, entry);
        if (loaded == null) {
            try {
                loaded = load(stretch);
            } catch (IOException e) {
                if (index.find(entry) == null) {
                    return null; // its segment was deleted meanwhile
                }
                throw e;
            }
            keep(loaded);
        }
        return loaded.entries().get((int) (entry - stretch.index()));
    }

    private @Nullable Loaded latest(Stretch stretch, long entry) {
        synchronized (latest) {
            for (Loaded one : latest) {
                if (one.has(stretch, entry)) {
                    return one;
                }
            }
            return null;
        }
    }

    private void keep(Loaded loaded) {
        synchronized (latest) {
            latest.removeIf(one -> one.stretch().index() == loaded.stretch().index()); // it has grown since
            latest.addFirst(loaded);
            if (latest.size() > KEPT) {
                latest.removeLast();
            }
        }
    }

    private Loaded load(Stretch stretch) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(stretch.bytes());
        String name = FileNames.segment(stretch.segment());
        try (LogFile file = files.open(name)) {
            file.read(bytes, stretch.offset());
        }
        bytes.flip();
        List<byte[]> entries = new ArrayList<>();
        for (int at = 0; at < bytes.limit(); ) {
            int offset = stretch.offset() + at;
            if (!RecordFormat.isRecord(bytes, at, logId, stretch.segment(), offset)) {
                throw new IOException(files.folder() + ": file " + name + " at offset " + offset
                        + " no longer has a valid record: check the disk");
            }
            int length = bytes.getInt(at);
            List<byte[]> items = ScannedRecord.decode(bytes.slice(at, length)).entries();
            entries.addAll(items.subList(1, items.size()));
            at += length;
        }
        return new Loaded(stretch, entries);
    }
}
