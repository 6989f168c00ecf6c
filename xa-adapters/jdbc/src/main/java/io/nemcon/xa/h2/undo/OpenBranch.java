package io.nemcon.xa.h2.undo;

import java.util.ArrayList;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.mvstore.tx.Transaction;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A branch that works or has voted, and the guards that it holds.
 *
 * <pre>
 * WORKING   vote -> VOTED; its local transaction ends without one -> holds nothing
 * VOTED     commit -> OVER; undo -> UNDOING
 * UNDOING   undone -> OVER
 * </pre>
 */
final class OpenBranch {

    enum State {
        WORKING,
        VOTED,
        UNDOING,
        OVER
    }

    /** Limit of images of one branch. Their numbers begin with the branch's number times this. */
    static final long IMAGES_MAX = 1L << 20;

    private record Held(HeldKeys guards, Value[] key) {}

    final long tx;

    /** The local transaction of the branch; null if it was read when the database was opened. */
    private final @Nullable Transaction transaction;

    private final List<Held> held = new ArrayList<>();
    private final List<GuardedTable> written = new ArrayList<>();
    private volatile State state;
    private volatile @Nullable BranchKey key;
    private volatile String application = "";
    private volatile long sinceMs = System.currentTimeMillis();
    private long images;

    OpenBranch(long tx, @Nullable Transaction transaction, State state) {
        this.tx = tx;
        this.transaction = transaction;
        this.state = state;
    }

    State state() {
        return state;
    }

    /** Changes the state, and wakes the sessions that wait for the branch. */
    synchronized void become(State next) {
        state = next;
        notifyAll();
    }

    /** Waits until the branch is over or being undone, or the time has passed. */
    synchronized void awaitChange(long ms) throws InterruptedException {
        long start = System.nanoTime();
        long left = ms;
        while (left > 0 && isOpen() && state != State.UNDOING) {
            wait(left);
            left = ms - (System.nanoTime() - start) / 1_000_000;
        }
    }

    boolean isOpen() {
        return switch (state) {
            case WORKING -> transaction != null && transaction.getStatus() != Transaction.STATUS_CLOSED;
            case VOTED, UNDOING -> true;
            case OVER -> false;
        };
    }

    /** Whether the local transaction is over, so that the vote is committed or lost. */
    boolean hasEndedLocally() {
        return transaction == null || transaction.getStatus() == Transaction.STATUS_CLOSED;
    }

    boolean worksIn(Transaction other) {
        return state == State.WORKING && transaction == other;
    }

    void named(BranchKey key, String application, long sinceMs) {
        this.key = key;
        this.application = application;
        this.sinceMs = sinceMs;
    }

    @Nullable
    BranchKey key() {
        return key;
    }

    long sinceMs() {
        return sinceMs;
    }

    /** Returns the number of the next image; -1 at the limit. */
    long nextImage() {
        return images + 1 == IMAGES_MAX ? -1 : tx * IMAGES_MAX + images++;
    }

    void wrote(GuardedTable table) {
        for (GuardedTable one : written) {
            if (one.table.equals(table.table)) {
                return;
            }
        }
        written.add(table);
    }

    List<GuardedTable> written() {
        return written;
    }

    /** Counts the images. A rollback to a savepoint may have removed some. */
    int countImages(SessionLocal session) {
        int count = 0;
        for (GuardedTable table : written) {
            for (Cursor each = table.imagesOf(session, tx); each.next(); ) {
                count++;
            }
        }
        return count;
    }

    void remember(HeldKeys guards, Value[] key) {
        held.add(new Held(guards, key));
    }

    /** Releases all guards. To be called when the branch's work is settled, or rolled back. */
    void release() {
        held.forEach(one -> one.guards.release(one.key, this));
        held.clear();
    }

    /** Describes the branch, as the subject of a sentence. */
    String message() {
        BranchKey known = key;
        return known == null
                ? "a transaction that is still running"
                : "transaction " + known.gtridText() + (application.isEmpty() ? "" : " of " + application);
    }
}
