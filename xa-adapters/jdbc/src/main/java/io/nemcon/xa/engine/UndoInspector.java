package io.nemcon.xa.engine;

import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;
import java.util.function.Function;

/**
 * Resolves doubts about a branch in undo mode. Its row was committed together with its work, and the commands of the
 * undo log can be repeated, so each inspection simply gives the command and reads the state.
 */
public final class UndoInspector implements Inspector {

    private final UndoLogPort log;
    private final Function<SQLException, String> message;

    /** Whether an undo has stopped until an operator does something. That is reported once, and left to the agent. */
    private boolean stopped;

    /** @param message turns an error into one line of text */
    public UndoInspector(UndoLogPort log, Function<SQLException, String> message) {
        this.log = log;
        this.message = message;
    }

    @Override
    public Inspection open(Doubt doubt, Witness witness, long timeoutMs) {
        return () -> switch (doubt) {
            case COMMIT_PREPARED -> log.commit();
            case ROLLBACK_PREPARED -> undo(false);
            case VOTE, ONE_PHASE_COMMIT -> undo(true);
            case DECISION -> log.lookUpDecision();
        };
    }

    private BranchStatus undo(boolean endSession) throws SQLException {
        if (stopped) {
            return BranchStatus.unknown("");
        }
        try {
            return log.undo(endSession).afterUndo();
        } catch (SQLException e) {
            if (!log.needsOperator(e)) {
                throw e;
            }
            stopped = true;
            return BranchStatus.unknown("the branch's changes are not undone yet: " + message.apply(e));
        }
    }
}
