package io.nemcon.server.tree.service;

import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.server.tree.TreeEntry;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Writes batches of the tree's commands into the leader's log. It has a queue of its own and one entry under way at
 * most, so that a flood of writes cannot crowd out the ledger's entries. Thread-safe.
 */
final class TreeProposer {

    /** Where a batch comes from. Its sender answers its clients only once it has applied the entry itself. */
    enum Origin {
        LEADER,
        FOLLOWER,
        OBSERVER
    }

    /** Size of an entry with several batches. */
    static final int ENTRY_BYTES_MAX = 4 * 1024 * 1024;

    /** Size of a batch, which then has an entry of its own. The log takes entries of up to 8 MiB. */
    static final int BATCH_BYTES_MAX = 8 * 1024 * 1024 - 4096;

    private static final int WAITING_BYTES_MAX = 4 * ENTRY_BYTES_MAX;

    /** What a batch counts beyond its bytes, which also limits the number of small batches. */
    private static final int BATCH_OVERHEAD_BYTES = 256;

    private record Batch(byte[] commands, Origin origin, long term, CompletableFuture<Void> committed) {

        int bytes() {
            return commands.length + BATCH_OVERHEAD_BYTES;
        }
    }

    private final ReplicatedLog log;
    private final LongSupplier timeMs;

    /** This and the next two fields are guarded by this object's monitor. */
    private final Queue<Batch> waiting = new ArrayDeque<>();

    private int waitingBytes;
    private boolean underWay;

    TreeProposer(ReplicatedLog log, LongSupplier timeMs) {
        this.log = log;
        this.timeMs = timeMs;
    }

    /** Proposes a batch in this term. The future completes when it is committed, or with a {@link WireException}. */
    CompletableFuture<Void> propose(byte[] commands, Origin origin, long term) {
        Batch batch = new Batch(commands, origin, term, new CompletableFuture<>());
        if (commands.length > BATCH_BYTES_MAX) {
            return refusal(WireStatus.REFUSED, "treeEntryBytesMax", BATCH_BYTES_MAX);
        }
        synchronized (this) {
            if (waitingBytes + batch.bytes() > WAITING_BYTES_MAX) {
                return refusal(WireStatus.BUSY, "treeWaitingBytesMax", WAITING_BYTES_MAX);
            }
            waiting.add(batch);
            waitingBytes += batch.bytes();
        }
        sendNext();
        return batch.committed();
    }

    /** Logs an empty entry beside the queue, so that it takes as long as the decision of a transaction. */
    CompletableFuture<Void> probe(long term) {
        CompletableFuture<Void> committed = new CompletableFuture<>();
        log.propose(TreeEntry.encode(timeMs.getAsLong(), List.of()), term, new ReplicatedLog.ProposeCallback() {
            @Override
            public void committed(long index, List<Result> results) {
                committed.complete(null);
            }

            @Override
            public void failed(ReplicatedLog.ProposeFailure failure, String why) {
                committed.completeExceptionally(new WireException(WireStatus.UNAVAILABLE, why));
            }
        });
        return committed;
    }

    private static CompletableFuture<Void> refusal(WireStatus status, String limit, int value) {
        return CompletableFuture.failedFuture(
                new WireException(status, "limit " + limit + " of " + value + " reached"));
    }

    /** Returns whether it has sent an entry. */
    private boolean sendNext() {
        List<Batch> batches = takeForEntry();
        if (batches.isEmpty()) {
            return false;
        }
        byte[] entry = TreeEntry.encode(
                timeMs.getAsLong(), batches.stream().map(Batch::commands).toList());
        log.propose(entry, batches.get(0).term(), new Sent(batches));
        return true;
    }

    private synchronized List<Batch> takeForEntry() {
        List<Batch> batches = new ArrayList<>();
        int bytes = 0;
        for (Batch next = waiting.peek(); !underWay && next != null; next = waiting.peek()) {
            if (!batches.isEmpty()
                    && (bytes + next.bytes() > ENTRY_BYTES_MAX
                            || next.term() != batches.get(0).term())) {
                break;
            }
            batches.add(waiting.remove());
            bytes += next.bytes();
        }
        waitingBytes -= bytes;
        underWay |= !batches.isEmpty();
        return batches;
    }

    private final class Sent implements ReplicatedLog.ProposeCallback {

        private final List<Batch> batches;

        private Sent(List<Batch> batches) {
            this.batches = batches;
        }

        @Override
        public void committed(long index, List<Result> results) {
            if (!continueWithNext()) {
                announceCommit();
            }
            batches.forEach(batch -> batch.committed().complete(null));
        }

        /**
         * Other nodes learn of a commit from the leader's next message. A read index sends voters a heartbeat at once.
         * Observers get no such heartbeat, so an empty entry follows for them.
         */
        private void announceCommit() {
            if (batches.stream().anyMatch(batch -> batch.origin() == Origin.OBSERVER)) {
                propose(new byte[0], Origin.LEADER, batches.get(0).term());
            } else if (batches.stream().anyMatch(batch -> batch.origin() == Origin.FOLLOWER)) {
                log.readIndex(ReplicatedLog.ReadCallback.IGNORED);
            }
        }

        @Override
        public void failed(ReplicatedLog.ProposeFailure failure, String why) {
            WireStatus status = switch (failure) {
                case NOT_LEADER -> WireStatus.NOT_LEADER;
                case BUSY -> WireStatus.BUSY;
                case UNKNOWN -> WireStatus.UNKNOWN_OUTCOME;
            };
            batches.forEach(batch -> batch.committed().completeExceptionally(new WireException(status, why)));
            continueWithNext();
        }

        private boolean continueWithNext() {
            synchronized (TreeProposer.this) {
                underWay = false;
            }
            return sendNext();
        }
    }
}
