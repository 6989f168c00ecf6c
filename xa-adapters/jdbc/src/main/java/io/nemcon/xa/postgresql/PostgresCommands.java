package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.LastResourcePort;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.TwoPhasePort;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A branch as a plain transaction on one connection, ended by {@code PREPARE TRANSACTION} and {@code COMMIT PREPARED}.
 * If nothing was done there is no transaction, and nothing is sent.
 */
final class PostgresCommands implements BranchCommands, TwoPhasePort, LastResourcePort, PostgresInspector.Known {

    /** Cost compared with other databases: the server forces its log once, as for a commit. */
    private static final int COST_OF_PREPARE = 1;

    private final BranchId id;
    private final AdapterSettings settings;

    /** See {@link #gid()}; null until that is asked. */
    private @Nullable String gid;

    private final PostgresSession session;
    private final PostgresWork work;
    private final Timeline timeline;

    /**
     * SQL expression that returns the transaction's id. If changes are kept for a redo log, it also records whose they
     * are.
     */
    private final String number;

    /** Null if changes are not kept for a redo log. */
    private final @Nullable LeftReports reports;

    private @Nullable String xidTold;

    /** Whether a command that ends the transaction was sent, so that its end is expected. */
    private boolean ending;

    /**
     * Whether PREPARE was answered by an error, after which the branch may be prepared all the same. False if the error
     * says that the gid is taken: then the one in the list is another branch.
     */
    private boolean prepareFailed;

    /** Whether the one-phase commit was answered by an error. */
    private boolean commitFailed;

    private final LastResourceDecision decision;

    /** Whether the branch may record who decides when it is prepared. */
    private final boolean tagged;

    private final boolean preparable;

    /** Whether the commit that decides the transaction was answered by an error that proves nothing. */
    private boolean decisionFailed;

    /** Whether an agent had written the transaction's row into the decision table first. */
    private boolean ruledOut;

    private final NewestCommit.OfBranch newest;

    /** Where the server's log stood when the branch was prepared; null if that was not read. */
    private @Nullable String preparedAt;

    PostgresCommands(
            BranchId id,
            AdapterSettings settings,
            PostgresSession session,
            PostgresWork work,
            Timeline timeline,
            LastResourceDecision decision,
            boolean preparable,
            boolean tagged,
            NewestCommit.OfBranch newest,
            @Nullable LeftReports reports) {
        this.newest = newest;
        this.decision = decision;
        this.tagged = tagged && id.mayBeDecidedElsewhere();
        this.preparable = preparable;
        this.id = id;
        this.settings = settings;
        this.session = session;
        this.work = work;
        this.timeline = timeline;
        this.reports = Trials.isTrial(id) ? null : reports; // the doctor's leave no rows
        this.number = this.reports == null
                ? PostgresSession.XID
                : "nemcon.keep('\\x" + id.toString().replace("-", "', '\\x") + "')";
    }

    /** The branch's name in {@code PREPARE TRANSACTION}. Made when it is needed: a branch that decides has none. */
    @Override
    public String gid() {
        String known = gid;
        if (known == null) {
            known = PostgresGid.of(id);
            gid = known;
        }
        return known;
    }

    @Override
    public @Nullable TwoPhasePort twoPhase() {
        return preparable ? this : null;
    }

    @Override
    public LastResourcePort lastResource() {
        return this;
    }

    @Override
    public Inspector inspector() {
        return new PostgresInspector(settings, timeline, this);
    }

    @Override
    public Backend backend() {
        return session.backend();
    }

    @Override
    public @Nullable String xid() {
        return xidTold;
    }

    @Override
    public LastResourceDecision decision() {
        return decision;
    }

    @Override
    public ObservedWork work() {
        return work;
    }

    @Override
    public boolean canEndEarly() {
        return true;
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
        xidTold = session.xidIfAssigned();
        if (xidTold != null || hasLockToKeep()) {
            return false;
        }
        ending = true;
        session.commit();
        return true;
    }

    /** An advisory lock that a function has taken may guard the other branches' writes, so it lasts until the decision. */
    private boolean hasLockToKeep() throws SQLException {
        return preparable && work.mayHaveCalledFunction() && session.holdsAdvisoryLock();
    }

    @Override
    public boolean mayFailOverWithLoss() {
        return decision.mayLoseCommitsOnFailover();
    }

    @Override
    public boolean recordsDecider() {
        return tagged;
    }

