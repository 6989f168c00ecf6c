package io.nemcon.node.log.local;

import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.local.ApplyTask.Proposal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop that the log's one thread runs between opening and closing. Whoever has the {@linkplain Inbox#turn turn}
 * owns the proposals and the last index.
 *
 * <p>Each round takes the work that is waiting: reads and actions are done at once, proposals become one record. The
 * record is written and forced, and only then is each entry applied and its proposer answered (group commit). An error
 * of the disk ends the loop: nothing is forced a second time, because the system may have dropped what the first force
 * left unwritten. A disk without room for the next segment does not end it: that record is in no file, so its proposals
 * are refused, and later ones may find room again.
 */
final class ApplyLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ApplyLoop.class);
    /** Work taken in one round, so that a flood of reads cannot hold up what was proposed. */
    private static final int ROUND_MAX = 4096;

    /** Longest write of a record after which a thread that waits for an entry may write the next one itself. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Time for which that holds. A disk that nobody has written to for longer may have begun to hang. */
    static final long QUICK_FOR_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Inbox inbox;
    private final LogListener listener;
    private final SegmentWriter writer;
    private final SnapshotTaker snapshots;
    private final RecordBuffer record;
    private final long term;
    private final Deque<Proposal> gathered = new ArrayDeque<>();
    private @Nullable Proposal heldBack;
    private boolean hasRoom = true;
    private long lastIndex;
    private long quickUntilNanos = System.nanoTime();
    private boolean over;

    /** Why another thread could not go on with the log. */
    private @Nullable Throwable failure;

    ApplyLoop(Inbox inbox, LogListener listener, OpenLog open, SnapshotTaker snapshots, LocalLogConfig config) {
        this.inbox = inbox;
        this.listener = listener;
        this.writer = open.writer();
        this.snapshots = snapshots;
        this.record = new RecordBuffer(config.recordBytesMax(), config.segmentBytesMax());
        this.term = open.term();
        this.lastIndex = open.recovered().lastIndex();
    }

    /** Index of the last applied entry. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns when the inbox is asked to close; throws when the log has failed for good. */
    void run() throws Throwable {
        inbox.turn().lock();
        try {
            runInTurn();
        } finally {
            over = true;
            inbox.turn().unlock();
        }
    }

    private void runInTurn() throws Throwable {
        while (!inbox.isClosing()) {
            requireSound();
            int taken = takeWork(false);
            commit();
            if (inbox.pollSnapshotAsked()) {
                snapshots.request();
            }
            snapshots.takeIfDue(listener, lastIndex, term);
            if (taken == 0) {
                inbox.awaitWork(snapshots::isDue);
            }
        }
        requireSound(); // it may have failed while it was asked to close
    }

    private void requireSound() throws Throwable {
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Runs something that proposes, on a thread that is going to wait for the answer. If nobody works on the log, this
     * thread then appends the entry itself. To wake the log's thread and to be woken by it costs a transaction 0.07 ms
     * of processor time, and takes up to 0.2 ms.
     *
     * <p>A thread can't leave a write before it has ended, whatever its timeout. So a disk that is slow, or has rested,
     * is left to the log's thread; only one that hangs all of a sudden holds up its one caller. All disks are left to
     * it by virtual threads, for others need their carrier meanwhile.
     */
    <T> T awaited(Supplier<T> proposing) {
        ReentrantLock turn = inbox.turn();
        if (turn.isHeldByCurrentThread()
                || turn.hasQueuedThreads()
                || Thread.currentThread().isVirtual()
                || !turn.tryLock()) {
            return proposing.get();
        }
        boolean left = true;
        try {
            T answer = proposing.get();
            if (quickUntilNanos - System.nanoTime() > 0 && !over && failure == null) {
                appendHere();
            }
            left = !gathered.isEmpty() || failure != null || snapshots.isDue();
            return answer;
        } finally {
            turn.unlock();
            if (left || !inbox.isEmpty()) {
                inbox.leave();
            }
        }
    }

    /**
     * Appends what was proposed. All other work, and a record that needs a new segment, is left to the log's thread.
     */
    private void appendHere() {
        try {
            takeWork(true);
            if (writer.hasRoomFor(record)) {
                commit();
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = e;
        }
    }

    /** Adds a proposal to the record; one that does not fit waits for the next. */
    void gather(Proposal proposal) {
        if (gathered.isEmpty()) {
            record.begin(lastIndex + 1, term);
        } else if (!record.hasRoomFor(proposal.entry())) {
            heldBack = proposal;
            return;
        }
        record.add(proposal.entry());
        gathered.add(proposal);
    }

    /** Fails all work that was taken and not answered. */
    void abandonAll(String why) {
        gathered.forEach(proposal -> abandon(proposal, why));
        if (heldBack != null) {
            abandon(heldBack, why);
        }
        inbox.seal(work -> abandon(work, why));
    }

    private int takeWork(boolean entriesOnly) {
        int taken = 0;
        try {
            Proposal first = heldBack;
            if (first != null) {
                heldBack = null;
                gather(first);
            }
            while (heldBack == null && taken < ROUND_MAX) {
                ApplyTask work = entriesOnly && !inbox.hasEntryFirst() ? null : inbox.poll();
                if (work == null) {
                    break;
                }
                taken++;
                take(work);
            }
            return taken;
        } finally {
            inbox.taken(taken);
        }
    }

    private void commit() throws IOException {
        if (gathered.isEmpty()) {
            return;
        }
        long beganNanos = System.nanoTime();
        try {
            writer.append(record);
            long endedNanos = System.nanoTime();
            quickUntilNanos = endedNanos - beganNanos > QUICK_NANOS ? endedNanos : endedNanos + QUICK_FOR_NANOS;
        } catch (OutOfSpaceException e) {
            String why = e.getMessage() + ": free some space, and the log continues by itself";
            noteSpace(false, why);
            refuseGathered(why);
            return;
        }
        noteSpace(true, "the log's disk has free space again");
        snapshots.appended(record.bytes());
        for (Proposal next = gathered.peek(); next != null; next = gathered.peek()) {
            List<Result> results = listener.onCommitted(lastIndex + 1, term, next.entry());
            lastIndex++;
            gathered.remove();
            answer(next, lastIndex, results);
        }
    }

    /** Logs the change, not each refusal. */
    private void noteSpace(boolean room, String what) {
        if (room != hasRoom) {
            hasRoom = room;
            LOG.warn("{}", what);
        }
    }

    private void refuseGathered(String why) {
        for (Proposal next = gathered.poll(); next != null; next = gathered.poll()) {
            refuse(next, why);
        }
    }

    private void take(ApplyTask work) {
        guard(() -> work.take(this));
    }

    private static void answer(Proposal proposal, long index, List<Result> results) {
        guard(() -> proposal.callback().committed(index, results));
    }

    private static void refuse(Proposal proposal, String why) {
        guard(() -> proposal.callback().failed(ProposeFailure.BUSY, why));
    }

    static void abandon(ApplyTask work, String why) {
        guard(() -> work.abandon(why));
    }

    /** Runs a caller's code. Its exception must not end the log for everybody else. */
    private static void guard(Runnable callersCode) {
        try {
            callersCode.run();
        } catch (RuntimeException e) {
            LOG.error("a callback of the log threw an exception", e);
        }
    }
}
