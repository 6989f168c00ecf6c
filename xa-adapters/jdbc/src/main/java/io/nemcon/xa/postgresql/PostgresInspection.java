package io.nemcon.xa.postgresql;

import io.nemcon.agent.PreparedUse;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.internal.CaptureStatus;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.SharedSession;
import io.nemcon.xa.spi.SideConnections;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * A side connection, over which the database is asked about branches and told to end them. Every answer has
 * a time limit. Not thread-safe; after an exception that is no refusal it can't be used any more.
 */
final class PostgresInspection implements SharedSession.User, AutoCloseable {

    private static final Pattern MARKER = Pattern.compile(
            "(?<xid>[0-9]{1,19})(?:/(?<timeline>[0-9]{1,10})(?:@(?<position>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?)?");

    private static final long TIDYING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Connection connection;

    /** Behind a pooler, the value of {@link Pooler#RUN} when the connection was opened; otherwise null. */
    private @Nullable String run;

    private boolean positionTold;
    private final CaptureStatus capture = new CaptureStatus();
    private long timeline = PostgresTimelines.UNKNOWN;

    /**
     * The role that has to end each of the branches that were listed last; empty for the present one. To look for one
     * branch's owner takes the server as long as to list them all.
     */
    private Map<String, String> owners = Map.of();

    private PostgresInspection(Connection connection) {
        this.connection = connection;
    }

    /** Connects within the verify timeout. */
    static PostgresInspection open(AdapterSettings settings) throws SQLException {
        return open(settings, settings.verifyTimeout().toMillis());
    }

    /**
     * Connects.
     *
     * @throws SQLException if there is no answer in this time, or the server is a standby, which can't end branches
     */
    static PostgresInspection open(AdapterSettings settings, long timeoutMs) throws SQLException {
        Deadline left = new Deadline(Duration.ofMillis(timeoutMs));

        String seconds = Long.toString(Math.max(1, (timeoutMs + 999) / 1000));
        Map<String, String> options = Map.of(
                "connectTimeout", seconds, "socketTimeout", seconds, "ApplicationName", "nemcon " + settings.name());
        PostgresInspection inspection =
                new PostgresInspection(settings.connect(SideConnections.Purpose.RECOVERY, timeoutMs, options));
        try {
            inspection.limitAnswers(left.millisLeft());
            inspection.requirePrimary();
            return inspection;
        } catch (SQLException | RuntimeException e) {
            inspection.closeAfter(e);
            throw e;
        }
    }

    void limitAnswers(long timeoutMs) throws SQLException {
        connection.setNetworkTimeout(null, (int) Math.max(1, Math.min(timeoutMs, Integer.MAX_VALUE)));
    }

