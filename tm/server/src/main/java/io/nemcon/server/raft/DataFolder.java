package io.nemcon.server.raft;

import io.nemcon.node.files.OwnerOnly;
import io.nemcon.node.log.LogException;
import io.nemcon.server.raft.disk.DamagedFileException;
import io.nemcon.server.raft.disk.LogInspection;
import io.nemcon.server.raft.disk.NodeFiles;
import io.nemcon.server.raft.disk.Reached;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data folder of a node. A file in it says which node it belongs to, and a lock keeps other processes out. */
final class DataFolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);
    static final String IDENTITY = "identity";
    static final String LOCK = "lock";

    /**
     * Files that an unused folder may have: those of the file system, and what a first start leaves behind on a full
     * disk.
     */
    private static final Set<String> HARMLESS = Set.of("lost+found", LOCK, DurableFile.unfinished(IDENTITY));

    private final Path folder;
    private volatile NodeIdentity identity;
    private final FileChannel lockFile;

    private DataFolder(Path folder, NodeIdentity identity, FileChannel lockFile) {
        this.folder = folder;
        this.identity = identity;
        this.lockFile = lockFile;
    }

    /** Opens the folder for this node, or refuses it without having written anything into it. */
    static DataFolder open(Path folder, String group, WireEndpoint self) throws LogException {
        try {
            NodeIdentity found = find(folder, group, self.toString());
            OwnerOnly.createOrCloseFolder(folder);
            FileChannel lockFile = lock(folder);
            try {
                NodeIdentity identity = found != null ? found : found(folder, group, self);
                return new DataFolder(folder, identity, lockFile);
            } catch (IOException e) {
                lockFile.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LogException(
                    "data folder " + folder + " cannot be used (" + e
                            + "): give this node a folder that its user may write to",
                    e);
        }
    }

    static @Nullable NodeIdentity find(Path folder, String group, String self) throws IOException, LogException {
        if (!Files.isDirectory(folder)) {
            return null;
        }
        Path file = folder.resolve(IDENTITY);
        if (!Files.exists(file)) {
            if (!isFree(folder)) {
                throw new LogException("data folder " + folder + " is not empty and has no file " + IDENTITY
                        + ", so it is not a node's data folder: give this node an empty folder, or the one that"
                        + " it used before");
            }
            return null;
        }
        NodeIdentity identity = NodeIdentity.of(Files.readString(file));
        if (identity == null) {
            throw new LogException(file
                    + " is damaged or was written by a later version: start that version, or add this node to the group"
                    + " again with an empty folder");
        }
        if (!identity.group().equals(group)) {
            throw new LogException("data folder " + folder + " belongs to group " + identity.group() + ", not to "
                    + group + ": give this node another folder");
        }
        if (!identity.self().equals(self)) {
            throw new LogException("data folder " + folder + " belongs to node " + identity.self() + " of group "
                    + group + ", not to " + self
                    + ": start the node with the former address, or remove that node from the group and add"
                    + " this one with an"
                    + " empty folder");
        }
        return identity;
    }

    /** Whether the folder is unused. If it is somebody's home, that one's programs may have hidden files in it. */
    static boolean isFree(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .allMatch(name -> HARMLESS.contains(name) || name.startsWith("."));
        }
    }

    private static NodeIdentity found(Path folder, String group, WireEndpoint self) throws IOException {
        long incarnation = 0;
        while (incarnation == 0) {
            incarnation = new SecureRandom().nextLong();
        }
        NodeIdentity identity = new NodeIdentity(NodeIdentity.FORMAT, group, self.toString(), incarnation, false);
        DurableFile.write(folder.resolve(IDENTITY), identity.toText());
        return identity;
    }

    private static FileChannel lock(Path folder) throws IOException, LogException {
        FileChannel file = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            file.close();
            throw new LogException("data folder " + folder
                    + " is in use by another running node: stop that one, or give this one another folder");
        }
        return file;
    }

    /**
     * Checks that the folder still has everything that this node had in it.
     *
     * @param wayBack what to do if not, for the message
     * @return the log that was read for that
     */
    LogInspection requireWhole(String wayBack) throws LogException {
        try {
            LogInspection inspected = files().requireWhole(this::closeToEarlierReleases);
            if (identity.begun() && !Files.exists(reached())) {
                throw new DamagedFileException(
                        reached() + ", which records the last index of this node's log," + " is missing");
            }
            closeToEarlierReleases();
            OwnerOnly.createOrCloseFolder(snapshots()); // the data folder itself may be a volume that others can read
            return inspected;
        } catch (DamagedFileException e) {
            throw new LogException(
                    "this node has lost log entries or votes that others rely on, so it does not start: "
                            + e.getMessage()
                            + ". " + wayBack,
                    e);
        } catch (IOException e) {
            throw new LogException(
                    "the log in " + folder + " cannot be opened (" + e.getMessage()
                            + "): stop other processes that use it, or check its disk",
                    e);
        }
    }

    /** See {@link NodeIdentity#FORMAT}. */
    private void closeToEarlierReleases() throws IOException {
        if (!identity.format().equals(NodeIdentity.FORMAT)) {
            change(known -> known.withFormat(NodeIdentity.FORMAT));
        }
    }

    /** Rewrites the identity, if the function changes it. Waits for the disk. */
    synchronized void change(UnaryOperator<NodeIdentity> how) throws IOException {
        NodeIdentity changed = how.apply(identity);
        if (!changed.equals(identity)) {
            DurableFile.write(folder.resolve(IDENTITY), changed.toText());
            identity = changed;
        }
    }

    NodeIdentity identity() {
        return identity;
    }

    private NodeFiles files() {
        return new NodeFiles(log(), vote(), snapshots(), reached());
    }

    /** Opens the file that records how far the log went. */
    Reached openReached() throws LogException {
        try {
            return Reached.open(reached());
        } catch (IOException | DamagedFileException e) {
            throw new LogException(reached() + " can't be opened (" + e + "): check its disk", e);
        }
    }

    /** Records how far the log went. Waits for the disk. For one thread only. */
    void note(Reached reached) {
        try {
            if (reached.note() && !identity.begun()) {
                change(NodeIdentity::withLogBegun);
            }
        } catch (IOException e) {
            LOG.warn("could not record the last index of the log in {}, trying again", folder, e);
        }
    }

    long incarnation() {
        return identity.incarnation();
    }

    Path log() {
        return folder.resolve("log");
    }

    Path vote() {
        return folder.resolve("vote");
    }

    Path snapshots() {
        return folder.resolve("snapshots");
    }

    private Path reached() {
        return folder.resolve("reached");
    }

    Path peers() {
        return folder.resolve("peers");
    }

    @Override
    public String toString() {
        return folder.toString();
    }

    void close(Reached reached) {
        try {
            reached.close();
        } catch (IOException e) {
            LOG.debug("{} could not be closed", reached(), e);
        }
        close();
    }

    /** Unlocks the folder for other processes. */
    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            LOG.warn(
                    "the lock of data folder {} could not be released, and may be held until this" + " process ends",
                    folder,
                    e);
        }
    }
}
