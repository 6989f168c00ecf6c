package io.nemcon.xa.local;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.LastResourcePort;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.local.ServerSessions.Session;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A branch that is a local transaction and no more. If the commit that decides the transaction is not answered, the
 * decision's row tells the outcome. A one-phase commit leaves no row, and its outcome stays unknown.
 */
final class LocalCommands extends GenericCommands<Connection, WatchedLocalWork> implements LastResourcePort {

    private static final Logger LOG = LoggerFactory.getLogger(LocalCommands.class);

    private final SharedConnection other;
    private final LastResourceDecision decision;

    /** Null if the server's side of the connection is not known. */
    private final @Nullable Session session;

    /** Whether the deciding COMMIT was sent, and answered by an error. */
    private boolean decisionFailed;

    /** Whether the commit failed with an error that does not rule out a commit. */
    private boolean commitUnclear;

    LocalCommands(
            BranchId id,
            AdapterSettings settings,
            Connection connection,
            WorkGate gate,
            WatchedLocalWork work,
            SharedConnection other,
            LastResourceDecision decision,
            @Nullable Session session) {
        super(id, settings, connection, gate, work);
        this.session = session;

        this.other = other;
        this.decision = decision;
    }

    @Override
    public LastResourcePort lastResource() {
        return this;
    }

    /** Makes sure that the transaction to be committed is still the one that did the work. */
    @Override
    public Optional<String> obstacle() {
        if (gate.isConnectionClosed()) {
            return Optional.of("its connection was lost: the pool has closed it, or has taken it back");
        }
        if (work.trouble() == null) {
            limitAnswers();
            work.verify();
        }
        return Optional.ofNullable(work.trouble());
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (work.mayHaveWritten()
                || !DriverCalls.answer(() -> work.rules().provesNoWrites(connection, decision.tableName()))) {
            return false;
        }
        gate.session().require();
        commitOnePhase();
        return true;
    }

    @Override
    public void beforeOnePhaseCommit() throws SQLException {
        gate.session().require();
    }

    @Override
    public void commitOnePhase() throws SQLException {
        limitAnswers();
        commit();
    }

    private void commit() throws SQLException {
        work.marker().forget();
        try {
            DriverCalls.run(() -> {
                connection.clearWarnings();
                work.rules().commit(connection);
            });
        } catch (SQLException e) {
            commitUnclear = work.losesSession(e) || !work.rules().refusesCommit(e);
            throw e;
        }
    }

    // ---- deciding

    @Override
    public Optional<String> multiResourceAdvice() {
        if (work.implicitCommits().any()) {
            return work.implicitCommits().refusal();
        }
        return decision.adviceForMultiResourceUse(
                id,
                Adapters.forUrl(settings.url()) == null
                        ? "to let " + settings.name() + " prepare, declare it by its driver's XADataSource"
                                + " (xa-data-source in Spring Boot)"
                        : "to let " + settings.name()
                                + " prepare, remove the cause that its warning at startup names, such as a missing"
                                + " privilege, or configure it by its url, user and password and without local mode");
    }

    @Override
    public boolean canDecide() {
        return id.mayBeDecidedElsewhere() && !work.implicitCommits().any() && decision.canBeLastResource();
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        return work.decisionRefusal().or(decision::ensureReady);
    }

    /** Sends the commit only after the row was accepted, so an error of the insert proves that nothing is committed. */
    @Override
    public Witness decide(List<DecidedBranch> prepared) throws SQLException {
        limitAnswers();
        decision.setPreparedBranches(prepared);

        try {
            if (work.mayHaveWritten()) {
                DriverCalls.run(this::insertDecision);
            } else {
                DriverCalls.run(() -> work.rules().writeAsReader(connection, this::insertDecision));
            }
        } catch (SQLException e) {
            decision.onInsertRejected();
            throw e;
        }
        gate.session().require();
        decisionFailed = true;
        commit();
        DriverCalls.run(() -> decision.requireReplicated(connection.getWarnings()));
        decisionFailed = false;
        return Witness.NONE;
    }

    private void insertDecision() throws SQLException {
        gate.session().require();
        try (PreparedStatement insert = connection.prepareStatement(decision.insertSql())) {
            decision.bindInsertParameters(insert);
            if (insert.executeUpdate() != 1) {
                throw new SQLException(
                        "the database did not insert the commit decision row of transaction " + id.gtrid());
            }
        }
    }

    @Override
    public void decisionAcknowledged() {
        decision.onCoordinatorAcknowledged();
    }

    /** Rolls back, then looks for the decision's row: an error of the commit proves nothing. */
    @Override
    public void rollback() throws SQLException {
        if (gate.isConnectionClosed()) {
            // A rollback could silently undo another borrower's work, and some drivers refuse a close in a transaction.
            DriverCalls.run(() -> connection.abort(Runnable::run));
            throw new SQLException("the pool has closed the connection, or has taken it back", "08003");
        }
        limitAnswers();
        work.marker().rollBackTo();
        DriverCalls.run(() -> {
            work.rules().rollback(connection);
            if (decisionFailed && hasDecided()) {
                throw new SQLException("the branch is committed, although its commit reported an error");
            }
        });
    }

    private boolean hasDecided() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(decision.selectOutcomeSql())) {
            boolean decided = row.next() && DecisionTable.isCommitted(row.getString(1));
            work.rules().rollback(connection);
            return decided;
        }
    }

    /**
     * Without a commit, the database rolls back when it finds the connection broken. That can take hours if the network
     * has gone silent, so the session is ended where that is possible. A commit that decides is looked up over another
     * connection, and ruled out from then on if it is not there.
     */
    @Override
    public Inspector inspector() {
        return (doubt, witness, timeoutMs) -> () -> switch (doubt) {
            case DECISION ->
                other.run(open -> endSession(open)
                        ? decision.lookUpOutcome(open, settings.verifyTimeout())
                        : BranchStatus.PENDING);
            case VOTE, ROLLBACK_PREPARED -> afterEndingSession(BranchStatus.ROLLED_BACK);
            case ONE_PHASE_COMMIT, COMMIT_PREPARED ->
                afterEndingSession(BranchStatus.unknown(
                        describe() + ": its commit was not answered, and its outcome can't be determined"));
        };
    }

    /** A connection that still works is left alone, because the application's pool may have handed it out again. */
    private boolean endSession(Connection open) throws SQLException {
        return session == null || !(gate.running().isBusy() || session.isDisconnected()) || session.end(open);
    }

    /** Returns an outcome that holds whether or not the session can be ended. */
    private BranchStatus afterEndingSession(BranchStatus outcome) {
        try {
            if (session != null) {
                other.run(this::endSession);
            }
        } catch (SQLException unreachable) {
            LOG.info("{}: its lost session could not be ended ({})", describe(), message(unreachable));
        }
        return outcome;
    }

    // ---- the connection

    @Override
    protected void onLimitFailed(SQLException unsupportedOrLost) {
        gate.session().onError(unsupportedOrLost);
    }

    @Override
    protected void resetSession() throws SQLException {
        if (work.marker().wasMissing() || !work.partCommitted().isEmpty()) {
            throw new SQLException("its transaction ended early, so the state of its session is unknown", "25000");
        }
    }

    /**
     * Whether the session is still alive and no commit is in doubt. {@link #rollback} finds out what the database did.
     */
    @Override
    public boolean refused(SQLException error) {
        try {
            return !commitUnclear && !work.losesSession(error) && !connection.isClosed();
        } catch (SQLException broken) {
            return false;
        }
    }

    @Override
    public String describe() {
        return settings.name() + " (local, " + id + ")";
    }
}