    /**
     * Refuses a standby. Also goes back to the role that logged in: one that the server sets for it may not see the
     * login's own sessions, nor end them. Behind a pooler the role is left as it is, and so it is on a connection
     * of the application's pool, whose login may have no rights of its own.
     */
    private void requirePrimary() throws SQLException {
        int pid = connection instanceof SharedSession
                ? 0
                : connection.unwrap(PGConnection.class).getBackendPID();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_is_in_recovery(), " + Pooler.PID + ", " + Pooler.RUN
                        + ", case when " + Pooler.PID + " = " + pid + " then set_config('role', 'none', false) end")) {
            row.next();
            if (row.getBoolean(1)) {
                throw new SQLException(
                        "the server is a standby; name the primary in the URL, or add targetServerType=primary",
                        "57P03");
            }
            run = Pooler.detect(connection, row.getInt(2)) ? row.getString(3) : null;
        }
    }

    boolean isPooled() {
        return run != null;
    }

    /**
     * Throws if a pooler has connected to another run of the server since this connection was opened. A direct
     * connection would have been lost, so nothing is sent over one.
     */
    void requireSameServer() throws SQLException {
        if (run != null && !run.equals(Pooler.runOf(connection))) {
            throw Pooler.serverChanged();
        }
    }

    /** Takes a transaction number, which is above all that were given out before. */
    long position() throws SQLException {
        long xid = Long.parseLong(String.valueOf(text("select pg_current_xact_id()::text")));
        positionTold = true;
        return xid;
    }

    /** Whether {@link #position} was answered over this connection. */
    boolean positionTold() {
        return positionTold;
    }

    /** Whether changes are kept here for a redo log. */
    private boolean isWorkKept() throws SQLException {
        return capture.isInstalled(
                () -> isTrue(
                        "select exists (select from pg_namespace where nspname = 'nemcon' and has_schema_privilege(oid, 'usage'))"));
    }

    /** See {@link LeftReports#isAwaitingRedoCopy}. */
    boolean isHeldBack(LeftReports reports, BranchId branch) throws SQLException {
        return isWorkKept() && reports.isAwaitingRedoCopy(connection, branch);
    }

    /** The connection itself, for queries that are not about one branch. */
    @Override
    public Connection connection() {
        return connection;
    }

    /** Opens connections like this one. */
    static Door connectionFactory(AdapterSettings settings) {
        return withinMs -> open(settings, withinMs).connection;
    }

    /** Removes changes that were kept for a redo log, for about a second at most. Returns whether there may be more. */
    boolean tidy() throws SQLException {
        if (!isWorkKept()) {
            return false;
        }
        long untilNanos = System.nanoTime() + TIDYING_NANOS;
        while ("1000".equals(text("select nemcon.clean(1000)::text"))) {
            if (System.nanoTime() - untilNanos >= 0) {
                return true;
            }
        }
        return false;
    }

    boolean isPrepared(String gid) throws SQLException {
        return isTrue("select exists (select from pg_prepared_xacts where database = current_database() and gid = "
                + PostgresGid.quoted(gid) + ")");
    }

    /** Every prepared transaction of this database, whoever made it. */
    List<Listed> prepared() throws SQLException {
        List<Listed> found = new ArrayList<>();
        List<String> xids = new ArrayList<>();
        Map<String, String> theirs = new HashMap<>();
        String query = "select gid, (extract(epoch from clock_timestamp() - prepared) * 1000)::bigint,"
                + " case when owner = current_user"
                + " or (select rolsuper from pg_roles where rolname = current_user)"
                + " then '' else owner::text end, transaction::text"
                + " from pg_prepared_xacts where database = current_database() order by prepared";
        Queries.forEach(connection, query, row -> {
            String gid = row.getString(1);
            found.add(new Listed(PostgresGid.parse(gid), gid, Math.max(0, row.getLong(2))));
            theirs.put(gid, row.getString(3));
            xids.add(row.getString(4));
        });
        owners = theirs;
        return withDeciders(found, xids);
    }

    /** Adds who decides, where a branch has recorded it. */
    private List<Listed> withDeciders(List<Listed> branches, List<String> xids) throws SQLException {
        if (branches.stream().noneMatch(PostgresInspection::mayWaitForDecider)) {
            return branches;
        }
        Map<String, DeciderTag> tags = new HashMap<>();
        Queries.forEach(
                connection,
                PostgresDeciderTags.OF_PREPARED,
                row -> tags.put(row.getString(1), new DeciderTag((int) row.getLong(2))));
        List<Listed> tagged = new ArrayList<>();
        for (int i = 0; i < branches.size(); i++) {
            Listed one = branches.get(i);
            DeciderTag decider = tags.getOrDefault(xids.get(i), DeciderTag.UNKNOWN);
            tagged.add(new Listed(one.branch(), one.text(), one.preparedAgoMs(), false, decider));
        }
        return tagged;
    }

    private static boolean mayWaitForDecider(Listed one) {
        BranchId branch = one.branch();
        return branch != null && branch.mayBeDecidedElsewhere();
    }

    /** Counts the prepared transactions of the whole server, because its databases share the limit. */
    PreparedUse preparedUse() throws SQLException {
        return Queries.single(
                connection,
                "select count(*)::int, current_setting('max_prepared_transactions')::int from pg_prepared_xacts",
                row -> new PreparedUse(row.getInt(1), row.getInt(2)));
    }

    /** Commits the branch in the name of the role that prepared it, and waits for the synchronous standby. */
    void commitPrepared(String gid) throws SQLException {
        end("COMMIT PREPARED", gid);
        SynchronousCommit.awaitStandby(connection); // the command succeeds even if its own wait is cancelled
    }

    /** Ends the branch in the name of the role that prepared it. */
    void rollbackPrepared(String gid) throws SQLException {
        end("ROLLBACK PREPARED", gid);
    }

    private void end(String command, String gid) throws SQLException {
        String owner = owners.get(gid);
        if (owner == null) {
            PostgresOwner.end(connection, command, gid);
        } else {
            PostgresOwner.end(
                    connection, command, gid, owner.isEmpty() ? null : PostgresOwner.named(connection, owner));
        }
    }

    /** What keeps this session from ending that role's branches, and what to do about it; empty if nothing does. */
    String hindranceBy(String role) throws SQLException {
        PostgresOwner owner = PostgresOwner.named(connection, role);
        return owner == null ? "" : owner.hindrance();
    }

    /**
     * What became of a transaction. UNKNOWN for an id that is too old to be known, that this server never gave out, or
     * that is of another timeline, unless this server took over from that one with its log up to the transaction's work.
     *
     * <p>COMMITTED is returned only once the synchronous standby has the commit. A standby that is promoted without it
     * has the branch as prepared, when its locks were handed on and its decision may be removed. A rollback needs no
     * such wait: the work of a prepared branch is invisible, and an agent rolls it back again.
     *
     * @param evidence the transaction's id, with the timeline and the log position of {@link Timeline#witness} if they are known
     */
    Testimony status(String evidence) throws SQLException {
        Matcher marker = MARKER.matcher(evidence);
        if (!marker.matches() || !knowsIdsOf(marker.group("timeline"), marker.group("position"))) {
            return Testimony.UNKNOWN;
        }
        String xid = marker.group("xid");
        String status;
        try {
            status = text("select pg_xact_status('" + xid + "'::xid8)");
        } catch (SQLException e) {
            if (PostgresErrors.is(e, PostgresErrors.INVALID_PARAMETER)) {
                return Testimony.UNKNOWN;
            }
            throw e;
        }
        if (status == null) {
            return Testimony.UNKNOWN;
        }
        return switch (status) {
            case "committed" -> {
                SynchronousCommit.awaitStandby(connection);
                yield Testimony.COMMITTED;
            }
            case "aborted" -> Testimony.ROLLED_BACK;
            case "in progress" -> Testimony.IN_PROGRESS;
            default -> Testimony.UNKNOWN;
        };
    }

    private boolean knowsIdsOf(@Nullable String ofMarker, @Nullable String position) throws SQLException {
        return ofMarker == null
                || Long.parseLong(ofMarker) == timeline()
                || (position != null && NewestCommit.wasReachedBy(this::text, Long.parseLong(ofMarker), position));
    }

    /** The server's timeline, which stays the same while the connection lives: see {@link #requireSameServer}. */
    private long timeline() throws SQLException {
        if (timeline == PostgresTimelines.UNKNOWN) {
            timeline = PostgresTimelines.askTimeline(this::text);
        }
        return timeline;
    }

    /** See {@link Backend#end}. */
    boolean end(Backend backend) throws SQLException {
        return backend.end(connection);
    }

    /** Extends the low half of an id to 64 bits: the highest such id that is not above the next one to be given out. */
    static String withEpoch(long low, long next) {
        long full = (next & ~0xFFFFFFFFL) | low;
        return Long.toString(full > next ? full - (1L << 32) : full);
    }

    @Nullable
    String text(String query) throws SQLException {
        return Queries.text(connection, query);
    }

    private boolean isTrue(String query) throws SQLException {
        return "t".equals(text(query));
    }

    void closeAfter(Exception trouble) {
        SharedSession.of(connection).discard();
        try {
            connection.close();
        } catch (SQLException e) {
            trouble.addSuppressed(e);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
