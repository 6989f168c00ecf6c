package io.nemcon.xa.h2;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.undo.UndoSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A branch in undo mode on its own connection to H2. Its work is captured from the first statement on, and its vote is
 * one call.
 */
final class H2UndoSession implements UndoSession {

    private static final Duration END_WITHIN = Duration.ofSeconds(2);

    private final H2Connection connection;
    private final H2Work work;
    private final WorkGate gate;
    private final H2UndoLog log;

    private long number;

    H2UndoSession(H2Connection connection, H2Work work, WorkGate gate, H2UndoLog log) {
        this.connection = connection;
        this.work = work;
        this.gate = gate;
        this.log = log;
    }

    @Override
    public ObservedWork work() {
        return work;
    }

    @Override
    public boolean endedReadOnly() throws SQLException {
        if (connection.hasWritten()) {
            return false;
        }
        connection.rollback();
        return true;
    }

    @Override
    public void vote(BranchId branch, boolean decided) throws SQLException {
        number = log.numberOf(connection.vote(H2Functions.id(branch), decided));
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public void rollback() throws SQLException {
        connection.rollback();
    }

    /** Returns the connection without auto-commit: the undo log's functions end their transactions themselves. */
    @Override
    public Connection idle() {
        return connection;
    }

    @Override
    public void end(Connection other) throws SQLException {
        connection.session().end(other, new Deadline(END_WITHIN));
    }

    @Override
    public void cancel() throws SQLException {
        gate.cancelRunning();
    }

    /** No transaction is open, so it only checks whether the session is. */
    @Override
    public void reset() throws SQLException {
        if (connection.isClosed()) {
            throw new SQLException("its session is closed", "08003");
        }
    }

    @Override
    public boolean refused(SQLException error) {
        return log.refused(error);
    }

    @Override
    public String describe() {
        return "session " + connection.session().id();
    }
}
