package io.nemcon.xa.decision;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.xa.engine.BranchStatus;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decision row that a last resource commits together with its work, and which thereby decides the transaction. Used
 * from the readiness check before the other branches are prepared until the outcome lookup after a lost commit
 * response. For the thread rules, see {@link io.nemcon.client.branch.Branch}.
 */
public final class LastResourceDecision {

    private final Decisions decisions;
    private final Gtrid gtrid;

    /**
     * The state of the database before the other branches were prepared; null until {@link #ensureReady} has succeeded.
     */
    private Decisions.@Nullable SessionState sessionState;

    private List<DecidedBranch> preparedBranches = List.of();

    LastResourceDecision(Decisions decisions, Gtrid gtrid) {
        this.decisions = decisions;
        this.gtrid = gtrid;
    }

    /**
     * Returns true unless a known reason prevents the database from being the last resource. Does not contact the
     * database.
     */
    public boolean canBeLastResource() {
        return sessionState != null || decisions.cachedRefusalReason().isEmpty();
    }

    /**
     * Returns whether an asynchronous standby may take over for the database, as far as is known. Does not contact the
     * database.
     */
    public boolean mayLoseCommitsOnFailover() {
        return decisions.mayLoseCommitsOnFailover();
    }

    /**
     * Describes the configuration changes that would let a database which cannot prepare share a transaction with other
     * resources.
     *
     * @param id the id of the database's branch
     * @param twoPhaseAdvice how to enable prepared transactions, worded to follow "or"; empty if that is impossible
     */
    public Optional<String> adviceForMultiResourceUse(BranchId id, String twoPhaseAdvice) {
        String lastResourceAdvice = decisions.cachedRefusalReason().orElse("");
        if (lastResourceAdvice.isEmpty() && !id.mayBeDecidedElsewhere()) {
            lastResourceAdvice =
                    "enable last resource commit with NemconConfig.decidedBy(DecidedBy.AUTO) (nemcon.decided-by=auto in Spring Boot)";
        }
        return Stream.of(lastResourceAdvice, twoPhaseAdvice)
                .filter(advice -> !advice.isEmpty())
                .reduce((first, second) -> first + "; or " + second);
    }

    /**
     * Like {@link #ensureReady(Decisions.Work)}, for a database in which all connections of a user have the same
     * privileges.
     */
    public Optional<String> ensureReady() {
        return ensureReady(Optional::empty);
    }

    /**
     * Checks that the database can be the last resource of this transaction, usually without contacting it. Called
     * before the other branches are prepared, and again before the commit.
     *
     * @return the reason why it cannot, with the remedy; empty if it can
     */
    public Optional<String> ensureReady(Decisions.Work roleCheck) {
        Decisions.SessionState initialState = sessionState;
        if (initialState != null) {
            return decisions.hasLostNoRowsSince(initialState)
                    ? Optional.empty()
                    : Optional.of(decisions.table().name()
                            + " was recreated or restored while the transaction was being prepared");
        }
        Decisions.Readiness readiness = decisions.ensureReady(gtrid, roleCheck);
        sessionState = readiness.sessionState();
        return readiness.refusalReason();
    }

    public String tableName() {
        return decisions.table().name();
    }

    /** Sets the other branches, which are stored with the decision. */
    public void setPreparedBranches(List<DecidedBranch> others) {
        preparedBranches = others;
    }

    /**
     * Returns the SQL that inserts the decision row in the branch's own transaction. The string is the same for every
     * transaction.
     */
    public String insertSql() {
        return requireSessionState().insertSql();
    }

    /** Sets the parameters of {@link #insertSql}, and returns the index of the next parameter. */
    public int bindInsertParameters(PreparedStatement insert) throws SQLException {
        DecisionTable table = decisions.table();
        insert.setString(1, gtrid.toString());
        insert.setLong(2, System.currentTimeMillis());
        if (!requireSessionState().hasDetailsColumn()) {
            return table.bindTableIdentity(insert, 3, requireSessionState().state());
        }
        insert.setString(3, BranchListCodec.encode(preparedBranches, table.detailsLengthMax()));
        return table.bindTableIdentity(insert, 4, requireSessionState().state());
    }

    /**
     * Throws if the server has warned during the commit while it has a synchronous standby. That is how PostgreSQL says
     * that its wait for the standby was cancelled, although the commit is answered as a success.
     */
    public void requireReplicated(@Nullable SQLWarning commitWarning) throws SQLException {
        if (commitWarning != null && requireSessionState().state().synchronousReplication()) {
            throw new SQLException("the commit may not have reached the synchronous standby", "08007", commitWarning);
        }
    }

    /** Returns the SQL that reads the outcome from this transaction's decision row. */
    public String selectOutcomeSql() {
        return decisions.table().selectOutcomeSql(gtrid);
    }

    /**
     * Called when the insert of the decision row has failed, so that the next transaction checks the table and
     * recreates it if necessary.
     */
    public void onInsertRejected() {
        decisions.invalidateCachedCheck();
    }

    /**
     * Called when the role in which transactions run lacks privileges on the decision table, and the earlier checks did
     * not notice that.
     */
    public void onPermissionDenied(String error) {
        decisions.onPermissionDenied(error);
    }

    /**
     * Looks up the outcome over another connection, after the response to the commit was lost.
     *
     * @throws SQLException if the database cannot answer now
     */
    public BranchStatus lookUpOutcome(Connection otherConnection, Duration timeout) throws SQLException {
        return JdbcDecisionStore.newLookup(decisions.table(), otherConnection, timeout)
                .askAsOwner(gtrid, requireSessionState().state().incarnation());
    }

    /** Queues the decision row for deletion, because the coordinator now knows the outcome. Called on any thread. */
    public void onCoordinatorAcknowledged() {
        decisions.onCoordinatorAcknowledged(gtrid);
    }

    private Decisions.SessionState requireSessionState() {
        Decisions.SessionState state = sessionState;
        if (state == null) {
            throw new IllegalStateException("internal error: tx " + gtrid
                    + ": the database was not set up as the last resource before its commit");
        }
        return state;
    }
}
