package io.nemcon.benchmarks.bank;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.DatabaseKind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * The rows that Nemcon deletes after a commit has returned: decision rows within seconds, MySQL's commit markers after
 * ten minutes, and PostgreSQL's undo log after a day. Changing their timestamps decides when Nemcon's agents delete
 * them. The tables of MariaDB are not covered. Narayana's markers are only counted.
 */
public record ObsoleteRows(DatabaseKind kind, List<DataSource> databases) {

    private static final String DECISIONS = "nemcon_tx.nemcon_decision";
    private static final String UNDO_LOG = "nemcon.branch";
    private static final String MARKERS = "nemcon_witness";

    /** The table's number and the purge watermark have short keys. */
    private static final String IS_MARKER = "outcome = 'C' AND LENGTH(branch) > 32";

    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long NEARLY_DUE_MS = Duration.ofMinutes(5).toMillis();

    /** Returns the number of decision rows of committed transactions. */
    public long decisions() throws SQLException {
        return sum(DECISIONS, "count(*)", "outcome = 'C'");
    }

    /** Returns the number of markers of Narayana's commit markable resource. */
    public long narayanaMarkers() throws SQLException {
        return sum("xids", "count(*)", "true");
    }

    /** Backdates markers and undo entries. The newest entry is left, because the others' age is relative to it. */
    public void makeDue() throws SQLException {
        shiftMarkers(System.currentTimeMillis(), -2 * DAY_MS);
        update(
                UNDO_LOG,
                "since = since - interval '2 days', ended = ended - interval '2 days'",
                "state = 'C' AND place < (SELECT max(place) FROM " + UNDO_LOG + " WHERE state = 'C')");
    }

    /** Returns how many deletions are left after {@link #makeDue}. An undo entry and its images count separately. */
    public long due() throws SQLException {
        return sum(MARKERS, "count(*)", markersUntil(System.currentTimeMillis() - DAY_MS))
                + sum(UNDO_LOG, "count(*) + count(*) FILTER (WHERE shipped < 2)", "ended < now() - interval '1 day'");
    }

    /** Keeps the markers of a long run from becoming due during another system's turn. */
    public void postpone() throws SQLException {
        shiftMarkers(System.currentTimeMillis() - NEARLY_DUE_MS, DAY_MS);
    }

    /**
     * Raises the purge watermark first, as a purge at the real time would. Without that, Nemcon would miss its last
     * marker and conclude that the database has lost commits.
     */
    private void shiftMarkers(long untilMs, long byMs) throws SQLException {
        update(MARKERS, "prepared_at = GREATEST(prepared_at, " + untilMs + ")", "branch = 'horizon'");
        update(MARKERS, "prepared_at = prepared_at + " + byMs, markersUntil(untilMs));
    }

    private static String markersUntil(long timeMs) {
        return IS_MARKER + " AND prepared_at <= " + timeMs;
    }

    private void update(String table, String change, String condition) throws SQLException {
        for (DataSource database : having(table)) {
            PlainSql.execute(database, "UPDATE " + table + " SET " + change + " WHERE " + condition);
        }
    }

    private long sum(String table, String count, String condition) throws SQLException {
        long sum = 0;
        for (DataSource database : having(table)) {
            sum += PlainSql.number(database, "SELECT " + count + " FROM " + table + " WHERE " + condition);
        }
        return sum;
    }

    private List<DataSource> having(String table) throws SQLException {
        if (kind != (table.equals(MARKERS) ? DatabaseKind.MYSQL : DatabaseKind.POSTGRESQL)) {
            return List.of();
        }
        String query = kind == DatabaseKind.POSTGRESQL
                ? "SELECT count(to_regclass(?))"
                : "SELECT count(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ?";
        List<DataSource> found = new ArrayList<>();
        for (DataSource database : databases) {
            if (PlainSql.number(database, query, table) > 0) {
                found.add(database);
            }
        }
        return found;
    }
}
