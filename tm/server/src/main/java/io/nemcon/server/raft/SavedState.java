package io.nemcon.server.raft;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.ledger.Restoration;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.server.tree.GroupState;
import io.nemcon.server.tree.Pins;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeEntry;
import io.nemcon.server.tree.TreeSnapshot;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ledger and the tree of a backup, while a group is restored from it. A fault in the tree loses only the tree. */
final class SavedState {

    private static final Logger LOG = LoggerFactory.getLogger(SavedState.class);

    private final Ledger ledger;

    /** Null once it has failed. */
    private @Nullable Tree tree = new Tree();

    /** @param savedTree null if the tree was not used */
    SavedState(Ledger ledger, @Nullable ByteChunks savedTree) {
        this.ledger = ledger;
        if (savedTree != null) {
            withTree(empty -> tree = TreeSnapshot.read(savedTree));
        }
        updatePins();
    }

    Ledger ledger() {
        return ledger;
    }

    void apply(long index, long term, byte[] entry) {
        if (TreeEntry.isForTree(entry)) {
            ledger.apply(index, term, EntryCodec.decode(TreeEntry.forLedger(entry)));
            long timeMs = TreeEntry.timeMs(entry);
            withTree(present ->
                    TreeEntry.commands(entry).forEach(command -> present.apply(command, timeMs, ledger.version())));
        } else {
            ledger.apply(index, term, EntryCodec.decode(entry));
            updatePins();
        }
    }

    /**
     * Turns this into the state of the restored group, and returns that as a snapshot.
     *
     * @throws IllegalArgumentException see {@link Restoration#of}
     */
    ByteChunks restore() {
        Restoration.of(ledger);
        // The lost group may have raised its version after the backup, and given out fencing tokens by the newer rule.
        Command raise = new Command.RaiseVersion(LedgerVersions.OURS.newest());
        ledger.apply(ledger.index() + 1, GroupRestore.FIRST_TERM, new Entry(ledger.timeMs(), List.of(raise)));
        boolean used = tree != null && tree.zxid() != 0;
        if (used) {
            updatePins();
            withTree(Tree::restoreFromBackup);
        }
        return new GroupState(LedgerSnapshot.capture(ledger), used && tree != null ? TreeSnapshot.capture(tree) : null)
                .toChunks();
    }

    private void updatePins() {
        withTree(present -> present.pin(ledger.lockNames(Pins.PREFIX)));
    }

    private void withTree(Consumer<Tree> step) {
        try {
            if (tree != null) {
                step.accept(tree);
            }
        } catch (RuntimeException failed) {
            LOG.error("the ZooKeeper tree in the backup cannot be read, so the group is restored without it", failed);
            tree = null;
        }
    }
}
