package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.UndoInspector;
import io.nemcon.xa.engine.UndoLogPort;
import io.nemcon.xa.engine.UndoState;
import java.sql.SQLException;

/** The engine's port to a simulated undo log. */
final class UndoTransaction extends SimTransaction implements UndoLogPort {

    private final Runnable beforeVote;

    UndoTransaction(BranchId id, SimDatabase database, Machine machine, Host host, Runnable beforeVote)
            throws SQLException {
        super(id, database, machine, host);
        this.beforeVote = beforeVote;
    }

    @Override
    public UndoLogPort undoLog() {
        return this;
    }

    @Override
    public Inspector inspector() {
        return new UndoInspector(this, this::message);
    }

    @Override
    public Witness vote() throws SQLException {
        beforeVote.run();
        reach(Trigger.Point.UNDO_VOTE);
        vote(false);
        return Witness.UNDO;
    }

    @Override
    public void commitOnePhase() throws SQLException {
        vote(true);
    }

    private void vote(boolean decided) throws DatabaseException {
        session.ask(
                () -> "VOTE " + Gids.message(id), backend -> database.undoLog().vote(backend, decided));
    }

    @Override
    public BranchStatus commit() throws SQLException {
        try (DatabaseSession other = connect()) {
            return database.undoLog().commit(other, id).afterCommit();
        }
    }

    /** The session is never ended: the branch's row alone has to keep a late vote out. */
    @Override
    public UndoState undo(boolean endSession) throws SQLException {
        try (DatabaseSession other = connect()) {
            return database.undoLog().undo(other, id);
        }
    }

    @Override
    public BranchStatus lookUpDecision() {
        throw new IllegalStateException("a simulated database in undo mode is never the last resource");
    }
}
