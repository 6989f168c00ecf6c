package io.nemcon.xa.h2;

import io.nemcon.xa.handle.DelegatingConnection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection of the pool. It has one handle of an XAConnection for life, because H2 rolls back when a handle is
 * closed or replaced, a prepared branch too. For the same reason it does not close while it holds a prepared branch;
 * the branch then waits for the agent.
 */
final class H2Connection extends DelegatingConnection {

    private static final Logger LOG = LoggerFactory.getLogger(H2Connection.class);

    /** Names this process in the branch's row, for a DBA who looks for the owner of a branch. */
    private static final String APPLICATION =
            "process " + ProcessHandle.current().pid();

    private final XAConnection physical;
    private final Connection handle;
    private final H2Session session;
    private volatile boolean holdsPrepared;

    /** Undo mode: whether the database captures what is done on this connection. */
    private volatile boolean captured;

    private @Nullable PreparedStatement vote;

    /** Undo mode: whether the last transaction ended with its vote, and nothing was done since. */
    private volatile boolean voted;

    H2Connection(XAConnection physical) throws SQLException {
        this.physical = physical;
        this.handle = physical.getConnection();
        this.session = H2Session.of(handle);
    }

    H2Session session() {
        return session;
    }

    /** The present transaction of the driver's own connection, whatever wraps that. */
    H2Transaction transaction() throws SQLException {
        return new H2Transaction(handle.unwrap(JdbcConnection.class));
    }

    /** Whether it still has a database behind it. */
    boolean isAlive() throws SQLException {
        return handle.isValid(0);
    }

    /**
     * Undo mode: switches capture on or off. Sends nothing if that changes nothing, so that capture costs no message of
     * its own.
     */
    void capture(boolean wanted) throws SQLException {
        used();
        if (captured != wanted) {
            H2Functions.call(handle, "CAPTURE", wanted);
            handle.rollback();
            captured = wanted;
        }
    }

    /** Called before the connection is worked on. */
    void used() {
        voted = false;
    }

    /**
     * Rolls back, as the pool does with each connection that comes back. After a vote there is nothing to roll back,
     * and nothing is sent.
     */
    @Override
    public void rollback() throws SQLException {
        if (!voted) {
            handle.rollback();
        }
    }

    /**
     * Undo mode: writes the branch's row and commits, in one message.
     *
     * @return the vote's number; 0 if it has none, as where the server has the classes of an earlier release
     */
    long vote(byte[] branch, boolean decided) throws SQLException {
        PreparedStatement call = vote;
        if (call == null) {
            call = handle.prepareStatement("CALL NEMCON.VOTE(?, ?, ?)");
            vote = call;
        }
        call.setBytes(1, branch);
        call.setBoolean(2, decided);
        call.setString(3, APPLICATION);
        try (ResultSet answer = call.executeQuery()) {
            voted = true;
            return answer.next() && answer.getObject(1) instanceof Long number ? number : 0;
        }
    }

    /** Whether the open transaction holds work that is not committed. */
    boolean hasWritten() throws SQLException {
        try (Statement statement = handle.createStatement();
                ResultSet rows = statement.executeQuery("SELECT CONTAINS_UNCOMMITTED FROM INFORMATION_SCHEMA.SESSIONS"
                        + " WHERE SESSION_ID = SESSION_ID()")) {
            return !rows.next() || rows.getBoolean(1);
        }
    }

    XAResource xaResource() throws SQLException {
        return physical.getXAResource();
    }

    /** While true, {@link #close} does nothing. */
    void holdsPrepared(boolean holds) {
        holdsPrepared = holds;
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
        if (holdsPrepared) {
            LOG.warn("a connection is kept open, because closing it would roll back its prepared branch");
            return;
        }
        physical.close();
    }
}
