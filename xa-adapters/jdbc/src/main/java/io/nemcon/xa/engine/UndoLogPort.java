package io.nemcon.xa.engine;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;
import java.util.function.Consumer;

/**
 * The commands of a {@link LocalTransaction} in undo mode. Its local commit is its vote, and frees its connection. The
 * later commands can be repeated, and each returns the state of the branch's row.
 */
public interface UndoLogPort {

    /** Commits the work together with the branch's row. */
    Witness vote() throws SQLException;

    /** Marks a branch that has voted as committed. Returns {@link UndoState#afterCommit}, or that an agent reports it. */
    BranchStatus commit() throws SQLException;

    /**
     * Undoes the branch. If it has not voted yet, it can't any more.
     *
     * @param endSession whether its own session may still be at work, and has to be ended first
     */
    UndoState undo(boolean endSession) throws SQLException;

    /** Ends the branch's session, and finds out whether its commit as the last resource was carried out. */
    BranchStatus lookUpDecision() throws SQLException;

    /** Whether an undo that failed with this error is not worth repeating until an operator has done something. */
    default boolean needsOperator(SQLException error) {
        return false;
    }

    /** See {@link io.nemcon.client.branch.Branch#commitsLater}. */
    default boolean commitsLater() {
        return false;
    }

    /** See {@link io.nemcon.client.branch.Branch#commitLater}. */
    default void commitLater(Consumer<BranchEnd> ended) {
        throw new IllegalStateException("internal error: this branch does not support an asynchronous commit");
    }

    /** Waits a moment for the agent that has to report the committed branch. Returns whether it has. */
    default boolean awaitAgent() {
        return false;
    }
}
