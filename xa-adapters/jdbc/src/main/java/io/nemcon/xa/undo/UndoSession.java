package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.UndoState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one branch in undo mode, and the work observed on it. After any exception other than a rejection
 * ({@link #isRejectedByServer}), the effect of a command is unknown. For the threading rules, see {@link
 * io.nemcon.client.branch.Branch}.
 */
public interface UndoSession {

    // ---- Observed state. These methods send no query.

    ObservedWork observedWork();

    /**
     * Returns the maximum number of other transactions' branches whose phase two can be sent along with this branch's
     * local commit; 0 if that is unsupported. If it is supported, phase two is asynchronous for this data source, and
     * transactions that cannot wait for a guarded row must call {@link Settler#awaitPendingCommits} before they read.
     */
    default int piggybackedCommitsMax() {
        return 0;
    }

    /**
     * Whether phase two is asynchronous for this data source. Without piggybacking, a background thread runs it.
     * Transactions that cannot wait for a guarded row must then call {@link Settler#awaitPendingCommits} before they
     * read.
     */
    default boolean usesAsyncPhaseTwo() {
        return piggybackedCommitsMax() > 0;
    }

    /**
     * Whether a statement had to wait for another branch whose phase two had not run yet. Valid after the local commit.
     */
    default boolean wasBlockedByOtherBranch() {
        return false;
    }

    /**
     * Returns the database's position when the last prepare or decision was committed, by which a later restore from a
     * backup is detected. Returns 0 if the database has no positions.
     */
    default long lastCommitPosition() {
        return 0;
    }

    // ---- Commands

    /**
     * Ends the branch if it wrote nothing, in one or two round trips. If it did write, returns false and leaves it
     * open.
     */
    boolean endIfReadOnly() throws SQLException;

    /** See {@link io.nemcon.xa.engine.LocalTransaction#hasWritten}. */
    default boolean hasWritten() throws SQLException {
        return observedWork().mayHaveWritten();
    }

    /**
     * Writes the branch's row to the undo log and commits the local transaction, in one round trip.
     *
     * @param onePhase whether this is a one-phase commit, which is never undone
     * @throws SQLException if the branch has already been undone, or its work was not recorded in the undo log; it is
     *     then rolled back
     */
    void commitPhaseOne(BranchId branch, boolean onePhase) throws SQLException;

    /**
     * Like {@link #commitPhaseOne(BranchId, boolean)}, and also runs phase two of these decided branches in the same
     * local transaction. It must not fail because of them, nor wait for another session that is committing them.
     *
     * @param piggybacked at most {@link #piggybackedCommitsMax} branches
     * @return whether all of them are committed
     */
    default boolean commitPhaseOne(BranchId branch, boolean onePhase, List<BranchId> piggybacked) throws SQLException {
        commitPhaseOne(branch, onePhase);
        return piggybacked.isEmpty();
    }

    /**
     * Rolls back the local transaction. Throws unless that is certain to leave nothing of the branch: an error of the
     * vote does not prove that the vote failed.
     */
    void rollback() throws SQLException;

    /**
     * Returns this session's connection for calls to {@link UndoLog} after the branch is prepared, in auto-commit mode
     * and without a transaction. Returns null if it cannot be used, and an undo then uses another connection.
     */
    default @Nullable Connection idleConnection() throws SQLException {
        return null;
    }

    /**
     * Terminates this session on the server, so that a prepare in transit cannot take effect and a lost client holds no
     * locks. Does nothing if the server refuses, because the branch's undo log row is enough to stop a delayed prepare.
     *
     * @param other a connection outside the pool, in auto-commit mode
     */
    default void terminateOnServer(Connection other) throws SQLException {}

    // ---- Last resource commit: see the corresponding methods of LastResourcePort

    /**
     * Returns the decision record that this branch would write as the last resource, or null if it can never be the
     * last resource.
     */
    default @Nullable LastResourceDecision lastResourceDecision(BranchId branch) {
        return null;
    }

    default boolean canBeLastResource() {
        return false;
    }

    default Optional<String> lastResourceRefusal() {
        return Optional.empty();
    }

    /**
     * Commits in one phase like {@link #commitPhaseOne(BranchId, boolean, List)}, and records the global transaction's
     * commit decision in the same round trip.
     */
    default boolean commitAsLastResource(BranchId branch, List<BranchId> piggybacked) throws SQLException {
        throw new SQLException(
                describe()
                        + " can't be the last resource of its transaction, because this database can't record decisions in undo mode",
                "0A000");
    }

    /** Cancels the running statement. May be called from any thread. */
    void cancel() throws SQLException;

    /** Resets the connection so that it can be returned to the pool. */
    void reset() throws SQLException;

    /** Whether the error is a rejection by a running server, so that the command certainly had no effect. */
    boolean isRejectedByServer(SQLException error);

    /** Identifies the session in messages, so that a DBA can find it. */
    String describe();

    /**
     * Checks a vote that was answered by an error, which may have come after the commit. Throws if this state, read after
     * the local transaction was rolled back, shows that the vote took effect.
     */
    static void requireNoVote(UndoState state) throws SQLException {
        if (state != UndoState.ABSENT && state != UndoState.UNDONE) {
            throw new SQLException("the branch is in the undo log, although its local commit returned an error");
        }
    }
}
