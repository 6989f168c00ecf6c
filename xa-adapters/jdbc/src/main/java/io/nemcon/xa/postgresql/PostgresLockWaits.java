package io.nemcon.xa.postgresql;

import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.waits.LockWaitDialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads PostgreSQL's lock waits. By default every role may do that, also for the sessions of other roles. */
final class PostgresLockWaits implements LockWaitDialect {

    /** Waiting sessions that one call follows. Each question briefly holds up the server's lock manager. */
    private static final int SESSIONS_MAX = 2_000;

    /** What {@code pg_blocking_pids} returns for a prepared transaction. */
    private static final long PREPARED = 0;

    @Override
    public ServerWaits read(Connection connection, List<Long> connections) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String server = serverOf(statement);
            Map<Long, List<Long>> pids = blockingPids(statement, connections);
            Map<Long, List<LockHolder>> blockers = new HashMap<>();
            pids.forEach((waiter, all) -> all.stream()
                    .filter(pid -> pid != PREPARED)
                    .forEach(pid -> add(blockers, waiter, new LockHolder.Connection(server, pid))));
            if (pids.values().stream().anyMatch(all -> all.contains(PREPARED))) {
                addPreparedBlockers(statement, blockers);
            }
            if (showsGuardWaits(connection)) {
                addGuardWaits(statement, blockers);
            }
            return new ServerWaits(server, 0, blockers);
        }
    }

    /** The time of its start, in microseconds, identifies a server. */
    private static String serverOf(Statement statement) throws SQLException {
        try (ResultSet row =
                statement.executeQuery("select extract(epoch from pg_catalog.pg_postmaster_start_time())::text")) {
            row.next();
            return row.getString(1);
        }
    }

    /** Asks about these sessions, then about their blockers, and so on. */
    private static Map<Long, List<Long>> blockingPids(Statement statement, List<Long> first) throws SQLException {
        Map<Long, List<Long>> blockers = new HashMap<>();
        Set<Long> seen = new LinkedHashSet<>(first);
        List<Long> next = new ArrayList<>(seen);
        while (!next.isEmpty() && blockers.size() < SESSIONS_MAX) {
            String query = "select w, b from pg_catalog.unnest(array" + next + "::int[]) w,"
                    + " pg_catalog.unnest(pg_catalog.pg_blocking_pids(w)) b";
            next.clear();
            try (ResultSet rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    long blocker = rows.getLong(2);
                    add(blockers, rows.getLong(1), blocker);
                    if (blocker != PREPARED && seen.add(blocker)) {
                        next.add(blocker);
                    }
                }
            }
        }
        return blockers;
    }

    /** A session that waits for a row waits for the id of the transaction that has locked it. */
    private static void addPreparedBlockers(Statement statement, Map<Long, List<LockHolder>> blockers)
            throws SQLException {
        try (ResultSet rows = statement.executeQuery("select l.pid, x.gid from pg_catalog.pg_locks l"
                + " join pg_catalog.pg_prepared_xacts x on x.transaction = l.transactionid where not l.granted")) {
            while (rows.next()) {
                BranchId branch = PostgresGid.parse(rows.getString(2));
                if (branch != null) {
                    add(blockers, rows.getLong(1), new LockHolder.Transaction(branch.gtrid()));
                }
            }
        }
    }

    /** Whether the database has an undo log that this role may use, and that is not of an earlier release. */
    @Override
    public boolean showsGuardWaits(Connection connection) throws SQLException {
        return Queries.finds(
                connection,
                "select from pg_catalog.pg_proc p"
                        + " join pg_catalog.pg_namespace n on n.oid = p.pronamespace where p.proname = 'guard_waits'"
                        + " and n.nspname = 'nemcon' and pg_catalog.has_schema_privilege(n.oid, 'usage')");
    }

    /** A writer that waits for an undecided branch in undo mode sleeps in a trigger, so the server sees no lock wait. */
    private static void addGuardWaits(Statement statement, Map<Long, List<LockHolder>> blockers) throws SQLException {
        try (ResultSet rows = statement.executeQuery("select pid, gtrid from nemcon.guard_waits()")) {
            while (rows.next()) {
                Gtrid holder = Gtrid.fromBytes(rows.getBytes(2));
                if (holder != null) {
                    add(blockers, rows.getLong(1), new LockHolder.Transaction(holder));
                }
            }
        }
    }

    private static <T> void add(Map<Long, List<T>> blockers, long waiter, T blocker) {
        blockers.computeIfAbsent(waiter, first -> new ArrayList<>()).add(blocker);
    }

    @Override
    public String grant(String user) {
        return "GRANT EXECUTE ON FUNCTION pg_blocking_pids, pg_lock_status TO " + user
                + "; GRANT SELECT ON pg_locks TO " + user;
    }
}
