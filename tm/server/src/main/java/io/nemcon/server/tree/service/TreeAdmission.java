package io.nemcon.server.tree.service;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.ledger.Growth;
import io.nemcon.core.ledger.LedgerUsage;
import io.nemcon.core.ledger.StateKind;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.node.budget.StateBudget;
import io.nemcon.server.tree.RefusedWrite;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCodec;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeGrowth;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the writes that exceed the memory budget out of the leader's log. Thread-safe.
 *
 * @param tree called on the tree's thread
 */
record TreeAdmission(TreeThread thread, Supplier<Tree> tree, Supplier<StateBudget> budget) {

    private static final String OWNER = LedgerUsage.ownerOf(Source.ZOOKEEPER);

    /** For all but the first refusal in a batch, so that the batch hardly grows. */
    private static final String SHORT_REFUSAL = "the memory budget has no room";

    /**
     * Proposes a batch, in which each write that does not fit is replaced with a {@link RefusedWrite}. Fails with a
     * {@link WireException} if an import does not fit.
     */
    CompletableFuture<Void> admit(byte[] batch, Function<byte[], CompletableFuture<Void>> propose) {
        return budget.get().isEnforced()
                ? thread.call(() -> decide(batch, propose)).thenCompose(Function.identity())
                : propose.apply(batch);
    }

    private CompletableFuture<Void> decide(byte[] batch, Function<byte[], CompletableFuture<Void>> propose) {
        List<TreeCommand> commands;
        try {
            commands = TreeCodec.decode(new ByteReader(batch));
        } catch (MalformedBytesException unreadable) {
            return propose.apply(batch); // every replica skips it
        }
        measure();
        long reservedBytes = 0;
        boolean replaced = false;
        for (int i = 0; i < commands.size(); i++) {
            long bytes = TreeGrowth.of(commands.get(i), tree.get());
            String refusal = bytes == 0 ? "" : budget.get().reserveOrRefuse(growth(bytes));
            if (refusal.isEmpty()) {
                reservedBytes += bytes;
            } else if (commands.get(i) instanceof TreeCommand.Write write) {
                commands.set(i, RefusedWrite.of(write, replaced ? SHORT_REFUSAL : refusal));
                replaced = true;
            } else {
                budget.get().applied(growth(reservedBytes));
                return CompletableFuture.failedFuture(new WireException(WireStatus.REFUSED, refusal));
            }
        }
        CompletableFuture<Void> committed = propose.apply(replaced ? TreeCodec.encode(commands) : batch);
        if (reservedBytes > 0) {
            Growth reserved = growth(reservedBytes);
            // The entry is handed to the tree's thread before its commit is reported, so this task follows it.
            committed.whenComplete((done, failure) -> thread.execute(() -> {
                measure();
                budget.get().applied(reserved);
            }));
        }
        return committed;
    }

    /** Tells the budget the tree's size. Only for the tree's thread. */
    void measure() {
        budget.get().treeMeasured(TreeGrowth.bytesOf(tree.get()));
    }

    private static Growth growth(long bytes) {
        return new Growth(StateKind.TREE, OWNER, bytes);
    }
}
