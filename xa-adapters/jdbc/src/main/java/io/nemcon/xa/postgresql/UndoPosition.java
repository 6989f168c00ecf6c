package io.nemcon.xa.postgresql;

import io.nemcon.agent.Position;
import java.sql.SQLException;

/** The position of a database in undo mode, whose undo log also shows a dump that was restored into the same server. */
record UndoPosition(Position<SQLException> plain, PostgresIdentity.Answers server) implements Position<SQLException> {

    /** SQL expression for an oid that is another one after a restore; null if there is no undo log. */
    static final String LOG = "(select c.oid from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid ="
            + " c.relnamespace where n.nspname = 'nemcon' and c.relname = 'branch')";

    /** An undo log of an earlier release lacks the function. */
    private static final String HAS_POSITION = "select 1 from pg_catalog.pg_proc p join pg_catalog.pg_namespace n on"
            + " n.oid = p.pronamespace where n.nspname = 'nemcon' and p.proname = 'position' and"
            + " has_schema_privilege(n.oid, 'usage')";

    @Override
    public long take() throws SQLException {
        return server.to(HAS_POSITION) == null
                ? plain.take()
                : Long.parseLong(String.valueOf(server.to("select nemcon.position()")));
    }

    @Override
    public boolean isRestoredFrom(String before) throws SQLException {
        return PostgresIdentity.isCreatedAnew(server, before);
    }

    @Override
    public long run() throws SQLException {
        return plain.run();
    }

    @Override
    public String database() throws SQLException {
        return plain.database();
    }

    @Override
    public boolean succeeds(String before) throws SQLException {
        return plain.succeeds(before);
    }

    @Override
    public String lostCommits() throws SQLException {
        return plain.lostCommits();
    }

    @Override
    public String lostCommit(long timeline, long position) throws SQLException {
        return plain.lostCommit(timeline, position);
    }

    @Override
    public void reportCommitsTo(Commits group) {
        plain.reportCommitsTo(group);
    }

    @Override
    public void setBackIsKnown() {
        plain.setBackIsKnown();
    }

    @Override
    public void timelinesTaken() {
        plain.timelinesTaken();
    }
}
