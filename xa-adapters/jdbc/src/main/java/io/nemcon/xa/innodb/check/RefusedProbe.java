package io.nemcon.xa.innodb.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.Examinee;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Reports to the doctor why no connection is tried. After a problem the doctor runs no trial. */
public record RefusedProbe(Finding problem) implements Examinee {

    @Override
    public CommitMode mode() {
        return CommitMode.TWO_PHASE_SQL;
    }

    @Override
    public Facts facts() {
        return new Facts("", "", true, List.of(problem));
    }

    @Override
    public void write(Connection handle) throws SQLException {
        throw refusal();
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        throw refusal();
    }

    @Override
    public String session(Connection handle) throws SQLException {
        throw refusal();
    }

    @Override
    public void endSession(String session) throws SQLException {
        throw refusal();
    }

    @Override
    public void cleanUp(BranchId branch) throws SQLException {
        throw refusal();
    }

    @Override
    public boolean listsBranchesOfTrials() {
        return false;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return false;
    }

    private SQLException refusal() {
        return new SQLException(problem.sentence());
    }
}
