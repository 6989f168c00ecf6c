package io.nemcon.xa.twophase;

import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one connection of a branch: whether it is still usable, whether work is running on it, and where it goes in the
 * end. Once lost it never goes back to the pool. Threads: as {@link io.nemcon.client.branch.Branch}.
 */
final class BranchConnection {

    private static final Logger LOG = LoggerFactory.getLogger(BranchConnection.class);

    private final AdapterSettings settings;
    private final BorrowedConnection borrowed;
    private final WorkGate gate;
    private final BranchCommands database;
    private boolean usable = true;

    BranchConnection(AdapterSettings settings, BorrowedConnection borrowed, WorkGate gate, BranchCommands database) {
        this.settings = settings;
        this.borrowed = borrowed;
        this.gate = gate;
        this.database = database;
    }

    boolean isUsable() {
        return usable;
    }

    /** Whether calls over this connection and others can overlap on one thread. */
    boolean overlaps() {
        return usable && borrowed.overlaps();
    }

    void lose() {
        usable = false;
        borrowed.discard();
    }

    /** Returns the error as text. Gives the connection up, unless the error is a plain refusal. */
    String heard(SQLException error) {
        if (!database.refused(error)) {
            lose();
        }
        return database.words(error);
    }

    /** Cancels a statement that another thread still runs, and waits for its end. */
    void stopWork() throws SQLException {
        if (gate.isIdle()) {
            return;
        }
        database.cancel();
        if (!gate.awaitIdle(settings.verifyTimeout().toNanos())) {
            throw new SQLException("a statement did not stop when it was cancelled", "57014");
        }
    }

    /** Cancels a statement that another thread still runs. From any thread. */
    void cancel() {
        if (!gate.isBusy()) {
            return;
        }
        try {
            database.cancel();
        } catch (SQLException e) {
            LOG.warn("{}: its statement could not be cancelled ({})", database.describe(), database.words(e));
        }
    }

    /**
     * Gives the connection back to the pool if it is sound, or else discards it.
     *
     * @param free whether the branch no longer needs the connection
     */
    void release(boolean free) {
        if (!usable || !free || gate.isBusy() || borrowed.isBroken()) {
            borrowed.discard();
            return;
        }
        try {
            database.reset();
            gate.putSessionBack();
            borrowed.giveBack();
        } catch (SQLException e) {
            LOG.info("{}: its connection is broken ({}) and leaves the pool", database.describe(), database.words(e));
            borrowed.discard();
        }
    }
}
