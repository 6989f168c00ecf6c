package io.nemcon.xa.engine;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.xa.spi.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds out whether a database committed a transaction, for its owner after a lost answer and for agents. Three rules
 * make the answer final:
 *
 * <ul>
 *   <li>A missing row proves nothing while the commit may still arrive, so the question inserts an ABORTED row. The
 *       unique key lets only the first of the two stand.
 *   <li>A missing row proves nothing if the table may have lost it. The session's row says whether that can be ruled
 *       out.
 *   <li>A row that is visible may be neither on disk nor on the synchronous standby. It is believed only after a later
 *       write has waited for both.
 * </ul>
 */
public final class DecisionLookup {

    private final Host host;
    private final DecisionStore store;
    private final Duration timeout;

    /** @param timeout how long to wait for a commit in progress */
    public DecisionLookup(Host host, DecisionStore store, Duration timeout) {
        this.host = host;
        this.store = store;
        this.timeout = timeout;
    }

    /**
     * Answers the transaction's owner. A server that was restarted meanwhile may have been restored, and only agents
     * compare it with what the group knows, so its "not committed" is left to them.
     *
     * @param run of the server when it was made ready to decide
     * @throws SQLException if the database can't answer now
     */
    public BranchStatus askAsOwner(Gtrid gtrid, String run) throws SQLException {
        DecisionRecords.Answer answer = ask(gtrid, store.run().equals(run));
        if (answer instanceof DecisionRecords.Unknown unknown) {
            return BranchStatus.unknown("the database did not answer the commit; " + unknown.why());
        }
        return answer instanceof DecisionRecords.Committed
                ? BranchStatus.COMMITTED
                : BranchStatus.rolledBack("the connection was lost before " + gtrid + " was committed");
    }

    /**
     * See {@link DecisionRecords#ask}.
     *
     * @throws SQLException if the database can't answer now
     */
    public DecisionRecords.Answer ask(Gtrid gtrid, boolean mayRuleOut) throws SQLException {
        if (!store.exists()) {
            return unknown(gtrid, store.name() + " does not exist here, or this user can't see it");
        }
        DecisionStore.Row row = store.find(gtrid).orElse(null);
        if (row == null || !row.committed()) {
            Optional<String> doubt =
                    mayRuleOut ? doubt(gtrid) : Optional.of("the database may have been restored to an earlier state");
            if (doubt.isPresent()) {
                return unknown(gtrid, doubt.get());
            }
            row = row == null ? ruleOut(gtrid) : row;
        }
        Witness position = awaitDurability();
        return row.committed()
                ? new DecisionRecords.Committed(gtrid, row.branches(), position)
                : new DecisionRecords.NotCommitted();
    }

    private Witness awaitDurability() throws SQLException {
        return store.awaitDurability();
    }

    private static DecisionRecords.Answer unknown(Gtrid gtrid, String why) {
        return new DecisionRecords.Unknown("can't tell whether " + gtrid + " was committed: " + why);
    }

    /** Returns why the table may have lost a commit of this transaction, unless that is ruled out. */
    private Optional<String> doubt(Gtrid gtrid) throws SQLException {
        SessionRecord session = store.findSession(gtrid).orElse(null);
        if (session == null) {
            return Optional.of(store.name()
                    + " has no row for the transaction's session, so the table was recreated, was restored to an"
                    + " earlier state, or is not the one that the session used");
        }
        if (gtrid.sequence() <= session.after()) {
            return Optional.of(
                    store.name() + " was recreated, restored or failed over after the transaction began to commit");
        }
        return session.suspicion(store.timeline());
    }

    /** Inserts the ABORTED row, and returns the row that stands afterwards. */
    private DecisionStore.Row ruleOut(Gtrid gtrid) throws SQLException {
        Deadline deadline = new Deadline(timeout, host);
        while (true) {
            SQLException refused = null;
            try {
                store.insertAborted(gtrid);
            } catch (SQLException e) {
                refused = e;
            }
            Optional<DecisionStore.Row> row = store.find(gtrid);
            if (row.isPresent()) {
                return row.get();
            }
            if (!deadline.pause()) {
                throw refused != null
                        ? refused
                        : new SQLException(
                                "inserted the row that marks " + gtrid + " as aborted, but can't read it back");
            }
            store.endInserter(gtrid);
        }
    }
}
