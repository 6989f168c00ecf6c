package io.nemcon.xa.decision;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.DecisionRows.Row;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.engine.SessionRecord;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages last resource commit for one data source: checks whether its database may be the last resource, and maintains
 * this process's rows in the decision table. Thread-safe.
 *
 * <p>A database that can prepare is used as the last resource only while its configuration is known to be safe. The
 * cached state of the server and of the session's row is checked again for each new connection of the pool, because the
 * server may have been restarted, restored or failed over. It is also checked every few seconds, because a pooler hides
 * such events and a standby may be attached at any time.
 */
public final class Decisions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    /** How long the result of a successful readiness check is cached. */
    private static final long CHECK_VALIDITY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The pause between two removals of decision rows. Each removal delays a transaction or two, so frequent ones would
     * raise the tail latency.
     */
    private static final Duration ROW_REMOVAL_INTERVAL = Duration.ofSeconds(1);

    /** How long the database is not used as the last resource after a readiness check has failed with an error. */
    private static final long RETRY_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long a refusal to use the database as the last resource is cached. After that, a changed configuration is
     * noticed without a restart.
     */
    private static final long RETRY_AFTER_REFUSAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * How long a refusal for missing privileges is cached. It is long because each attempt may write an error to the
     * server's log.
     */
    private static final long RETRY_AFTER_PERMISSION_DENIED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A delay that outlasts the process, but is small enough for comparisons with {@link System#nanoTime}. */
    private static final long NEVER_RETRY_NANOS = Long.MAX_VALUE / 2;

    /**
     * The number of sessions whose state is kept. Transactions of an ended session outlive it by their timeout at most.
     */
    private static final int SESSIONS_MAX = 100;

    /** The SQLSTATE class that includes missing privileges. */
    private static final String SQLSTATE_CLASS_ACCESS_VIOLATION = "42";

    /** Checks the privileges of the connection that a transaction uses, whose role may differ from the login role. */
    public interface Work {
        /** Returns the connection's role if it lacks a privilege on the decision table. */
        Optional<String> roleLackingPrivileges() throws SQLException;
    }

    /**
     * The cached state of the server and of the session's row in the decision table, as of the last check.
     *
     * @param generation increases whenever the table may have lost rows, including those that prevent a late commit
     * @param insertSql the SQL that inserts a decision into the table with its current columns
     * @param highestAdmittedSequence the highest sequence number of the session's transactions that were allowed to use
     *     this last resource
     */
    record SessionState(
            Gtrid key,
            long generation,
            ServerState state,
            boolean hasDetailsColumn,
            String insertSql,
            AtomicLong highestAdmittedSequence) {}

    /**
     * @param sessionState null if the database may not be the last resource, which {@code refusalReason} then explains
     */
    record Readiness(@Nullable SessionState sessionState, Optional<String> refusalReason) {}

    /**
     * @param causedByServerConfig whether the reason is the server's configuration, which a restart may change
     */
    private record CachedRefusal(String reason, long untilNanos, boolean causedByServerConfig) {}

    private final ResourceName resource;
    private final DecisionTable table;
    private final DatabaseRisks risks;
    private final String user;
    private final boolean mustBeLastResource;
    private final Duration timeout;
    private final SharedConnection connection;
    private final DecisionRemover remover;

    /** Held while the rows of the session are checked or changed. */
    private final ReentrantLock checkLock = new ReentrantLock();

    /**
     * For each recent session, the highest sequence number of a transaction that was allowed to use this last resource.
     * Guarded by {@link #checkLock}.
     */
    private final Map<Gtrid, AtomicLong> highestAdmittedBySession = new LinkedHashMap<>();

    private volatile @Nullable SessionState sessionState;
    private volatile @Nullable CachedRefusal cachedRefusal;
    private volatile long checkValidUntilNanos = System.nanoTime();

    /** Counts the invalidations of the cached check, so that one which happens during a check is not lost. */
    private final AtomicLong invalidationCount = new AtomicLong();

    private volatile long invalidationCountAtLastCheck;

    private volatile boolean standbyWasSeen;
    private volatile boolean mayLoseCommitsOnFailover;

    /** The last logged message about whether this database is used as the last resource. */
    private volatile String lastLoggedMessage = "";

    /** The kind of risk that the server's state had at the last check, with the detail that was reported. */
    private record ReportedRisk(RiskKind kind, String detail) {}

    private volatile @Nullable ReportedRisk reportedRisk;

    /** The earliest time for the next attempt to add the details column. Guarded by {@link #checkLock}. */
    private long nextUpgradeAttemptNanos = System.nanoTime();

    /**
     * @param mustBeLastResource whether the database cannot prepare, and so is the last resource regardless of its
     *     configuration
     */
    public Decisions(
            AdapterSettings settings, DecisionTable table, SharedConnection connection, boolean mustBeLastResource) {
        this(settings, table, connection, mustBeLastResource, ROW_REMOVAL_INTERVAL);
    }

    Decisions(
            AdapterSettings settings,
            DecisionTable table,
            SharedConnection connection,
            boolean mustBeLastResource,
            Duration pause) {
        this.resource = settings.name();
        this.risks = new DatabaseRisks(settings);
        this.table = table;
        this.user = settings.userInWords();
        this.mustBeLastResource = mustBeLastResource;
        this.timeout = settings.verifyTimeout();
        this.connection = connection;
        this.remover = new DecisionRemover(resource, table, connection, pause, this::markSessionIdle);
    }

    public DecisionTable table() {
        return table;
    }

    /**
     * Creates the object with which a branch of this transaction can commit as the last resource. Does not contact the
     * database.
     */
    public LastResourceDecision newDecision(Gtrid gtrid) {
        return new LastResourceDecision(this, gtrid);
    }

    /**
     * Queries the server, and returns a finding that says whether it is used as the last resource and why. Creates
     * nothing in the database. Called when the data source is built.
     */
    public Finding checkLastResourceUse() throws SQLException {
        try {
            return markAsLogged(connection.run(open -> {
                detectStandbys(open);
                return DecisionCheck.checkLastResourceUse(table, open, mustBeLastResource);
            }));
        } finally {
            connection.release();
        }
    }

    /** Reports the risk of this finding, and records that the caller logs it, so that this class logs only a later change. */
    public Finding markAsLogged(Finding decidedBy) {
        lastLoggedMessage = decidedBy.words();
        RiskKind kind = decidedBy.risk();
        if (kind != null) {
            String detail = DecisionCheck.riskDescriptionIn(decidedBy);
            reportedRisk = new ReportedRisk(kind, detail);
            risks.report(kind, detail);
        }
        return decidedBy;
    }

    /** Reports or withdraws the risk of a server that has to decide, and returns it if it is refused. */
    private Optional<Risk> refusalOfRisk(ServerState state) {
        RiskKind kind = state.risk();
        ReportedRisk known = reportedRisk;
        if (known != null && known.kind() != kind) {
            risks.withdraw(known.kind(), known.detail());
            known = null;
        }
        if (known == null && kind != null) {
            known = new ReportedRisk(kind, state.riskDescription());
        }
        reportedRisk = known;
        return known == null ? Optional.empty() : risks.refusalOf(known.kind(), known.detail());
    }

    /** Logs whether the database is used as the last resource and why, unless that repeats the previous message. */
    private void logIfChanged(Finding decidedBy) {
        if (decidedBy.words().equals(lastLoggedMessage)) {
            return;
        }
        lastLoggedMessage = decidedBy.words();
        LOG.info("resource {}: transactions are decided by {}", resource, decidedBy.words());
    }

    /**
     * Forces a new check before the next last resource commit, because the server or the decision table may have
     * changed.
     */
    public void invalidateCachedCheck() {
        invalidationCount.incrementAndGet();
    }

    /**
     * Checks the server for standbys over a connection in auto-commit mode. This is needed even if the database is
     * never the last resource.
     */
    public void detectStandbys(Connection open) throws SQLException {
        evaluateUnsuitableReason(table.queryServerState(open));
    }

    /** Returns whether an asynchronous standby may take over for the database, as far as is known. */
    public boolean mayLoseCommitsOnFailover() {
        return mayLoseCommitsOnFailover;
    }

    /**
     * Returns the known reason why the database cannot be the last resource; empty if there is none. Does not contact
     * the database.
     */
    Optional<String> cachedRefusalReason() {
        return Optional.ofNullable(currentRefusal()).map(CachedRefusal::reason);
    }

    private @Nullable CachedRefusal currentRefusal() {
        CachedRefusal last = cachedRefusal;
        boolean expired = last == null
                || System.nanoTime() - last.untilNanos() >= 0
                || last.causedByServerConfig() && invalidationCount.get() != invalidationCountAtLastCheck;
        return expired ? null : last;
    }

    // ---- Before a transaction is prepared

    /** Returns the cached state if it belongs to this transaction's session and no check is due; otherwise null. */
    private @Nullable SessionState validSessionState(Gtrid gtrid) {
        SessionState cached = sessionState;
        boolean valid = cached != null
                && invalidationCount.get() == invalidationCountAtLastCheck
                && System.nanoTime() - checkValidUntilNanos < 0
                && isSameSession(cached.key(), gtrid);
        return valid ? cached : null;
    }

    private static boolean isSameSession(Gtrid one, Gtrid other) {
        return one.session().equals(other.session())
                && one.incarnation() == other.incarnation()
                && one.group().equals(other.group());
    }

    /** Returns whether the decision table has lost no rows since the given state was read, as far as is known. */
    boolean hasLostNoRowsSince(SessionState before) {
        SessionState now = sessionState;
        return now != null && now.generation() == before.generation();
    }

    /**
     * Checks that the database may be this transaction's last resource, and ensures that the session has its rows in
     * the decision table.
     */
    Readiness ensureReady(Gtrid gtrid, Work roleCheck) {
        Readiness readiness = cachedReadiness(gtrid);
        if (readiness == null) {
            checkLock.lock();
            try {
                readiness = cachedReadiness(gtrid);
                readiness = readiness == null ? checkReadiness(gtrid, roleCheck) : readiness;
            } finally {
                checkLock.unlock();
            }
        }
        SessionState allowed = readiness.sessionState();
        if (allowed != null) {
            allowed.highestAdmittedSequence().accumulateAndGet(gtrid.sequence(), Math::max);
        }
        return readiness;
    }

    private @Nullable Readiness cachedReadiness(Gtrid gtrid) {
        CachedRefusal before = currentRefusal();
        if (before != null) {
            return new Readiness(null, Optional.of(before.reason()));
        }
        SessionState cached = validSessionState(gtrid);
        return cached == null ? null : new Readiness(cached, Optional.empty());
    }

    private Readiness checkReadiness(Gtrid gtrid, Work roleCheck) {
        long invalidationsBefore = invalidationCount.get();
        SessionState before = sessionState;
        Readiness found;
        try {
            found = connection.run(open -> setUpSession(open, gtrid));
        } catch (SQLException e) {
            String error = JdbcPasswords.masked(String.valueOf(e.getMessage()));
            return String.valueOf(e.getSQLState()).startsWith(SQLSTATE_CLASS_ACCESS_VIOLATION)
                    ? refuseForMissingPrivileges(error, user, RETRY_AFTER_PERMISSION_DENIED_NANOS)
                    : cacheRefusal(
                            "resource " + resource + " could not be set up for last resource commit: " + error,
                            RETRY_AFTER_FAILURE_NANOS,
                            false);
        } finally {
            remover.recordActivity();
        }
        SessionState now = found.sessionState();
        if (now == null) {
            invalidationCountAtLastCheck = invalidationsBefore;
            connection.release(); // The database will not be a last resource for a while.
            return found;
        }
        boolean rightsKnown = before != null && before.key().equals(now.key());
        Optional<String> role =
                rightsKnown && cachedRefusal == null ? Optional.empty() : roleLackingPrivileges(roleCheck);
        sessionState = now;
        if (role.isPresent()) {
            return refuseForMissingPrivileges(
                    "transactions run as role " + role.get() + ", which lacks privileges on it",
                    role.get(),
                    RETRY_AFTER_PERMISSION_DENIED_NANOS);
        }
        cachedRefusal = null;
        checkValidUntilNanos = System.nanoTime() + CHECK_VALIDITY_NANOS;
        invalidationCountAtLastCheck = invalidationsBefore;
        logIfChanged(DecisionCheck.checkLastResourceUse(now.state(), mustBeLastResource));
        return found;
    }

    private static Optional<String> roleLackingPrivileges(Work roleCheck) {
        try {
            return roleCheck.roleLackingPrivileges();
        } catch (SQLException broken) {
            return Optional.empty(); // The transaction on this connection fails anyway.
        }
    }

    /** Checks the server, creates the table if there is none, and writes the rows of this transaction's session. */
    private Readiness setUpSession(Connection open, Gtrid gtrid) throws SQLException {
        table.forceCommits(open);
        ServerState state = table.queryServerState(open);
        Optional<String> unsuitable = evaluateUnsuitableReason(state);
        if (!mustBeLastResource && unsuitable.isPresent()) {
            return refuseUnsuitableServer(unsuitable.get());
        }
        Optional<Risk> refused = mustBeLastResource ? refusalOfRisk(state) : Optional.empty();
        if (refused.isPresent()) {
            return refuseRisk(refused.get());
        }
        if (table.createIfMissing(open)) {
            LOG.info("resource {}: created table {} for last resource commit", resource, table.name());
            state = table.queryServerState(open);
        }
        DecisionRows rows = openRowsUpgradingTable(open);
        if (!mustBeLastResource && !rows.hasDetailsColumn()) {
            return refuseUnsuitableServer(table.name() + " lacks a column; to add it, the table's owner has to run "
                    + table.addDetailsColumnSql());
        }
        refused = refusalOfOldTable(rows);
        if (refused.isPresent()) {
            return refuseRisk(refused.get());
        }
        Gtrid key = DecisionRows.keyInSameSession(gtrid, DecisionTable.SESSION_ROW_SEQUENCE);
        Row row = rows.find(key);
        SessionRecord stored = SessionRecord.parse(row == null ? null : row.details());
        AtomicLong highest = highestAdmittedSequenceOf(key);
        boolean lostRows = row == null
                ? highest.get() > 0
                : stored.suspicion(state.timeline()).isPresent();
        long after = Math.max(lostRows ? highest.get() : 0, stored.after());
        String record = new SessionRecord(after, state.timeline(), state.synchronousReplication()).text();
        if (rows.hasDetailsColumn()) {
            Gtrid activity = DecisionRows.keyInSameSession(gtrid, DecisionRows.ACTIVE_SESSION_ROW_SEQUENCE);
            rows.replaceSessionRow(key, DecisionRows.SESSION_ROW, record, row);
            // While this process lives, it notices if a standby that was not synchronous has lost its commits.
            boolean losesNone = state.standbys() == ServerState.Standbys.ALL_SYNCHRONOUS;
            String ifKilled = new SessionRecord(after, state.timeline(), losesNone).text();
            rows.replaceSessionRow(activity, DecisionRows.ACTIVE_SESSION_ROW, ifKilled, rows.find(activity));
        } else if (!lostRows) { // a row without details would claim to cover all transactions
            rows.replaceSessionRow(key, DecisionRows.SESSION_ROW, record, row);
        }
        SessionState before = sessionState;
        long generation = (before == null ? 0 : before.generation()) + (lostRows && rows.hasDetailsColumn() ? 1 : 0);
        String insertSql = table.insertCommittedSql(rows.hasDetailsColumn(), state);
        return new Readiness(
                new SessionState(key, generation, state, rows.hasDetailsColumn(), insertSql, highest),
                Optional.empty());
    }

    /**
     * Returns why the server is unsuitable as a last resource, if it is, and records whether it has a
     * standby. A standby that was seen once is remembered, because it may still take over after losing its connection.
     */
    private Optional<String> evaluateUnsuitableReason(ServerState state) {
        if (mustBeLastResource && state.unsuitableReason().equals(ServerState.REASON_UNREADABLE)) {
            risks.notChecked(
                    RiskKind.UNSAFE_LAST_RESOURCE,
                    ServerState.REASON_UNREADABLE
                            + ". That needs SELECT on pg_replication_slots, pg_stat_replication and pg_roles");
        }
        if (state.unsuitableReason().equals(ServerState.REASON_HAS_STANDBY)) {
            standbyWasSeen = true;
        }
        mayLoseCommitsOnFailover = !state.synchronousReplication()
                && (standbyWasSeen || state.unsuitableReason().startsWith(ServerState.REASON_MAY_HAVE_STANDBY));
        if (!state.unsuitableReason().isEmpty()) {
            return Optional.of(state.unsuitableReason());
        }
        return standbyWasSeen
                ? Optional.of("it had a standby while this application ran, which may still take over")
                : Optional.empty();
    }

    private AtomicLong highestAdmittedSequenceOf(Gtrid sessionKey) {
        AtomicLong highest = highestAdmittedBySession.computeIfAbsent(sessionKey, unknown -> new AtomicLong());
        if (highestAdmittedBySession.size() > SESSIONS_MAX) {
            highestAdmittedBySession.remove(
                    highestAdmittedBySession.keySet().iterator().next());
        }
        return highest;
    }

    /**
     * Returns access to the table's rows. First adds the details column if it is missing and this user may alter the
     * table.
     */
    private DecisionRows openRowsUpgradingTable(Connection open) throws SQLException {
        DecisionRows rows = new DecisionRows(table, open);
        if (rows.hasDetailsColumn() || System.nanoTime() - nextUpgradeAttemptNanos < 0) {
            return rows;
        }
        nextUpgradeAttemptNanos = System.nanoTime() + RETRY_AFTER_PERMISSION_DENIED_NANOS;
        try {
            table.addDetailsColumn(open);
            LOG.info("resource {}: added a column to {}", resource, table.name());
        } catch (SQLException e) {
            if (!table.hasDetailsColumn(open)) {
                LOG.info(
                        "resource {}: could not add a column to {}: {}",
                        resource,
                        table.name(),
                        JdbcPasswords.masked(String.valueOf(e.getMessage())));
            }
        }
        return new DecisionRows(table, open);
    }

    /** Reports or withdraws the risk of a table without the details column, and returns it if it is refused. */
    private Optional<Risk> refusalOfOldTable(DecisionRows rows) {
        String detail = table.name() + " lacks the column that records the other branches of a transaction, so a branch"
                + " that is lost together with its application would go unnoticed. To add it, the table's owner has to run: "
                + table.addDetailsColumnSql();
        if (rows.hasDetailsColumn()) {
            risks.withdraw(RiskKind.OUTDATED_TABLES, detail);
            return Optional.empty();
        }
        return risks.refusalOf(RiskKind.OUTDATED_TABLES, detail);
    }

    // ---- Refusing last resource commit

    /** The transaction rolls back, and a later one checks whether the risk still exists. */
    private Readiness refuseRisk(Risk risk) {
        return cacheRefusal(risk.message(), RETRY_AFTER_FAILURE_NANOS, true);
    }

    /**
     * Suspends last resource commit because privileges on the decision table are missing. If the database can prepare,
     * the suspension is permanent, because a retry is not worth another failed transaction.
     */
    void onPermissionDenied(String error) {
        refuseForMissingPrivileges(error, user, mustBeLastResource ? RETRY_AFTER_REFUSAL_NANOS : NEVER_RETRY_NANOS);
    }

    private Readiness refuseForMissingPrivileges(String error, String grantee, long retryAfterNanos) {
        String reason = "resource " + resource + " can't be used for last resource commit, because " + table.name()
                + " can't be written (" + error.replace('\n', ' ') + "); an administrator has to run "
                + table.createAndGrantSql(grantee);
        if (!reason.equals(lastLoggedMessage)) {
            lastLoggedMessage = reason;
            if (mustBeLastResource) {
                LOG.warn("transactions that span this and other databases will be rolled back: {}", reason);
            } else {
                LOG.info(
                        "this database is not used as the last resource, so commit decisions are written to Nemcon's"
                                + " own log instead, which is as safe but slower: {}",
                        reason);
            }
        }
        return cacheRefusal(reason, retryAfterNanos, false);
    }

    private Readiness refuseUnsuitableServer(String explanation) {
        logIfChanged(DecisionCheck.notLastResourceFinding(explanation));
        return cacheRefusal(
                "resource " + resource + " is not used for last resource commit, because " + explanation,
                RETRY_AFTER_REFUSAL_NANOS,
                true);
    }

    private Readiness cacheRefusal(String reason, long retryAfterNanos, boolean causedByServerConfig) {
        cachedRefusal = new CachedRefusal(reason, System.nanoTime() + retryAfterNanos, causedByServerConfig);
        checkValidUntilNanos = System.nanoTime();
        return new Readiness(null, Optional.of(reason));
    }

    // ---- After the decision

    /** Queues the transaction's decision row for deletion, because the coordinator now knows the outcome. */
    void onCoordinatorAcknowledged(Gtrid gtrid) {
        remover.scheduleRemoval(gtrid);
    }

    /**
     * Removes the row that marks the session as active, so that a later failover is not mistaken for a loss of its
     * commits. The row stays while the session has commits that the coordinator may not know, so that the recovery
     * agent reports them.
     */
    private void markSessionIdle() throws SQLException {
        checkLock.lock();
        try {
            SessionState cached = sessionState;
            if (cached == null || !cached.hasDetailsColumn()) {
                return;
            }
            checkValidUntilNanos = System.nanoTime();
            connection.run(open -> {
                Gtrid first = DecisionRows.keyInSameSession(cached.key(), 1);
                if (table.exists(open)
                        && new DecisionRows(table, open).commitsFrom(first, 1).isEmpty()) {
                    table.remove(
                            open,
                            List.of(DecisionRows.keyInSameSession(first, DecisionRows.ACTIVE_SESSION_ROW_SEQUENCE)));
                }
                return cached;
            });
        } finally {
            checkLock.unlock();
        }
    }

    /** Runs the remover's next round at once. */
    void removeAcknowledgedRowsNow() {
        remover.removePendingRows();
    }

    /** Makes one attempt to remove the remaining acknowledged rows, and closes the connection. */
    @Override
    public void close() {
        remover.close(timeout);
        connection.close();
    }
}
