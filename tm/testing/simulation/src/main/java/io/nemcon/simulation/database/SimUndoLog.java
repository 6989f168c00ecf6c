package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.database.DatabaseTap.Hand;
import io.nemcon.simulation.database.UndoRows.Image;
import io.nemcon.simulation.database.UndoRows.Row;
import io.nemcon.xa.engine.UndoState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Undo mode at the server: phase one commits, and can be undone. Each method is one command there, carried out as a
 * whole or not at all. Follows the product's undo log, whose SQL is tested on real databases.
 */
final class SimUndoLog {

    private final SimDatabase database;
    private final DatabaseTap tap;

    SimUndoLog(SimDatabase database, DatabaseTap tap) {
        this.database = database;
        this.tap = tap;
    }

    private UndoRows rows() {
        return database.store().undo;
    }

    /**
     * Commits the open transaction together with the branch's row. Returns its number; 0 for a one-phase commit that
     * wrote nothing.
     *
     * @param decided whether this is a one-phase commit
     */
    long vote(SimBackend backend, boolean decided) throws DatabaseException {
        Work work = SimDatabase.openWork(backend);
        if (decided && !work.wrote()) {
            work.state = Work.State.OVER;
            return 0;
        }
        if (!mayVote(work.branch)) {
            database.rollback(backend);
            throw new DatabaseException(Kind.REFUSED, "the branch was undone before it voted");
        }
        database.diesAtCommit();
        Map<Integer, Image> images = new HashMap<>();
        work.changes.forEach((account, delta) -> {
            long before = database.read(account);
            images.put(account, new Image(before, before + delta));
        });
        rows().voted(work.branch, images, decided);
        database.commitChanges(work);
        if (decided) {
            database.standby()
                    .report(
                            work.branch,
                            to -> to.committed(database, work.branch, Hand.OWN_CONNECTION, backend.client.name()));
        } else {
            database.standby().report(work.branch, to -> to.prepared(database, work.branch));
        }
        database.release(work);
        return work.xid;
    }

    private boolean mayVote(BranchId branch) {
        return rows().stateOf(branch) == UndoState.ABSENT;
    }

    /** Returns all branches whose work may still be undone. */
    List<BranchId> list(SimBackend reader) {
        tap.listed(database, reader.client.name());
        return rows().open();
    }

    UndoState stateOf(BranchId branch) {
        return rows().stateOf(branch);
    }

    /** Has the branch committed over this connection. Blocks. */
    UndoState commit(DatabaseSession over, BranchId branch) throws DatabaseException {
        return over.ask(() -> "SETTLE " + Gids.message(branch), at -> commit(branch, at.client.name()));
    }

    /** Has the branch undone in two commands. After the first one everybody can see that. Blocks. */
    UndoState undo(DatabaseSession over, BranchId branch) throws DatabaseException {
        UndoState begun = over.ask(() -> "undo begins of " + Gids.message(branch), at -> beginUndo(branch));
        return begun == UndoState.UNDOING
                ? over.ask(() -> "UNDO " + Gids.message(branch), at -> undo(branch, at.client.name()))
                : begun;
    }

    /** Commits the branch if it has voted. Returns its state after that. */
    UndoState commit(BranchId branch, String process) {
        Row row = rows().find(branch);
        if (row != null && row.state == UndoState.VOTED) {
            row.state = UndoState.COMMITTED;
            rows().unguard(row);
            database.standby().report(branch, to -> to.committed(database, branch, Hand.GROUP, process));
            database.wakeWaiting();
        }
        return rows().stateOf(branch);
    }

    /**
     * The first step of an undo, committed on its own: from now on nobody can commit the branch. If it has not voted,
     * it can't any more.
     */
    UndoState beginUndo(BranchId branch) {
        Row row = rows().find(branch);
        if (row == null) {
            rows().plant(branch);
        } else if (row.state == UndoState.VOTED) {
            row.state = UndoState.UNDOING;
            database.wakeWaiting(); // those who wait for the row learn that it is being undone
        }
        return rows().stateOf(branch);
    }

    /** The second step of an undo: restores the old images, and removes the guards. */
    UndoState undo(BranchId branch, String process) throws DatabaseException {
        Row row = rows().find(branch);
        if (row == null || row.state != UndoState.UNDOING) {
            return rows().stateOf(branch);
        }
        for (Map.Entry<Integer, Image> changed : row.images.entrySet()) {
            long there = database.read(changed.getKey());
            if (there != changed.getValue().after()) {
                String message = "account " + changed.getKey() + " holds " + there + ", and the branch left "
                        + changed.getValue().after();
                tap.notUndone(database, branch, message);
                throw new DatabaseException(Kind.REFUSED, message);
            }
        }
        row.images.forEach((account, image) -> database.write(account, image.before()));
        row.state = UndoState.UNDONE;
        rows().unguard(row);
        database.standby().report(branch, to -> to.rolledBack(database, branch, Hand.GROUP, process));
        database.wakeWaiting();
        return UndoState.UNDONE;
    }
}
