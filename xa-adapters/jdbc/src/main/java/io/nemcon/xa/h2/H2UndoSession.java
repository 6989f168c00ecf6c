package io.nemcon.xa.h2;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.undo.UndoSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The H2 connection of one branch in undo mode. Its changes are recorded in the undo log from the first statement on,
 * and phase one takes a single call.
 */
final class H2UndoSession implements UndoSession {

    private static final Duration TERMINATE_TIMEOUT = Duration.ofSeconds(2);

    /** The SQLSTATE with which the undo log refuses a vote before it writes the branch's row. */
    private static final String VOTE_REFUSED = "25000";

    private final H2Connection connection;
    private final H2WorkTracker workTracker;
    private final WorkGate gate;
    private final H2UndoLog undoLog;

    private long commitPosition;

    /** The branch whose vote was answered by an error that may have come after the commit. */
    private @Nullable BranchId failedVote;

    H2UndoSession(H2Connection connection, H2WorkTracker workTracker, WorkGate gate, H2UndoLog undoLog) {
        this.connection = connection;
        this.workTracker = workTracker;
        this.gate = gate;
        this.undoLog = undoLog;
    }

    @Override
    public ObservedWork observedWork() {
        return workTracker;
    }

    @Override
    public boolean hasWritten() throws SQLException {
        return connection.hasWritten();
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (connection.hasWritten()) {
            return false;
        }
        connection.rollBackBranch();
        return true;
    }

    @Override
    public void commitPhaseOne(BranchId branch, boolean onePhase) throws SQLException {
        try {
            commitPosition = undoLog.toLogPosition(connection.commitPhaseOne(H2Functions.encodeId(branch), onePhase));
        } catch (SQLException e) {
            failedVote = VOTE_REFUSED.equals(e.getSQLState()) ? null : branch;
            throw e;
        }
    }

    @Override
    public long lastCommitPosition() {
        return commitPosition;
    }

    @Override
    public void rollback() throws SQLException {
        connection.rollBackBranch();
        if (failedVote != null) {
            UndoSession.requireNoVote(undoLog.stateOf(connection, failedVote));
            connection.rollBackBranch();
        }
    }

    /**
     * Returns the connection with auto-commit still off, because the undo log's functions end their transactions
     * themselves.
     */
    @Override
    public Connection idleConnection() {
        return connection;
    }

    @Override
    public void terminateOnServer(Connection other) throws SQLException {
        connection.session().terminate(other, new Deadline(TERMINATE_TIMEOUT));
    }

    @Override
    public void cancel() throws SQLException {
        gate.running().cancel();
    }

    /** Only checks that the connection is still open, since no transaction is active at this point. */
    @Override
    public void reset() throws SQLException {
        if (connection.isClosed()) {
            throw new SQLException("its session is closed", "08003");
        }
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return undoLog.isRejectedByServer(error);
    }

    @Override
    public String describe() {
        return "session " + connection.session().id();
    }
}
