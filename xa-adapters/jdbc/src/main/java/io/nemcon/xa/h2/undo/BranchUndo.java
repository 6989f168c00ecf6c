package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.result.Row;

/** Undoes a branch in one local transaction: all of it, or nothing. */
final class BranchUndo {

    /** Timeout for locks. It is short, since an agent has other branches to look after. */
    static final int TIMEOUT_MS = 2_000;

    private final SessionLocal session;
    private final OpenDatabase database;
    private final OpenBranch branch;
    private final int images;

    /** @param images number of images that the branch had when it voted */
    BranchUndo(SessionLocal session, OpenDatabase database, OpenBranch branch, int images) {
        this.images = images;
        this.session = session;
        this.database = database;
        this.branch = branch;
    }

    /**
     * Commits if the undo succeeds, and otherwise rolls back.
     *
     * @param leaveChanged whether to skip rows that are not as the branch left them; otherwise one of them stops the
     *     undo
     * @return these rows; empty if everything was undone
     */
    List<TableChange.Changed> run(boolean leaveChanged) throws SQLException {
        List<TableChange> changes = new ArrayList<>();
        for (GuardedTable table : database.tables(session)) {
            if (!table.trouble.isEmpty()) {
                throw UndoErrors.damaged("table " + table.name() + ": " + table.trouble);
            }
            TableChange change = TableChange.of(session, table, branch.tx);
            if (!change.isNothing()) {
                changes.add(change);
            }
        }
        int found = changes.stream().mapToInt(TableChange::images).sum();
        if (found != images && !leaveChanged) {
            throw UndoErrors.vote("branch " + branch.key() + " can't be undone completely: it had " + images
                    + " row images in the undo log when it was prepared, and "
                    + found + " are left; nothing was changed");
        }
        List<TableChange.Changed> changed = lock(changes, leaveChanged);
        if (changed.isEmpty() || leaveChanged) {
            changes.forEach(one -> one.removeLeft(session));
            changes.forEach(one -> one.putBackFound(session));
            for (TableChange change : changes) {
                changed.addAll(change.orphaned(session));
            }
        }
        if (!changed.isEmpty() && !leaveChanged) {
            session.rollback();
            return changed;
        }
        changes.forEach(one -> one.removeImages(session));
        BranchTable rows = new BranchTable(session);
        Row row = rows.lock(branch.tx, TIMEOUT_MS);
        if (row != null) {
            rows.mark(row, BranchTable.UNDONE);
        }
        session.commit(false);
        return changed;
    }

    private List<TableChange.Changed> lock(List<TableChange> changes, boolean leaveChanged) {
        List<TableChange.Changed> all = new ArrayList<>();
        for (TableChange change : changes) {
            List<TableChange.Changed> changed = change.lock(session, TIMEOUT_MS);
            if (leaveChanged) {
                changed.forEach(change::leaveAlone);
            }
            all.addAll(changed);
        }
        return all;
    }
}
