package io.nemcon.xa.innodb.twophase.mysql;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Doubt;
import io.nemcon.xa.engine.Inspection;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.SQLException;

/**
 * Asks MySQL about one branch whose own connection is lost. That session is ended first, so that it holds no locks and
 * none of its commands can arrive later. Used by one thread.
 */
record MySqlBranchInspection(
        InnoDbInspection server,
        WitnessRows rows,
        Departures departures,
        BranchId branch,
        Owner owner,
        Doubt doubt,
        Witness marker)
        implements Inspection {

    @Override
    public void limitAnswers(long timeoutMs) throws SQLException {
        server.limitAnswers(timeoutMs);
    }

    @Override
    public boolean endOwner() throws SQLException {
        return server.end(owner, departures);
    }

    @Override
    public boolean isPrepared() throws SQLException {
        return server.isPrepared(branch);
    }

    /** The acknowledgement counts only for a branch without a commit marker, where there will be no other proof. */
    @Override
    public BranchStatus finish(Decision decision) throws SQLException {
        try {
            if (decision == Decision.COMMIT) {
                server.commitPrepared(branch);
            } else {
                server.rollbackPrepared(branch);
            }
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.UNKNOWN_XID)) {
                return BranchStatus.PENDING;
            }
            throw e;
        }
        return marker.isPresent() || isPrepared() ? BranchStatus.PENDING : BranchStatus.of(decision);
    }

    @Override
    public BranchStatus outcome() throws SQLException {
        Testimony row = rows.ask(server.connection(), branch, marker);
        String unproved = branch + " is no longer prepared, and there is no commit marker to show its outcome";
        return switch (doubt) {
            case VOTE -> row == Testimony.UNKNOWN ? BranchStatus.ROLLED_BACK : BranchStatus.of(row, "", "", "");
            case COMMIT_PREPARED, ROLLBACK_PREPARED -> BranchStatus.of(row, "", "", unproved);
            case ONE_PHASE_COMMIT, DECISION ->
                BranchStatus.of(
                        row,
                        "",
                        "the connection was lost before the commit",
                        "the commit of " + branch + " was not answered, and there is no commit marker to show its"
                                + " outcome; with onePhaseWitness(true) (one-phase-witness in Spring Boot), one-phase commits write one, at the cost of"
                                + " an extra row in " + rows.name());
        };
    }

    @Override
    public void close() throws SQLException {
        server.close();
    }
}
