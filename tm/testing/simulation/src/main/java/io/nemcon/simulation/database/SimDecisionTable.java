package io.nemcon.simulation.database;

import io.nemcon.agent.NotedDecision;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.database.DatabaseTap.Hand;
import io.nemcon.xa.engine.DecisionStore;
import io.nemcon.xa.engine.SessionRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The table in which a database notes the transactions that it decides, a row for each; the first one counts. Each
 * method is one command there, carried out as a whole or not at all. Follows the product's table, whose SQL is tested
 * on real databases.
 */
final class SimDecisionTable {

    /** Sequence of the row that says that a session has transactions decided here. No transaction has it. */
    private static final long OF_SESSION = Long.MAX_VALUE;

    private static final long MILLI = 1_000_000;

    private final SimDatabase database;
    private final DatabaseTap tap;

    /** For each session, the highest sequence that was allowed to decide here. Its process remembers that. */
    private final Map<Gtrid, Long> highestReady = new HashMap<>();

    /** Commits that a restore has lost. */
    private final Set<Gtrid> lost = new HashSet<>();

    SimDecisionTable(SimDatabase database, DatabaseTap tap) {
        this.database = database;
        this.tap = tap;
    }

    private Map<Gtrid, Store.Noted> rows() {
        return database.store().decisions;
    }

    private static Gtrid sessionOf(Gtrid gtrid) {
        return new Gtrid(gtrid.group(), gtrid.incarnation(), gtrid.session(), OF_SESSION);
    }

    /** Writes the row of the transaction's session. If rows may have been lost, it says which ones. */
    boolean getReady(Gtrid gtrid) {
        Gtrid key = sessionOf(gtrid);
        SessionRecord stored = findSession(gtrid).orElse(null);
        if (stored == null || stored.suspicion(timeline()).isPresent()) {
            SessionRecord now = new SessionRecord(
                    highestReady.getOrDefault(key, 0L),
                    timeline(),
                    database.standby().exists());
            rows().put(key, new Store.Noted(false, database.scheduler().nowNs(), List.of(), now));
        }
        highestReady.merge(key, gtrid.sequence(), Math::max);
        return true;
    }

    /** Whether {@link #getReady} would write nothing. */
    boolean covers(Gtrid gtrid) {
        return findSession(gtrid)
                .filter(row -> row.suspicion(timeline()).isEmpty())
                .isPresent();
    }

    String timeline() {
        return Integer.toString(database.timeline());
    }

    Optional<SessionRecord> findSession(Gtrid gtrid) {
        return Optional.ofNullable(rows().get(sessionOf(gtrid))).map(Store.Noted::session);
    }

    Optional<DecisionStore.Row> find(Gtrid gtrid) {
        return Optional.ofNullable(rows().get(gtrid))
                .map(row -> new DecisionStore.Row(row.committed(), row.branches()));
    }

    /** Commits the open transaction together with its row. Returns its number; 0 if it wrote nothing else. */
    long decide(SimBackend backend, List<DecidedBranch> prepared) throws DatabaseException {
        Work work = SimDatabase.openWork(backend);
        database.diesAtCommit();
        if (isRefused(work.branch)) {
            database.rollback(backend);
            throw new DatabaseException(Kind.REFUSED, "duplicate key: the transaction is noted as aborted");
        }
        rememberCommit(work.branch.gtrid(), prepared);
        database.standby().report(work.branch, to -> to.decided(database, work.branch));
        database.commit(work, Hand.OWN_CONNECTION, backend.client.name());
        database.afterDecision();
        return work.xid;
    }

    /** Every other row lacks the branches, as it does in a table of an earlier release. */
    private void rememberCommit(Gtrid gtrid, List<DecidedBranch> prepared) {
        List<DecidedBranch> stored = gtrid.sequence() % 2 == 0 ? prepared : List.of();
        rows().put(gtrid, new Store.Noted(true, database.scheduler().nowNs(), stored, null));
    }

    private boolean isRefused(BranchId branch) {
        return rows().containsKey(branch.gtrid());
    }

    boolean insertAborted(Gtrid gtrid) throws DatabaseException {
        if (rows().putIfAbsent(
                                gtrid,
                                new Store.Noted(false, database.scheduler().nowNs(), List.of(), null))
                != null) {
            throw new DatabaseException(Kind.REFUSED, "duplicate key");
        }
        return true;
    }

    /**
     * Notes the commits that this backup lacks. A server with a synchronous standby is left out: there only the group
     * can tell a restore from a failover.
     */
    void noteLostBy(Store backup) {
        rows().forEach((gtrid, row) -> {
            if (row.committed()
                    && !backup.decisions.containsKey(gtrid)
                    && !database.standby().exists()) {
                lost.add(gtrid);
            }
        });
    }

    /** Called when a process has concluded that this database did not commit the transaction. */
    void denied(Gtrid gtrid) {
        if (lost.contains(gtrid)) {
            tap.deniedLostCommit(database, gtrid);
        }
    }

    /** Whether the table says what became of the transaction. Otherwise a commit that was decided here may be lost. */
    boolean canTell(Gtrid gtrid) {
        return find(gtrid).filter(DecisionStore.Row::committed).isPresent()
                || covers(gtrid) && findSession(gtrid).orElseThrow().after() < gtrid.sequence();
    }

    boolean remove(List<Gtrid> gtrids) {
        return rows().keySet().removeAll(gtrids);
    }

    /** Returns up to {@code max} rows that are at least this old, without the first {@code behind} ones. */
    List<NotedDecision> old(long ageNs, int behind, int max) {
        long nowNs = database.scheduler().nowNs();
        return rows().entrySet().stream()
                .filter(row -> nowNs - row.getValue().atNs() >= ageNs)
                .skip(behind)
                .limit(max)
                .map(row -> new NotedDecision(
                        row.getKey(),
                        row.getValue().committed(),
                        (nowNs - row.getValue().atNs()) / MILLI))
                .toList();
    }
}
