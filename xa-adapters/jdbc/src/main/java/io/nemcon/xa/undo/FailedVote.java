package io.nemcon.xa.undo;

import java.sql.SQLException;

/** Checks a vote that was answered by an error. The error may have come after the commit. */
public final class FailedVote {

    private FailedVote() {}

    /** Throws if this state, read after the local transaction was rolled back, shows that the vote took effect. */
    public static void requireNoEffect(UndoLog.State state) throws SQLException {
        if (state != UndoLog.State.ABSENT && state != UndoLog.State.UNDONE) {
            throw new SQLException("the branch is in the undo log, although its local commit returned an error");
        }
    }
}
