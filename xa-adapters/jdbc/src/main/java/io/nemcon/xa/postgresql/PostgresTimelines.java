package io.nemcon.xa.postgresql;

import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.redo.internal.CaptureStatus;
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

    /** Which functions of the write-ahead log this server runs for this role. */
    private record LogFunctions(boolean timeline, boolean positions) {}

    /** Null until they were tried. */
    private volatile @Nullable LogFunctions logFunctions;

    private final CaptureStatus capture = new CaptureStatus();

    private volatile boolean tagsAllowed;

    private volatile boolean positionsAllowed;

    /** Whether the role may read positions in the write-ahead log, as the newest connection found it. */
    boolean arePositionsAllowed() {
        return positionsAllowed;
    }

    /** Whether prepared branches can record who decides, as the newest connection found it. */
    boolean areTagsAllowed() {
        return tagsAllowed;
    }

    /**
     * Whether changes are kept for a redo log. Each new connection is asked, and others every few seconds while they
     * are not.
     *
     * @param pooled a connection without a transaction, which has to leave the pool after an exception
     */
    boolean isWorkKept(Connection pooled, int timeoutMs) throws SQLException {
        return capture.isInstalled(() -> "t".equals(askWithin(pooled, "select " + KEPT, timeoutMs)));
    }

    /** Like {@link #ask} for one value, with a time limit that stays on the connection after an exception. */
    static @Nullable String askWithin(Connection pooled, String question, int timeoutMs) throws SQLException {
        int before = pooled.getNetworkTimeout();
        pooled.setNetworkTimeout(null, timeoutMs);
        String answer = ask(pooled, question, 1)[0];
        pooled.setNetworkTimeout(null, before);
        return answer;
    }

    /** Identifies the run of the server by its start time: a server that was set back was also restarted. */
    String incarnationOf(Connection pooled) throws SQLException {
        try {
            return incarnationOf(pooled, logFunctions(pooled));
        } catch (SQLException e) {
            if (!PostgresErrors.isUnavailable(e)) {
                throw e;
            }
            logFunctions = null; // A privilege was revoked, or this is another server.
            return incarnationOf(pooled, logFunctions(pooled));
        }
    }

    private String incarnationOf(Connection pooled, LogFunctions log) throws SQLException {
        long askedNanos = System.nanoTime();
        String[] answer = ask(
                pooled,
                "select " + INCARNATION + ", " + (log.timeline ? TIMELINE : "null") + ", " + KEPT + ", "
                        + PostgresDeciderTags.ALLOWED + ", " + Pooler.PID + ", " + Pooler.RUN + ", "
                        + NewestCommit.ALLOWED,
                7);
        positionsAllowed = log.positions && "t".equals(answer[6]);
        noteRun(pooled, answer[4], answer[5]);
        tagsAllowed = "t".equals(answer[3]);
        capture.remember("t".equals(answer[2]), askedNanos);
        if (log.timeline) {
            byConnection.put(pooled.unwrap(Connection.class), parse(answer[1]));
        }
        return answer[0] + " " + answer[1];
    }

    /** Some servers have these functions in their catalog and refuse to run them, so each is called once. */
    private LogFunctions logFunctions(Connection pooled) throws SQLException {
        LogFunctions known = logFunctions;
        if (known == null) {
            PostgresIdentity.Answers server = question -> ask(pooled, question, 1)[0];
            boolean timeline = PostgresFunctions.ifAvailable(server, "select 1, " + TIMELINE) != null;
            known = new LogFunctions(timeline, timeline && NewestCommit.canReadPosition(server));
            logFunctions = known;
        }
        return known;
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

    /** Asks for the server's timeline. */
    static long askTimeline(PostgresIdentity.Answers server) throws SQLException {
        return parse(PostgresFunctions.ifAvailable(server, "select " + TIMELINE));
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
