package io.nemcon.xa.postgresql;

import io.nemcon.agent.Position;
import java.sql.SQLException;

/** Asks a PostgreSQL server which database it is, and whether it has lost commits of this process. */
class PostgresPosition implements Position<SQLException> {

    final PostgresIdentity.Answers server;
    private final NewestCommit newestCommit;

    PostgresPosition(PostgresIdentity.Answers server, NewestCommit newestCommit) {
        this.server = server;
        this.newestCommit = newestCommit;
    }

    @Override
    public long run() throws SQLException {
        return PostgresIdentity.runOf(server);
    }

    @Override
    public long take() throws SQLException {
        return Long.parseLong(String.valueOf(server.to("select pg_current_xact_id()::text")));
    }

    @Override
    public String database() throws SQLException {
        return PostgresIdentity.wordsOf(server);
    }

    @Override
    public boolean succeeds(String before) throws SQLException {
        return PostgresIdentity.succeeds(server, before);
    }

    @Override
    public String lostCommits() throws SQLException {
        return newestCommit.lostBy(server);
    }

    @Override
    public String lostCommit(long timeline, long position) throws SQLException {
        return NewestCommit.lostBy(server, timeline, position);
    }

    @Override
    public void reportCommitsTo(Commits group) {
        newestCommit.reportTo(group);
    }

    @Override
    public void setBackIsKnown() {
        newestCommit.forget();
    }
}
