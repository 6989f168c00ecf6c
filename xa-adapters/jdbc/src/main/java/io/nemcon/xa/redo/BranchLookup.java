package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.Redo.Presence;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up branches of the redo log in a database. Not thread-safe.
 *
 * <p>A branch's row in the branch table is its commit marker. It was committed together with the work, so the work is
 * present if the row is. Rows are purged some time after their row images, and the highest prepare order among the
 * purged branches is kept as the purge watermark. A branch without a row is missing if its prepare order is above the
 * watermark, or if the {@link LostBranchTable} says so.
 */
final class BranchLookup {

    static final int BATCH_SIZE = 200;

    private final Connection connection;
    private final RedoDialect dialect;

    /** Null if nothing was ever replayed in this database. */
    private final @Nullable LostBranchTable lostBranches;

    /** What the database shows about a branch's past. */
    enum Evidence {
        /** It has the commit marker that the branch itself wrote. */
        ORIGINAL_MARKER,
        /** It has lost the branch, and a replay has recorded everything that it lost then. */
        RECORDED_LOSS,
        /** It has lost the branch, and possibly earlier ones. */
        LOSS,
        /** Nothing, because the branch is not above the purge watermark. Its presence is an assumption. */
        NONE
    }

    record Finding(Presence presence, Evidence evidence) {}

    private record Marker(Presence presence, long writtenAtMs) {}

    BranchLookup(Connection connection, RedoDialect dialect) throws SQLException {
        this.connection = connection;
        this.dialect = dialect;
        LostBranchTable table = new LostBranchTable(connection, dialect);
        this.lostBranches = table.exists() ? table : null;
    }

    Map<BranchId, Finding> lookUp(List<ChangedBranch> branches) throws SQLException {
        Map<BranchId, Finding> findings = new HashMap<>();
        for (int from = 0; from < branches.size(); from += BATCH_SIZE) {
            List<ChangedBranch> batch = branches.subList(from, Math.min(branches.size(), from + BATCH_SIZE));
            List<BranchId> ids = batch.stream().map(ChangedBranch::id).toList();
            Map<BranchId, Marker> markers = readMarkers(ids);
            Map<BranchId, LostBranchTable.Entry> losses = lostBranches == null ? Map.of() : lostBranches.find(ids);
            long watermark = readPurgeWatermark(); // Read last, so that it covers a concurrent purge.
            for (ChangedBranch branch : batch) {
                findings.put(branch.id(), judge(branch, markers.get(branch.id()), losses.get(branch.id()), watermark));
            }
        }
        return findings;
    }

    private static Finding judge(
            ChangedBranch branch, @Nullable Marker marker, LostBranchTable.@Nullable Entry loss, long watermark) {
        Evidence ofLoss = loss != null && loss.searchComplete() ? Evidence.RECORDED_LOSS : Evidence.LOSS;
        if (marker != null) {
            // A replay writes its own time. H2 rounds the timestamp when the row is updated.
            boolean original = Math.abs(marker.writtenAtMs() - branch.preparedAtMs()) <= 1;
            return new Finding(marker.presence(), original ? Evidence.ORIGINAL_MARKER : ofLoss);
        }
        if (branch.prepareOrder() > watermark) {
            // A record of its replay is stale: restoring a dump leaves newer tables in place.
            return new Finding(Presence.MISSING, loss != null && !loss.replayed() ? ofLoss : Evidence.LOSS);
        }
        return loss == null
                ? new Finding(Presence.THERE, Evidence.NONE)
                : new Finding(loss.replayed() ? Presence.THERE : Presence.MISSING, ofLoss);
    }

    private Map<BranchId, Marker> readMarkers(List<BranchId> branches) throws SQLException {
        String gtrids = branches.stream()
                .map(branch -> dialect.binaryLiteral(branch.gtrid().toBytes()))
                .distinct()
                .collect(Collectors.joining(", "));
        Map<BranchId, Marker> markers = new HashMap<>();
        String query = "select gtrid, bqual, state, " + dialect.epochMsSql("since") + " from "
                + dialect.undoLogTableName("branch") + " where gtrid in (" + gtrids + ")";
        Queries.forEach(connection, query, row -> {
            BranchId id = BranchId.fromBytes(Gtrid.FORMAT_ID, row.getBytes(1), row.getBytes(2));
            if (id != null) {
                markers.put(id, new Marker(parsePresence(String.valueOf(row.getString(3))), row.getLong(4)));
            }
        });
        return markers;
    }

    private static Presence parsePresence(String state) {
        return switch (state) {
            case "V" -> Presence.UNDECIDED;
            case "R", "U" -> Presence.ROLLED_BACK;
            default -> Presence.THERE;
        };
    }

    private long readPurgeWatermark() throws SQLException {
        return Queries.first(connection, "select floor from " + dialect.undoLogTableName("redo"), row -> row.getLong(1))
                .orElse(0L);
    }
}
