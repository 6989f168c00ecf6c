package io.nemcon.xa.postgresql;

import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Finds and ends the session that has inserted a transaction's decision, and whose COMMIT does not arrive. Nobody can
 * see whose uncommitted row has a key, and a single connection cannot watch its own wait. So the blocker is found by
 * elimination: if the key is held before and after the writers of the table are listed, its holder is among them. That
 * needs no process id of a client, so it also works behind a pooler.
 *
 * @param connection in auto-commit mode, and left so
 */
record DecisionBlocker(Connection connection, String table, Gtrid gtrid) {

    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /** How long an insert waits to show that the key is held. Healthy writers come and go in less time. */
    private static final int PROBE_MS = 200;

    /**
     * A session that has written to the table.
     *
     * @param xid tells its transaction from a later one
     * @param lost whether it has been silent for longer than any client is between a decision and its COMMIT
     */
    private record Writer(int pid, String xid, boolean lost) {}

    /** Leaves several writers alone until they are lost, because all but one of them may be healthy. */
    void terminate() throws SQLException {
        if (!isKeyHeld()) {
            return;
        }
        List<Writer> writers = writers();
        if (!isKeyHeld()) {
            return;
        }
        for (Writer writer : writers) {
            if (writers.size() == 1 || writer.lost) {
                terminateIfSilent(writer);
            }
        }
    }

    private boolean isKeyHeld() throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // The duplicate row makes it fail in any case, so it never keeps the key while this client is silent.
            statement.execute("SET LOCAL lock_timeout = " + PROBE_MS + ";INSERT INTO " + table
                    + " (gtrid, outcome, decided_at) VALUES ('" + gtrid + "', 'A', 0), ('" + gtrid + "', 'A', 0)");
            return false;
        } catch (SQLException refused) {
            return LOCK_NOT_AVAILABLE.equals(refused.getSQLState());
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Leaves out those that began after the first probe, and those that wait for a lock, as other lookups do. */
    private List<Writer> writers() throws SQLException {
        String query = "select a.pid, a.backend_xid::text, a.state_change < "
                + ago(OwnTransaction.SILENCE_SECONDS_MAX + " s")
                + " from pg_catalog.pg_stat_activity a where a.backend_xid is not null"
                + " and coalesce(a.xact_start < " + ago(PROBE_MS + " ms") + ", true)"
                + " and a.datname = pg_catalog.current_database()"
                + " and a.pid in (select l.pid from pg_catalog.pg_locks l group by l.pid"
                + " having pg_catalog.bool_and(l.granted) and pg_catalog.bool_or(l.mode = 'RowExclusiveLock'"
                + " and l.relation = '" + table + "'::pg_catalog.regclass))";
        return Queries.list(connection, query, row -> new Writer(row.getInt(1), row.getString(2), row.getBoolean(3)));
    }

    /** A session that runs its COMMIT is left alone, and so is one whose client spoke within the last second. */
    private void terminateIfSilent(Writer writer) throws SQLException {
        Queries.execute(
                connection,
                "select pg_catalog.pg_terminate_backend(pid) from pg_catalog.pg_stat_activity where pid = "
                        + writer.pid + " and backend_xid::text = '" + writer.xid
                        + "' and wait_event = 'ClientRead' and state_change < " + ago("1 s"));
    }

    private static String ago(String interval) {
        return "pg_catalog.clock_timestamp() - interval '" + interval + "'";
    }
}
