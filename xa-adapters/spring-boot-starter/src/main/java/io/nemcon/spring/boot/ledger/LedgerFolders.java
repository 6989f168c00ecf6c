package io.nemcon.spring.boot.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.FileSystemUtils;

/**
 * Gives each instance of an application on one machine a ledger folder of its own: {@code nemcon-data},
 * {@code nemcon-data-2} and so on, the first that is free. Thread-safe.
 *
 * <p>An instance takes a folder by a lock on a file beside it, and within this process by a system property, as the
 * ledger itself does.
 */
public final class LedgerFolders implements DisposableBean {

    static final int INSTANCES_MAX = 64;

    private final Path first;
    private final Map<Path, FileTime> settled = new HashMap<>();
    private @Nullable Held own;
    private boolean needless;

    public LedgerFolders(Path first) {
        this.first = first.toAbsolutePath();
    }

    /** A folder that this process has taken, until it is closed. */
    record Held(Path folder, FileChannel channel, String mark) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            try {
                channel.close();
            } finally {
                System.clearProperty(mark);
            }
        }
    }

    /** Returns the folder of this instance, which the first call takes. */
    public synchronized Path take() {
        for (int number = 1; own == null && number <= INSTANCES_MAX; number++) {
            own = hold(folder(number));
        }
        if (own == null) {
            throw new IllegalStateException(
                    "limit instancesMax of " + INSTANCES_MAX + " reached: that many applications have ledgers in "
                            + first.getParent() + "; set nemcon.folder, or use a group");
        }
        return own.folder();
    }

    /** Whether this instance has taken one of these folders. */
    synchronized boolean isTaken() {
        return own != null;
    }

    /** Takes a folder that another instance has left and that may have unfinished work; null if there is none. */
    @Nullable
    Held abandoned() {
        return abandonedExcept(Set.of());
    }

    synchronized @Nullable Held abandonedExcept(Set<Path> others) {
        for (int number = 1; number <= INSTANCES_MAX; number++) {
            Path folder = folder(number);
            if (holdsLedger(folder)
                    && !others.contains(folder)
                    && (own == null || !folder.equals(own.folder()))
                    && !taken(folder).equals(settled.get(folder))) {
                Held held = hold(folder);
                if (held != null) {
                    return held;
                }
            }
        }
        return null;
    }

    /** Whether a ledger was created in this folder. Opening any other folder would create one. */
    static boolean holdsLedger(Path folder) {
        return Files.isRegularFile(folder.resolve("FORMAT"));
    }

    /** Notes that nothing is left to be done in the folder, until another instance has used it. */
    synchronized void settled(Held held) {
        settled.put(held.folder(), taken(held.folder()));
    }

    private Path folder(int number) {
        return number == 1 ? first : first.resolveSibling(first.getFileName() + "-" + number);
    }

    private static Path lockOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".lock");
    }

    /** Returns when an instance last took the folder. */
    private static FileTime taken(Path folder) {
        try {
            return Files.getLastModifiedTime(lockOf(folder));
        } catch (IOException never) {
            return FileTime.fromMillis(0);
        }
    }

    /**
     * Sets the time of the lock file, by writing to this channel. If the file were opened once more, closing that would
     * drop the lock.
     */
    private static void noteTaken(FileChannel channel) throws IOException {
        channel.truncate(0);
        channel.write(ByteBuffer.wrap(Instant.now().toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static @Nullable Held hold(Path folder) {
        String mark = "io.nemcon.instance:" + folder;
        if (System.getProperties().putIfAbsent(mark, "true") != null) {
            return null; // not even opened: closing it would drop this process's lock
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(lockOf(folder), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = channel.tryLock();
            if (lock != null) {
                noteTaken(channel);
                return new Held(folder, channel, mark);
            }
            channel.close();
            System.clearProperty(mark);
            return null;
        } catch (IOException unusable) {
            System.clearProperty(mark);
            throw new UncheckedIOException(
                    "the ledger can't be stored in " + folder + ": " + unusable.getMessage()
                            + "; set nemcon.folder to a folder that this application may write to, or set nemcon.group",
                    unusable);
        }
    }

    /** Has this instance's folder deleted once its ledger is closed. */
    synchronized void deleteAtShutdown() {
        needless = true;
    }

    @Override
    public synchronized void destroy() throws IOException {
        try (Held held = own) {
            own = null;
            if (held != null && needless) {
                FileSystemUtils.deleteRecursively(held.folder());
                Files.deleteIfExists(lockOf(held.folder()));
            }
        }
    }
}
