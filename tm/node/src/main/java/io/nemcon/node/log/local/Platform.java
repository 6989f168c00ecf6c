package io.nemcon.node.log.local;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Differences between operating systems in the handling of files and folders. */
enum Platform {
    /**
     * Linux, macOS and the like: a folder can be forced like a file, and files can be renamed and deleted while they
     * are open.
     */
    POSIX {
        @Override
        void change(Change change) throws IOException {
            change.run();
        }

        @Override
        void force(Path folder) throws IOException {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }

        @Override
        ExecutorService transfers() {
            return InPlace.EXECUTOR;
        }
    },

    /**
     * Windows: a folder can't be forced. Other programs, such as virus scanners and backups, open files so that nobody
     * can rename, replace or delete them meanwhile. They close them soon, so a change is tried again. The JDK itself
     * opens files without such a lock (see {@code ExtendedOpenOption.NOSHARE_DELETE}).
     */
    WINDOWS {
        @Override
        void change(Change change) throws IOException {
            long untilNanos = System.nanoTime() + TIMEOUT_NANOS;
            while (true) {
                try {
                    change.run();
                    return;
                } catch (NoSuchFileException e) {
                    throw e;
                } catch (FileSystemException held) {
                    if (System.nanoTime() - untilNanos > 0) {
                        throw new IOException(
                                "another program seems to hold a file open (" + held
                                        + "): keep virus scanners, indexers and backups out of this folder",
                                held);
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    };

    static final Platform HERE = File.separatorChar == '\\' ? WINDOWS : POSIX;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Changes a name in a folder. Changes nothing if it fails. */
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    /** Makes the change, and repeats it where this system may need that. */
    abstract void change(Change change) throws IOException;

    /**
     * Runs the reads and writes of an asynchronous file channel. Null for the system's own threads, which Windows
     * needs.
     */
    @Nullable
    ExecutorService transfers() {
        return null;
    }

    /** Forces a folder's names to disk, if the system can do that. */
    void force(Path folder) throws IOException {}
}
