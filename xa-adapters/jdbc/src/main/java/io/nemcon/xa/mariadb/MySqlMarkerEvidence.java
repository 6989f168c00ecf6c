package io.nemcon.xa.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The commit markers of MySQL as evidence. A branch's witness has the table's number and the marker's time. */
final class MySqlMarkerEvidence extends MarkerEvidence {

    private final WitnessRows rows;

    MySqlMarkerEvidence(WitnessRows rows) {
        this.rows = rows;
    }

    @Override
    public @Nullable Commit read(Connection connection, BranchId branch, Witness witness) {
        long[] parts = WitnessRows.parsed(witness);
        return parts.length == 0 ? null : new Commit(parts[0], parts[1], branch);
    }

    @Override
    @Nullable
    Long tableNumber(Connection connection) throws SQLException {
        return rows.awaitNumber(connection);
    }

    @Override
    String findMarker(Commit commit) {
        return rows.findMarker(commit.branch(), commit.position());
    }

    @Override
    String findPurge(Commit commit) {
        return rows.findPurge(commit.position());
    }

    @Override
    TimeUnit timeUnit() {
        return TimeUnit.MILLISECONDS;
    }

    @Override
    String tableName() {
        return rows.name();
    }
}
