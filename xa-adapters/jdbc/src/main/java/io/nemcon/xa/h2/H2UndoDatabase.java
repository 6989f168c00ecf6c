package io.nemcon.xa.h2;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.undo.Settler;
import io.nemcon.xa.undo.UndoCommands;
import io.nemcon.xa.undo.UndoRecovery;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * An H2 database in undo mode. It stays consistent if the application is killed, because phase one commits the work
 * locally. It is never the last resource, because a file restored from a backup cannot be distinguished from one in
 * which the decision was never committed. Thread-safe.
 */
final class H2UndoDatabase implements AdaptedDatabase {

    private final AdapterSettings settings;
    private final H2XaDataSource source;
    private final H2UndoLog undoLog = new H2UndoLog();
    private final Settler batchCommitter;
    private final H2Incarnation incarnation = new H2Incarnation();

    H2UndoDatabase(AdapterSettings settings, H2XaDataSource source) {
        this.settings = settings;
        this.source = source;
        this.batchCommitter = new Settler(settings, undoLog);
    }

    /** Turns auto-commit off, so that beginning a branch needs no round trip. */
    @Override
    public void configure(HikariConfig pool) {
        pool.setDataSource(source);
        pool.setAutoCommit(false);
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        try {
            H2Connection connection = borrowed.connection().unwrap(H2Connection.class);
            connection.setUndoCapture(true);
            H2WorkTracker work = new H2WorkTracker(connection.transaction());
            WorkGate gate = new WorkGate(id, borrowed.connection(), context, work);
            H2UndoSession session = new H2UndoSession(connection, work, gate, undoLog);
            return new TwoPhaseBranch(
                    id, settings, borrowed, gate, new UndoCommands(id, settings, session, undoLog, batchCommitter));
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
    }

    @Override
    public void useAlone(Connection connection) throws SQLException {
        connection.unwrap(H2Connection.class).setUndoCapture(false);
        connection.setAutoCommit(true);
    }

    @Override
    public String lifeOf(Connection connection) throws SQLException {
        String incarnationId = incarnation.of(connection);
        undoLog.onDatabaseOpened(connection);
        connection.rollback();
        return incarnationId;
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return undoLog.positionReader(connection);
    }

    @Override
    public RecoverableResource recoverable() {
        return new UndoRecovery(settings, undoLog);
    }

    @Override
    public String damageOf(Connection connection) throws SQLException {
        connection.unwrap(H2Connection.class).markUsed();
        String damage = undoLog.describeDamage(connection);
        connection.rollback();
        return damage;
    }

    @Override
    public String limits() {
        return settings.url().startsWith("jdbc:h2:mem:")
                ? "An H2 database in memory dies with its process, and its undecided branches with it."
                : H2Database.describeNetworkLimitations(settings.url());
    }

    @Override
    public void close() {
        batchCommitter.close();
    }
}
