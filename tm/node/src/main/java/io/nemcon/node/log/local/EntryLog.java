package io.nemcon.node.log.local;

import io.nemcon.node.log.LogException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbered entries in a folder, for the log of a node of a group: it can lose its end, where another leader's entries
 * take their place, and its beginning, which is in a snapshot.
 *
 * <p>The files are those of {@link LocalLog}. Each change is one record, which is on the disk when the method returns.
 * So after a crash the log is as before the last change, or as after it. A log that lost more is not opened.
 *
 * <p>Thread-safe. Reading does not wait for writing.
 */
public final class EntryLog implements Closeable {

    /** Size of the largest entry. */
    public static final int ENTRY_BYTES_MAX = 16 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(EntryLog.class);
    private static final long SEGMENT_BYTES = 4L << 20;

    /** Room for the largest entry and its {@link EntryPlace}. A record may be larger than most segments are. */
    private static final int RECORD_BYTES_MAX = ENTRY_BYTES_MAX + 1024;

    private final OpenLog open;
    private final EntryIndex index;
    private final StoredEntries stored;
    private final RecordBuffer record = new RecordBuffer(RECORD_BYTES_MAX, 2L * RECORD_BYTES_MAX);
    private long lastItem;
    private boolean failed;
    private boolean closed;

    /** Is told of each change that the log holds, in order, while it is opened. */
    @FunctionalInterface
    public interface Contents {

        /** The log began with entry {@code first} from then on, and these took the place of all from {@code at} on. */
        void take(long first, long at, List<byte[]> entries);
    }

    private EntryLog(OpenLog open, EntryIndex index) {
        this.open = open;
        this.stored = StoredEntries.ofOpen(open.files(), open.format().logId(), index);
        this.index = index;
        this.lastItem = open.recovered().lastIndex();
    }

    /**
     * Opens the log in this folder, or makes a new one there.
     *
     * @throws LogException if it is damaged, another process has it open, or the folder can't be used
     */
    public static EntryLog open(Path folder, Contents contents) throws LogException {
        return open(new FolderFiles(folder), SEGMENT_BYTES, contents);
    }

    static EntryLog open(LogFiles files, long segmentBytes, Contents contents) throws LogException {
        EntryRecovery[] used = new EntryRecovery[1];
        OpenLog open = new LogOpening(files, FormatFile.NODE, segmentBytes).open(format -> {
            used[0] = new EntryRecovery(files, format, contents, false);
            return used[0].recover();
        });
        return new EntryLog(open, used[0].index());
    }

    /**
     * Opens a log that was read before, without reading it again. What was read belongs to the log from then on.
     *
     * @throws LogException if somebody opened the log since, or the folder can't be used
     */
    public static EntryLog open(StoredEntries read) throws LogException {
        return open(read, SEGMENT_BYTES);
    }

    static EntryLog open(StoredEntries read, long segmentBytes) throws LogException {
        OpenLog open = new LogOpening(read.files(), FormatFile.NODE, segmentBytes).open(read::recoveredFor);
        return new EntryLog(open, read.index());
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
        return stored.read(entry);
    }

    /**
     * Appends entries in place of all from this index on. If that fails, the log takes nothing more, and after the next
     * opening it may have some of them.
     *
     * @param at index of the first of them: of an entry that the log has, or the next
     */
    public synchronized void append(long at, List<byte[]> entries) throws IOException {
        if (at < index.first() || at > index.last() + 1) {
            throw new IllegalArgumentException("entry " + at + " can't be written at that index of the log " + this);
        }
        int taken = 0;
        while (taken < entries.size()) {
            EntryPlace place = new EntryPlace(index.first(), at + taken);
            begin(place);
            int count = 0;
            do {
                record.add(checked(entries.get(taken)));
                taken++;
                count++;
            } while (taken < entries.size() && record.bytes() + entries.get(taken).length <= RecordBuffer.BATCH_BYTES);
            write(place, count);
        }
    }

    private static byte[] checked(byte[] entry) {
        if (entry.length > ENTRY_BYTES_MAX) {
            throw new IllegalArgumentException("the ledger's log can't store this entry: it may have at most "
                    + ENTRY_BYTES_MAX + " bytes, but has " + entry.length);
        }
        return entry;
    }

    /** Gives up the entries before this index, which may be beyond the last one. */
    public synchronized void cutBefore(long first) throws IOException {
        if (first > index.first()) {
            place(new EntryPlace(first, Math.max(first, index.last() + 1)));
            deleteUnneeded();
        }
    }

    /** Gives up the entries after this index. */
    public synchronized void cutAfter(long last) throws IOException {
        if (last < index.first() - 1) {
            throw new IllegalArgumentException("entry " + last + " is before the start of the log " + this);
        }
        if (last < index.last()) {
            place(new EntryPlace(index.first(), last + 1));
        }
    }

    /** Gives up all entries, and goes on with this index. */
    public synchronized void restart(long next) throws IOException {
        place(new EntryPlace(next, next));
        deleteUnneeded();
    }

    private void place(EntryPlace place) throws IOException {
        begin(place);
        write(place, 0);
    }

    private void begin(EntryPlace place) throws IOException {
        if (closed || failed) {
            throw new IOException("the log in " + open.files().folder() + " accepts no more entries: "
                    + (closed ? "it was closed" : "a write has failed"));
        }
        record.begin(lastItem + 1, open.term());
        record.add(place.encode());
    }

    private void write(EntryPlace place, int count) throws IOException {
        try {
            open.writer().append(record);
        } catch (IOException e) {
            failed = true;
            throw e;
        }
        int end = Math.toIntExact(open.writer().end());
        index.add(place, count, open.writer().segment(), end - record.bytes(), end);
        lastItem += 1 + count;
    }

    /** Deletes segments. If that fails, the next cut tries it again. */
    private void deleteUnneeded() {
        try {
            open.snapshots().purge(index.oldestSegment() - 1);
        } catch (IOException e) {
            LOG.warn(
                    "old files of the log in {} could not be deleted, trying again later",
                    open.files().folder(),
                    e);
        }
    }

    /** Closes the files. Idempotent. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            open.close(failed ? null : lastItem);
        }
    }

    @Override
    public String toString() {
        return "in " + open.files().folder() + ", which has the entries " + first() + " to " + last();
    }
}
