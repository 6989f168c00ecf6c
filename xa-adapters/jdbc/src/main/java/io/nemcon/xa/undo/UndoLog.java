package io.nemcon.xa.undo;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The undo log inside one database, in that database's SQL. The caller lends each connection in auto-commit mode,
 * without a transaction, and gets it back like that. Each call is one local transaction, or several that can be
 * repeated. Thread-safe.
 *
 * <pre>
 * ABSENT    the branch votes -> VOTED, or commits in one phase -> COMMITTED
 *           undo -> UNDONE, so that a later vote is refused
 * VOTED     commit -> COMMITTED; undo -> UNDOING
 * UNDOING   undo -> UNDONE
 *           a writer that waits for one of its guards gives up at once, since it holds the row that undo needs
 * </pre>
 */
public interface UndoLog {

    /** State of a branch according to its row. */
    enum State {
        /** No row: the branch never voted, or ended so long ago that its row was removed. */
        ABSENT,
        VOTED,
        UNDOING,
        COMMITTED,
        UNDONE
    }

    /**
     * Sets up a connection that was opened outside the pool.
     *
     * @return whether it ends at a pooler, and so may outlive the run of its server: see {@link #runOf}
     */
    default boolean setUp(Connection connection) throws SQLException {
        return false;
    }

    /** Identifies the run of the server that a connection through a pooler leads to at present. */
    default String runOf(Connection connection) throws SQLException {
        return "";
    }

    /**
     * Returns when the states that branches show now would outlast a failover to a synchronous standby. A state may be
     * visible before that, if the session that wrote it was ended while it waited for the standby.
     *
     * @throws SQLException if the standby does not answer in time
     */
    default void awaitStandby(Connection connection) throws SQLException {}

    /** Returns all branches that are VOTED or UNDOING, of every group. */
    List<Listed> open(Connection connection) throws SQLException;

    State stateOf(Connection connection, BranchId branch) throws SQLException;

    /**
     * Commits those of the branches that have voted, and leaves the others as they are. When this returns, the guards
     * of the committed ones block nobody.
     *
     * @return number of branches committed; less than asked for if one was committed before, or can't be committed any
     *     more
     */
    int commit(Connection connection, List<BranchId> branches) throws SQLException;

    /**
     * Undoes the branch's changes. If it has not voted, it can't any more.
     *
     * @return UNDONE, or COMMITTED if it was committed before; then nothing was changed
     * @throws ChangedRowException if a row is not as the branch left it; no row was changed, and a person has to settle
     *     it
     * @throws SQLException if a row is not available now; no row was changed, and the call may be repeated
     */
    State undo(Connection connection, BranchId branch) throws SQLException;

    /**
     * Settles a {@link ChangedRowException} on a person's word: undoes all that can be undone, and skips each row that
     * is not as the branch left it.
     *
     * @return the skipped rows, each as text: table, key and what the branch had found there
     */
    default List<String> undoAllBut(Connection connection, BranchId branch) throws SQLException {
        throw new SQLFeatureNotSupportedException(
                "this database does not support skipping rows while undoing branch " + branch, "0A000");
    }

    /**
     * Returns branches of this group that ended long ago and still have a row; see
     * {@link io.nemcon.agent.RecoverableResource#oldWitnesses}.
     */
    List<WitnessedBranch> ended(Connection connection, GroupId group, int max) throws SQLException;

    /** Removes the rows of branches that {@link #ended} returned. */
    void forget(Connection connection, GroupId group, List<BranchId> branches) throws SQLException;

    /**
     * Removes what the group need not be asked about: guards of branches that are over, and rows of undone branches
     * whose session can't vote any more. Called every few seconds while the agent has nothing else to do.
     *
     * @param max most branches in one call, so that no other work waits for long
     * @return number of branches cleaned up
     */
    default int clean(Connection connection, int max) throws SQLException {
        return 0;
    }

    /** Returns how much is pending, or null if that is unknown. Has to be fast: called every few seconds. */
    default @Nullable Backlog backlog(Connection connection) throws SQLException {
        return null;
    }

    /**
     * Number of branches for which something is left to do.
     *
     * @param undecided branches that are VOTED or UNDOING
     * @param oldestUndecidedMs time since the oldest of them voted, by the database's clock; 0 if there is none
     * @param unclean branches that are over and still have guards
     */
    record Backlog(long undecided, long oldestUndecidedMs, long unclean) {}

    /** Returns the table of the transactions that this database decided; null if it decides none. */
    default @Nullable DecisionTable decisions() {
        return null;
    }

    /** Whether this database has numbers that reveal when it was set back. Sends no query. */
    default boolean hasPositions() {
        return false;
    }

    /**
     * Whether the database, as {@link #backlog} found it, has to tell its position again over the same connection.
     * Sends no query.
     */
    default boolean isToTellAgain() {
        return false;
    }

    /**
     * Returns the position and identity of this database, for {@link io.nemcon.agent.RecoverableResource#position} and
     * the methods beside it. Only if it {@link #hasPositions}.
     */
    default Position<SQLException> whereabouts(Connection connection) {
        throw new UnsupportedOperationException(
                "this database has no transaction numbers by which a restore could be detected");
    }

    /**
     * Says why undos are not reliable: the triggers, or the tables that they watch, are not as they were
     * installed. Empty if all is well.
     */
    String damage(Connection connection) throws SQLException;

    /**
     * See {@link io.nemcon.agent.RecoverableResource#signOfOtherLedger}. The decision table is checked by the caller.
     *
     * @param pooled what {@link #setUp} has returned
     */
    default String signOfOtherLedger(Connection connection, boolean pooled, GroupId own) throws SQLException {
        return "";
    }

    /** Returns the SQL with which an operator commits a branch that has voted; empty if there is none. */
    default String statementToCommit(BranchId branch) {
        return "";
    }

    /** Whether the error is a refusal by a server that is alive, so that the command had no effect. */
    boolean refused(SQLException error);

    /** Returns the error's message in one line. */
    String words(SQLException error);
}
