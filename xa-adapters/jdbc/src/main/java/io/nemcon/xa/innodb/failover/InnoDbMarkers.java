package io.nemcon.xa.innodb.failover;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoLog;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The rows by which MariaDB and MySQL show a process's last commits, in two-phase and in undo mode. */
public final class InnoDbMarkers {

    private InnoDbMarkers() {}

    public static CommitMarkers ofMySql(WitnessRows rows) {
        CommitMarkers committed = rows.asCommitMarkers();
        return new CommitMarkers() {
            @Override
            public boolean contains(Connection connection, BranchId branch) throws SQLException {
                return Queries.text(connection, rows.findMarker(branch)) != null;
            }

            @Override
            public @Nullable Absence absenceOf(Connection connection, BranchId branch, Witness witness)
                    throws SQLException {
                Absence absence = committed.absenceOf(connection, branch, witness);
                return absence == Absence.LOST && Queries.findsUncommitted(connection, rows.findMarker(branch))
                        ? Absence.PREPARED
                        : absence;
            }
        };
    }

    public static CommitMarkers ofMariaDb(WitnessTable table) {
        return new CommitMarkers() {
            @Override
            public boolean hasRow(Witness witness) {
                return witness.number() != 0;
            }

            @Override
            public boolean contains(Connection connection, BranchId branch) throws SQLException {
                return Queries.text(connection, table.findMarker(branch)) != null;
            }

            @Override
            public @Nullable Absence absenceOf(Connection connection, BranchId branch, Witness witness)
                    throws SQLException {
                if (Queries.text(connection, table.catalog("1")) == null) {
                    return Absence.TABLE_GONE;
                } else if (contains(connection, branch)) {
                    return null;
                } else if (Queries.findsUncommitted(connection, table.findMarker(branch))) {
                    return Absence.PREPARED;
                } else if (Queries.text(connection, table.findPurge(branch, witness.number())) != null) {
                    return Absence.PURGED;
                }
                return Queries.text(connection, table.findOlder(witness.number())) == null
                        ? Absence.TABLE_GONE
                        : Absence.LOST;
            }
        };
    }

    /** A branch keeps its row for at least a minute after its vote, however it ends. */
    public static CommitMarkers ofUndoLog(UndoLog log) {
        return new CommitMarkers() {
            @Override
            public boolean contains(Connection connection, BranchId branch) throws SQLException {
                return log.stateOf(connection, branch) != UndoState.ABSENT;
            }

            @Override
            public @Nullable Absence absenceOf(Connection connection, BranchId branch, Witness witness)
                    throws SQLException {
                try {
                    return contains(connection, branch) ? null : Absence.LOST_OR_PURGED;
                } catch (SQLException e) {
                    if (!InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_TABLE)) {
                        throw e;
                    }
                    return Absence.TABLE_GONE;
                }
            }
        };
    }
}
