package io.nemcon.xa.local;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.failover.CommitMarkers;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The decision rows of a database in local mode, as evidence of its last commits. */
record DecisionMarkers(DecisionTable table) implements CommitMarkers {

    @Override
    public boolean hasRow(Witness witness) {
        return true;
    }

    @Override
    public boolean contains(Connection connection, BranchId branch) throws SQLException {
        return table.hasRow(connection, branch.gtrid());
    }

    @Override
    public @Nullable Absence absenceOf(Connection connection, BranchId branch, Witness witness) throws SQLException {
        if (!table.isPresent(connection)) {
            return Absence.TABLE_GONE;
        } else if (contains(connection, branch)) {
            return null;
        } else if (table.isRowPrepared(connection, branch.gtrid())) {
            return Absence.PREPARED;
        }
        return table.hasSessions(connection) ? Absence.LOST_OR_PURGED : Absence.TABLE_GONE;
    }
}
