package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import io.nemcon.node.log.DamagedLogException;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.StoredEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the log in a copy of a node's folder, up to the first damage. Writes nothing to the copy. */
public final class CopiedLog {

    private static final Logger LOG = LoggerFactory.getLogger(CopiedLog.class);

    private final StoredEntries entries;

    private CopiedLog(StoredEntries entries) {
        this.entries = entries;
    }

    /**
     * Opens the log, of this release or an earlier one.
     *
     * @param folder the copy
     * @param after the last entry that is not needed
     * @param scratch an empty folder for a copy of it
     */
    public static CopiedLog open(Path folder, long after, Path scratch) throws IOException, LogException {
        Path log = new LogTakeover(folder.resolve("log")).present();
        if (EarlierLog.isOne(log)) {
            copy(EarlierLog.reader(log), log, after, scratch);
        } else if (Files.isDirectory(log)) {
            Folders.copy(log, scratch);
        } else if (Files.exists(folder.resolve("vote"))) {
            throw new IOException("its subfolder 'log', which holds the newest decisions, is missing: copy the"
                    + " whole data folder again, or create an empty subfolder 'log' in the copy if the"
                    + " original is lost");
        }
        StoredEntries entries = StoredEntries.upToDamage(scratch);
        DamagedLogException damage = entries.damage();
        if (damage != null) {
            warn(damage.what());
        }
        return new CopiedLog(entries);
    }

    private static void copy(EarlierLog reader, Path log, long after, Path scratch) throws IOException, LogException {
        try (LogCopy copy = new LogCopy(scratch, 0)) {
            reader.read(log, after, copy);
            reader.inspect(log, after);
        } catch (DamagedFileException damaged) {
            warn(damaged.getMessage());
        }
    }

    private static void warn(@Nullable String what) {
        LOG.warn(
                "the copy is damaged, and nothing after the damage is restored; use an undamaged copy if there is one:"
                        + " {}",
                what);
    }

    /** Returns the index of the first entry, or of the next one if there is none. */
    public long first() {
        return entries.first();
    }

    /** Returns the index of the last entry; less than {@link #first} if there is none. */
    public long last() {
        return entries.last();
    }

    /** Returns an entry; null if it can't be read. */
    public @Nullable LogEntry entry(long index) throws IOException {
        byte[] bytes = entries.read(index);
        LogEntry entry = bytes == null ? null : StoredEntry.decode(bytes);
        return entry == null || entry.isCorrupted() ? null : entry;
    }
}
