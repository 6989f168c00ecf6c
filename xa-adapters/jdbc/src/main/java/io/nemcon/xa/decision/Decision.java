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
import org.jspecify.annotations.Nullable;

/**
 * The row by which one branch decides its transaction. Follows the branch from the check before the others are prepared
 * to the look-up after a lost answer. Threads: see {@link io.nemcon.client.branch.Branch}.
 */
public final class Decision {

    private final Decisions decisions;
    private final Gtrid gtrid;

    /** The state of the database before the other branches were prepared; null until it was found ready. */
    private Decisions.@Nullable Entry entry;

    private List<DecidedBranch> prepared = List.of();

    Decision(Decisions decisions, Gtrid gtrid) {
        this.decisions = decisions;
        this.gtrid = gtrid;
    }

    /** Whether nothing is known that keeps the database from deciding. Sends nothing. */
    public boolean isPossible() {
        return entry != null || decisions.whyNot().isEmpty();
    }

    /** Whether an asynchronous standby may take over for the database, as far as is known. Sends nothing. */
    public boolean mayFailOverWithLoss() {
        return decisions.mayFailOverWithLoss();
    }

    /**
     * What would let a database that can't prepare take part beside others, as text.
     *
     * @param id of its branch
     * @param toPrepare what would let it prepare, to follow "or"; empty if nothing does
     */
    public String wayBesideOthers(BranchId id, String toPrepare) {
        String toDecide = decisions.whyNot();
        if (toDecide.isEmpty() && !id.mayBeDecidedElsewhere()) {
            toDecide = "enable last resource commit with NemconConfig.decidedBy(DecidedBy.AUTO)";
        }
        return toDecide + (toDecide.isEmpty() || toPrepare.isEmpty() ? "" : "; or ") + toPrepare;
    }

    /** Like {@link #makeReady(Decisions.Work)}, where all connections of a user have the same rights. */
    public String makeReady() {
        return makeReady(() -> "");
    }

    /**
     * Checks that the database may decide this transaction, which sends nothing most of the time. Called before the
     * other branches are prepared, and again before the decision.
     *
     * @return why it may not, and what fixes that; empty if it may
     */
    public String makeReady(Decisions.Work work) {
        Decisions.Entry before = entry;
        if (before != null) {
            return decisions.isStill(before)
                    ? ""
                    : decisions.table().name() + " was recreated or restored while the transaction was being prepared";
        }
        Decisions.Readiness now = decisions.ready(gtrid, work);
        entry = now.entry();
        return now.refusal();
    }

    /** Has the next check look closely, if the branch's own transaction does not find the table as it was. */
    public void probe(Connection inTransaction) {
        if (entry == null) {
            decisions.probe(inTransaction, gtrid);
        }
    }

    /** Sets the other branches, which are stored with the decision. */
    public void store(List<DecidedBranch> others) {
        prepared = others;
    }

    /** SQL that inserts the row, in the branch's own transaction. The same string for every transaction. */
    public String insert() {
        return ready().insert();
    }

    /** Sets the parameters of {@link #insert}, and returns the index of the next one. */
    public int bind(PreparedStatement insert) throws SQLException {
        DecisionTable table = decisions.table();
        insert.setString(1, gtrid.toString());
        insert.setLong(2, System.currentTimeMillis());
        if (!ready().detailed()) {
            return table.bindTable(insert, 3, ready().state());
        }
        insert.setString(3, BranchesText.write(prepared, table.detailsLengthMax()));
        return table.bindTable(insert, 4, ready().state());
    }

    /**
     * Throws if the server has warned during the commit while it has a synchronous standby. That is how PostgreSQL says
     * that its wait for the standby was cancelled, although the commit is answered as a success.
     */
    public void requireReplicated(@Nullable SQLWarning ofCommit) throws SQLException {
        if (ofCommit != null && ready().state().synchronous()) {
            throw new SQLException("the commit may not have reached the synchronous standby", "08007", ofCommit);
        }
    }

    /** SQL that reads the outcome in the row. */
    public String find() {
        return decisions.table().find(gtrid);
    }

    /** Called when the table refused the row, so that the next transaction checks the table and creates it again. */
    public void tableRefused() {
        decisions.checkAgain();
    }

    /** Called when the role in which transactions work has no right to the table, which nobody saw before. */
    public void forbidden(String error) {
        decisions.forbidden(error);
    }

    /**
     * Finds out the outcome after a lost answer.
     *
     * @throws SQLException if the database can't answer now
     */
    public BranchStatus lookUp(Connection other, Duration timeout) throws SQLException {
        return JdbcDecisionStore.lookup(decisions.table(), other, timeout)
                .askAsOwner(gtrid, ready().state().run());
    }

    /** Lets the row be removed soon. Called on any thread. */
    public void acknowledged() {
        decisions.acknowledged(gtrid);
    }

    private Decisions.Entry ready() {
        Decisions.Entry known = entry;
        if (known == null) {
            throw new IllegalStateException("internal error: tx " + gtrid
                    + ": the database was not set up as the last resource before its commit");
        }
        return known;
    }
}
