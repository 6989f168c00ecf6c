package io.nemcon.xa.failover;

import io.nemcon.agent.Position;
import java.sql.Connection;
import java.sql.SQLException;

/** Adds the evidence of lost commits to the identity of a database that has no transaction numbers. For one check. */
record MonitoredPosition(Position<SQLException> identity, RecentCommits commits, Connection connection)
        implements Position<SQLException> {

    @Override
    public boolean isNumbered() {
        return false;
    }

    @Override
    public boolean showsLostCommits() {
        return true;
    }

    @Override
    public long take() throws SQLException {
        return identity.take();
    }

    @Override
    public String database() throws SQLException {
        return identity.database();
    }

    @Override
    public boolean isLasting() throws SQLException {
        return identity.isLasting();
    }

    @Override
    public boolean succeeds(String before) throws SQLException {
        return identity.succeeds(before);
    }

    @Override
    public String lostCommits() throws SQLException {
        return commits.loss(connection).orElse("");
    }

    @Override
    public String lostCommit(long timeline, long position) throws SQLException {
        return commits.evidence()
                .loss(connection, new CommitEvidence.Commit(timeline, position, null))
                .orElse("");
    }

    @Override
    public void reportCommitsTo(Commits group) {
        commits.reportTo(group);
    }

    @Override
    public void setBackIsKnown() {
        commits.forget();
    }
}
