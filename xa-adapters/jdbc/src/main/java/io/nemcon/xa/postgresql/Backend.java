package io.nemcon.xa.postgresql;

import io.nemcon.xa.spi.SharedSession;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The server process that runs a branch's transaction. Over a direct connection the process belongs to the branch.
 * Behind a pooler it does so only until that transaction ends, and then serves other clients.
 *
 * @param sinceNanos a {@link System#nanoTime} at which it existed already: tells it from a later process with the same
 *     pid
 * @param transactionStart behind a pooler, when the transaction began by the server's clock; otherwise null
 */
record Backend(int pid, long sinceNanos, @Nullable String transactionStart) {

    /** A role that the server sets for a login may not see that login's own sessions, nor end them. */
    private static final String AS_LOGIN = "SET LOCAL role TO 'none';";

    /** Behind a pooler, a backend that has not been asked for. No row of the server's activity belongs to it. */
    static final Backend UNKNOWN = new Backend(0, 0, "-infinity");

    /** Creates the backend of a direct connection. */
    Backend(int pid, long sinceNanos) {
        this(pid, sinceNanos, null);
    }

    boolean isShared() {
        return transactionStart != null;
    }

    /**
     * Terminates the backend if it still belongs to the branch. Returns true once it can do nothing more for the
     * branch. Returns false if it has only been told to end, or if that can't be told: then it is left alone.
     *
     * @param other in auto-commit mode
     */
    boolean end(Connection other) throws SQLException {
        String mayBelong = isShared() ? " and (" + belongs() + " or state is null or state = 'disabled')" : "";
        return ask(
                        other,
                        "select pid, case when " + belongs() + " then pg_terminate_backend(pid) end"
                                + " from pg_stat_activity where pid = " + pid + mayBelong)
                == null;
    }

    /** Whether the server shows it as belonging to the branch. */
    boolean isVisible(Connection connection) throws SQLException {
        return ask(connection, "select pid from pg_stat_activity where pid = " + pid + " and " + belongs()) != null;
    }

    /** The id of the branch's transaction, as 64 bits; null if it has none, or has ended. */
    @Nullable
    String currentXid(Connection other) throws SQLException {
        String both = ask(
                other,
                "select backend_xid::text || ' ' || pg_snapshot_xmax(pg_current_snapshot())::text"
                        + " from pg_stat_activity where pid = " + pid + " and " + belongs());
        if (both == null) {
            return null;
        }
        int blank = both.indexOf(' ');
        return PostgresInspection.withEpoch(
                Long.parseLong(both.substring(0, blank)), Long.parseLong(both.substring(blank + 1)));
    }

    /**
     * Whether it is proven that the server has not crashed since this backend was first seen. Another backend that is
     * as old proves it, but an ordinary role sees only its own. So do statistics that are as old, in the same run of
     * the server: crash recovery resets them.
     */
    boolean isCrashRuledOut(Connection other) throws SQLException {
        String proof = "select 1 where least((select min(backend_start) from pg_stat_activity),"
                + " (select greatest(stats_reset, pg_postmaster_start_time()) from pg_stat_bgwriter"
                + " where stats_reset is not null)) <= ";
        return ask(other, proof + firstSeen()) != null;
    }

    /** SQL condition on the row of {@code pg_stat_activity} that has this pid. */
    private String belongs() {
        return (isShared() ? "xact_start = " : "backend_start <= ") + firstSeen();
    }

    private String firstSeen() {
        return transactionStart != null
                ? PostgresGid.quoted(transactionStart) + "::timestamptz"
                : "clock_timestamp() - make_interval(secs => " + (System.nanoTime() - sinceNanos) / 1e9 + ")";
    }

    private @Nullable String ask(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            boolean hasRows =
                    statement.execute(isShared() || connection instanceof SharedSession ? AS_LOGIN + query : query);
            if (!hasRows) {
                statement.getMoreResults();
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? rows.getString(1) : null;
            }
        }
    }
}
