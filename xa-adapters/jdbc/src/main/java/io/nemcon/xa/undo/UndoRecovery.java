package io.nemcon.xa.undo;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.recovery.DatabaseModeRecovery;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The recovery agent's access to a database in undo mode. Branches that have committed locally and await their decision
 * appear as prepared.
 */
public final class UndoRecovery extends DatabaseModeRecovery<Connection> {

    private static final int CLEANUP_BATCH_SIZE = 1_000;

    /** A cleanup starts no further batch after this time, because the agent cannot finish branches meanwhile. */
    private static final long CLEANUP_TIME_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long SLOW_DAMAGE_CHECK_THRESHOLD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLOW_DAMAGE_CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final UndoLog undoLog;
    private final CheckedUndo undo;
    private final LeftReports completionReporting;

    private @Nullable DecisionTable decisionTable;

    /** For each undecided branch whose last undo attempt needs an operator, the reason for the failure. */
    private final Map<BranchId, String> undoFailureReasons = new ConcurrentHashMap<>();

    /** The connection over which {@link #position} was last read. */
    private volatile @Nullable Connection lastPositionReadConnection;

    /** The server's incarnation when the connection was opened, if it goes through a pooler; otherwise null. */
    private @Nullable String serverIncarnationBehindPooler;

    /** Until this time, the health report assumes that the undo log is still intact. */
    private long nextDamageCheckNanos = System.nanoTime();

    public UndoRecovery(AdapterSettings settings, UndoLog undoLog) {
        super(settings, Mode.UNDO);
        this.undoLog = undoLog;
        this.undo = new CheckedUndo(undoLog);
        this.completionReporting = new LeftReports(settings.url());
    }

    /** MySQL shares its undo log with MariaDB, but not its decision table. */
    @Override
    protected DecisionTable decisionTable(Connection open) throws SQLException {
        if (decisionTable == null) {
            RecoveryDialect dialect = RecoveryDialect.of(open);
            DecisionTable ofLocalMode = dialect == null ? null : dialect.decisionTable(open);
            decisionTable = ofLocalMode == null ? undoLog.decisionTable() : ofLocalMode;
        }
        return decisionTable;
    }

    @Override
    protected Connection connect() throws SQLException {
        Connection open =
                AuxiliaryConnection.open(settings, settings.verifyTimeout().toMillis());
        try {
            serverIncarnationBehindPooler = undoLog.setUpConnection(open) ? undoLog.readServerIncarnation(open) : null;
            return open;
        } catch (SQLException | RuntimeException e) {
            open.close();
            throw e;
        }
    }

    @Override
    protected String message(SQLException error) {
        return undoLog.errorMessage(error);
    }

    @Override
    protected void requireSameServer(Connection open) throws SQLException {
        if (serverIncarnationBehindPooler != null
                && !serverIncarnationBehindPooler.equals(
                        DriverCalls.answer(() -> undoLog.readServerIncarnation(open)))) {
            throw new SQLException("the server behind the pooler was restarted or replaced", "08006");
        }
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        List<Listed> open = withConnection(undoLog::listUndecided);
        undoFailureReasons.keySet().retainAll(open.stream().map(Listed::branch).collect(Collectors.toSet()));
        return open;
    }

    @Override
    public String commit(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null
                ? foreign(listed)
                : finishBranch(
                        branch,
                        open -> undoLog.commit(open, List.of(branch)) == 1
                                ? ACKNOWLEDGED
                                : describeUnexpectedState(undoLog.stateOf(open, branch), UndoState.COMMITTED));
    }

    @Override
    public String rollback(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null
                ? foreign(listed)
                : finishBranch(branch, open -> describeUnexpectedState(undo.undo(open, branch), UndoState.UNDONE));
    }

    @Override
    public String stoppedBy(Listed listed) {
        BranchId branch = listed.branch();
        return branch == null ? "" : undoFailureReasons.getOrDefault(branch, "");
    }

    /**
     * Undoes a branch at an operator's request, although other writers have changed some of its rows. Those rows are
     * skipped.
     *
     * @return a description of each skipped row
     * @throws IllegalStateException if no undo of the branch has begun, so its transaction is not known to be rolled
     *     back
     */
    public List<String> settle(BranchId branch) throws ResourceUnreachableException {
        UndoState state = withConnection(open -> undoLog.stateOf(open, branch));
        if (state != UndoState.UNDOING) {
            throw new IllegalStateException("branch " + branch + " is " + state + " in resource " + settings.name()
                    + ": an operator can only settle a branch that is UNDOING"
                    + (state == UndoState.VOTED
                            ? ". No undo has been attempted yet. If undo verify reports damage, run undo install first"
                            : ""));
        }
        return withConnection(open -> undoLog.undoSkippingConflicts(open, branch));
    }

    private static String describeUnexpectedState(UndoState actual, UndoState expected) {
        return actual == expected ? ACKNOWLEDGED : "the branch is " + actual;
    }

