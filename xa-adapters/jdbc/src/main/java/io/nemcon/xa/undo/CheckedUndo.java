package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.undo.UndoLog.State;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Undoes branches, but refuses those that have voted while the undo log is damaged: changes that were not captured
 * would remain. Thread-safe.
 */
final class CheckedUndo {

    /** SQLState of that refusal, of the same class as {@link ChangedRowException#STATE}. */
    static final String DAMAGED = "NU002";

    private final UndoLog log;

    CheckedUndo(UndoLog log) {
        this.log = log;
    }

    /**
     * Like {@link UndoLog#undo}, after a check of the undo log. Returns an end only once the synchronous standby has
     * it: otherwise a failover would bring undone work back, or lose a one-phase commit that was found here.
     */
    State undo(Connection connection, BranchId branch) throws SQLException {
        String damage = log.damage(connection);
        if (!damage.isEmpty() && log.stateOf(connection, branch) != State.ABSENT) {
            throw new SQLException("the branch can't be undone while the undo log is damaged: " + damage, DAMAGED);
        }
        State state = log.undo(connection, branch);
        if (state == State.UNDONE || state == State.COMMITTED) {
            log.awaitStandby(connection);
        }
        return state;
    }

    /** Whether a retry is useless until a person has done something. */
    static boolean needsPerson(SQLException error) {
        return error instanceof ChangedRowException || DAMAGED.equals(error.getSQLState());
    }
}
