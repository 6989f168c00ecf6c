package io.nemcon.xa.pool;

import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.SharedSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A side connection on the session of a {@link Reservation}. It has a network timeout of its own. Used by one thread at
 * a time; {@link #close} may be called by another.
 */
final class ReservedConnection extends DelegatingConnection implements SharedSession {

    private final Reservation reservation;
    private final Connection physical;
    private final Duration turnTimeout;

    /** How often it was opened or resumed, and not paused since. */
    private final AtomicInteger depth = new AtomicInteger(1);

    private volatile LentConnection session;
    private volatile boolean closed;

    /** The network timeout that is not in force: that of the others during a turn, and its own between turns. */
    private volatile int otherTimeoutMs;

    /** The caller has begun a turn. */
    ReservedConnection(Reservation reservation, LentConnection session, long withinMs) throws SQLException {
        this.reservation = reservation;
        this.session = session;
        this.physical = session.delegate();
        this.turnTimeout = Duration.ofMillis(withinMs);
        this.otherTimeoutMs = session.networkTimeout();
    }

    private void swapTimeouts() throws SQLException {
        int present = session.networkTimeout();
        if (present != otherTimeoutMs) {
            session.setNetworkTimeout(Runnable::run, otherTimeoutMs);
            otherTimeoutMs = present;
        }
    }

    @Override
    public Connection delegate() throws SQLException {
        if (depth.get() == 0) {
            throw new SQLException("the side connection is " + (closed ? "closed" : "paused"), "08003");
        }
        return session;
    }

    @Override
    public boolean resume() throws SQLException {
        if (depth.getAndUpdate(held -> held == 0 ? 0 : held + 1) > 0) {
            return true;
        }
        if (isClosed()) {
            return false;
        }
        Deadline deadline = new Deadline(turnTimeout);
        reservation.beginTurn(deadline);
        boolean resumed = false;
        try {
            LentConnection present = reservation.awaitConnection(deadline);
            if (present.delegate() == physical && !isClosed()) { // Also if the pool has lent the same one again.
                session = present;
                Connecting.committing(present);
                swapTimeouts();
                depth.set(1);
                resumed = true;
            }
            return resumed;
        } finally {
            if (!resumed) {
                reservation.endTurn();
            }
        }
    }

    @Override
    public void pause() {
        if (depth.getAndUpdate(held -> Math.max(0, held - 1)) == 1) {
            endTurn();
        }
    }

    /** A session that may be in a transaction, or in a call of another thread, serves nobody else. */
    private void endTurn() {
        try {
            if (reservation.isTurnOfCaller() && !session.isClosed() && session.getAutoCommit()) {
                swapTimeouts();
            } else {
                reservation.discard(session);
            }
        } catch (SQLException broken) {
            reservation.discard(session);
        } finally {
            reservation.endTurn();
        }
    }

    @Override
    public void discard() {
        if (depth.get() > 0) {
            reservation.discard(session);
        }
    }

    @Override
    public boolean isClosed() throws SQLException {
        return closed || physical.isClosed();
    }

    @Override
    public void close() {
        closed = true;
        if (depth.getAndSet(0) > 0) {
            endTurn();
        }
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return delegate().unwrap(type);
    }
}
