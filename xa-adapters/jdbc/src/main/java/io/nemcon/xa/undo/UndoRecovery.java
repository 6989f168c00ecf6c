package io.nemcon.xa.undo;

import io.nemcon.agent.DecisionRecords;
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
import io.nemcon.xa.engine.DatabaseRecovery;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A database in undo mode as its agent sees it. Branches that have voted appear as prepared. */
public final class UndoRecovery extends DatabaseRecovery<Connection> {

    private static final int CLEANED_AT_ONCE = 1_000;

    /** Time after which no further batch is cleaned in one call. The agent finishes no branch meanwhile. */
    private static final long TIDYING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long SLOW_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long AFTER_SLOW_CHECK_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AdapterSettings settings;
    private final UndoLog log;
    private final CheckedUndo undo;
    private final LeftReports reports;

    /** Null if this database decides no transactions. */
    private final @Nullable AgentsDecisions decisions;

    /** Reasons why branches can't be undone without a person, from the last attempt. Only for branches still listed. */
    private final Map<BranchId, String> stopped = new ConcurrentHashMap<>();

    /** The connection over which {@link #position} was last read. */
    private volatile @Nullable Connection positionTold;

    /** Behind a pooler, the run of the server when the connection was opened; otherwise null. */
    private @Nullable String runBehindPooler;

    /** Until when the health report relies on the last check of the undo log. */
    private long intactUntilNanos = System.nanoTime();

    public UndoRecovery(AdapterSettings settings, UndoLog log) {
        super(settings.name());
        this.settings = settings;
        this.log = log;
        this.undo = new CheckedUndo(log);
        this.reports = new LeftReports(settings.url());
        DecisionTable table = log.decisions();
        this.decisions =
                table == null ? null : new AgentsDecisions(table, this::onConnection, settings.verifyTimeout());
    }

    @Override
    protected Connection connect() throws SQLException {
        Connection open = SideConnection.open(settings, settings.verifyTimeout().toMillis());
        try {
            runBehindPooler = log.setUp(open) ? log.runOf(open) : null;
            return open;
        } catch (SQLException e) {
            open.close();
            throw e;
        }
    }

    @Override
    protected String message(SQLException error) {
        return log.words(error);
    }

    @Override
    protected void requireSameServer(Connection open) throws SQLException {
        if (runBehindPooler != null && !runBehindPooler.equals(DriverCalls.answer(() -> log.runOf(open)))) {
            throw new SQLException("the server behind the pooler was restarted or replaced", "08006");
        }
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        List<Listed> open = onConnection(log::open);
        stopped.keySet().retainAll(open.stream().map(Listed::branch).collect(Collectors.toSet()));
        return open;
    }

    @Override
    public String commit(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null
                ? foreign(listed)
                : finish(
                        branch,
                        open -> log.commit(open, List.of(branch)) == 1
                                ? ACKNOWLEDGED
                                : told(log.stateOf(open, branch), UndoLog.State.COMMITTED));
    }

    @Override
    public String rollback(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null
                ? foreign(listed)
                : finish(branch, open -> told(undo.undo(open, branch), UndoLog.State.UNDONE));
    }

    @Override
    public String stoppedBy(Listed listed) {
        BranchId branch = listed.branch();
        return branch == null ? "" : stopped.getOrDefault(branch, "");
    }

    /**
     * Undoes a branch, on a person's word, although others have changed some of its rows: those are left as they are.
     *
     * @return the rows that were left alone, each as text
     * @throws IllegalStateException if nobody has tried to undo it: then it is not known to be rolled back
     */
    public List<String> settle(BranchId branch) throws ResourceUnreachableException {
        UndoLog.State state = onConnection(open -> log.stateOf(open, branch));
        if (state != UndoLog.State.UNDOING) {
            throw new IllegalStateException("branch " + branch + " is " + state + " in resource " + settings.name()
                    + ": an operator can only settle a branch that is UNDOING"
                    + (state == UndoLog.State.VOTED
                            ? ". No undo has been attempted yet. If undo verify reports damage, run undo install first"
                            : ""));
        }
        return onConnection(open -> log.undoAllBut(open, branch));
    }

    private static String foreign(Listed listed) {
        return listed.text() + " was not created by Nemcon, so Nemcon does not commit or roll it back";
    }

    private static String told(UndoLog.State is, UndoLog.State wanted) {
        return is == wanted ? ACKNOWLEDGED : "the branch is " + is;
    }

