package io.nemcon.xa;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.handle.WatchedConnections;
import io.nemcon.xa.handle.WatchedConnections.BranchWork;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.WorkBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a connection that the application has in auto-commit mode the branch of a transaction for one statement, so that
 * the thread's distributed locks guard the write. The statement keeps its session, its parameters and its results, and
 * needs no second connection. Thread-safe.
 *
 * @param releaseTimeout how long a branch may keep the connection after its transaction has ended
 */
record GuardedConnections(
        ResourceName name,
        Enlister enlister,
        AdaptedDatabase database,
        ConnectionPool pool,
        Start start,
        HandOver handOver,
        Duration releaseTimeout)
        implements WatchedConnections.Guard {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedConnections.class);

    /** Begins a branch on a connection. */
    interface Start {
        WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException;
    }

    /** Makes a connection fit for use outside of transactions. */
    interface HandOver {
        void run(Connection borrowed) throws SQLException;
    }

    @Override
    public @Nullable Object run(Connection ofApplication, BranchWork work) throws SQLException {
        Loan loan = new Loan(ofApplication);
        try {
            return enlister.runGuarded(() -> loan.run(work));
        } finally {
            loan.end();
        }
    }

    /** Lends the application's connection to a branch. */
    private final class Loan implements Enlister.BranchFactory {

        private final Connection ofApplication;
        private @Nullable Connection lent;
        private CompletableFuture<Boolean> givenBack = CompletableFuture.completedFuture(false);
        private BorrowedConnection.Cleanup restoreSession = connection -> {};

        Loan(Connection ofApplication) {
            this.ofApplication = ofApplication;
        }

        @Nullable
        Object run(BranchWork work) throws SQLException {
            restoreSession = database.saveSession(ofApplication);
            WorkBranch branch = (WorkBranch) Objects.requireNonNull(enlister.enlist(name, this));
            restoreSession.run(ofApplication);
            Object result = work.run(branch.newHandle());
            restoreSession = database.saveSession(ofApplication);
            return result;
        }

        @Override
        public Branch open(BranchId id, BranchContext context) throws SQLException {
            database.interruptUseAlone(ofApplication);
            Connection connection = pool.takeBack(ofApplication);
            BorrowedConnection borrowed = new BorrowedConnection(pool, connection);
            lent = connection;
            givenBack = borrowed.keepOpen();
            return start.begin(id, context, borrowed);
        }

        /** The statement's outcome stands whatever happens here. A connection that is evicted fails at its next use. */
        void end() {
            Connection connection = lent;
            if (connection == null) {
                return;
            }
            try {
                if (givenBack
                        .orTimeout(releaseTimeout.toMillis(), TimeUnit.MILLISECONDS)
                        .join()) {
                    handOver.run(connection);
                    restoreSession.run(ofApplication);
                }
            } catch (SQLException | RuntimeException broken) {
                LOG.warn("resource {}: a connection could not return to auto-commit mode, and is closed", name, broken);
                pool.evict(connection);
            }
        }
    }
}