    @Override
    public Optional<Witness> prepare(DeciderTag decider) throws SQLException {
        ending = true;
        boolean records = tagged && !decider.equals(DeciderTag.UNKNOWN);
        try {
            PostgresSession.Prepared prepared =
                    session.prepare(gid(), number, VoteQuery.of(newest.readsPosition(), records), decider);
            preparedAt = prepared.position();
            // A synchronous standby has the id, so it proves the same on the timeline that a failover begins.
            return Optional.of(
                    prepared.replicated()
                            ? new Witness(prepared.xid())
                            : timeline.witness(prepared.xid(), mayFailOverWithLoss() ? preparedAt : null));
        } catch (SQLException e) {
            prepareFailed = !PostgresErrors.is(e, PostgresErrors.DUPLICATE_OBJECT);
            throw e;
        }
    }

    @Override
    public void beforeOnePhaseCommit() throws SQLException {
        if (settings.onePhaseWitness() && xidTold == null && work.any()) {
            xidTold = session.xidIfAssigned();
        }
    }

    @Override
    public void commitOnePhase() throws SQLException {
        if (!work.any()) {
            return;
        }
        ending = true;
        try {
            if (reports == null || !work.mayHaveWritten()) {
                session.commit();
            } else {
                session.commit(number);
            }
        } catch (SQLException e) {
            commitFailed = true;
            throw e;
        }
    }

    @Override
    public Optional<String> multiResourceAdvice() {
        return decision.adviceForMultiResourceUse(
                id,
                "to let " + settings.name() + " prepare transactions, "
                        + (settings.mode() == Mode.LOCAL
                                ? "use two-phase mode, and if max_prepared_transactions is 0, "
                                : "")
                        + "run " + PostgresErrors.RAISE_PREPARED);
    }

    @Override
    public boolean canDecide() {
        return id.mayBeDecidedElsewhere() && (!preparable || work.isPlain()) && decision.canBeLastResource();
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        return work.isPlain() ? decision.ensureReady(session) : decision.ensureReady();
    }

    @Override
    public Witness decide(List<DecidedBranch> prepared) throws SQLException {
        ending = true;
        decision.setPreparedBranches(prepared);
        try {
            return timeline.witness(session.decide(decision, number, newest));
        } catch (SQLException e) {
            decisionFailed = !PostgresErrors.refusedByTable(e, decision);
            ruledOut = PostgresErrors.is(e, PostgresErrors.DUPLICATE_KEY)
                    && String.valueOf(e.getMessage()).contains("nemcon_decision");
            throw e;
        }
    }

    @Override
    public String details() {
        return ruledOut
                ? "; this is no fault of the database: a recovery agent had already recorded the transaction as rolled"
                        + " back, as it does when this process's session has expired after a pause or an outage"
                : "";
    }

    @Override
    public int costOfPrepare() {
        return COST_OF_PREPARE;
    }

    @Override
    public void decisionAcknowledged() {
        decision.onCoordinatorAcknowledged();
    }

    /**
     * Rolls back. Throws if the branch is prepared or committed all the same, or may be: the error of an earlier
     * command proves nothing where there is evidence to look at.
     */
    @Override
    public void rollback() throws SQLException {
        if (!work.any()) {
            return;
        }
        if (!ending) {
            work.trouble(); // notes an end on the driver's own connection, which the rollback would hide
        }
        session.rollback();
        work.rolledBack();
        if (prepareFailed && session.lists(gid())) {
            throw new SQLException("the branch is prepared, although PREPARE returned an error");
        }
        if (decisionFailed && session.hasDecided(decision)) {
            throw new SQLException("the branch is committed, although COMMIT returned an error");
        }
        if (commitFailed && xidTold != null) {
            throw new SQLException(
                    "COMMIT returned an error, so the outcome has to be looked up by the transaction id");
        }
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        newest.committed(preparedAt);
        session.commitPrepared(gid());
        return reports != null && session.isLeftToAgent(reports) ? BranchStatus.LEFT_TO_AGENT : BranchStatus.COMMITTED;
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        session.rollbackPrepared(gid());
        return BranchStatus.ROLLED_BACK;
    }

    @Override
    public boolean freesConnection() {
        return true;
    }

    @Override
    public String advice(SQLException error) {
        return PostgresErrors.advice(error);
    }

    @Override
    public void cancel() throws SQLException {
        session.cancel();
    }

    @Override
    public void reset() throws SQLException {
        session.reset();
    }

    @Override
    public boolean refused(SQLException error) {
        return session.refused(error);
    }

    @Override
    public String message(SQLException error) {
        return PostgresErrors.message(error);
    }

    @Override
    public String describe() {
        return settings.name() + " (postgresql, " + gid() + ", backend "
                + session.backend().pid() + ")";
    }
}
