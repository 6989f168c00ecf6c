package io.nemcon.xa.postgresql;

import java.sql.SQLException;

/** The position of a database in undo mode, whose undo log also shows a dump that was restored into the same server. */
final class UndoPosition extends PostgresPosition {

    /** SQL expression for an oid that is another one after a restore; null if there is no undo log. */
    static final String LOG = "(select c.oid from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid ="
            + " c.relnamespace where n.nspname = 'nemcon' and c.relname = 'branch')";

    /** An undo log of an earlier release lacks the function. */
    private static final String HAS_POSITION = "select 1 from pg_catalog.pg_proc p join pg_catalog.pg_namespace n on"
            + " n.oid = p.pronamespace where n.nspname = 'nemcon' and p.proname = 'position' and"
            + " has_schema_privilege(n.oid, 'usage')";

    UndoPosition(PostgresIdentity.Answers server, NewestCommit newestCommit) {
        super(server, newestCommit);
    }

    @Override
    public long take() throws SQLException {
        return server.to(HAS_POSITION) == null
                ? super.take()
                : Long.parseLong(String.valueOf(server.to("select nemcon.position()")));
    }

    @Override
    public boolean isRestoredFrom(String before) throws SQLException {
        return PostgresIdentity.isCreatedAnew(server, before);
    }
}
