package io.nemcon.xa.redo.file;

import io.nemcon.core.codec.MalformedBytesException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the redo log of one resource from the files in one or more folders, even while a recovery agent is writing
 * them. Immutable.
 */
public final class RedoFiles {

    /** A file's modification time comes from the machine that wrote it, but a branch's time comes from its database. */
    private static final long CLOCK_SKEW_TOLERANCE_MS = TimeUnit.HOURS.toMillis(1);

    private final List<FileWithHeader> files;
    private final String resource;

    private record FileWithHeader(RedoFile file, RedoRecordCodec.FileHeader header) {}

    private RedoFiles(String resource, List<FileWithHeader> files) {
        this.resource = resource;
        this.files = List.copyOf(files);
    }

    /** Receives the branches that are read. */
    public interface Visitor<X extends Exception> {
        /**
         * Receives the next branch, or the next part of a branch. If a branch's remaining parts are missing, a crash
         * interrupted the writer, and the whole branch follows again later.
         */
        void visit(ChangedBranch part) throws X;

        /** Called before a file is read whose predecessor has been deleted. */
        default void onGapBefore(Path file) throws X {}

        /** Called between two branches if the database had lost the first when the second was copied. */
        default void onRestore() throws X {}
    }

    /**
     * Finds the redo files of a resource.
     *
     * @param folders the folders of the agents that have written the redo log in turn
     * @param resource may be null if the folders contain only one resource
     * @throws IOException if there are no files, or there are several resources to choose from
     */
    public static RedoFiles findIn(List<Path> folders, @Nullable String resource) throws IOException {
        List<FileWithHeader> files = new ArrayList<>();
        TreeSet<String> resources = new TreeSet<>();
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                throw new IOException("there is no folder " + folder);
            }
            for (RedoFile file : RedoFile.listIn(folder, resource)) {
                RedoRecordCodec.FileHeader header = readHeader(file);
                if (header != null) {
                    files.add(new FileWithHeader(file, header));
                    resources.add(file.resource());
                }
            }
        }
        if (resources.isEmpty()) {
            throw new IOException("no redo files" + (resource == null ? "" : " of resource " + resource) + " are in "
                    + describeFolders(folders));
        }
        if (resources.size() > 1) {
            throw new IOException(describeFolders(folders) + " has redo files of " + String.join(", ", resources)
                    + ": choose one with --resource");
        }
        files.sort(Comparator.comparingLong((FileWithHeader one) -> one.header().createdAtMs())
                .thenComparingLong(one -> one.file().number()));
        return new RedoFiles(resources.first(), files);
    }

    private static String describeFolders(List<Path> folders) {
        return String.join(", ", folders.stream().map(Path::toString).toList());
    }

    /** Returns null if the writer died before it wrote the header. */
    private static RedoRecordCodec.@Nullable FileHeader readHeader(RedoFile file) throws IOException {
        try (BlockReader blocks = new BlockReader(file.path(), file.newest())) {
            byte[] first = blocks.next();
            if (first == null) {
                if (file.newest()) {
                    return null;
                }
                throw blocks.damagedFileException("the file ends before its header is complete");
            }
            RedoRecordCodec.FileHeader header =
                    read(new RedoRecordCodec(), first, blocks).header();
            if (header == null) {
                throw blocks.damagedFileException("its header names no resource");
            }
            return header;
        }
    }

    /** Returns when the file was created, or 0 if it is empty. */
    static long createdAtMs(RedoFile file) throws IOException {
        RedoRecordCodec.FileHeader header = readHeader(file);
        return header == null ? 0 : header.createdAtMs();
    }

    public String resource() {
        return resource;
    }

    /** Describes the database of the newest file; may be empty. */
    public String database() {
        return files.get(files.size() - 1).header().database();
    }

    public int fileCount() {
        return files.size();
    }

    /**
     * Reads the branches in an order in which they can be replayed.
     *
     * @param sinceMs files that were last written before this time are skipped
     * @throws DamagedRedoFileException if a file has damage that a crash of its writer cannot explain
     */
    public <X extends Exception> void read(long sinceMs, Visitor<X> visitor) throws IOException, X {
        Map<Path, Long> lastNumberByFolder = new HashMap<>();
        for (FileWithHeader one : files) {
            RedoFile file = one.file();
            boolean oldest = lastNumberByFolder.isEmpty();
            Long previous = lastNumberByFolder.put(file.path().toAbsolutePath().getParent(), file.number());
            boolean gap = previous == null ? oldest && file.number() > 1 : file.number() > previous + 1;
            if (gap && one.header().createdAtMs() >= sinceMs) {
                visitor.onGapBefore(file.path());
            }
            if (Files.getLastModifiedTime(file.path()).toMillis() >= sinceMs - CLOCK_SKEW_TOLERANCE_MS) {
                read(file, visitor);
            }
            if (Files.exists(file.restoreMarker())) {
                visitor.onRestore();
            }
        }
    }

    /** Returns the last branch of these files, without its rows; null if they have none. */
    static @Nullable ChangedBranch lastBranchOf(List<RedoFile> files) throws IOException {
        AtomicReference<@Nullable ChangedBranch> last = new AtomicReference<>();
        for (int i = files.size() - 1; i >= 0 && last.get() == null; i--) {
            read(files.get(i), part -> last.set(part.withoutRows()));
        }
        return last.get();
    }

    private static <X extends Exception> void read(RedoFile file, Visitor<X> visitor) throws IOException, X {
        try (BlockReader blocks = new BlockReader(file.path(), file.newest())) {
            RedoRecordCodec codec = new RedoRecordCodec();
            boolean end = false;
            for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
                RedoRecordCodec.BlockRecords items = read(codec, block, blocks);
                for (ChangedBranch branch : items.branches()) {
                    visitor.visit(branch);
                }
                end = items.endOfFile();
            }
            if (!end && !file.newest()) {
                throw blocks.damagedFileException("the file is truncated there: its end marker is missing");
            }
        }
    }

    private static RedoRecordCodec.BlockRecords read(RedoRecordCodec codec, byte[] block, BlockReader blocks)
            throws IOException {
        try {
            return codec.read(block);
        } catch (MalformedBytesException | IllegalArgumentException other) {
            throw blocks.damagedFileException("the block that ends there can't be decoded: " + other.getMessage());
        }
    }
}
