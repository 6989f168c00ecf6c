package io.nemcon.xa.decision;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.DecisionRows.Row;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.engine.SessionRecord;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Last resource commit in one data source: whether its database may decide transactions, and the rows of this process
 * in its table of decisions. Thread-safe.
 *
 * <p>A database that can prepare decides only while its configuration is on the allow-list. What is known of the server
 * and of the session's row is checked again for each new connection of the pool, because the server may have been
 * restarted, restored or failed over, and every few seconds, because a pooler hides that and a standby may be attached
 * at any time.
 */
public final class Decisions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    /** How long a check holds. */
    private static final long CHECKED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Between two removals of rows. Each delays a transaction or two, so five a second show in the 99th percentile. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long the database is left alone after it did not answer. */
    private static final long FAILED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a refusal is remembered. After that, a changed configuration is noticed without a restart. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The same where the user lacks a right: each attempt may be an error in the server's log. */
    private static final long FORBIDDEN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** The same until the process ends, in a form that {@link System#nanoTime} can be compared with. */
    private static final long FOR_GOOD_NANOS = Long.MAX_VALUE / 2;

    /** Sessions that are remembered. Transactions of an ended session outlive it by their timeout at most. */
    private static final int SESSIONS_MAX = 100;

    /** Class of SQLSTATEs for what a user may not do. */
    private static final String FORBIDDEN = "42";

    /** The connection that a transaction works on. It may work in another role than the one that logged in. */
    public interface Work {
        /** Returns its role, if that lacks a right to the table of decisions; else an empty text. */
        String roleWithoutRights() throws SQLException;
    }

    /**
     * The session's row, as it was last found or written.
     *
     * @param generation is raised whenever the table may have lost rows, among them those that keep a commit out
     * @param insert SQL that inserts a decision into the table as it is
     * @param highestReady the highest sequence of the session that was allowed to decide here
     */
    record Entry(
            Gtrid key, long generation, ServerState state, boolean detailed, String insert, AtomicLong highestReady) {}

    /** @param entry null if the database may not decide, for the reason in {@code refusal} */
    record Readiness(@Nullable Entry entry, String refusal) {}

    /** @param byServer whether the server's configuration is the reason, which a restart may change */
    private record Refused(String why, long untilNanos, boolean byServer) {}

    private final ResourceName resource;
    private final DecisionTable table;
    private final String user;
    private final boolean mustDecide;
    private final Duration timeout;
    private final SharedConnection connection;
    private final DecisionRemover remover;

    /** Held while the rows of the session are checked or changed. */
    private final ReentrantLock checking = new ReentrantLock();

    /** For the last sessions, the highest sequence that was allowed to decide here. Guarded by {@link #checking}. */
    private final Map<Gtrid, AtomicLong> highestReady = new LinkedHashMap<>();

    private volatile @Nullable Entry entry;
    private volatile @Nullable Refused refused;
    private volatile long checkedUntilNanos = System.nanoTime();

    /** Counts the events after which a check is due, so that one which comes during a check is not lost. */
    private final AtomicLong changes = new AtomicLong();

    private volatile long changesChecked;

    private volatile boolean standbyWasSeen;
    private volatile boolean mayFailOverWithLoss;

    /** The last line of the log on who decides. */
    private volatile String logged = "";

    /** When the column for details may be added next. Guarded by {@link #checking}. */
    private long upgradeAtNanos = System.nanoTime();

    /** @param mustDecide whether the database can't prepare, so that it decides whatever its configuration is */
    public Decisions(AdapterSettings settings, DecisionTable table, SharedConnection connection, boolean mustDecide) {
        this(settings, table, connection, mustDecide, PAUSE);
    }

    Decisions(
            AdapterSettings settings,
            DecisionTable table,
            SharedConnection connection,
            boolean mustDecide,
            Duration pause) {
        this.resource = settings.name();
        this.table = table;
        this.user = settings.userInWords();
        this.mustDecide = mustDecide;
        this.timeout = settings.verifyTimeout();
        this.connection = connection;
        this.remover = new DecisionRemover(resource, table, connection, pause, this::becomeIdle);
    }

    public DecisionTable table() {
        return table;
    }

    /** Returns the decision that a branch of this transaction may make. Sends nothing. */
    public Decision of(Gtrid gtrid) {
        return new Decision(this, gtrid);
    }

    /** Asks the server, and returns who decides and why. Creates nothing. Called when the data source is built. */
    public Finding announce() throws SQLException {
        try {
            return announced(connection.run(open -> {
                lookForStandbys(open);
                return DecisionCheck.decidedBy(table, open, mustDecide);
            }));
        } finally {
            connection.release();
        }
    }

    /** Notes that the caller logs this finding, so that only a change is logged here. */
    public Finding announced(Finding decidedBy) {
        logged = decidedBy.words();
        return decidedBy;
    }

    /** Logs who decides and why, unless that was the last line about it. */
    private void log(Finding decidedBy) {
        if (decidedBy.words().equals(logged)) {
            return;
        }
        logged = decidedBy.words();
        if (decidedBy.verdict() == Finding.Verdict.OK) {
            LOG.info("resource {}: transactions are decided by {}", resource, decidedBy.words());
        } else {
            LOG.warn("resource {}: transactions are decided by {}", resource, decidedBy.words());
        }
    }

    /** Has the database checked before it decides again, because its server or its table may have changed. */
    public void checkAgain() {
        changes.incrementAndGet();
    }

    /** Looks for standbys over a connection in auto-commit mode, also where the database is never chosen to decide. */
    public void lookForStandbys(Connection open) throws SQLException {
        whyUnsuitable(table.state(open));
    }

    /** See {@link Decision#mayFailOverWithLoss}. */
    boolean mayFailOverWithLoss() {
        return mayFailOverWithLoss;
    }

    /** Returns what is known to keep the database from deciding; empty if nothing is. Sends nothing. */
    String whyNot() {
        Refused known = refusal();
        return known == null ? "" : known.why();
    }

    private @Nullable Refused refusal() {
        Refused last = refused;
        boolean over = last == null
                || System.nanoTime() - last.untilNanos() >= 0
                || last.byServer() && changes.get() != changesChecked;
        return over ? null : last;
    }

    // ---- before a transaction is prepared

    /** See {@link Decision#probe}. */
    void probe(Connection inTransaction, Gtrid gtrid) {
        Entry known = current(gtrid);
        if (known != null && !table.isUnchanged(inTransaction, known.key(), known.state())) {
            checkAgain();
        }
    }

    /** Returns the entry if it is of this transaction's session, and no check is due. */
    private @Nullable Entry current(Gtrid gtrid) {
        Entry known = entry;
        boolean holds = known != null
                && changes.get() == changesChecked
                && System.nanoTime() - checkedUntilNanos < 0
                && isSameSession(known.key(), gtrid);
        return holds ? known : null;
    }

    private static boolean isSameSession(Gtrid one, Gtrid other) {
        return one.session().equals(other.session())
                && one.incarnation() == other.incarnation()
                && one.group().equals(other.group());
    }

    /** Whether the table has lost no rows since this entry, as far as is known. */
    boolean isStill(Entry before) {
        Entry now = entry;
        return now != null && now.generation() == before.generation();
    }

    /** Makes sure that the database may decide this transaction, and that its session has its rows in the table. */
    Readiness ready(Gtrid gtrid, Work work) {
        Readiness known = known(gtrid);
        if (known == null) {
            checking.lock();
            try {
                known = known(gtrid);
                known = known == null ? check(gtrid, work) : known;
            } finally {
                checking.unlock();
            }
        }
        Entry allowed = known.entry();
        if (allowed != null) {
            allowed.highestReady().accumulateAndGet(gtrid.sequence(), Math::max);
        }
        return known;
    }

    private @Nullable Readiness known(Gtrid gtrid) {
        Refused before = refusal();
        if (before != null) {
            return new Readiness(null, before.why());
        }
        Entry known = current(gtrid);
        return known == null ? null : new Readiness(known, "");
    }

    private Readiness check(Gtrid gtrid, Work work) {
        long changesBefore = changes.get();
        Entry before = entry;
        Readiness found;
        try {
            found = connection.run(open -> enter(open, gtrid));
        } catch (SQLException e) {
            String error = JdbcPasswords.masked(String.valueOf(e.getMessage()));
            return String.valueOf(e.getSQLState()).startsWith(FORBIDDEN)
                    ? refuseRights(error, user, FORBIDDEN_NANOS)
                    : refuse(
                            "resource " + resource + " could not be set up for last resource commit: " + error,
                            FAILED_NANOS,
                            false);
        } finally {
            remover.keepRunning();
        }
        Entry now = found.entry();
        if (now == null) {
            changesChecked = changesBefore;
            connection.release(); // nothing is decided here for a while
            return found;
        }
        boolean rightsKnown = before != null && before.key().equals(now.key());
        String role = rightsKnown && refused == null ? "" : roleWithoutRights(work);
        entry = now;
        if (!role.isEmpty()) {
            return refuseRights(
                    "transactions run as role " + role + ", which lacks privileges on it", role, FORBIDDEN_NANOS);
        }
        refused = null;
        checkedUntilNanos = System.nanoTime() + CHECKED_NANOS;
        changesChecked = changesBefore;
        log(DecisionCheck.decidedBy(now.state(), mustDecide));
        return found;
    }

    private static String roleWithoutRights(Work work) {
        try {
            return work.roleWithoutRights();
        } catch (SQLException broken) {
            return ""; // its transaction fails anyway
        }
    }

    /** Checks the server, creates the table if there is none, and writes the rows of this transaction's session. */
    private Readiness enter(Connection open, Gtrid gtrid) throws SQLException {
        ServerState state = table.state(open);
        String unsuitable = whyUnsuitable(state);
        if (!mustDecide && !unsuitable.isEmpty()) {
            return refuseServer(unsuitable);
        }
        if (table.require(open)) {
            LOG.info("resource {}: created table {} for last resource commit", resource, table.name());
            state = table.state(open);
        }
        DecisionRows rows = upgraded(open);
        if (!mustDecide && !rows.isDetailed()) {
            return refuseServer(
                    table.name() + " lacks a column; to add it, the table's owner has to run " + table.upgrade());
        }
        Gtrid key = DecisionRows.key(gtrid, DecisionTable.OF_SESSION);
        Row row = rows.find(key);
        SessionRecord stored = SessionRecord.parse(row == null ? null : row.details());
        AtomicLong highest = highestReady(key);
        boolean lostRows = row == null
                ? highest.get() > 0
                : stored.suspicion(state.timeline()).isPresent();
        String record = new SessionRecord(
                        Math.max(lostRows ? highest.get() : 0, stored.after()), state.timeline(), state.synchronous())
                .text();
        if (rows.isDetailed()) {
            Gtrid activity = DecisionRows.key(gtrid, DecisionRows.OF_ACTIVITY);
            rows.put(key, DecisionRows.SESSION, record, row);
            rows.put(activity, DecisionRows.ACTIVE, record, rows.find(activity));
        } else if (!lostRows) { // a row without details would claim to cover all transactions
            rows.put(key, DecisionRows.SESSION, record, row);
        }
        Entry before = entry;
        long generation = (before == null ? 0 : before.generation()) + (lostRows && rows.isDetailed() ? 1 : 0);
        String insert = table.insertCommitted(rows.isDetailed(), state);
        return new Readiness(new Entry(key, generation, state, rows.isDetailed(), insert, highest), "");
    }

    /** A standby that has lost its connection may still take over, so one that was seen once is not forgotten. */
    private String whyUnsuitable(ServerState state) {
        if (state.unsuitable().equals(ServerState.HAS_STANDBY)) {
            standbyWasSeen = true;
        }
        mayFailOverWithLoss =
                !state.synchronous() && (standbyWasSeen || state.unsuitable().startsWith(ServerState.MAY_HAVE_STANDBY));
        return state.unsuitable().isEmpty() && standbyWasSeen
                ? "it had a standby while this application ran, which may still take over"
                : state.unsuitable();
    }

    private AtomicLong highestReady(Gtrid sessionKey) {
        AtomicLong highest = highestReady.computeIfAbsent(sessionKey, unknown -> new AtomicLong());
        if (highestReady.size() > SESSIONS_MAX) {
            highestReady.remove(highestReady.keySet().iterator().next());
        }
        return highest;
    }

    /** Returns the rows of the table, to which the column for details is added if it lacks that and this user may. */
    private DecisionRows upgraded(Connection open) throws SQLException {
        DecisionRows rows = new DecisionRows(table, open);
        if (rows.isDetailed() || System.nanoTime() - upgradeAtNanos < 0) {
            return rows;
        }
        upgradeAtNanos = System.nanoTime() + FORBIDDEN_NANOS;
        try {
            table.addDetails(open);
            LOG.info("resource {}: added a column to {}", resource, table.name());
        } catch (SQLException e) {
            if (!table.hasDetails(open)) {
                LOG.warn(
                        "resource {}: {} lacks the column that records the other branches of a transaction, so a"
                                + " branch that is lost together with its application would go unnoticed. To add it,"
                                + " the table's owner has to run: {} ({})",
                        resource,
                        table.name(),
                        table.upgrade(),
                        JdbcPasswords.masked(String.valueOf(e.getMessage())));
            }
        }
        return new DecisionRows(table, open);
    }

    // ---- refusals

    /** See {@link Decision#forbidden}. Where the group can decide, another try is not worth a failed transaction. */
    void forbidden(String error) {
        refuseRights(error, user, mustDecide ? REFUSED_NANOS : FOR_GOOD_NANOS);
    }

    private Readiness refuseRights(String error, String grantee, long nanos) {
        String why = "resource " + resource + " can't be used for last resource commit, because " + table.name()
                + " can't be written (" + error.replace('\n', ' ') + "); an administrator has to run "
                + table.mend(grantee);
        if (!why.equals(logged)) {
            logged = why;
            if (mustDecide) {
                LOG.warn("transactions that span this and other databases will be rolled back: {}", why);
            } else {
                LOG.info(
                        "this database is not used as the last resource, so commit decisions are written to Nemcon's"
                                + " own log instead, which is as safe but slower: {}",
                        why);
            }
        }
        return refuse(why, nanos, false);
    }

    private Readiness refuseServer(String because) {
        log(DecisionCheck.byGroup(because));
        return refuse(
                "resource " + resource + " is not used for last resource commit, because " + because,
                REFUSED_NANOS,
                true);
    }

    private Readiness refuse(String why, long nanos, boolean byServer) {
        refused = new Refused(why, System.nanoTime() + nanos, byServer);
        checkedUntilNanos = System.nanoTime();
        return new Readiness(null, why);
    }

    // ---- after the decision

    /** See {@link Decision#acknowledged}. */
    void acknowledged(Gtrid gtrid) {
        remover.add(gtrid);
    }

    /**
     * Removes the row that marks the session as active, so that a later failover is not taken for a loss of its
     * commits. The row stays while the session has commits that the group may not know: its agent reports those.
     */
    private void becomeIdle() throws SQLException {
        checking.lock();
        try {
            Entry known = entry;
            if (known == null || !known.detailed()) {
                return;
            }
            checkedUntilNanos = System.nanoTime();
            connection.run(open -> {
                Gtrid first = DecisionRows.key(known.key(), 1);
                if (table.isThere(open)
                        && new DecisionRows(table, open).commitsFrom(first, 1).isEmpty()) {
                    table.remove(open, List.of(DecisionRows.key(first, DecisionRows.OF_ACTIVITY)));
                }
                return known;
            });
        } finally {
            checking.unlock();
        }
    }

    /** Runs the remover's next round at once. */
    void removeNow() {
        remover.round();
    }

    /** Removes the remaining rows, as far as the database answers at once, and closes the connection. */
    @Override
    public void close() {
        remover.close(timeout);
        connection.close();
    }
}
