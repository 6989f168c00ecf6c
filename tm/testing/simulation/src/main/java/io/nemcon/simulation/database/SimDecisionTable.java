package io.nemcon.simulation.database;

import io.nemcon.agent.NotedDecision;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.database.DatabaseTap.Hand;
import java.util.List;
import java.util.Map;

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

    SimDecisionTable(SimDatabase database, DatabaseTap tap) {
        this.database = database;
        this.tap = tap;
    }

    private Map<Gtrid, Store.Noted> rows() {
        return database.store().decisions;
    }

    private Store.Noted noted(boolean committed) {
        return new Store.Noted(committed, database.scheduler().nowNs());
    }

    private static Gtrid sessionOf(Gtrid gtrid) {
        return new Gtrid(gtrid.group(), gtrid.incarnation(), gtrid.session(), OF_SESSION);
    }

    /**
     * Prepares the table for a session. From now on the database knows the outcome here of each of that session's
     * transactions.
     */
    boolean getReady(Gtrid gtrid) {
        rows().putIfAbsent(sessionOf(gtrid), noted(false));
        return true;
    }

    /** Commits the open transaction together with its row. Returns its number; 0 if it wrote nothing else. */
    long decide(SimBackend backend) throws DatabaseException {
        Work work = SimDatabase.openWork(backend);
        database.diesAtCommit();
        if (isRefused(work.branch)) {
            database.rollback(backend);
            throw new DatabaseException(Kind.REFUSED, "duplicate key: the transaction is noted as aborted");
        }
        rememberCommit(work.branch.gtrid());
        tap.decided(database, work.branch);
        database.commit(work, Hand.OWN_CONNECTION, backend.client.name());
        return work.xid;
    }

    private void rememberCommit(Gtrid gtrid) {
        rows().put(gtrid, noted(true));
    }

    private boolean isRefused(BranchId branch) {
        return rows().containsKey(branch.gtrid());
    }

    /** Whether it was decided COMMIT here. If not, it never will be. */
    boolean ask(Gtrid gtrid) throws DatabaseException {
        if (!canTell(gtrid)) {
            throw new DatabaseException(Kind.REFUSED, "it knows nothing of the session, so it can't tell");
        }
        Store.Noted first = rows().get(gtrid);
        if (first == null) {
            rememberRefusal(gtrid);
        }
        return first != null && first.committed();
    }

    /** Whether it still knows the transaction's session. Otherwise a commit that was decided here may be lost. */
    boolean canTell(Gtrid gtrid) {
        return rows().containsKey(sessionOf(gtrid));
    }

    private void rememberRefusal(Gtrid gtrid) {
        rows().put(gtrid, noted(false));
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
