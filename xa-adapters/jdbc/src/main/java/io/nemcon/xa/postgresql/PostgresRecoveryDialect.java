package io.nemcon.xa.postgresql;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.recovery.LedgerLocks;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoRecovery;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Finds the traces of each mode in PostgreSQL. */
public final class PostgresRecoveryDialect implements RecoveryDialect {

    /** Returns a row if there is an undo log, which says whether this role may use it. */
    private static final String UNDO_LOG = "select has_schema_privilege(n.oid, 'usage')::text from pg_catalog.pg_proc p"
            + " join pg_catalog.pg_namespace n on n.oid = p.pronamespace"
            + " where n.nspname = 'nemcon' and p.proname = 'open_branches'";

    /** Returns a row if the log was ever written, and a table is captured for more than redo. Needs no privilege. */
    private static final String UNDO_LOG_WAS_USED = "select 1 where pg_relation_size(" + UndoPosition.LOG + ") > 0"
            + " and exists (select from pg_catalog.pg_proc p join pg_catalog.pg_namespace n"
            + " on n.oid = p.pronamespace where n.nspname = 'nemcon' and p.proname ~ '^capture_[0-9]+$'"
            + " and strpos(p.prosrc, 'nemcon.kept') = 0)";

    private static final String PREPARED = "select gid from pg_prepared_xacts where database = current_database()";

    private boolean hasPreparedView;

    @Override
    public boolean accepts(Connection connection) throws SQLException {
        return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
    }

    @Override
    public boolean isReadOnlyServer(Connection connection) throws SQLException {
        return Queries.texts(connection, "select pg_is_in_recovery()::text").contains("true");
    }

    @Override
    public Tables tables(Mode mode, AdapterSettings settings, Connection connection) throws SQLException {
        if (mode == Mode.UNDO) {
            List<String> usable = Queries.texts(connection, UNDO_LOG);
            return usable.contains("true") || (!usable.isEmpty() && Queries.finds(connection, UNDO_LOG_WAS_USED))
                    ? Tables.PRESENT
                    : Tables.MISSING;
        }
        if (!hasPreparedView) {
            Queries.texts(connection, PREPARED); // This fails on a compatible server without two-phase commit.
            hasPreparedView = true;
        }
        return Tables.NOT_NEEDED;
    }

    @Override
    public List<Listed> branches(Mode mode, Tables tables, AdapterSettings settings, Connection connection)
            throws SQLException {
        return mode == Mode.UNDO
                ? new PostgresUndoLog().listUndecided(connection)
                : Queries.texts(connection, PREPARED).stream()
                        .map(gid -> new Listed(PostgresGid.parse(gid), gid, 0))
                        .toList();
    }

    @Override
    public RecoverableResource recovery(Mode mode, AdapterSettings settings, Connection connection) {
        return mode == Mode.UNDO ? new UndoRecovery(settings, new PostgresUndoLog()) : new PostgresRecovery(settings);
    }

    @Override
    public LedgerLocks ledgerLocks() {
        return new PostgresLedgerLocks();
    }
}
