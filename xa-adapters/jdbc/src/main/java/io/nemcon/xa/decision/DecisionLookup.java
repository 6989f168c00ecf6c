package io.nemcon.xa.decision;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionRows.Row;
import io.nemcon.xa.spi.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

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
final class DecisionLookup {

    private DecisionLookup() {}

    /**
     * See {@link DecisionRecords#ask}.
     *
     * @param connection in auto-commit mode
     * @param timeout how long to wait for a commit in progress
     * @throws SQLException if the database can't answer now
     */
    static DecisionRecords.Answer ask(
            DecisionTable table, Connection connection, Gtrid gtrid, boolean mayRuleOut, Duration timeout)
            throws SQLException {
        if (!table.isThere(connection)) {
            return unknown(gtrid, table.name() + " does not exist here, or this user can't see it");
        }
        if (!table.mayWrite(connection)) {
            throw new SQLException(
                    "can't tell whether " + gtrid + " was committed, because this user lacks rights on " + table.name()
                            + ": " + table.grant("the agent's user"),
                    DecisionTable.FORBIDDEN);
        }
        DecisionRows rows = new DecisionRows(table, connection);
        Row row = rows.find(gtrid);
        if (row == null || !row.outcome().equals(DecisionRows.COMMITTED)) {
            String doubt = mayRuleOut ? doubt(table, connection, rows, gtrid) : "the database may be in an older state";
            if (!doubt.isEmpty()) {
                return unknown(gtrid, doubt);
            }
            row = row == null ? ruleOut(table, connection, rows, gtrid, timeout) : row;
        }
        Witness position = table.awaitDurability(connection);
        return row.outcome().equals(DecisionRows.COMMITTED)
                ? new DecisionRecords.Committed(gtrid, BranchesText.read(row.details()), position)
                : new DecisionRecords.NotCommitted();
    }

    private static DecisionRecords.Answer unknown(Gtrid gtrid, String why) {
        return new DecisionRecords.Unknown("can't tell whether " + gtrid + " was committed: " + why);
    }

    /** Returns why the table may have lost a commit of this transaction; empty if that is ruled out. */
    private static String doubt(DecisionTable table, Connection connection, DecisionRows rows, Gtrid gtrid)
            throws SQLException {
        Row row = rows.find(DecisionRows.key(gtrid, DecisionTable.OF_SESSION));
        if (row == null) {
            return table.name() + " has no row of its session, so the table was created again, restored to an older"
                    + " state, or is not the one that the session used";
        }
        SessionRecord session = SessionRecord.parse(row.details());
        if (gtrid.sequence() <= session.after()) {
            return table.name() + " was created again, restored or failed over after the transaction began to commit";
        }
        return session.suspicion(table.state(connection));
    }

    /** Inserts the ABORTED row, and returns the row that stands afterwards. */
    private static Row ruleOut(
            DecisionTable table, Connection connection, DecisionRows rows, Gtrid gtrid, Duration timeout)
            throws SQLException {
        Deadline deadline = new Deadline(timeout);
        while (true) {
            SQLException refused = null;
            try {
                rows.insert(gtrid, DecisionRows.ABORTED, null);
            } catch (SQLException e) {
                refused = e;
            }
            Row row = rows.find(gtrid);
            if (row != null) {
                return row;
            }
            if (!deadline.pause()) {
                throw refused != null ? refused : new SQLException("the row of " + gtrid + " does not stay");
            }
            table.endHolder(connection, gtrid);
        }
    }
}
