package io.nemcon.server.raft.disk;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.StoredEntries;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the log of an earlier release by one of this release with the same entries.
 *
 * <p>The new log is made in a folder beside the old one. When it is complete and was read back, the old folder is
 * renamed, then the new one, then the old one is deleted. A crash before the first renaming leaves the old log as it
 * was. Afterwards the next start goes on.
 */
final class LogTakeover {

    private static final Logger LOG = LoggerFactory.getLogger(LogTakeover.class);
    private static final String MAKING = "log.taken-over";
    private static final String OLD = "log.earlier";

    private final Path log;
    private final Path making;
    private final Path old;

    LogTakeover(Path log) {
        this.log = log;
        this.making = log.resolveSibling(MAKING);
        this.old = log.resolveSibling(OLD);
    }

    /** Ends a takeover that a crash cut short after the new log was complete. */
    void goOn() throws IOException {
        if (isHalfRenamed()) {
            rename(making, log);
        }
    }

    private boolean isHalfRenamed() {
        return !Files.exists(log) && Files.exists(old) && Files.exists(making);
    }

    /** Returns the folder that has the log now, also if a crash cut a takeover short. */
    Path present() {
        return isHalfRenamed() ? making : log;
    }

    /** Deletes what takeovers have left. The log must be known to be whole. */
    void clean() throws IOException {
        Folders.delete(making);
        Folders.delete(old);
    }

    /**
     * Takes over the log, which the reader found whole. What is in the newest snapshot is left out: entries before its
     * end may be missing.
     *
     * @param beforeReplacing has to keep earlier releases out from then on: some would begin an empty log
     */
    void run(EarlierLog reader, LogEnd end, long snapshot, NodeFiles.Step beforeReplacing)
            throws IOException, LogException {
        long first = Math.max(end.first(), snapshot + 1);
        long last = Math.max(end.last(), first - 1);
        LOG.info("converting {} from the legacy RocksDB format: entries {} to {}", log, first, last);
        Folders.delete(making);
        try {
            try (LogCopy copy = new LogCopy(making, first)) {
                reader.read(log, first - 1, copy);
            }
            requireSame(reader, first, last);
            beforeReplacing.take();
        } catch (IOException | LogException | DamagedFileException | RuntimeException e) {
            Folders.delete(making); // it may be what fills the disk
            throw new LogException(
                    log + " is in the legacy RocksDB format and can't be converted (" + e.getMessage()
                            + "): it is unchanged; the disk needs room for a second copy of it",
                    e);
        }
        Folders.delete(old);
        rename(log, old);
        rename(making, log);
        LOG.info("converted {} to the current format", log);
    }

    /** Reads both logs again, and compares them byte by byte. */
    private void requireSame(EarlierLog reader, long first, long last)
            throws IOException, LogException, DamagedFileException {
        StoredEntries copy = StoredEntries.of(making);
        long[] next = {first};
        reader.read(log, first - 1, encoded -> {
            byte[] copied = copy.read(next[0]);
            if (copied == null || !Arrays.equals(encoded, 0, encoded.length, copied, 1, copied.length)) {
                throw new IOException("the copy of entry " + next[0] + " differs from the original");
            }
            next[0]++;
        });
        if (copy.first() != first || copy.last() != last || next[0] != last + 1) {
            throw new IOException(
                    "entries " + copy.first() + " to " + copy.last() + " were copied, not " + first + " to " + last);
        }
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel names = FileChannel.open(to.resolveSibling("."), StandardOpenOption.READ)) {
            names.force(true);
        }
    }
}
