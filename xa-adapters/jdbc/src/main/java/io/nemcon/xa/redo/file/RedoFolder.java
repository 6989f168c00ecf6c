package io.nemcon.xa.redo.file;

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
 * Writes the redo files of one resource, as the only writer. After an exception the next call begins a new file, and
 * what was written before is kept. Not thread-safe; an interrupt does it no harm.
 */
public final class RedoFolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RedoFolder.class);

    /** Length from which a new file is begun. */
    static final long FILE_LENGTH_BYTES = 64L << 20;

    /** The database that the changes come from. */
    public interface Source<X extends Exception> {
        /** Describes the database; may be empty. */
        String database() throws X;

        /** Returns the database's time, in milliseconds since 1970. */
        long nowMs() throws X;
    }

    private final Path folder;
    private final String resource;
    private final Duration keep;
    private final long sizeMax;
    private @Nullable RandomAccessFile lock;
    private @Nullable RedoFileWriter writer;

    /**
     * @param keep how long a file is kept after the last write to it
     * @param sizeMax most bytes of all files together; beyond that the oldest are removed
     */
    public RedoFolder(Path folder, String resource, Duration keep, long sizeMax) {
        this.folder = folder;
        this.resource = resource;
        this.keep = keep;
        this.sizeMax = sizeMax;
    }

    /** Creates the folder if necessary, and locks the redo log against other processes. */
    public void open() throws IOException {
        if (lock != null) {
            return;
        }
        Files.createDirectories(folder);
        Path path = folder.resolve(resource + ".lock");
        RandomAccessFile held = new RandomAccessFile(path.toFile(), "rw");
        try {
            FileLock taken = held.getChannel().tryLock();
            if (taken == null) {
                throw new IOException("another process is already writing the redo log of " + resource + " in " + folder
                        + ": give each agent a separate redo.folder");
            }
            lock = held;
        } catch (OverlappingFileLockException here) {
            throw new IOException(
                    "this process is already writing the redo log of " + resource + " in " + folder, here);
        } finally {
            if (lock == null) {
                held.close();
            }
        }
    }

    /**
     * Writes the branches. They are on disk when this returns.
     *
     * @param source queried when a new file is begun
     */
    public <X extends Exception> void append(List<ChangedBranch> branches, Source<X> source) throws IOException, X {
        open();
        RedoFileWriter open = writer;
        writer = null; // unless all goes well
        if (open != null
                && open.length() >= FILE_LENGTH_BYTES
                && branches.get(0).part() == 0) {
            open.close();
            open = null;
        }
        if (open == null) {
            open = next(source);
        }
        open.append(branches);
        writer = open;
    }

    private <X extends Exception> RedoFileWriter next(Source<X> source) throws IOException, X {
        List<RedoFile> files = RedoFile.in(folder, resource);
        long number = 1;
        long begunMs = source.nowMs();
        if (!files.isEmpty()) {
            RedoFile newest = files.get(files.size() - 1);
            begunMs = Math.max(begunMs, RedoFiles.begunMs(newest) + 1); // the database's clock may have been set back
            RedoFileWriter.mend(newest.path());
            number = newest.number() + 1;
        }
        Path path = RedoFile.path(folder, resource, number);
        LOG.info("resource {}: redo log continues in {}", resource, path);
        return RedoFileWriter.create(
                path, new Content.About(resource, source.database(), begunMs), RedoFileWriter.Disk.REAL);
    }

    /**
     * Removes files that were kept long enough, and the oldest ones if all together are too large; never the newest.
     */
    public void removeOld() throws IOException {
        List<RedoFile> files = RedoFile.in(folder, resource);
        long size = 0;
        for (RedoFile file : files) {
            size += Files.size(file.path());
        }
        long oldestMs = System.currentTimeMillis() - keep.toMillis();
        for (RedoFile file : files) {
            boolean tooOld = Files.getLastModifiedTime(file.path()).toMillis() < oldestMs;
            if (file.newest() || (!tooOld && size <= sizeMax)) {
                return;
            }
            if (!tooOld) {
                LOG.warn(
                        "resource {}: the redo log exceeds redo.sizeMax of {} bytes, so {} is deleted before redo.keep"
                                + " has expired",
                        resource,
                        sizeMax,
                        file.path());
            }
            size -= Files.size(file.path());
            Files.delete(file.path());
        }
    }

    /** Closes the file, and lets other processes write here. It can be opened again. */
    @Override
    public void close() throws IOException {
        RedoFileWriter open = writer;
        RandomAccessFile held = lock;
        writer = null;
        lock = null;
        try (held) {
            if (open != null) {
                open.close();
            }
        }
    }
}
