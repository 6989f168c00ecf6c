package io.nemcon.xa.pool;

import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection of an application's data source, on which side connections take turns. It is kept from {@link #keep}
 * until {@link #cancel}, and replaced when it breaks. At other times it is borrowed for each turn. A thread may begin a
 * turn within its own. Thread-safe.
 */
final class Reservation {

    private final Connecting.Opening<LentConnection> source;
    private final boolean keepsSessionState;
    private final Runnable onBroken;

    /** This and the fields below are guarded by this object. Drivers and pools are called without its monitor. */
    private @Nullable LentConnection connection;

    private boolean kept;
    private boolean evictWhenFree;
    private volatile boolean vacant;

    /** The threads that wait for a turn, in the order of their arrival. */
    private final Deque<Thread> waiting = new ArrayDeque<>();

    private @Nullable Thread owner;
    private int turns;
    private boolean fetching;
    private @Nullable SQLException fetchFailure;

    /**
     * @param keepsSessionState whether adapters leave locks and variables in the session, so that it is not given back
     * @param onBroken is called before a broken connection is replaced
     */
    Reservation(Connecting.Opening<LentConnection> source, boolean keepsSessionState, Runnable onBroken) {
        this.onBroken = onBroken;
        this.source = source;
        this.keepsSessionState = keepsSessionState;
    }

    synchronized void keep() {
        kept = true;
        vacant = connection == null;
    }

    void cancel() {
        synchronized (this) {
            evictWhenFree = kept && keepsSessionState;
            kept = false;
            vacant = false;
        }
        giveBackIfFree();
    }

    synchronized boolean keepsConnection() {
        return kept && connection != null;
    }

    /** Whether the connection that is to be kept has to be replaced. */
    boolean isVacant() {
        return vacant;
    }

    /** Takes the connection if one is needed, and gives it back otherwise. */
    void offer(LentConnection offered) {
        synchronized (this) {
            if (connection == null && (kept || owner != null)) {
                connection = offered;
                vacant = false;
                notifyAll();
                return;
            }
        }
        Connecting.close(offered);
    }

    /** Returns a side connection whose turn it is, on a session that has just answered. */
    Connection open(long withinMs) throws SQLException {
        Deadline deadline = new Deadline(Duration.ofMillis(withinMs));
        boolean nested = beginTurn(deadline);
        try {
            while (true) {
                LentConnection candidate = awaitConnection(deadline);
                if (nested && !candidate.getAutoCommit()) {
                    throw new SQLException("the reserved connection is in a transaction of this thread", "25001");
                }
                if (answers(candidate, deadline)) {
                    return new ReservedConnection(this, candidate, withinMs);
                }
                discard(candidate);
            }
        } catch (SQLException | RuntimeException failed) {
            endTurn();
            throw failed;
        }
    }

    /** Leaves most of the time for a replacement. */
    private static boolean answers(LentConnection candidate, Deadline deadline) {
        try {
            return candidate.isValid((int) Math.max(1, TimeUnit.MILLISECONDS.toSeconds(deadline.millisLeft() / 3)))
                    && Connecting.committing(candidate).getAutoCommit();
        } catch (SQLException broken) {
            return false;
        }
    }

    /** Returns whether the thread has a turn already. */
    synchronized boolean beginTurn(Deadline deadline) throws SQLException {
        Thread caller = Thread.currentThread();
        if (owner != caller) {
            waiting.add(caller);
            try {
                await(
                        () -> owner == null && waiting.peek() == caller,
                        deadline,
                        "the connection that is reserved for recovery is still in use");
            } finally {
                waiting.remove(caller);
                notifyAll();
            }
            owner = caller;
        }
        return ++turns > 1;
    }

    void endTurn() {
        synchronized (this) {
            if (--turns == 0) {
                owner = null;
                notifyAll();
            }
        }
        giveBackIfFree();
    }

    synchronized boolean isTurnOfCaller() {
        return owner == Thread.currentThread();
    }

    private void giveBackIfFree() {
        LentConnection free;
        boolean evicted;
        synchronized (this) {
            free = connection;
            if (kept || owner != null || free == null) {
                return;
            }
            connection = null;
            evicted = evictWhenFree;
        }
        if (evicted) {
            free.evict();
        } else {
            Connecting.close(free);
        }
    }

    /** Asks for a replacement at once, before the application's load takes the place that becomes free in its pool. */
    void discard(LentConnection session) {
        if (session.isBroken()) {
            onBroken.run();
        }
        synchronized (this) {
            if (connection != session) {
                return;
            }
            connection = null;
            vacant = kept;
            if (kept) {
                startFetching();
            }
        }
        session.evict();
    }

    /** Returns the connection, during a turn. */
    synchronized LentConnection awaitConnection(Deadline deadline) throws SQLException {
        String timedOut = "the underlying DataSource provided no connection in time";
        fetchFailure = null;
        while (connection == null) {
            if (fetchFailure != null) {
                throw fetchFailure;
            }
            startFetching();
            await(() -> connection != null || !fetching, deadline, timedOut);
        }
        return connection;
    }

    /** An interrupt does not end the wait, because the caller may be looking up a transaction's outcome. */
    private void await(BooleanSupplier condition, Deadline deadline, String timedOut) throws SQLException {
        boolean interrupted = false;
        try {
            while (!condition.getAsBoolean()) {
                long leftMs = deadline.millisLeft();
                if (leftMs <= 0) {
                    throw new SQLTimeoutException(timedOut, "08001");
                }
                try {
                    wait(leftMs);
                } catch (InterruptedException deferred) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void startFetching() {
        if (!fetching) {
            fetching = true;
            Connecting.inBackground(this::fetch);
        }
    }

    private void fetch() {
        SQLException failure = null;
        try {
            offer(DriverCalls.answer(source::open));
        } catch (SQLException e) {
            failure = e;
        } finally {
            synchronized (this) {
                fetching = false;
                fetchFailure = failure;
                notifyAll();
            }
        }
    }
}
