package io.nemcon.cli.setup;

import io.nemcon.node.files.OwnerOnly;
import io.nemcon.wire.config.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the files that a command writes into the setup folder, and then writes them. Paths are relative to that
 * folder. If a write fails, the earlier ones are undone.
 *
 * <p>New files and folders are accessible only to their owner from the moment they exist. A file is replaced
 * atomically, keeps its owner and mode, and is first copied to {@code replaced/N}. Not thread-safe.
 */
final class FileChanges {

    private static final String REPLACED = "replaced";

    private final Path folder;
    private final Map<Path, String> created = new LinkedHashMap<>();
    private final Map<Path, String> replaced = new LinkedHashMap<>();
    private final Deque<Closeable> undo = new ArrayDeque<>();

    FileChanges(Path folder) {
        this.folder = folder;
    }

    Path resolve(Path file) {
        return folder.resolve(file);
    }

    /** Returns the content that a file will have. */
    String read(Path file) throws IOException {
        String changed = created.containsKey(file) ? created.get(file) : replaced.get(file);
        try {
            return changed != null ? changed : TextFile.read(resolve(file));
        } catch (IOException unreadable) {
            throw new IOException(
                    resolve(file) + " can't be read (" + unreadable.getMessage()
                            + "); restore it from your copy of the setup folder",
                    unreadable);
        }
    }

    void create(Path file, String text) {
        created.put(file, text);
    }

    void replace(Path file, String text) throws IOException {
        read(file); // names the remedy if it is missing
        replaced.put(file, text);
    }

    /** Writes the files. Returns the folder that has the copies of the replaced ones, if there are any. */
    Path write() throws IOException {
        Path copies = unusedFolder();
        try {
            for (Map.Entry<Path, String> file : created.entrySet()) {
                Files.writeString(createFile(resolve(file.getKey())), file.getValue(), StandardOpenOption.SYNC);
            }
            for (Map.Entry<Path, String> file : replaced.entrySet()) {
                Path real = resolve(file.getKey()).toRealPath();
                String before = Files.readString(real);
                Files.writeString(createFile(copies.resolve(file.getKey())), before, StandardOpenOption.SYNC);
                swap(real, file.getValue());
                undo.push(() -> swap(real, before));
            }
            return copies;
        } catch (IOException failed) {
            undo(failed);
            throw failed;
        }
    }

    private Path unusedFolder() {
        int number = 1;
        while (Files.exists(folder.resolve(REPLACED).resolve(String.valueOf(number)), LinkOption.NOFOLLOW_LINKS)) {
            number++;
        }
        return folder.resolve(REPLACED).resolve(String.valueOf(number));
    }

    /** Stops at the first failure, so that the copy of a file that could not be put back is not deleted. */
    private void undo(IOException cause) throws IOException {
        try {
            while (!undo.isEmpty()) {
                undo.pop().close();
            }
        } catch (IOException failed) {
            failed.addSuppressed(cause);
            throw new IOException(
                    "writing failed (" + cause + "), and so did undoing it; " + folder.resolve(REPLACED)
                            + " has the previous files",
                    failed);
        }
    }

    private Path createFile(Path file) throws IOException {
        createFolder(file.toAbsolutePath().getParent());
        OwnerOnly.createFile(file);
        undo.push(() -> Files.delete(file));
        return file;
    }

    private void createFolder(@Nullable Path path) throws IOException {
        if (path != null && !Files.isDirectory(path)) {
            createFolder(path.getParent());
            OwnerOnly.createFolder(path);
            undo.push(() -> Files.delete(path));
        }
    }

    private static void swap(Path file, String text) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.copy(file, next, StandardCopyOption.COPY_ATTRIBUTES);
        try {
            Files.writeString(next, text, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
