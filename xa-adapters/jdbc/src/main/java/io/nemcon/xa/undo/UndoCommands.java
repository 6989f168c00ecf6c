package io.nemcon.xa.undo;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.LastResourcePort;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.UndoInspector;
import io.nemcon.xa.engine.UndoLogPort;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a branch in undo mode. The commit of its local transaction counts as its prepare. After that the
 * branch does not depend on its connection: phase two uses the connection of the batch committer ({@link Settler}), and
 * an undo uses any available connection.
 */
public final class UndoCommands implements BranchCommands, UndoLogPort, LastResourcePort {

    /**
     * The cost is higher than for databases that can prepare, so this database is preferred as the last resource. Its
     * work is then not visible before the decision.
     */
    private static final int COST_OF_PREPARE = 10;

    /**
     * How long to wait for the recovery agent to copy a branch's changes to the redo log, which it does many times a
     * second.
     */
    private static final Duration REDO_COPY_TIMEOUT = Duration.ofSeconds(1);

    private final BranchId id;
    private final AdapterSettings settings;
    private final UndoSession session;
    private final UndoLog undoLog;
    private final Settler batchCommitter;
    private final AsyncPhaseTwo asyncPhaseTwo;

    /** Whether an undo was tried over the branch's own connection, which is done only once. */
    private boolean undoTriedOnOwnConnection;

    /** Whether an undo on the branch's own connection got no response, so that the connection must not be reused. */
    private boolean connectionStateUnknown;

    public UndoCommands(
            BranchId id, AdapterSettings settings, UndoSession session, UndoLog undoLog, Settler batchCommitter) {
        this.id = id;
        this.settings = settings;
        this.session = session;
        this.undoLog = undoLog;
        this.batchCommitter = batchCommitter;
        this.asyncPhaseTwo = batchCommitter.asyncPhaseTwo();
    }

    @Override
    public UndoLogPort undoLog() {
        return this;
    }

    @Override
    public @Nullable LastResourcePort lastResource() {
        return session.lastResourceDecision(id) == null ? null : this;
    }

    @Override
    public Inspector inspector() {
        return new UndoInspector(this, undoLog::errorMessage);
    }

    @Override
    public ObservedWork work() {
        return session.observedWork();
    }

    @Override
    public boolean canEndEarly() {
        return true;
    }

    @Override
    public boolean hasWritten() throws SQLException {
        return session.hasWritten();
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        return session.endIfReadOnly();
    }

    /**
     * Prepares the branch by committing its local transaction. The commit marker is the branch's undo log row, which is
     * committed with the work and is found by the branch's id.
     */
    @Override
    public Witness vote() throws SQLException {
        commitLocallyWithPiggyback(piggybacked -> session.commitPhaseOne(id, false, piggybacked));
        return Witness.undo(session.lastCommitPosition());
    }

    @Override
    public void commitOnePhase() throws SQLException {
        commitLocallyWithPiggyback(piggybacked -> session.commitPhaseOne(id, true, piggybacked));
    }

    /**
     * Sends a branch's local commit, which also runs phase two of other branches. Returns whether all of those were
     * committed.
     */
    private interface LocalCommit {
        boolean send(List<BranchId> piggybacked) throws SQLException;
    }

    /** Sends the branch's local commit, together with the pending phase two commits of other branches. */
    private void commitLocallyWithPiggyback(LocalCommit localCommit) throws SQLException {
        AsyncPhaseTwo.PiggybackedCommits piggybacked =
                asyncPhaseTwo.takeCommitsToPiggyback(session.piggybackedCommitsMax());
        boolean committed = false;
        try {
            committed = sendLocalCommit(localCommit, piggybacked.branches());
        } finally {
            asyncPhaseTwo.onPrepareCompleted();
            if (!committed) {
                asyncPhaseTwo.onPiggybackFailed(piggybacked);
            }
        }
        if (session.wasBlockedByOtherBranch()) {
            asyncPhaseTwo.suspendTemporarily();
        }
        if (committed && !piggybacked.isEmpty()) {
            asyncPhaseTwo.onPiggybackCommitted(piggybacked, isCompletionReportedByAgent());
        }
    }

    /** The crash tests stop an application here. */
    private static boolean sendLocalCommit(LocalCommit localCommit, List<BranchId> piggybacked) throws SQLException {
        return localCommit.send(piggybacked);
    }

