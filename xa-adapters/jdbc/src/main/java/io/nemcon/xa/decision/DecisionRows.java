package io.nemcon.xa.decision;

import io.nemcon.core.id.Gtrid;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes single rows of the table of decisions, over one connection in auto-commit mode. It sees committed
 * rows only. Used by one thread, for one task.
 */
final class DecisionRows {

    static final String COMMITTED = "C";
    static final String ABORTED = "A";
    static final String SESSION = "S";

    /** Outcome column of the row of a session that may have commits which it has not reported. */
    static final String ACTIVE = "L";

    /** Sequence in the key of that row, which no transaction reaches. */
    static final long OF_ACTIVITY = DecisionTable.OF_SESSION - 1;

    /** Sorts after all hexadecimal digits. */
    static final String BEHIND_DIGITS = "g";

    /** Timeout of a write that waits for another one of the same key, or for a standby. */
    private static final int TIMEOUT_SECONDS = 1;

    /** Timeout of a read, which in some databases waits for rows that are being written. */
    private static final int READ_TIMEOUT_SECONDS = 5;

    /** @param details of a decision the other branches, of a session its record; null if there are none */
    record Row(
            String key,
            String outcome,
            long writtenAtMs,
            @Nullable String details) {}

    private final DecisionTable table;
    private final Connection connection;
    private final boolean detailed;

    /** The table has to exist. */
    DecisionRows(DecisionTable table, Connection connection) throws SQLException {
        this.table = table;
        this.connection = connection;
        table.readCommittedOnly(connection);
        this.detailed = table.hasDetails(connection);
    }

    /** Whether the table has the column for details, which tables of earlier releases lack. */
    boolean isDetailed() {
        return detailed;
    }

    static Gtrid key(Gtrid ofSession, long sequence) {
        return new Gtrid(ofSession.group(), ofSession.incarnation(), ofSession.session(), sequence);
    }

    @Nullable
    Row find(Gtrid key) throws SQLException {
        List<Row> rows = select("gtrid = ?", 1, key.toString());
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Returns the commits of a session from this transaction of it on. */
    List<Row> commitsFrom(Gtrid first, int max) throws SQLException {
        return select(
                "gtrid >= ? AND gtrid < ? AND outcome = '" + COMMITTED + "'",
                max,
                first.toString(),
                key(first, OF_ACTIVITY).toString());
    }

    /** Returns the rows that meet the condition, in order of their keys. */
    List<Row> select(String condition, int max, Object... parameters) throws SQLException {
        List<Row> found = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement("SELECT gtrid, outcome, decided_at"
                + (detailed ? ", " + DecisionTable.DETAILS : "") + " FROM " + table.name() + " WHERE " + condition
                + " ORDER BY gtrid")) {
            select.setMaxRows(max);
            select.setQueryTimeout(READ_TIMEOUT_SECONDS);
            for (int i = 0; i < parameters.length; i++) {
                select.setObject(i + 1, parameters[i]);
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(new Row(
                            rows.getString(1),
                            rows.getString(2),
                            rows.getLong(3),
                            detailed ? rows.getString(4) : null));
                }
            }
        }
        return found;
    }

    /**
     * Inserts a row. It may be neither forced to disk nor replicated when this returns.
     *
     * @throws SQLException also if another transaction holds the key for long
     */
    void insert(Gtrid key, String outcome, @Nullable String details) throws SQLException {
        boolean withDetails = detailed && details != null;
        try (PreparedStatement insert = connection.prepareStatement(table.insert(outcome, withDetails))) {
            insert.setQueryTimeout(TIMEOUT_SECONDS);
            insert.setString(1, key.toString());
            insert.setLong(2, System.currentTimeMillis());
            if (withDetails) {
                insert.setString(3, details);
            }
            insert.executeUpdate();
        }
    }

    /**
     * Writes a row of a session, in place of the one that it has. Needs no right to UPDATE. If the second step fails
     * the session has no row, which keeps the database from saying "not committed", and so is safe.
     */
    void put(Gtrid key, String outcome, String details, @Nullable Row before) throws SQLException {
        if (before != null) {
            if (!detailed || details.equals(before.details())) {
                return;
            }
            table.remove(connection, List.of(key));
        }
        insert(key, outcome, details);
    }
}
