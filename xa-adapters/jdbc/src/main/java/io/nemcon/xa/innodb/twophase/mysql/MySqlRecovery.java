package io.nemcon.xa.innodb.twophase.mysql;

import io.nemcon.agent.BatchedMarkers;
import io.nemcon.agent.NumberedPlace;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.MySqlDecisionTable;
import io.nemcon.xa.innodb.twophase.XaRecovery;
import io.nemcon.xa.innodb.xid.MySqlXids;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A MySQL database as its agent sees it. The server lets any session finish a prepared branch. */
public final class MySqlRecovery extends XaRecovery implements BatchedMarkers {

    /** How often a purge also looks for the rare rows of rolled-back branches, which takes a scan of all markers. */
    private static final long SCAN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final WitnessRows rows;
    private long nextScanNanos = System.nanoTime();

    /** The number of the marker table, as {@link #place} returned it last; null if there was none. */
    private @Nullable Long reportedNumber;

    /** Whether the table was seen with another number since, because it was created, or created again. */
    private boolean renumbered;

    /** Key of the last marker that was listed; empty to begin with the first. */
    private String lastListed = "";

    public MySqlRecovery(AdapterSettings settings, WitnessRows rows) {
        super(settings);
        this.rows = rows;
    }

    @Override
    protected DecisionTable decisionTable(Connection connection) throws SQLException {
        return new MySqlDecisionTable(connection);
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return askPrimary(this::preparedWithAges);
    }

    @Override
    public String commit(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null ? foreign(listed) : askPrimary(server -> answerTo(() -> server.commitPrepared(branch)));
    }

    @Override
    public String rollback(Listed listed) throws ResourceUnreachableException {
        BranchId branch = listed.branch();
        return branch == null ? foreign(listed) : askPrimary(server -> answerTo(() -> server.rollbackPrepared(branch)));
    }

    @Override
    protected Testimony marker(InnoDbInspection server, BranchId branch, Witness witness) throws SQLException {
        return rows.ask(server.connection(), branch, witness);
    }

    @Override
    public Set<BranchId> committedAmong(List<BranchId> branches) throws ResourceUnreachableException {
        return askPrimary(server -> {
            if (rows.number(server.connection()) == null || capturesChanges(server)) {
                return Set.of();
            }
            List<BranchId> ended = new ArrayList<>(branches);
            server.prepared().forEach(one -> ended.remove(one.branch()));
            return rows.committedAmong(server.connection(), ended);
        });
    }

    @Override
    public boolean mayBeSetBack() {
        return connection() == null || renumbered;
    }

    @Override
    public NumberedPlace place() throws ResourceUnreachableException {
        return ask(server -> {
            NumberedPlace place = rows.place(server.connection());
            reportedNumber = place.number();
            renumbered = false;
            return place;
        });
    }

    /** Leaves out branches that are still prepared, because the removal of such a marker would wait for its branch. */
    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return ask(server -> {
            Long number = rows.number(server.connection());
            if (number == null) {
                return List.of();
            }
            renumbered = !number.equals(reportedNumber);
            WitnessRows.Old old = rows.old(server.connection(), group, name(), lastListed, max);
            lastListed = old.last();
            Set<String> prepared = server.prepared().stream().map(Listed::text).collect(Collectors.toSet());
            return old.branches().stream()
                    .filter(one -> !prepared.contains(one.branch().toString()))
                    .toList();
        });
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {
        ask(server -> {
            if (System.nanoTime() - nextScanNanos < 0) {
                rows.removeFinished(server.connection(), branches);
            } else {
                nextScanNanos = System.nanoTime() + SCAN_INTERVAL_NANOS;
                rows.remove(server.connection(), group, branches);
            }
            return ACKNOWLEDGED;
        });
    }

    @Override
    protected String xid(BranchId branch) {
        return MySqlXids.literal(branch);
    }

    @Override
    public boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return askPrimary(server -> rows.number(server.connection()) != null
                && !rows.committedAmong(server.connection(), branches).isEmpty());
    }
}
