package io.nemcon.server.raft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.node.files.OwnerOnly;
import io.nemcon.node.log.LogException;
import io.nemcon.server.backup.BackupFile;
import io.nemcon.server.raft.disk.Folders;
import io.nemcon.server.raft.disk.SnapshotFolder;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.server.tree.GroupState;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Restores a group from a backup: creates the data folder of one of its nodes. Every founding node of the restored
 * group needs such a folder, made from the same copy. Nodes with empty folders could elect one of themselves, and
 * decide without regard to what was restored.
 *
 * <p>Therefore the name of a restored group says which copy it was made from, and a founding node of such a group does
 * not start with an empty folder. A node that is added later starts with an empty one as usual.
 */
public final class GroupRestore {

    private static final String MARK = "-restored-";
    private static final String MAKING = "restoring";
    private static final String IDENTITY = "identity";
    private static final Pattern RESTORED = Pattern.compile("(.*)" + MARK + "[0-9a-f]{8}");

    /** Term of the snapshot that a restored log begins with. */
    static final int FIRST_TERM = 1;

    private GroupRestore() {}

    /**
     * The result of a restoration.
     *
     * @param incarnation the incarnation of the restored group
     * @param unfinished number of decided transactions that agents will finish
     */
    public record Restored(int incarnation, int unfinished, int incidentsOpen) {}

    /**
     * Creates the data folder of this configuration from a copy.
     *
     * @param copy a {@link BackupFile}, or the copy of a node's folder that was made while it did not run
     * @throws LogException if the copy can't be read, the folder is not empty, or the group's name does not say which
     *     copy it was made from
     */
    public static Restored run(RaftLogConfig config, Path copy) throws LogException {
        ProtobufWarning.silence();
        Path folder = config.folder();
        Path making = folder.resolve(MAKING); // inside, for a volume's root can't be replaced by another folder
        try {
            requireEmpty(folder);
            OwnerOnly.createOrCloseFolder(folder);
            Path scratch = OwnerOnly.createFolder(making.resolve("scratch"));
            try {
                SavedState saved = read(copy, scratch);
                ByteChunks state = restored(saved, copy);
                Ledger ledger = saved.ledger();
                requireName(config.group(), state);
                make(making.resolve("node"), new SnapshotFile(ledger.index(), FIRST_TERM, state), config);
                Ledger.Counts counts = ledger.counts();
                return new Restored(ledger.incarnation(), counts.unfinished(), counts.incidentsOpen());
            } finally {
                Folders.delete(making);
            }
        } catch (IOException failed) {
            throw new LogException("data folder " + folder + " can't be created (" + failed + ")", failed);
        }
    }

    /** Writes the folder. The identity comes last: without it the folder belongs to no node. */
    private static void make(Path making, SnapshotFile state, RaftLogConfig config) throws IOException, LogException {
        try (DataFolder made = DataFolder.open(making, config.group(), config.self())) {
            write(OwnerOnly.createFolder(made.snapshots()), state, config);
            Files.move(
                    made.snapshots(), config.folder().resolve(made.snapshots().getFileName()));
        }
        DurableFile.write(config.folder().resolve(IDENTITY), Files.readString(making.resolve(IDENTITY)));
    }

    /** Reads a file of {@code nemcon backup save}, or the copy of a node's folder. */
    private static SavedState read(Path copy, Path scratch) throws LogException {
        if (!Files.exists(copy)) {
            throw new LogException("there is no file or folder " + copy);
        }
        if (!Files.isRegularFile(copy)) {
            return new BackupFolder(copy).state(scratch);
        }
        try {
            BackupFile backup = BackupFile.read(copy);
            return new SavedState(backup.ledger(), GroupState.of(backup.state()).tree());
        } catch (IOException unreadable) {
            throw new LogException("the backup can't be restored: " + unreadable.getMessage(), unreadable);
        }
    }

    private static ByteChunks restored(SavedState backup, Path copy) throws LogException {
        try {
            return backup.restore();
        } catch (IllegalArgumentException unusable) {
            throw new LogException(
                    "the copy " + copy + " holds no group that can be restored: " + unusable.getMessage(), unusable);
        }
    }

    private static void requireEmpty(Path folder) throws IOException, LogException {
        if (!Files.exists(folder)) {
            return;
        }
        if (Files.exists(folder.resolve(MAKING)) && !Files.exists(folder.resolve(IDENTITY))) {
            Folders.delete(folder.resolve("snapshots")); // left by a restoration that was cut short
            Folders.delete(folder.resolve(MAKING));
        }
        if (!DataFolder.isFree(folder)) {
            throw new LogException("data folder " + folder
                    + " is not empty: a group is restored into new folders; move the old one away");
        }
    }

    private static void requireName(String group, ByteChunks state) throws LogException {
        var before = RESTORED.matcher(group);
        String name = (before.matches() ? before.group(1) : group)
                + MARK
                + String.format(Locale.ROOT, "%08x", state.checksum());
        if (!name.equals(group)) {
            throw new LogException("group.name is " + group + ": set group.name=" + name
                    + " on every node of the restored group, so that nodes that were not restored from this"
                    + " copy can't join it");
        }
    }

    static boolean isRestored(RaftLogConfig config) {
        return RESTORED.matcher(config.group()).matches();
    }

    /** @throws LogException if this node would found a restored group, and its folder is empty */
    static void requireRestored(RaftLogConfig config) throws LogException {
        if (isRestored(config)
                && config.founding()
                && !config.foundingConfig().manual()
                && !Files.exists(config.folder().resolve(IDENTITY))) {
            throw new LogException("group " + config.group() + " was restored from a backup, and data folder "
                    + config.folder() + " is empty: first start this node with --restore-from and the same"
                    + " backup as the other nodes. If the restored group is running and only this node has lost its"
                    + " disk, start it with group.founding=manual");
        }
    }

    static void write(Path snapshots, SnapshotFile state, RaftLogConfig config) throws IOException {
        NodeOptions options = new NodeOptions();
        options.setSnapshotUri(snapshots.toString());
        SnapshotStorage storage = DefaultJRaftServiceFactory.newInstance().createSnapshotStorage(options);
        if (!storage.init(null)) {
            throw new IOException("JRaft can't write snapshots to " + snapshots);
        }
        SnapshotWriter writer = storage.create();
        if (writer == null) {
            throw new IOException("JRaft can't begin a snapshot in " + snapshots);
        }
        state.write(Path.of(writer.getPath(), SnapshotFile.NAME));
        SnapshotMeta meta = SnapshotMeta.newBuilder()
                .setLastIncludedIndex(state.index())
                .setLastIncludedTerm(state.term())
                .addAllPeers(raft(config.voters()))
                .addAllLearners(raft(config.observers()))
                .build();
        boolean whole = writer.addFile(SnapshotFile.NAME, SnapshotFolder.noteOf(meta)) && writer.saveMeta(meta);
        writer.close();
        if (!whole || !writer.isOk()) {
            throw new IOException("JRaft did not accept the snapshot in " + snapshots);
        }
        storage.shutdown();
    }

    private static List<String> raft(List<WireEndpoint> members) {
        return members.stream()
                .map(member -> PeerAddresses.raft(member).toString())
                .toList();
    }
}
