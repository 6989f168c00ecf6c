package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.result.Row;

/**
 * Undoes a branch atomically, in one local transaction.
 *
 * @param expectedImageCount the number of row images that the branch had when it was prepared
 */
record BranchUndo(SessionLocal session, DatabaseUndoState database, OpenBranch branch, int expectedImageCount) {

    /** The lock timeout is short, because the recovery agent has other branches to finish. */
    static final int LOCK_TIMEOUT_MS = 2_000;

    /**
     * Restores the old rows. Commits if that succeeds, and otherwise rolls back.
     *
     * @param skipConflicts whether to skip rows that were changed after the branch wrote them; otherwise any such row
     *     stops the undo
     * @return the conflicting rows; empty if everything was undone
     */
    List<TableChange.RowConflict> run(boolean skipConflicts) throws SQLException {
        List<TableChange> changes = new ArrayList<>();
        for (GuardedTable table : database.guardedTables(session)) {
            if (!table.schemaMismatch.isEmpty()) {
                throw UndoErrors.undoLogDamaged("table " + table.name() + ": " + table.schemaMismatch);
            }
            TableChange change = TableChange.of(session, table, branch.branchNumber);
            if (!change.isEmpty()) {
                changes.add(change);
            }
        }
        int imageCount = changes.stream().mapToInt(TableChange::imageCount).sum();
        if (imageCount != expectedImageCount && !skipConflicts) {
            throw UndoErrors.invalidTransactionState("branch " + branch.key() + " can't be undone completely: the"
                    + " number of its row images in the undo log was " + expectedImageCount
                    + " when it was prepared, and is " + imageCount + " now; nothing was changed");
        }
        List<TableChange.RowConflict> conflicts = lockRowsAndFindConflicts(changes, skipConflicts);
        if (conflicts.isEmpty() || skipConflicts) {
            changes.forEach(one -> one.deleteNewRows(session));
            changes.forEach(one -> one.restoreOldRows(session));
            for (TableChange change : changes) {
                conflicts.addAll(change.findForeignKeyConflicts(session));
            }
        }
        if (!conflicts.isEmpty() && !skipConflicts) {
            session.rollback();
            return conflicts;
        }
        changes.forEach(one -> one.removeImages(session));
        BranchTable rows = new BranchTable(session);
        Row row = rows.lockRow(branch.branchNumber, LOCK_TIMEOUT_MS);
        if (row != null) {
            rows.updateState(row, BranchTable.UNDONE);
        }
        session.commit(false);
        return conflicts;
    }

    private List<TableChange.RowConflict> lockRowsAndFindConflicts(List<TableChange> changes, boolean skipConflicts) {
        List<TableChange.RowConflict> all = new ArrayList<>();
        for (TableChange change : changes) {
            List<TableChange.RowConflict> conflicts = change.lockRowsAndFindConflicts(session, LOCK_TIMEOUT_MS);
            if (skipConflicts) {
                conflicts.forEach(change::skipRow);
            }
            all.addAll(conflicts);
        }
        return all;
    }
}
