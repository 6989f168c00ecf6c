package io.nemcon.server.tree.service;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.internal.ForwardingLog;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.DeferredSnapshots;
import io.nemcon.server.tree.GroupState;
import io.nemcon.server.tree.TreeEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The group's log as the ledger sees it. It takes the tree's entries and the tree's part of snapshots out of what the
 * ledger gets, and hands them to the tree's thread. Until the tree is used, it passes everything on unchanged.
 */
final class TreeLog implements ForwardingLog {

    /** What the tree is told, on the apply thread and in the order of the log. */
    interface TreeInput {

        void entry(byte[] entry);

        /** @param lockNames all of the ledger's locks that pin nodes */
        void pins(List<String> lockNames);

        /** @param tree null if the snapshot has none */
        void restore(@Nullable ByteChunks tree, List<String> lockNames);

        /** @param term the term in which this node leads; 0 if it does not */
        void leading(long term);

        /** Returns the tree's snapshot as of everything that it was told so far. */
        CompletableFuture<ByteChunks> snapshot();
    }

    private final ReplicatedLog log;
    private final TreeInput tree;
    private final Supplier<List<String>> pinsOfLedger;

    /** Whether the log has had an entry for the tree. Written on the apply thread. */
    private volatile boolean used;

    /** The pins that the tree was told last. Apply thread only. */
    private List<String> pins = List.of();

    /** @param pinsOfLedger called on the apply thread */
    TreeLog(ReplicatedLog log, TreeInput tree, Supplier<List<String>> pinsOfLedger) {
        this.log = log;
        this.tree = tree;
        this.pinsOfLedger = pinsOfLedger;
    }

    /** Adds the tree to the ledger's snapshot. Called on the apply thread, right after that was taken. */
    CompletableFuture<ByteChunks> withTree(ByteChunks ledger) {
        return used
                ? tree.snapshot().thenApply(bytes -> new GroupState(ledger, bytes).toChunks())
                : CompletableFuture.completedFuture(ledger);
    }

    @Override
    public ReplicatedLog log() {
        return log;
    }

    @Override
    public void start(LogListener ledger) throws LogException {
        log.start(new Splitter(ledger));
    }

    private final class Splitter implements LogListener, DeferredSnapshots {

        private final LogListener ledger;

        private Splitter(LogListener ledger) {
            this.ledger = ledger;
        }

        @Override
        public List<Result> onCommitted(long index, long term, byte[] entry) {
            boolean forTree = TreeEntry.isForTree(entry);
            List<Result> results = ledger.onCommitted(index, term, forTree ? TreeEntry.forLedger(entry) : entry);
            if (forTree ? !used : used) { // the first entry for the tree, or one that may have changed the locks
                used = true;
                updatePins();
            }
            if (forTree) {
                tree.entry(entry);
            }
            return results;
        }

        private void updatePins() {
            List<String> now = pinsOfLedger.get();
            if (!now.equals(pins)) {
                pins = now;
                tree.pins(now);
            }
        }

        @Override
        public void onStateChange(LogState state) {
            ledger.onStateChange(state);
            tree.leading(state.role() == Role.LEADER ? state.term() : 0);
        }

        @Override
        public ByteChunks takeSnapshot() {
            throw new UnsupportedOperationException("internal error: the ledger's thread must not wait for the tree");
        }

        @Override
        public CompletableFuture<ByteChunks> beginSnapshot() {
            return withTree(ledger.takeSnapshot());
        }

        @Override
        public void restoreSnapshot(long index, long term, ByteChunks snapshot) {
            GroupState state = GroupState.of(snapshot);
            ledger.restoreSnapshot(index, term, state.ledger());
            if (used || state.tree() != null) {
                used = state.tree() != null;
                pins = pinsOfLedger.get();
                tree.restore(state.tree(), pins);
            }
        }

        @Override
        public void onFailure(Throwable cause) {
            tree.leading(0);
            ledger.onFailure(cause);
        }
    }
}
