package io.nemcon.node.log.local;

import io.nemcon.node.files.OwnerOnly;
import io.nemcon.node.log.LogException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The files of a log in a real folder. */
final class FolderFiles implements LogFiles {

    private final Path folder;
    private final Platform platform;

    /**
     * New names of files that are not forced yet, each with a marker of its own. Empty on systems that can force a
     * folder.
     */
    private final Map<String, Object> newNames = new ConcurrentHashMap<>();

    FolderFiles(Path folder) {
        this(folder, Platform.HERE);
    }

    FolderFiles(Path folder, Platform platform) {
        this.folder = folder.toAbsolutePath().normalize();
        this.platform = platform;
    }

    @Override
    public String folder() {
        return folder.toString();
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.notExists(folder)) {
            return names;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
            }
        }
        return names;
    }

    @Override
    public Closeable lock() throws IOException, LogException {
        makeFolder();
        return FolderLock.acquire(folder);
    }

    @Override
    public LogFile open(String name) throws IOException {
        return ChannelFile.open(folder.resolve(name), platform, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public LogFile create(String name) throws IOException {
        Path file = folder.resolve(name);
        LogFile[] created = new LogFile[1];
        platform.change(() -> {
            Files.deleteIfExists(file);
            OwnerOnly.createFile(file);
            created[0] = open(name);
        });
        return created[0];
    }

    @Override
    public void rename(String from, String to) throws IOException {
        platform.change(() -> Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE));
        if (platform == Platform.WINDOWS) {
            newNames.put(to, new Object());
        }
    }

    @Override
    public void delete(String name) throws IOException {
        platform.change(() -> Files.deleteIfExists(folder.resolve(name)));
    }

    @Override
    public void force() throws IOException {
        platform.force(folder);
        for (Map.Entry<String, Object> name : Map.copyOf(newNames).entrySet()) {
            forceName(name.getKey());
            newNames.remove(name.getKey(), name.getValue()); // not earlier: another thread's force relies on it too
        }
    }

    /**
     * Forces a file together with its name, on systems that can't force a folder. A file that was deleted meanwhile
     * needs none.
     */
    private void forceName(String name) throws IOException {
        try (FileChannel channel = FileChannel.open(folder.resolve(name), StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (NoSuchFileException deleted) {
            return;
        }
    }

    @Override
    public long usableBytes() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    /**
     * Creates the folder, and forces the parent of each folder that was missing: else a power cut takes the whole log
     * with it.
     */
    private void makeFolder() throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path at = folder; at != null && Files.notExists(at); at = at.getParent()) {
            missing.push(at);
        }
        OwnerOnly.createOrCloseFolder(folder);
        for (Path made : missing) {
            Path parent = made.getParent();
            if (parent != null) {
                platform.force(parent);
            }
        }
    }
}
