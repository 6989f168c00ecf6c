package io.nemcon.node.log.local;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.LogRecovery.Recovered;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens the folder of a log, step by step: look, lock, recover, settle the tail, begin a term. A log that is refused is
 * left as it was. Apply thread only.
 *
 * @param kind whose log it is, see {@link FormatFile}
 */
record LogOpening(LogFiles files, String kind, long segmentBytes) {

    /**
     * Files that may be in a folder without a log: a crash during the first opening leaves them, or the file system.
     */
    private static final Set<String> HARMLESS =
            Set.of(FolderLock.FILE, FormatFile.FILE + FileNames.TEMPORARY, "lost+found");

    /** Reads back what is in the folder. Writes nothing. */
    @FunctionalInterface
    interface Recovery {
        Recovered recover(FormatFile format) throws IOException, LogException;
    }

    OpenLog open(Recovery recovery) throws LogException {
        try {
            look();
            Closeable lock = files.lock();
            try {
                return openLocked(lock, recovery);
            } catch (IOException | LogException | RuntimeException | Error e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LogException(
                    "the log folder " + files.folder() + " cannot be used (" + e
                            + "): choose a folder on a local disk that this process may write to, with room for two"
                            + " files of "
                            + segmentBytes + " bytes",
                    e);
        }
    }

    private OpenLog openLocked(Closeable lock, Recovery recovery) throws IOException, LogException {
        FormatFile found = look();
        if (found == null) {
            found = new FormatFile(kind, new SecureRandom().nextLong(), 0, 0);
            found.write(files);
        }
        Recovered recovered = recovery.recover(found);
        removeTemporary();
        files.force();
        SnapshotStore snapshots = new SnapshotStore(files, found.logId());
        SegmentFactory factory = new SegmentFactory(files, found.logId(), segmentBytes);
        SegmentTail tail = recovered.tail();
        Segment segment = tail == null ? factory.create(1, 0) : tail.settle(files);
        try {
            FormatFile format = new FormatFile(kind, found.logId(), found.term() + 1, recovered.lastIndex());
            format.write(files);
            snapshots.purge(recovered.snapshotIndex());
            return new OpenLog(files, lock, format, new SegmentWriter(factory, segment), snapshots, recovered);
        } catch (IOException e) {
            segment.close();
            throw e;
        }
    }

    /**
     * Reads the format file; null if there is no log yet. Refuses a folder that has other files in it, or a log of a
     * newer version. Writes nothing.
     */
    private @Nullable FormatFile look() throws IOException, LogException {
        List<String> names = files.list();
        FormatFile format = FormatFile.read(files, names);
        if (format == null) {
            refuseForeign(names);
        } else if (!format.kind().equals(kind)) {
            throw new LogException("the folder " + files.folder() + " holds the log of "
                    + (kind.equals(FormatFile.NODE) ? "an application" : "a node of a group")
                    + ": choose another folder");
        }
        return format;
    }

    private void refuseForeign(Collection<String> names) throws LogException {
        for (String name : names) {
            if (!HARMLESS.contains(name)) {
                throw new LogException("the folder " + files.folder() + " holds other files (" + name
                        + ") and no log: choose an empty or new folder, only for the log");
            }
        }
    }

    private void removeTemporary() throws IOException {
        for (String name : files.list()) {
            if (FileNames.isTemporary(name)) {
                files.delete(name);
            }
        }
    }
}
