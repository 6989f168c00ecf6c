package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.undo.UndoSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The connection of a branch in undo mode: a plain transaction whose last statement is its vote. */
final class PostgresUndoSession implements UndoSession {

    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PostgresSession session;
    private final PostgresUndoVotes votes;
    private final PostgresWork work;
    private final PostgresUndoLog log;

    /**
     * The branch whose vote was answered by an error, which does not prove that the vote failed. Null after a duplicate
     * key: that error proves it.
     */
    private @Nullable BranchId refusedVote;

    private long number;

    /** When the server last answered. */
    private long answeredNanos = System.nanoTime();

    /** Whether a command that ends the transaction was sent, so that its end is expected. */
    private boolean ending;

    private final LastResourceDecision decision;

    /**
     * While an agent reports committed branches, which it copies first, no transaction is decided here: nobody would
     * wait for the copy.
     */
    private final LeftReports reports;

    private final int othersMax;
    private boolean hasWaited;

    /** @param othersMax see {@link UndoSession#piggybackedCommitsMax} */
    PostgresUndoSession(
            PostgresSession session,
            Connection connection,
            PostgresWork work,
            PostgresUndoLog log,
            LastResourceDecision decision,
            LeftReports reports,
            int othersMax)
            throws SQLException {
        this.session = session;
        this.votes = new PostgresUndoVotes(session, connection, othersMax > 0);
        this.work = work;
        this.log = log;
        this.decision = decision;
        this.reports = reports;
        this.othersMax = othersMax;
    }

    @Override
    public ObservedWork observedWork() {
        return work;
    }

    @Override
    public int piggybackedCommitsMax() {
        return othersMax;
    }

    @Override
    public boolean wasBlockedByOtherBranch() {
        return hasWaited;
    }

    @Override
    public long lastCommitPosition() {
        return number;
    }

    @Override
    public boolean hasWritten() throws SQLException {
        return work.any() && session.xidIfAssigned() != null;
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (!work.any()) {
            return true;
        }
        if (session.xidIfAssigned() != null) {
            return false;
        }
        ending = true;
        session.commit();
        return true;
    }

    @Override
    public void commitPhaseOne(BranchId branch, boolean decided) throws SQLException {
        commitPhaseOne(branch, decided, List.of());
    }

    @Override
    public boolean commitPhaseOne(BranchId branch, boolean decided, List<BranchId> others) throws SQLException {
        if (!work.any()) {
            return others.isEmpty();
        }
        ending = true;
        try {
            return answered(votes.vote(branch, decided, others, !work.isPlain()), others);
        } catch (SQLException e) {
            refusedVote = PostgresErrors.is(e, PostgresErrors.DUPLICATE_KEY) ? null : branch;
            throw e;
        }
    }

    private boolean answered(Voted answer, List<BranchId> others) {
        answeredNanos = System.nanoTime();
        number = answer.number();
        hasWaited = answer.hasWaited();
        return answer.others() == others.size();
    }

    @Override
    public @Nullable LastResourceDecision lastResourceDecision(BranchId branch) {
        return branch.mayBeDecidedElsewhere() && !Trials.isTrial(branch) ? decision : null;
    }

    @Override
    public boolean canBeLastResource() {
        return !reports.wasCompletionReportedByAgent() && work.isPlain() && decision.canBeLastResource();
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        return decision.ensureReady(session);
    }

    @Override
    public boolean commitAsLastResource(BranchId branch, List<BranchId> others) throws SQLException {
        ending = true;
        boolean all;
        try {
            all = answered(votes.decide(decision, branch, others), others);
        } catch (SQLException e) {
            refusedVote = branch;
            PostgresErrors.refusedByTable(e, decision);
            throw e;
        }
        reports.isCompletionReportedByAgent(session.idle());
        return all;
    }

    /**
     * After a vote that was answered by an error, also reads the branch's row: only that shows whether it has voted.
     */
    @Override
    public void rollback() throws SQLException {
        if (!work.any()) {
            return;
        }
        if (!ending) {
            work.trouble(); // detects an end on the driver's own connection, which the rollback would hide
        }
        session.rollback();
        answeredNanos = System.nanoTime();
        work.rolledBack();
        BranchId voted = refusedVote;
        if (voted != null && session.hasVoted(voted)) {
            throw new SQLException("the branch is prepared in the undo log, although preparing it returned an error");
        }
    }

    @Override
    public Connection idleConnection() throws SQLException {
        return session.idle();
    }

    @Override
    public void terminateOnServer(Connection other) throws SQLException {
        try {
            session.backend().end(other);
        } catch (SQLException e) {
            if (!log.isRejectedByServer(e)) {
                throw e;
            }
        }
    }

    @Override
    public void cancel() throws SQLException {
        session.cancel();
    }

    /**
     * Also checks whether the server has ended this session: phase two uses other connections, so nobody else would
     * notice. The driver waits a millisecond for each check, so it is left out if the server has just answered.
     */
    @Override
    public void reset() throws SQLException {
        session.reset();
        if (System.nanoTime() - answeredNanos > SILENCE_NANOS) {
            session.hear();
        }
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return session.refused(error);
    }

    @Override
    public String describe() {
        return "postgresql backend " + session.backend().pid();
    }
}
