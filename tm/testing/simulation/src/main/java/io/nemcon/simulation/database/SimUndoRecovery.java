package io.nemcon.simulation.database;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.UndoState;
import java.util.List;
import java.util.Objects;

/** An agent's access to a database in undo mode, where branches that have voted appear as prepared. */
public final class SimUndoRecovery extends SimRecovery {

    public SimUndoRecovery(SimDatabase database, Machine machine, Host host) {
        super(database, machine, host);
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return ask(open -> open.ask(() -> "list of branches that voted", database.undoLog()::list)).stream()
                .map(branch -> new Listed(branch, branch.toString(), 0))
                .toList();
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return finish(open ->
                answer(database.undoLog().commit(open, Objects.requireNonNull(branch.branch())), UndoState.COMMITTED));
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return finish(open ->
                answer(database.undoLog().undo(open, Objects.requireNonNull(branch.branch())), UndoState.UNDONE));
    }

    private static String answer(UndoState is, UndoState wanted) {
        return is == wanted ? ACKNOWLEDGED : "the branch is " + is;
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        return ask(open -> open.ask(
                        () -> "row of " + Gids.message(branch),
                        at -> database.undoLog().stateOf(branch)))
                .status();
    }
}
