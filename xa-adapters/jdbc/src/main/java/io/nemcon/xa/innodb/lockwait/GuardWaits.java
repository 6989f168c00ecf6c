package io.nemcon.xa.innodb.lockwait;

import io.nemcon.core.id.Gtrid;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the writers that wait for an undecided branch. They sleep in a trigger, so InnoDB sees no lock wait. A writer
 * that has waited for 100 ms therefore holds a named lock while it sleeps. One statement takes and releases that lock,
 * so it does not outlast a cancelled wait.
 */
public final class GuardWaits {

    /** The number of undecided branches that are looked at, the newest first. */
    private static final int BRANCHES_MAX = 1_000;

    /** For how long a request to cancel stands: longer than a writer takes to look for it. */
    private static final double CANCEL_SECONDS = 0.2;

    private GuardWaits() {}

    /** Returns the lock's name, from SQL expressions for the id of the connection and the number of the branch. */
    public static String marker(String connection, String branch) {
        return "CONCAT('nemcon wait ', CRC32(DATABASE()), ' ', " + connection + ", ' ', " + branch + ")";
    }

    /** Returns the name of the lock that ends a connection's wait as its timeout would. */
    public static String cancelRequest(String connection) {
        return "CONCAT('nemcon cancel ', " + connection + ")";
    }

    /**
     * Ends the wait of a connection without KILL. The server refuses that to a user without special privileges while
     * the connection runs a trigger that another user has defined. Returns whether it was seen to wait for a branch.
     */
    public static boolean cancel(Statement statement, long connection) throws SQLException {
        boolean waiting = !of(statement, List.of(connection)).isEmpty();
        String request = cancelRequest(Long.toString(connection));
        statement.execute(
                "DO GET_LOCK(" + request + ", 0), SLEEP(" + CANCEL_SECONDS + "), RELEASE_LOCK(" + request + ")");
        return waiting;
    }

    /** Returns the transactions that some of these connections wait for. Without an undo log there are none. */
    public static Map<Long, Gtrid> of(Statement statement, Collection<Long> connections) throws SQLException {
        if (connections.isEmpty() || !areShown(statement)) {
            return Map.of();
        }
        String ids =
                connections.stream().map(id -> "SELECT " + id + " AS id").collect(Collectors.joining(" UNION ALL "));
        Map<Long, Gtrid> waits = new HashMap<>();
        try (ResultSet rows = statement.executeQuery("SELECT c.id, b.gtrid FROM (" + ids + ") c,"
                + " (SELECT tx, gtrid FROM nemcon_branches WHERE state = 'V' ORDER BY tx DESC LIMIT " + BRANCHES_MAX
                + ") b"
                + " WHERE IS_USED_LOCK(" + marker("c.id", "b.tx") + ") = c.id")) {
            while (rows.next()) {
                Gtrid holder = Gtrid.fromBytes(rows.getBytes(2));
                if (holder != null) {
                    waits.put(rows.getLong(1), holder);
                }
            }
        }
        return waits;
    }

    /** Whether the database has an undo log that this user may read, and that is not of an earlier release. */
    public static boolean areShown(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT 1 FROM information_schema.COLUMNS"
                + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'nemcon_branches' AND COLUMN_NAME = 'tx'")) {
            return row.next();
        }
    }
}
