package io.nemcon.server.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.log.LogException;
import io.nemcon.server.raft.disk.CopiedLog;
import io.nemcon.server.tree.GroupState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the copy of a node's data folder, which was made while that node did not run. Writes nothing to it.
 *
 * <p>Every entry of its log counts, also one that may have reached no majority: a decision that nobody was told does no
 * harm, a missing one does.
 */
record BackupFolder(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(BackupFolder.class);
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot_\\d+");

    /**
     * Returns the state as it was after the last entry of the log.
     *
     * @param scratch an empty folder for a copy of the log, because the copy itself is only read
     */
    SavedState state(Path scratch) throws LogException {
        if (!Files.isRegularFile(folder.resolve("identity"))) {
            throw new LogException("there is no file 'identity' in " + folder + ": give a backup file written"
                    + " by 'nemcon backup save', or a copy of a node's whole data folder, made while that"
                    + " node was stopped");
        }
        try {
            SavedState state = snapshot();
            Ledger ledger = state.ledger();
            replay(CopiedLog.open(folder, ledger.index(), scratch), state);
            String tooNew = LedgerVersions.OURS.refusalOf(ledger.version());
            if (!tooNew.isEmpty()) {
                throw new IOException(tooNew);
            }
            return state;
        } catch (IOException | MalformedBytesException | IllegalStateException damaged) {
            throw new LogException("the copy " + folder + " can't be read: " + damaged.getMessage(), damaged);
        }
    }

    private SavedState snapshot() throws IOException {
        Path snapshots = folder.resolve("snapshots");
        if (!Files.isDirectory(snapshots)) {
            return new SavedState(new Ledger(), null);
        }
        try (Stream<Path> all = Files.list(snapshots)) {
            Optional<Path> newest = all.filter(one ->
                            SNAPSHOT.matcher(one.getFileName().toString()).matches())
                    .max(Comparator.comparingLong(BackupFolder::index));
            if (newest.isEmpty()) {
                return new SavedState(new Ledger(), null);
            }
            GroupState saved = GroupState.of(
                    SnapshotFile.read(newest.get().resolve(SnapshotFile.NAME)).state());
            return new SavedState(LedgerSnapshot.read(saved.ledger()), saved.tree());
        }
    }

    private static long index(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring("snapshot_".length()));
    }

    /** Applies the log to the state. What follows a damaged entry is left out, as if the copy were older. */
    private static void replay(CopiedLog log, SavedState state) throws IOException {
        long after = state.ledger().index();
        if (log.last() > after && log.first() > after + 1) {
            throw new IOException("its log begins at entry " + log.first() + ", but its newest snapshot ends at entry "
                    + after + ", so the entries in between are missing");
        }
        for (long index = after + 1; index <= log.last(); index++) {
            LogEntry entry = log.entry(index);
            if (entry == null) {
                LOG.warn("entry {} of the copy's log can't be read; only the entries before it are restored", index);
                return;
            }
            apply(entry, index, state);
        }
    }

    private static void apply(LogEntry entry, long index, SavedState state) {
        if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
            ByteBuffer data = entry.sliceData();
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            if (GroupStateMachine.hasCommands(bytes)) {
                state.apply(index, entry.getId().getTerm(), bytes);
            }
        }
    }
}
