package io.nemcon.xa.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The commit markers of MariaDB as evidence. A branch's witness is the marker's time. */
final class MariaDbMarkerEvidence extends MarkerEvidence {

    /** How often the table's number is read again, because the table may have been created anew. */
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final WitnessTable table;
    private volatile @Nullable Long number;
    private volatile long dueNanos = System.nanoTime();

    MariaDbMarkerEvidence(WitnessTable table) {
        this.table = table;
    }

    @Override
    public @Nullable Commit read(Connection connection, BranchId branch, Witness witness) throws SQLException {
        long now = System.nanoTime();
        if (now - dueNanos >= 0) {
            dueNanos = now + RECHECK_NANOS;
            number = MariaDbPlace.number(connection, table);
        }
        Long known = number;
        return known == null || witness.number() == 0 ? null : new Commit(known, witness.number(), branch);
    }

    @Override
    @Nullable
    Long tableNumber(Connection connection) throws SQLException {
        return MariaDbPlace.storedNumber(connection, table);
    }

    @Override
    String findMarker(Commit commit) {
        return table.findMarker(commit.position());
    }

    @Override
    String findPurge(Commit commit) {
        return table.findPurge(commit.position());
    }

    @Override
    TimeUnit timeUnit() {
        return TimeUnit.MICROSECONDS;
    }

    @Override
    String tableName() {
        return table.name();
    }
}
