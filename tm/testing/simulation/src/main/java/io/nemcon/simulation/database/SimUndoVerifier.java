package io.nemcon.simulation.database;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.database.UndoRows.State;
import io.nemcon.simulation.machine.Machine;

/** Ends a branch in undo mode over other connections than its own, and finds out its state from its row. Blocks. */
final class SimUndoVerifier {

    private final SimDatabase database;
    private final Machine machine;
    private final Looks looks;

    SimUndoVerifier(SimDatabase database, Machine machine, Host host) {
        this.database = database;
        this.machine = machine;
        this.looks = new Looks(database, machine, host);
    }

    /** Undoes the branch's work. If it has not voted, it can't any more. */
    BranchEnd undo(BranchId id) {
        return looks.until(
                session -> switch (undo(session, id)) {
                    case UNDONE -> BranchEnd.ROLLED_BACK;
                    case COMMITTED -> BranchEnd.COMMITTED;
                    case ABSENT, VOTED, UNDOING -> null;
                },
                BranchEnd::unsettled);
    }

    /** Undoes the branch in two commands. After the first one everybody can see that it is being undone. */
    State undo(DatabaseSession session, BranchId id) throws DatabaseException {
        State begun = session.ask(() -> "undo begins of " + Gids.words(id), at -> database.undoLog()
                .beginUndo(id));
        return begun != State.UNDOING
                ? begun
                : session.ask(
                        () -> "UNDO " + Gids.words(id), at -> database.undoLog().undo(id, machine.name()));
    }

    BranchEnd commit(BranchId id) {
        return looks.until(
                session -> switch (commit(session, id)) {
                    case COMMITTED -> BranchEnd.COMMITTED;
                    case UNDOING, UNDONE -> BranchEnd.ROLLED_BACK;
                    case VOTED -> null;
                    case ABSENT -> BranchEnd.unsettled("the database has no row of it");
                },
                BranchEnd::unsettled);
    }

    State commit(DatabaseSession session, BranchId id) throws DatabaseException {
        return session.ask(
                () -> "SETTLE " + Gids.words(id), at -> database.undoLog().commit(id, machine.name()));
    }

    /**
     * Finds out the outcome of a one-phase commit whose answer was lost. If it has not arrived yet, it will be refused.
     */
    OnePhaseEnd onePhase(BranchId id) {
        return looks.until(
                session -> switch (undo(session, id)) {
                    case COMMITTED -> OnePhaseEnd.COMMITTED;
                    case UNDONE -> OnePhaseEnd.rolledBack("the commit did not arrive");
                    case ABSENT, VOTED, UNDOING -> null;
                },
                OnePhaseEnd::unknown);
    }
}
