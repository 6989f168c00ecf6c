package io.nemcon.xa.redo.file;

import io.nemcon.node.files.OwnerOnly;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exclusive writer of one resource's redo files. After an exception the next call starts a new file, and earlier
 * data is kept. Not thread-safe, but unaffected by interrupts.
 */
public final class RedoFolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RedoFolder.class);

    /** A new file is started once the current one has reached this size. */
    static final long ROLLOVER_SIZE_BYTES = 64L << 20;

    /** The database that the changes come from. */
    public interface Source<X extends Exception> {
        /** Returns a description of the database for the file header, which may be empty. */
        String describeDatabase() throws X;

        /** Returns the database's time, in milliseconds since 1970. */
        long nowMs() throws X;

        /** Whether the database is known to have lost this committed branch. */
        default boolean hasLost(ChangedBranch branch) throws X {
            return false;
        }
    }

    private final Path folder;
    private final String resource;
    private final Duration retention;
    private final long sizeBytesMax;
    private @Nullable RandomAccessFile lockFile;
    private @Nullable RedoFileWriter writer;

    /** The last branch in the files, without its rows. */
    private @Nullable ChangedBranch lastBranch;

    /**
     * @param retention how long a file is kept after the last write to it
     * @param sizeBytesMax the maximum total size of the files, above which the oldest are deleted
     */
    public RedoFolder(Path folder, String resource, Duration retention, long sizeBytesMax) {
        this.folder = folder;
        this.resource = resource;
        this.retention = retention;
        this.sizeBytesMax = sizeBytesMax;
    }

    /** Creates the folder if necessary, and locks the redo log against other processes. */
    public void open() throws IOException {
        if (lockFile != null) {
            return;
        }
        OwnerOnly.createFolder(folder);
        Path path = folder.resolve(resource + ".lock");
        RandomAccessFile held = new RandomAccessFile(path.toFile(), "rw");
        try {
            FileLock taken = held.getChannel().tryLock();
            if (taken == null) {
                throw new IOException("another process is already writing the redo log of " + resource + " in " + folder
                        + ": give each agent a separate redo.folder");
            }
            // An existing folder may hold files of other programs, so only the resource's own are closed.
            RedoFile.listIn(folder, resource).forEach(file -> OwnerOnly.closeToOthers(file.path()));
            lockFile = held;
        } catch (OverlappingFileLockException here) {
            throw new IOException(
                    "this process is already writing the redo log of " + resource + " in " + folder, here);
        } finally {
            if (lockFile == null) {
                held.close();
            }
        }
    }

    /**
     * Writes the branches. They are on disk when this returns.
     *
     * @param source the database that has committed them
     */
    public <X extends Exception> void append(List<ChangedBranch> branches, Source<X> source) throws IOException, X {
        open();
        if (writer == null) {
            recover();
        }
        boolean restored = markIfRestored(source);
        RedoFileWriter open = writer;
        writer = null; // Set again only on success, so that a failed writer is not reused.
        if (open != null
                && (restored || open.length() >= ROLLOVER_SIZE_BYTES)
                && branches.get(0).partIndex() == 0) {
            open.close();
            open = null;
        }
        if (open == null) {
            open = startNextFile(source);
        }
        open.append(branches);
        writer = open;
        lastBranch = branches.get(branches.size() - 1).withoutRows();
    }

    /**
     * Marks the newest file if the database has lost its last branch, and returns whether it has. Otherwise a replay
     * would take the branches that follow as proof that the database has the earlier ones.
     */
    private <X extends Exception> boolean markIfRestored(Source<X> source) throws IOException, X {
        ChangedBranch last = lastBranch;
        if (last == null || !source.hasLost(last)) {
            return false;
        }
        LOG.warn(
                "resource {} has lost transactions that are in its redo log: replay them with 'nemcon redo apply'",
                resource);
        for (RedoFile file : RedoFile.listIn(folder, resource)) {
            if (file.newest()) {
                Files.write(file.restoreMarker(), new byte[0]);
            }
        }
        return true;
    }

    /** Repairs what the previous writer has left. An empty file is deleted, and its number is used again. */
    private void recover() throws IOException {
        List<RedoFile> files = RedoFile.listIn(folder, resource);
        if (!files.isEmpty()) {
            RedoFileWriter.repairAfterCrash(files.get(files.size() - 1).path());
        }
        lastBranch = RedoFiles.lastBranchOf(RedoFile.listIn(folder, resource));
    }

    private <X extends Exception> RedoFileWriter startNextFile(Source<X> source) throws IOException, X {
        List<RedoFile> files = RedoFile.listIn(folder, resource);
        long number = 1;
        long createdAtMs = source.nowMs();
        if (!files.isEmpty()) {
            RedoFile newest = files.get(files.size() - 1);
            // The database's clock may have gone backwards.
            createdAtMs = Math.max(createdAtMs, RedoFiles.createdAtMs(newest) + 1);
            number = newest.number() + 1;
        }
        Path path = RedoFile.path(folder, resource, number);
        LOG.info("resource {}: redo log continues in {}", resource, path);
        return RedoFileWriter.create(
                path,
                new RedoRecordCodec.FileHeader(resource, source.describeDatabase(), createdAtMs),
                RedoFileWriter.Disk.FSYNC);
    }

    /**
     * Deletes files that are past their retention time, and the oldest files if the total size exceeds the limit. Never
     * deletes the newest file.
     */
    public void purgeOldFiles() throws IOException {
        List<RedoFile> files = RedoFile.listIn(folder, resource);
        long size = 0;
        for (RedoFile file : files) {
            size += Files.size(file.path());
        }
        long oldestMs = System.currentTimeMillis() - retention.toMillis();
        for (RedoFile file : files) {
            boolean tooOld = Files.getLastModifiedTime(file.path()).toMillis() < oldestMs;
            if (file.newest() || (!tooOld && size <= sizeBytesMax)) {
                return;
            }
            if (!tooOld) {
                LOG.warn(
                        "resource {}: the redo log exceeds redo.sizeMax of {} bytes, so {} is deleted before redo.keep"
                                + " has expired",
                        resource,
                        sizeBytesMax,
                        file.path());
            }
            size -= Files.size(file.path());
            Files.delete(file.path());
            Files.deleteIfExists(file.restoreMarker());
        }
    }

    /** Closes the current file, and releases the lock that keeps other writers out. The folder can be opened again. */
    @Override
    public void close() throws IOException {
        RedoFileWriter open = writer;
        RandomAccessFile held = lockFile;
        writer = null;
        lockFile = null;
        try (held) {
            if (open != null) {
                open.close();
            }
        }
    }
}
