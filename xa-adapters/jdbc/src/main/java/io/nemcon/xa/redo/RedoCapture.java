package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Captures the changes of branches that their database prepares, as set up by {@code nemcon undo install --capture
 * redo}. Thread-safe.
 */
public interface RedoCapture {
    /** Whether the capture is installed, as the newest connection has found it. */
    boolean isInstalled(Connection connection) throws SQLException;

    /** Called in a branch before its work. Returns false if nothing is captured of it. */
    boolean begin(BranchId branch, Connection connection) throws SQLException;

    /** Records whose the captured changes are. Called in the branch, before it is prepared or committed. */
    void end(BranchId branch, Connection connection) throws SQLException;

    /** Called instead of {@link #end} once the branch is rolled back. */
    void discard(Connection connection) throws SQLException;

    LeftReports reports();

    /** Removes some of the changes that are not needed any more. Returns whether there may be more. */
    boolean tidy(Connection connection) throws SQLException;
}
