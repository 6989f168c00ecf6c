package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.agent.WitnessedBranch;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lists old rows of one resource in its witness table by age, and removes those that it is told to. Remembers where it
 * stopped. Not thread-safe.
 */
final class OldWitnesses {

    /** Minimum age of rows that are removed. A lookup after a lost answer is over long before. */
    static final long AGE_MIN_MS = TimeUnit.MINUTES.toMillis(10);

    private static final byte[] NO_KEY = {};

    private final WitnessTable table;
    private final ResourceName resource;
    private long behindPreparedAt = Long.MIN_VALUE;
    private byte[] behindKey = NO_KEY;
    private boolean backlog;
    private long highestTold = Long.MIN_VALUE;

    OldWitnesses(WitnessTable table, ResourceName resource) {
        this.table = table;
        this.resource = resource;
    }

    private record Row(byte[] key, long preparedAt, boolean onePhase, long ageMicros) {}

    /**
     * Returns the next rows of two-phase branches. Rows of one-phase commits, which nobody asks about any more, are
     * removed on the way.
     */
    List<WitnessedBranch> next(InnoDbInspection inspection, GroupId group, int max) throws SQLException {
        backlog = false;
        if (!inspection.isThere(table)) {
            return List.of();
        }
        List<Row> rows = rows(inspection.connection(), group, max);
        if (rows.size() < max) {
            behindPreparedAt = Long.MIN_VALUE;
            behindKey = NO_KEY;
        } else {
            behindPreparedAt = rows.get(max - 1).preparedAt();
            behindKey = rows.get(max - 1).key();
        }
        List<BranchId> onePhase = new ArrayList<>();
        List<WitnessedBranch> twoPhase = new ArrayList<>();
        for (Row row : rows) {
            BranchId branch = InnoDbXid.fromKey(row.key());
            if (branch != null && row.onePhase()) {
                onePhase.add(branch);
            } else if (branch != null) {
                twoPhase.add(new WitnessedBranch(branch, TimeUnit.MICROSECONDS.toMillis(row.ageMicros())));
            }
        }
        remove(inspection, group, onePhase);
        backlog = rows.size() == max && !onePhase.isEmpty();
        return twoPhase;
    }

    /** Whether more rows are due, although {@link #next} returned fewer than it was asked for. */
    boolean hasBacklog() {
        return backlog;
    }

    private List<Row> rows(Connection connection, GroupId group, int max) throws SQLException {
        List<Row> found = Queries.list(
                connection,
                table.old(group, resource.hash()),
                row -> new Row(row.getBytes(1), row.getLong(2), row.getBoolean(3), row.getLong(4)),
                TimeUnit.MILLISECONDS.toMicros(AGE_MIN_MS),
                behindPreparedAt,
                behindPreparedAt,
                behindKey,
                max);
        for (Row row : found) {
            highestTold = Math.max(highestTold, row.preparedAt());
        }
        return found;
    }

    /** Removes rows that were listed before. Anyone who then misses one finds the horizon above it. */
    void remove(InnoDbInspection inspection, GroupId group, List<BranchId> branches) throws SQLException {
        if (branches.isEmpty()) {
            return;
        }
        Connection connection = inspection.connection();
        OwnTransaction.run(connection, () -> {
            try (PreparedStatement raise =
                            connection.prepareStatement(table.raisePurgeWatermark(group, resource.hash()));
                    Statement remove = connection.createStatement()) {
                raise.setLong(1, highestTold);
                raise.executeUpdate();
                remove.executeUpdate(table.remove(branches));
            }
        });
    }
}
