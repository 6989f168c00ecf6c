package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's transaction ids, which show a process's last commits in place of rows. Thread-safe. */
record TransactionIdMarkers(NewestCommit newestCommit) implements CommitMarkers {

    /**
     * The server refuses to tell the status of an id that it has not given out. A proxy may send the query to a standby,
     * whose answer says nothing.
     */
    private static final String STATUS = "select case when pg_catalog.pg_is_in_recovery() then null"
            + " when id >= pg_catalog.pg_snapshot_xmax(pg_catalog.pg_current_snapshot()) then 'not ended'"
            + " else pg_catalog.pg_xact_status(id) end from (values ('%s'::xid8)) ids (id)";

    @Override
    public boolean hasRow(Witness witness) {
        return idOf(witness) != 0;
    }

    private static long idOf(Witness witness) {
        return witness.withoutTimeline().number();
    }

    @Override
    public boolean areRows() {
        return false;
    }

    /** A promoted standby gives the ids of lost transactions out again, so an id alone proves nothing. */
    @Override
    public boolean proves(Connection connection, BranchId branch, Witness witness) throws SQLException {
        if (witness.isUndo()) {
            return new PostgresUndoLog().stateOf(connection, branch) != UndoState.ABSENT;
        }
        return CommitMarkers.super.proves(connection, branch, witness)
                && newestCommit.wasReachedBy(query -> Queries.text(connection, query));
    }

    /** An id is lost only together with its server, and each new server is checked before a step runs on it. */
    @Override
    public boolean contains(Connection connection, BranchId branch) {
        return true;
    }

    /** Looks for the prepared branch first, because an agent may be committing it. */
    @Override
    public @Nullable Absence absenceOf(Connection connection, BranchId branch, Witness witness) throws SQLException {
        String gid = PostgresGid.quoted(PostgresGid.of(branch));
        if (Queries.text(connection, "select 1 from pg_catalog.pg_prepared_xacts where gid = " + gid) != null) {
            return Absence.PREPARED;
        }
        String status = PostgresFunctions.ifAvailable(
                query -> Queries.text(connection, query), STATUS.formatted(idOf(witness)));
        return switch (status) {
            case null -> Absence.PURGED;
            case "committed" -> null;
            default -> Absence.LOST;
        };
    }
}
