package io.nemcon.xa.redo.file;

import io.nemcon.core.codec.MalformedBytesException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the redo log of one resource: the files of one folder or of several, also while an agent writes them.
 * Immutable.
 */
public final class RedoFiles {

    /** Tolerance between clocks: a file's time is from the machine that wrote it, a branch's from its database. */
    private static final long CLOCKS_APART_MS = TimeUnit.HOURS.toMillis(1);

    private final List<Begun> files;
    private final String resource;

    private record Begun(RedoFile file, Content.About about) {}

    private RedoFiles(String resource, List<Begun> files) {
        this.resource = resource;
        this.files = List.copyOf(files);
    }

    /** Receives the branches that are read. */
    public interface Visitor<X extends Exception> {
        /**
         * Receives the next branch, or the next part of it. If the part after that is missing, a crash cut the branch
         * off; then it comes again, complete.
         */
        void next(ChangedBranch part) throws X;
    }

    /**
     * Finds the files of a resource.
     *
     * @param folders of the agents that wrote the redo log, one after another
     * @param resource null if there is only one
     * @throws IOException if there are no files, or there are several resources to choose from
     */
    public static RedoFiles in(List<Path> folders, @Nullable String resource) throws IOException {
        List<Begun> files = new ArrayList<>();
        TreeSet<String> resources = new TreeSet<>();
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                throw new IOException("there is no folder " + folder);
            }
            for (RedoFile file : RedoFile.in(folder, resource)) {
                Content.About about = about(file);
                if (about != null) {
                    files.add(new Begun(file, about));
                    resources.add(file.resource());
                }
            }
        }
        if (resources.isEmpty()) {
            throw new IOException("no redo files" + (resource == null ? "" : " of resource " + resource) + " are in "
                    + message(folders));
        }
        if (resources.size() > 1) {
            throw new IOException(message(folders) + " has redo files of " + String.join(", ", resources)
                    + ": choose one with --resource");
        }
        files.sort(Comparator.comparingLong((Begun one) -> one.about().begunMs())
                .thenComparingLong(one -> one.file().number()));
        return new RedoFiles(resources.first(), files);
    }

    private static String message(List<Path> folders) {
        return String.join(", ", folders.stream().map(Path::toString).toList());
    }

    /** Returns null if the writer died before anything was in the file. */
    private static Content.@Nullable About about(RedoFile file) throws IOException {
        try (BlockReader blocks = new BlockReader(file.path(), file.newest())) {
            byte[] first = blocks.next();
            if (first == null) {
                if (file.newest()) {
                    return null;
                }
                throw blocks.damaged("the file ends before its header is complete");
            }
            Content.About about = read(new Content(), first, blocks).about();
            if (about == null) {
                throw blocks.damaged("its header names no resource");
            }
            return about;
        }
    }

    /** Returns when the file was begun; 0 if it is empty. */
    static long begunMs(RedoFile file) throws IOException {
        Content.About about = about(file);
        return about == null ? 0 : about.begunMs();
    }

    public String resource() {
        return resource;
    }

    /** Describes the database of the newest file; may be empty. */
    public String database() {
        return files.get(files.size() - 1).about().database();
    }

    public int count() {
        return files.size();
    }

    /**
     * Reads the branches in an order in which they can be put back.
     *
     * @param sinceMs files that were last written before this time are skipped
     * @throws DamagedRedoFileException if a file is damaged where no crash can have cut it off; the message names it
     */
    public <X extends Exception> void read(long sinceMs, Visitor<X> visitor) throws IOException, X {
        for (Begun one : files) {
            if (Files.getLastModifiedTime(one.file().path()).toMillis() >= sinceMs - CLOCKS_APART_MS) {
                read(one.file(), visitor);
            }
        }
    }

    private static <X extends Exception> void read(RedoFile file, Visitor<X> visitor) throws IOException, X {
        try (BlockReader blocks = new BlockReader(file.path(), file.newest())) {
            Content content = new Content();
            boolean end = false;
            for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
                Content.Items items = read(content, block, blocks);
                for (ChangedBranch branch : items.branches()) {
                    visitor.next(branch);
                }
                end = items.end();
            }
            if (!end && !file.newest()) {
                throw blocks.damaged("the file is truncated there: its end marker is missing");
            }
        }
    }

    private static Content.Items read(Content content, byte[] block, BlockReader blocks) throws IOException {
        try {
            return content.read(block);
        } catch (MalformedBytesException | IllegalArgumentException other) {
            throw blocks.damaged("the block that ends there can't be decoded: " + other.getMessage());
        }
    }
}
