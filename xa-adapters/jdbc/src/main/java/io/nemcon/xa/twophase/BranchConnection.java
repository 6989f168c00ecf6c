package io.nemcon.xa.twophase;

import io.nemcon.xa.engine.ConnectionLease;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one connection of a branch: whether it is still usable, whether work is running on it, and where it goes in the
 * end. Once lost it never goes back to the pool. Threads: as {@link io.nemcon.client.branch.Branch}.
 */
final class BranchConnection implements ConnectionLease {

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

    @Override
    public boolean isUsable() {
        return usable;
    }

    /** Whether calls over this connection and others can overlap on one thread. */
    boolean overlaps() {
        return usable && borrowed.overlaps();
    }

    @Override
    public void lose() {
        usable = false;
        if (gate.running().isBusy()) {
            borrowed.abort();
        }
        borrowed.discard();
    }

    @Override
    public @Nullable SQLException sessionLoss() {
        SQLException loss = gate.session().loss();
        return loss == null && borrowed.isBroken()
                ? new SQLException("the pool or the driver has closed the connection", "08003")
                : loss;
    }

    @Override
    public void seal() {
        gate.running().seal();
    }

    @Override
    public void onPrepared() {
        borrowed.beforeDiscarding(() -> {});
    }

    @Override
    public boolean isIdle() {
        return gate.running().isIdle();
    }

    @Override
    public boolean reliesOnLocks() {
        return gate.reliesOnLocks();
    }

    @Override
    public Optional<String> staleSnapshot() {
        return gate.staleSnapshot();
    }

    @Override
    public Optional<String> checkCommit() {
        return gate.risks().checkCommit();
    }

    @Override
    public void stopWork() throws SQLException {
        if (gate.running().isIdle()) {
            return;
        }
        database.cancel();
        if (!gate.running().awaitIdle(settings.verifyTimeout().toNanos())) {
            throw new SQLException("a statement did not stop when it was cancelled", "57014");
        }
    }

    @Override
    public void cancel() {
        if (!gate.running().isBusy()) {
            return;
        }
        try {
            database.cancel();
        } catch (SQLException e) {
            LOG.warn("{}: its statement could not be cancelled ({})", database.describe(), database.message(e));
        }
    }

    @Override
    public void release(boolean free) {
        try {
            giveBackOrDiscard(free);
        } finally {
            database.released();
        }
    }

    private void giveBackOrDiscard(boolean free) {
        if (!usable
                || !free
                || gate.running().isBusy()
                || borrowed.isBroken()
                || gate.session().loss() != null) {
            borrowed.discard();
            return;
        }
        try {
            gate.risks().afterEnd();
            database.reset();
            gate.putSessionBack();
            borrowed.giveBack();
        } catch (SQLException e) {
            LOG.info(
                    "{}: its connection is broken ({}) and is removed from the pool",
                    database.describe(),
                    database.message(e));
            borrowed.discard();
        }
    }
}
