package io.nemcon.xa.h2;

import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pooled H2 connection. It keeps a single handle of its XAConnection for its whole lifetime, because H2 rolls back
 * even a prepared branch when a handle is closed or replaced. For the same reason it stays open while it holds a
 * prepared branch, until the recovery agent finishes the branch.
 */
final class H2Connection extends DelegatingConnection {

    private static final Logger LOG = LoggerFactory.getLogger(H2Connection.class);

    /**
     * Identifies this process in a branch's undo log row, so that a DBA can find the application that owns the branch.
     */
    private static final String APPLICATION_NAME =
            "process " + ProcessHandle.current().pid();

    /**
     * The connections that were not closed because of their prepared branches. H2 closes a connection that is garbage
     * collected, as these would be once their data source is closed.
     */
    private static final Set<H2Connection> KEPT_OPEN = ConcurrentHashMap.newKeySet();

    private final XAConnection xaConnection;
    private final Connection handle;
    private final H2Session session;
    private volatile boolean holdsPreparedBranch;

    /** In undo mode, whether the database records this connection's changes in the undo log. */
    private volatile boolean undoCaptureEnabled;

    private @Nullable PreparedStatement phaseOneStatement;

    /**
     * In undo mode, whether the last transaction was that of a branch, and the connection has not been used since.
     */
    private volatile boolean unusedSinceBranchEnd;

    H2Connection(XAConnection xaConnection) throws SQLException {
        this.xaConnection = xaConnection;
        this.handle = xaConnection.getConnection();
        this.session = H2Session.of(handle);
    }

    H2Session session() {
        return session;
    }

    /** Returns an object that identifies the current transaction of the unwrapped driver connection. */
    H2Transaction transaction() throws SQLException {
        return new H2Transaction(handle.unwrap(JdbcConnection.class));
    }

    /** Whether the connection to the database still works. */
    boolean isAlive() throws SQLException {
        return handle.isValid(0);
    }

    /**
     * Turns the recording of changes in the undo log on or off. Sends nothing if the setting is unchanged, so that
     * capture normally costs no round trip.
     */
    void setUndoCapture(boolean enabled) throws SQLException {
        markUsed();
        if (undoCaptureEnabled != enabled) {
            H2Functions.call(handle, "CAPTURE", enabled);
            handle.rollback();
            undoCaptureEnabled = enabled;
        }
    }

    /** Must be called before a statement runs on the connection, so that the next rollback is not skipped. */
    void markUsed() {
        unusedSinceBranchEnd = false;
    }

    /**
     * Rolls back, as the pool does with each returned connection. Right after the end of a branch there is nothing
     * to roll back, so the round trip is skipped.
     */
    @Override
    public void rollback() throws SQLException {
        if (!unusedSinceBranchEnd) {
            handle.rollback();
        }
    }

    /** Rolls back a branch in undo mode. The pool then sends no rollback, after whose failure it would keep the connection. */
    void rollBackBranch() throws SQLException {
        handle.rollback();
        unusedSinceBranchEnd = true;
    }

    /**
     * Writes the branch's row to the undo log and commits the local transaction, in one round trip.
     *
     * @return the commit's sequence number; 0 if it has none, for example if the server runs older Nemcon classes
     */
    long commitPhaseOne(byte[] branch, boolean onePhase) throws SQLException {
        PreparedStatement call = phaseOneStatement;
        if (call == null) {
            call = handle.prepareStatement("CALL NEMCON.VOTE(?, ?, ?)");
            phaseOneStatement = call;
        }
        call.setBytes(1, branch);
        call.setBoolean(2, onePhase);
        call.setString(3, APPLICATION_NAME);
        try (ResultSet result = call.executeQuery()) {
            unusedSinceBranchEnd = true;
            return result.next() && result.getObject(1) instanceof Long number ? number : 0;
        }
    }

    /** Whether the open transaction has uncommitted changes. */
    boolean hasWritten() throws SQLException {
        return Queries.first(handle, H2Session.HAS_UNCOMMITTED_CHANGES, row -> row.getBoolean(1))
                .orElse(true);
    }

    XAResource xaResource() throws SQLException {
        return xaConnection.getXAResource();
    }

    /** While true, {@link #close} does nothing. */
    void setHoldsPreparedBranch(boolean holds) {
        holdsPreparedBranch = holds;
    }

    @Override
    public Connection delegate() {
        return handle;
    }

    @Override
    public boolean isClosed() throws SQLException {
        return handle.isClosed();
    }

    @Override
    public void close() throws SQLException {
        if (holdsPreparedBranch) {
            KEPT_OPEN.add(this);
            LOG.warn("a connection is kept open, because closing it would roll back its prepared branch");
            return;
        }
        KEPT_OPEN.remove(this);
        xaConnection.close();
    }
}
