package io.nemcon.xa.undo;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.UndoState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Access to the undo log inside one database, in that database's SQL. The caller passes each connection in auto-commit
 * mode and without a transaction, and gets it back in that state. Each call is one local transaction, or several that
 * can safely be repeated. Thread-safe.
 *
 * <pre>
 * ABSENT    prepare -> VOTED; one-phase commit -> COMMITTED
 *           undo -> UNDONE, so that a later prepare is refused
 * VOTED     commit -> COMMITTED; undo -> UNDOING
 * UNDOING   undo -> UNDONE
 *           a writer that waits for the branch fails at once, since it has locked a row that the undo needs
 * </pre>
 */
public interface UndoLog {

    /**
     * Sets up a connection that was opened outside the pool.
     *
     * @return whether the connection goes through a pooler, and so may outlive a restart of the server; see {@link
     *     #readServerIncarnation}
     */
    default boolean setUpConnection(Connection connection) throws SQLException {
        return false;
    }

    /**
     * Identifies the incarnation of the server that a connection through a pooler currently reaches. The value changes
     * if the server is restarted or replaced.
     */
    default String readServerIncarnation(Connection connection) throws SQLException {
        return "";
    }

    /**
     * Waits until the branch states that are visible now would survive a failover to a synchronous standby. A state can
     * be visible earlier, if the session that wrote it was terminated while it waited for the standby.
     *
     * @throws SQLException if the standby does not respond in time
     */
    default void awaitStandby(Connection connection) throws SQLException {}

    /** Returns all branches that are VOTED (prepared) or UNDOING, of every coordinator group. */
    List<Listed> listUndecided(Connection connection) throws SQLException;

    UndoState stateOf(Connection connection, BranchId branch) throws SQLException;

    /**
     * Commits those of the branches that are prepared, and leaves the others unchanged. When this returns, the
     * committed branches no longer block other writers.
     *
     * @return the number of branches committed; lower than requested if a branch was already committed, or can no
     *     longer be committed
     */
    int commit(Connection connection, List<BranchId> branches) throws SQLException;

    /**
     * Undoes the branch's changes. If the branch is not prepared yet, a later prepare will fail.
     *
     * @return UNDONE, or COMMITTED if the branch was already committed and nothing was changed
     * @throws ChangedRowException if a row is no longer as the branch left it; no row was changed, and an operator has
     *     to resolve the conflict
     * @throws SQLException if a row is temporarily unavailable; no row was changed, and the call may be repeated
     */
    UndoState undo(Connection connection, BranchId branch) throws SQLException;

    /**
     * Resolves a {@link ChangedRowException} at an operator's request: skips each row that is no longer as the branch
     * left it, and undoes the rest.
     *
     * @return a description of each skipped row, with its table, key and old values
     */
    List<String> undoSkippingConflicts(Connection connection, BranchId branch) throws SQLException;

    /**
     * Returns this coordinator group's branches that finished long ago and still have a row in the undo log; see {@link
     * io.nemcon.agent.RecoverableResource#oldWitnesses}.
     */
    List<WitnessedBranch> listOldFinished(Connection connection, GroupId group, int max) throws SQLException;

    /** Deletes the rows of branches that {@link #listOldFinished} has returned. */
    void deleteFinished(Connection connection, GroupId group, List<BranchId> branches) throws SQLException;

    /**
     * Deletes the entries that can go without asking the coordinator: the row guards of finished branches, and the rows
     * of undone branches whose session can no longer prepare. Called every few seconds while the recovery agent is
     * idle.
     *
     * @param max the maximum number of branches for one call, so that other work is not delayed for long
     * @return the number of branches cleaned up
     */
    int purgeExpired(Connection connection, int max) throws SQLException;

    /** Returns how many branches await a decision or cleanup. Must be fast, because it is called every few seconds. */
    Backlog backlog(Connection connection) throws SQLException;

    /**
     * The numbers of branches that await a decision or cleanup.
     *
     * @param undecided the number of branches that are VOTED or UNDOING
     * @param oldestUndecidedMs the time since the oldest of them was prepared, by the database's clock; 0 if there is
     *     none
     * @param awaitingCleanup the number of finished branches that still have row guards
     */
    record Backlog(long undecided, long oldestUndecidedMs, long awaitingCleanup) {}

    /** Returns the table in which this database records its decisions as a last resource. */
    DecisionTable decisionTable();

    /**
     * Whether the last {@link #backlog} call found that the database has to be checked again for a restore to an
     * earlier state, although the connection is unchanged. Sends no query.
     */
    boolean isRestoreCheckDue();

    /**
     * Returns a reader for this database's position and identity, for {@link
     * io.nemcon.agent.RecoverableResource#position} and related methods.
     */
    Position<SQLException> positionReader(Connection connection);

    /**
     * Describes how the undo triggers or their tables differ from the installed state, which makes undos unreliable.
     * Returns an empty string if the log is intact.
     */
    String describeDamage(Connection connection) throws SQLException;

    /** Describes each safeguard that the installation lacks, because an earlier release has made it. */
    default List<String> missingSafeguards(Connection connection) throws SQLException {
        return List.of();
    }

    /** Returns the SQL with which an operator commits a prepared branch. */
    String manualCommitSql(BranchId branch);

    /** Whether the error is a rejection by a running server, so that the command certainly had no effect. */
    boolean isRejectedByServer(SQLException error);

    /** Returns the error's message in one line. */
    String errorMessage(SQLException error);
}