    /**
     * Runs a commit or an undo. If the database rejects it, returns the message instead of throwing, so that the agent
     * continues with other branches.
     */
    private String finishBranch(BranchId branch, AgentsDecisions.Task<String> command)
            throws ResourceUnreachableException {
        undoFailureReasons.remove(branch);
        return withConnection(open -> {
            try {
                return command.run(open);
            } catch (SQLException e) {
                if (CheckedUndo.needsOperator(e)) {
                    undoFailureReasons.put(branch, undoLog.errorMessage(e));
                } else if (!undoLog.isRejectedByServer(e)) {
                    throw e;
                }
                return undoLog.errorMessage(e);
            }
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness commitMarker) throws ResourceUnreachableException {
        return withConnection(open -> readBranchStatus(open, branch));
    }

    /**
     * A committed branch counts as in progress until an agent that keeps a redo log has copied its changes. Only an
     * undo has to wait for the synchronous standby, because a committed branch's work was replicated when it was
     * prepared.
     */
    private Testimony readBranchStatus(Connection open, BranchId branch) throws SQLException {
        Testimony row = undoLog.stateOf(open, branch).status();
        if (row == Testimony.ROLLED_BACK) {
            undoLog.awaitStandby(open);
        }
        return row == Testimony.COMMITTED && completionReporting.isAwaitingRedoCopy(open, branch)
                ? Testimony.IN_PROGRESS
                : row;
    }

    @Override
    public boolean mayBeSetBack() {
        Connection open = connection();
        return open == null || open != lastPositionReadConnection || undoLog.isRestoreCheckDue();
    }

    @Override
    public String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        return withConnection(open -> undoLog.positionReader(open).lostCommit(timeline, position));
    }

    @Override
    public long run() throws ResourceUnreachableException {
        return withConnection(open -> undoLog.positionReader(open).run());
    }

    @Override
    public long position() throws ResourceUnreachableException {
        return withConnection(open -> {
            long position = undoLog.positionReader(open).take();
            lastPositionReadConnection = open;
            return position;
        });
    }

    @Override
    public String database() throws ResourceUnreachableException {
        return withConnection(open -> undoLog.positionReader(open).database());
    }

    @Override
    public boolean succeeds(String previousIdentity) throws ResourceUnreachableException {
        return withConnection(open -> undoLog.positionReader(open).succeeds(previousIdentity));
    }

    @Override
    public boolean isRestoredFrom(String previousIdentity) throws ResourceUnreachableException {
        return withConnection(open -> undoLog.positionReader(open).isRestoredFrom(previousIdentity));
    }

    @Override
    public boolean hasWitness() {
        return true;
    }

    @Override
    public UndoUse undoUse() throws ResourceUnreachableException {
        return withConnection(open -> {
            UndoLog.Backlog backlog = undoLog.backlog(open);
            String damage = checkDamageThrottled(open);
            return new UndoUse(backlog.undecided(), backlog.oldestUndecidedMs(), backlog.awaitingCleanup(), damage);
        });
    }

    /**
     * Checks the undo log for the health report, and less often if the check is slow. With hundreds of tables it takes
     * MariaDB seconds, during which this agent finishes no branch.
     */
    private String checkDamageThrottled(Connection open) throws SQLException {
        long beganNanos = System.nanoTime();
        if (beganNanos - nextDamageCheckNanos < 0) {
            return "";
        }
        String damage = undoLog.describeDamage(open);
        long tookNanos = System.nanoTime() - beganNanos;
        nextDamageCheckNanos = beganNanos
                + (damage.isEmpty() && tookNanos > SLOW_DAMAGE_CHECK_THRESHOLD_NANOS
                        ? SLOW_DAMAGE_CHECK_INTERVAL_NANOS
                        : 0);
        return damage;
    }

    @Override
    public boolean tidy() throws ResourceUnreachableException {
        return withConnection(open -> {
            long begunNanos = System.nanoTime();
            while (undoLog.purgeExpired(open, CLEANUP_BATCH_SIZE) >= CLEANUP_BATCH_SIZE) {
                if (System.nanoTime() - begunNanos >= CLEANUP_TIME_BUDGET_NANOS) {
                    return true;
                }
            }
            return false;
        });
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return withConnection(open -> undoLog.listOldFinished(open, group, max));
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {
        withConnection(open -> {
            undoLog.deleteFinished(open, group, branches);
            return ACKNOWLEDGED;
        });
    }

    @Override
    public <T> T withConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(open -> DriverCalls.answer(() -> task.run(open)));
    }

    @Override
    public @Nullable Shipping shipping() {
        return RedoShipping.of(settings);
    }

    @Override
    public boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return withConnection(open -> {
            for (BranchId branch : branches) {
                if (undoLog.stateOf(open, branch) == UndoState.COMMITTED) {
                    return true;
                }
            }
            return false;
        });
    }

    /**
     * Returns SQL only for a commit. It is needed for the branches of another ledger, and their rollback can never be
     * proved, because a branch in undo mode does not record its last resource.
     */
    @Override
    public String statementToFinish(Listed listed, Decision decision) {
        BranchId branch = listed.branch();
        return branch == null || decision != Decision.COMMIT ? "" : undoLog.manualCommitSql(branch);
    }
}