    private boolean isCompletionReportedByAgent() {
        try {
            Connection idle = session.idleConnection();
            return idle == null
                    ? batchCommitter.wasCompletionReportedByAgent()
                    : batchCommitter.isCompletionReportedByAgent(idle);
        } catch (SQLException broken) {
            return batchCommitter.wasCompletionReportedByAgent();
        }
    }

    @Override
    public boolean mayFailOverWithLoss() {
        return requireLastResourceDecision().mayLoseCommitsOnFailover();
    }

    @Override
    public boolean canDecide() {
        return session.canBeLastResource();
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        return session.lastResourceRefusal();
    }

    @Override
    public Witness decide(List<DecidedBranch> prepared) throws SQLException {
        requireLastResourceDecision().setPreparedBranches(prepared);
        commitLocallyWithPiggyback(piggybacked -> session.commitAsLastResource(id, piggybacked));
        return Witness.undo(session.lastCommitPosition());
    }

    private LastResourceDecision requireLastResourceDecision() {
        return requireNonNull(
                session.lastResourceDecision(id),
                "the branch was asked to commit as the last resource, but cannot" + " be one");
    }

    @Override
    public int costOfPrepare() {
        return COST_OF_PREPARE;
    }

    @Override
    public void decisionAcknowledged() {
        requireLastResourceDecision().onCoordinatorAcknowledged();
    }

    @Override
    public void rollback() throws SQLException {
        session.rollback();
    }

    @Override
    public BranchStatus commit() throws SQLException {
        return statusOf(id, batchCommitter.commit(id));
    }

    @Override
    public UndoState undo(boolean endSession) throws SQLException {
        CheckedUndo undo = new CheckedUndo(undoLog);
        if (endSession) {
            return batchCommitter.undoConnections().executeOnNewConnection(other -> {
                session.terminateOnServer(other);
                return undo.undo(other, id);
            });
        }
        Connection own = undoTriedOnOwnConnection ? null : session.idleConnection();
        if (own == null) {
            return batchCommitter.undoConnections().execute(other -> undo.undo(other, id));
        }
        undoTriedOnOwnConnection = true;
        try {
            return DriverCalls.answer(() -> undo.undo(own, id));
        } catch (SQLException e) {
            connectionStateUnknown = !undoLog.isRejectedByServer(e) && !needsOperator(e);
            throw e;
        }
    }

    @Override
    public boolean needsOperator(SQLException error) {
        return CheckedUndo.needsOperator(error);
    }

    @Override
    public BranchStatus lookUpDecision() throws SQLException {
        return batchCommitter.undoConnections().executeOnNewConnection(other -> {
            session.terminateOnServer(other);
            return requireLastResourceDecision().lookUpOutcome(other, settings.verifyTimeout());
        });
    }

    @Override
    public boolean awaitAgent() {
        try {
            LeftReports reports = new LeftReports(settings.url());
            return batchCommitter
                    .undoConnections()
                    .execute(other -> reports.awaitRedoCopy(other, id, REDO_COPY_TIMEOUT));
        } catch (SQLException e) {
            return false; // The recovery agent will report the branch as finished later.
        }
    }

    @Override
    public boolean commitsLater() {
        return session.usesAsyncPhaseTwo() && !Trials.isTrial(id) && asyncPhaseTwo.canAcceptCommit();
    }

    @Override
    public void commitLater(Consumer<BranchEnd> onCompletion) {
        asyncPhaseTwo.enqueueCommit(id, onCompletion);
    }

    @Override
    public void cancel() throws SQLException {
        session.cancel();
    }

    @Override
    public void reset() throws SQLException {
        if (connectionStateUnknown) {
            throw new SQLException(
                    "the connection cannot be reused, because an undo that was sent over it got no" + " response",
                    "08007");
        }
        session.reset();
    }

    @Override
    public boolean refused(SQLException error) {
        return session.isRejectedByServer(error);
    }

    @Override
    public String message(SQLException error) {
        return undoLog.errorMessage(error);
    }

    @Override
    public String describe() {
        return settings.name() + " (undo mode, " + id + ", " + session.describe() + ")";
    }

    /**
     * Converts the result of phase two to a branch status. Diagnostic trial branches are never left to the recovery
     * agent, because they are not reported to the coordinator.
     */
    static BranchStatus statusOf(BranchId branch, Settler.Settled result) {
        boolean reportedByAgent =
                result.state() == UndoState.COMMITTED && result.reportedByAgent() && !Trials.isTrial(branch);
        return reportedByAgent ? BranchStatus.LEFT_TO_AGENT : result.state().afterCommit();
    }
}