    /** Runs a command. Returns a refusal instead of throwing it, so that the agent goes on with other branches. */
    private String finish(BranchId branch, AgentsDecisions.Task<String> command) throws ResourceUnreachableException {
        stopped.remove(branch);
        return onConnection(open -> {
            try {
                return command.run(open);
            } catch (SQLException e) {
                if (CheckedUndo.needsPerson(e)) {
                    stopped.put(branch, log.words(e));
                } else if (!log.refused(e)) {
                    throw e;
                }
                return log.words(e);
            }
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        return onConnection(open -> status(open, branch));
    }

    /**
     * A committed branch counts as in progress until an agent that keeps a redo log has copied its changes. Only an
     * undo has to be on the synchronous standby: the work of a committed branch has been there since its vote.
     */
    private Testimony status(Connection open, BranchId branch) throws SQLException {
        Testimony row = UndoCommands.stateOf(log.stateOf(open, branch)).status();
        if (row == Testimony.ROLLED_BACK) {
            log.awaitStandby(open);
        }
        return row == Testimony.COMMITTED && reports.isHeldBack(open, branch) ? Testimony.IN_PROGRESS : row;
    }

    @Override
    public boolean mayBeSetBack() {
        Connection open = connection();
        return log.hasPositions() && (open == null || open != positionTold || log.isToTellAgain());
    }

    @Override
    public long run() throws ResourceUnreachableException {
        return log.hasPositions() ? onConnection(open -> log.whereabouts(open).run()) : 0;
    }

    @Override
    public long position() throws ResourceUnreachableException {
        return onConnection(open -> {
            long position = log.whereabouts(open).take();
            positionTold = open;
            return position;
        });
    }

    @Override
    public String database() throws ResourceUnreachableException {
        return log.hasPositions() ? onConnection(open -> log.whereabouts(open).database()) : "";
    }

    @Override
    public boolean succeeds(String before) throws ResourceUnreachableException {
        return log.hasPositions() && onConnection(open -> log.whereabouts(open).succeeds(before));
    }

    @Override
    public boolean isRestoredFrom(String before) throws ResourceUnreachableException {
        return log.hasPositions() && onConnection(open -> log.whereabouts(open).isRestoredFrom(before));
    }

    @Override
    public boolean hasWitness() {
        return true;
    }

    @Override
    public @Nullable UndoUse undoUse() throws ResourceUnreachableException {
        return onConnection(open -> {
            UndoLog.Backlog backlog = log.backlog(open);
            String damage = damageForHealth(open);
            return backlog == null
                    ? new UndoUse(0, 0, 0, damage)
                    : new UndoUse(backlog.undecided(), backlog.oldestUndecidedMs(), backlog.unclean(), damage);
        });
    }

    /** A check of hundreds of tables takes MariaDB seconds, in which this agent finishes no branch. */
    private String damageForHealth(Connection open) throws SQLException {
        long beganNanos = System.nanoTime();
        if (beganNanos - intactUntilNanos < 0) {
            return "";
        }
        String damage = log.damage(open);
        long tookNanos = System.nanoTime() - beganNanos;
        intactUntilNanos = beganNanos + (damage.isEmpty() && tookNanos > SLOW_CHECK_NANOS ? AFTER_SLOW_CHECK_NANOS : 0);
        return damage;
    }

    @Override
    public boolean tidy() throws ResourceUnreachableException {
        return onConnection(open -> {
            long begunNanos = System.nanoTime();
            while (log.clean(open, CLEANED_AT_ONCE) >= CLEANED_AT_ONCE) {
                if (System.nanoTime() - begunNanos >= TIDYING_NANOS) {
                    return true;
                }
            }
            return false;
        });
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return onConnection(open -> log.ended(open, group, max));
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {
        onConnection(open -> {
            log.forget(open, group, branches);
            return ACKNOWLEDGED;
        });
    }

    @Override
    public DecisionRecords decisions() {
        return decisions == null ? super.decisions() : decisions;
    }

    private <T> T onConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(open -> DriverCalls.answer(() -> task.run(open)));
    }

    @Override
    public @Nullable Shipping shipping() {
        return RedoShipping.of(settings);
    }

    @Override
    public String signOfOtherLedger(GroupId own) throws ResourceUnreachableException {
        String sign = onConnection(open -> log.signOfOtherLedger(open, runBehindPooler != null, own));
        return sign.isEmpty() && decisions != null ? decisions.signOfOtherLedger(own) : sign;
    }

    @Override
    public boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return onConnection(open -> {
            for (BranchId branch : branches) {
                if (log.stateOf(open, branch) == UndoLog.State.COMMITTED) {
                    return true;
                }
            }
            return false;
        });
    }

    /** A branch in undo mode does not name its last resource, so its rollback is never proved. */
    @Override
    public String statementToFinish(Listed listed, Decision decision) {
        BranchId branch = listed.branch();
        return branch == null || decision != Decision.COMMIT ? "" : log.statementToCommit(branch);
    }
}
