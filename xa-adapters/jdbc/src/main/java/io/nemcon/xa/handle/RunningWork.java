package io.nemcon.xa.handle;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work that is running on a branch's connection, and cancels it. It is sealed before the branch ends, so
 * that a statement of another thread cannot slip in behind prepare. Thread-safe, and no thread ever waits to enter.
 *
 * <p>One counter holds all facts, so that entering and sealing are atomic: the sign bit says sealed, the lower half
 * counts the calls inside, and what is between them the result sets that are being moved to another row.
 */
public final class RunningWork {

    private static final int SEALED = Integer.MIN_VALUE;
    private static final int ROW = 1 << 16;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long a row may take that another thread is reading. One that takes longer is like a running statement. */
    private static final long ROW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final AtomicInteger inside = new AtomicInteger();
    private final StatementSet statements = new StatementSet();

    /** The result set that was moved last. Written before a row is counted, so whoever has seen the count sees it. */
    private @Nullable ResultSet rows;

    RunningWork() {}

    /** Counts a call. Returns false, and counts nothing, if the branch is sealed. */
    boolean tryEnter() {
        return inside.getAndUpdate(count -> count < 0 ? count : count + 1) >= 0;
    }

    void leave() {
        inside.getAndDecrement();
    }

    /** Like {@link #tryEnter}, for a result set that is to be moved to another row and may ask the database for it. */
    boolean tryEnterRow(ResultSet moved) {
        rows = moved;
        return inside.getAndUpdate(count -> count < 0 ? count : count + ROW) >= 0;
    }

    /** Called when the result set has moved, or failed to. */
    void leaveRow() {
        inside.getAndAdd(-ROW);
    }

    /** Lets {@link #cancel()} reach the statement until it is removed. */
    void add(Statement statement) {
        statements.add(statement);
    }

    void remove(Statement statement) {
        statements.remove(statement);
    }

    /** Refuses new work from now on. */
    public void seal() {
        inside.getAndUpdate(count -> count | SEALED);
    }

    void unseal() {
        inside.getAndUpdate(count -> count & ~SEALED);
    }

    /** Whether the end of the branch has begun. */
    public boolean isSealed() {
        return inside.get() < 0;
    }

    /** Whether work is running at this moment. */
    public boolean isBusy() {
        return inside.get() << 1 != 0;
    }

    /**
     * Whether no work is running. Lets another thread have the row that it is reading: most are in memory already, and
     * its next one is refused.
     */
    public boolean isIdle() {
        return !isBusy() || (short) inside.get() == 0 && awaitIdle(ROW_NANOS);
    }

    /** Waits until no work is running; returns false if the time is over first. An interrupt does not end the wait. */
    public boolean awaitIdle(long timeoutNanos) {
        long start = System.nanoTime();
        while (isBusy()) {
            if (System.nanoTime() - start > timeoutNanos) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Asks the driver to cancel each running statement, also one that only computes its next row. */
    public void cancel() throws SQLException {
        for (Statement statement : statements.all()) {
            cancel(statement);
        }
        ResultSet read = (inside.get() & ~SEALED) >= ROW ? rows : null;
        Statement reading = read == null ? null : read.getStatement();
        if (reading != null) {
            reading.cancel();
        }
    }

    /** The statement may end and be closed meanwhile, for which drivers throw all kinds of exceptions. */
    private void cancel(Statement statement) throws SQLException {
        try {
            statement.cancel();
        } catch (SQLException | RuntimeException failed) {
            if (statements.all().contains(statement)) {
                throw failed;
            }
        }
    }
}
