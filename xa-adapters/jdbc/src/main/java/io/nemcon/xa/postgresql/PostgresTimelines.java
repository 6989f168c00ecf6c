package io.nemcon.xa.postgresql;

import io.nemcon.xa.handle.ConnectionMap;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the timeline of the server behind each connection of a pool. A standby that takes over without the last
 * transactions begins a new timeline and gives their ids out again, so an id proves something in its own timeline only.
 * Read together with the server's start time, once for each connection. Behind a pooler it holds for as long as
 * {@link Pooler#RUN} stays the same. Thread-safe.
 */
final class PostgresTimelines {

    /** There is no timeline, or the server does not tell it. */
    static final long UNKNOWN = 0;

    /**
     * Reads the timeline from the beginning of a log file's name, which any role may ask for. A standby has none of its
     * own.
     */
    static final String TIMELINE = "case when not pg_is_in_recovery() then left(pg_walfile_name('0/1'), 8) end";

    private static final String INCARNATION = "pg_postmaster_start_time()::text";

    /** Whether changes of this role are kept for a redo log, and with them whose they are. */
    private static final String KEPT =
            "exists (select from pg_catalog.pg_proc p where p.proname = 'keep' and p.pronamespace ="
                    + " (select n.oid from pg_catalog.pg_namespace n where n.nspname = 'nemcon' and has_schema_privilege(n.oid, 'usage')))";

    private final ConnectionMap<Long> byConnection = new ConnectionMap<>();

    /** The value of {@link Pooler#RUN} that was read together with each connection's timeline. */
    private final ConnectionMap<String> runs = new ConnectionMap<>();

    private volatile boolean behindPooler;

    /** False once the server has refused to tell, as some do that have no such log. */
    private volatile boolean told = true;

    private volatile boolean kept;

    private volatile boolean tagsAllowed;

    private volatile boolean positionsAllowed;

    /** Whether the role may read positions in the write-ahead log, as the newest connection found it. */
    boolean arePositionsAllowed() {
        return positionsAllowed && told;
    }

    /** Whether prepared branches can record who decides, as the newest connection found it. */
    boolean areTagsAllowed() {
        return tagsAllowed;
    }

    /** Whether changes are kept for a redo log, as the newest connection found it. */
    boolean isWorkKept() {
        return kept;
    }

    /** Identifies the run of the server by its start time: a server that was set back was also restarted. */
    String incarnationOf(Connection pooled) throws SQLException {
        if (told) {
            try {
                String[] answer = ask(
                        pooled,
                        "select " + INCARNATION + ", " + TIMELINE + ", " + KEPT + ", " + PostgresDeciderTags.ALLOWED
                                + ", " + Pooler.PID + ", " + Pooler.RUN + ", " + NewestCommit.ALLOWED,
                        7);
                positionsAllowed = "t".equals(answer[6]);
                noteRun(pooled, answer[4], answer[5]);
                tagsAllowed = "t".equals(answer[3]);
                kept = "t".equals(answer[2]);
                byConnection.put(pooled.unwrap(Connection.class), parse(answer[1]));
                return answer[0] + " " + answer[1];
            } catch (SQLException e) {
                if (!PostgresErrors.isRefusal(e) || pooled.isClosed()) {
                    throw e;
                }
                told = false;
            }
        }
        String[] answer = ask(pooled, "select " + INCARNATION + ", " + Pooler.PID + ", " + Pooler.RUN, 3);
        noteRun(pooled, answer[1], answer[2]);
        return String.valueOf(answer[0]);
    }

    private void noteRun(Connection pooled, @Nullable String pid, @Nullable String run) throws SQLException {
        if (Pooler.detect(pooled, Integer.parseInt(String.valueOf(pid)))) {
            behindPooler = true;
        }
        runs.put(pooled.unwrap(Connection.class), String.valueOf(run));
    }

    /** Whether any connection to this database was found to end at a pooler. */
    boolean isBehindPooler() {
        return behindPooler;
    }

    void foundPooler() {
        behindPooler = true;
    }

    /**
     * The value of {@link Pooler#RUN} when {@link #incarnationOf} was last called for this connection; null if it never
     * was.
     */
    @Nullable
    String runOf(Connection pooled) throws SQLException {
        return runs.get(pooled.unwrap(Connection.class));
    }

    /**
     * The timeline of a connection on which nothing was done yet in this transaction. Asks again if the server was a
     * standby.
     */
    long of(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        Long known = byConnection.get(physical);
        if (known != null && known == UNKNOWN && !behindPooler) {
            incarnationOf(pooled);
            known = byConnection.get(physical);
        }
        return known == null ? UNKNOWN : known;
    }

    /** Parses a timeline as it stands in the name of a log file. */
    static long parse(@Nullable String hexadecimal) {
        return hexadecimal == null ? UNKNOWN : Long.parseLong(hexadecimal, 16);
    }

    /** Query for the timeline, for a connection outside of the pool. */
    static String question() {
        return "select " + TIMELINE;
    }

    /**
     * Returns the first row of a query; nulls if there is none. Runs in auto-commit mode, in one round trip: there is
     * no transaction yet, and none is left.
     */
    static @Nullable String[] ask(Connection pooled, String question, int columns) throws SQLException {
        pooled.setAutoCommit(true);
        @Nullable String[] answer = new String[columns];
        try (Statement statement = pooled.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            boolean any = row.next();
            for (int i = 0; any && i < columns; i++) {
                answer[i] = row.getString(i + 1);
            }
        } catch (SQLException e) {
            try {
                pooled.setAutoCommit(false);
            } catch (SQLException broken) { // the first exception says why
                e.addSuppressed(broken);
            }
            throw e;
        }
        pooled.setAutoCommit(false); // as the pool's connections are
        return answer;
    }
}
