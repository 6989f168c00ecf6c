package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.UndoState;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Undoes branches, but refuses to undo a prepared branch while the undo log is damaged, because changes that were not
 * recorded would remain. Thread-safe.
 */
record CheckedUndo(UndoLog undoLog) {

    /**
     * The SQLSTATE of an undo that is refused because the log is damaged. It has the same class as {@link
     * ChangedRowException#STATE}.
     */
    static final String DAMAGED_LOG_SQL_STATE = "NU002";

    /**
     * Checks the undo log, and then calls {@link UndoLog#undo}. Returns a final state only once the synchronous standby
     * has it. Otherwise a failover could bring undone work back, or lose a one-phase commit that was found here.
     */
    UndoState undo(Connection connection, BranchId branch) throws SQLException {
        String damage = undoLog.describeDamage(connection);
        if (!damage.isEmpty() && undoLog.stateOf(connection, branch) != UndoState.ABSENT) {
            throw new SQLException(
                    "the branch can't be undone while the undo log is damaged: " + damage, DAMAGED_LOG_SQL_STATE);
        }
        UndoState state = undoLog.undo(connection, branch);
        if (state == UndoState.UNDONE || state == UndoState.COMMITTED) {
            undoLog.awaitStandby(connection);
        }
        return state;
    }

    /** Whether a retry is useless until an operator has intervened. */
    static boolean needsOperator(SQLException error) {
        return error instanceof ChangedRowException || DAMAGED_LOG_SQL_STATE.equals(error.getSQLState());
    }
}
