package io.nemcon.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The folder with all files of a run, accessible to its owner only. Deleted at the end, unless it is to be kept. */
public final class RunFolder implements AutoCloseable {

    private static final int ATTEMPTS_MAX = 50;
    private static final long AGAIN_NS = 200_000_000;

    private final Path path;
    private final Consumer<Path> whenKept;
    private volatile boolean kept;

    private RunFolder(Path path, Consumer<Path> whenKept) {
        this.path = path;
        this.whenKept = whenKept;
    }

    /**
     * Creates it among the temporary files.
     *
     * @param prefix first part of its name
     * @param whenKept called at the end if the folder is not deleted
     */
    public static RunFolder create(String prefix, Consumer<Path> whenKept) throws IOException {
        return new RunFolder(Files.createTempDirectory(prefix), whenKept);
    }

    /** Creates it below another folder. */
    public static RunFolder createIn(Path parent, String prefix) throws IOException {
        return new RunFolder(Files.createTempDirectory(parent, prefix), any -> {});
    }

    public Path path() {
        return path;
    }

    /** Keeps the folder if {@code worthALook}. A folder that is to be kept anyway stays so. */
    public void keepIf(boolean worthALook) {
        kept = kept || worthALook;
    }

    @Override
    public void close() throws IOException {
        if (kept) {
            whenKept.accept(path);
        } else {
            delete(path);
        }
    }

    /** Deletes a folder. Tries again for a while: a process that is ending may still write or delete in it. */
    public static void delete(Path folder) throws IOException {
        for (int attempt = 1; Files.exists(folder); attempt++) {
            try {
                deleteOnce(folder);
            } catch (IOException | UncheckedIOException e) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException(folder + " could not be deleted: " + e.getMessage(), e);
                }
                LockSupport.parkNanos(AGAIN_NS);
            }
        }
    }

    private static void deleteOnce(Path folder) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> all = Files.walk(folder)) {
            deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path one : deepestFirst) {
            Files.deleteIfExists(one);
        }
    }
}
