package io.nemcon.xa.postgresql;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.Decisions;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.handle.CoordinatedSetting.Need;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.internal.RepeatedChecks;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.socket.ChangingServer;
import io.nemcon.xa.socket.OverlappingSockets;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.timeouts.TimeoutPolicy;
import io.nemcon.xa.twophase.KeepOnUnsupported;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A PostgreSQL database whose branches are prepared, or decide their transactions. Thread-safe. */
final class PostgresDatabase implements AdaptedDatabase, ChangingServer, CommitMarkers.Owner, DatabaseLockWaits.Owner {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresDatabase.class);

    private static final String OR_DECIDE = "; or leave the server as it is and enable last resource commit with"
            + " NemconConfig.decidedBy(DecidedBy.AUTO) (nemcon.decided-by=auto in Spring Boot)";

    private static final String READ_COMMITTED = "READ COMMITTED";

    private final AdapterSettings settings;

    private final RepeatedChecks servers;

    /** See {@link ForeignWrites#areVisible}. Checked for each new connection of the pool. */
    private volatile boolean seesForeignWrites = true;

    private final PostgresTimelines timelines = new PostgresTimelines();
    private final VoteQueryCache voteQueries = new VoteQueryCache();
    private final LeftReports reports;
    private final Decisions decisions;
    private final UnknownIdentity unknownIdentity;
    private final DatabaseLockWaits lockWaits;

    /** Whether the server accepts prepared transactions. */
    private final boolean preparable;

    /** Whether the group's ledger accepts witnesses with a timeline. */
    private volatile boolean timelinesTaken;

    private volatile boolean positionsTaken;

    /**
     * Behind a pooler, the pool's isolation level, which is set for each transaction; null for the server's default.
     */
    private volatile @Nullable String isolation;

    /** Null unless timeouts are set for each transaction, as they are behind a pooler. */
    private volatile @Nullable LocalTimeouts pooledTimeouts;

    /** Whether a transaction has needed more than a commit, for example because it had a lock. */
    private volatile boolean hasCoordinated;

    final NewestCommit newestCommit = new NewestCommit();

    private PostgresDatabase(AdapterSettings settings, boolean preparable) {
        this.settings = settings;
        this.preparable = preparable;
        this.servers = new RepeatedChecks(
                settings,
                Set.of(RiskKind.SEVERAL_SERVERS, RiskKind.UNFORCED_COMMITS),
                () -> PostgresFacts.ofChangingRisks(settings));
        this.unknownIdentity = new UnknownIdentity(settings);
        this.decisions = new Decisions(
                settings,
                new PostgresDecisionTable(unknownIdentity, settings),
                new SharedConnection(PostgresInspection.connectionFactory(settings), settings.verifyTimeout()),
                !preparable);
        this.reports = new LeftReports(settings.url());
        this.lockWaits = new DatabaseLockWaits(
                settings, PostgresInspection.connectionFactory(settings), new PostgresLockWaits());
    }

    /** Returns one that need not be able to prepare, without asking the server. */
    static PostgresDatabase unchecked(AdapterSettings settings) {
        return new PostgresDatabase(settings, true);
    }

    /** Checks that the server can take part in transactions. */
    static PostgresDatabase check(AdapterSettings settings) throws SQLException {
        Facts facts = PostgresFacts.of(settings);
        boolean preparable = settings.mode() != Mode.LOCAL;
        List<Finding> reported = new ArrayList<>();
        for (Finding one : facts.findings()) {
            preparable &= !one.unableToPrepare();
            if (one.verdict() == Verdict.PROBLEM) {
                throw new SQLException("resource " + settings.name() + ": " + one.sentence()
                        + (one.check().equals(PostgresFacts.PREPARED) ? OR_DECIDE : ""));
            }
            boolean aboutPreparing = one.unableToPrepare() || one.check().equals(PostgresFacts.PREPARED);
            if (!(aboutPreparing && (settings.isOnlyResource() || settings.mode() == Mode.LOCAL))) {
                reported.add(one);
            }
        }
        new DatabaseRisks(settings).report(reported);
        PostgresDatabase database = new PostgresDatabase(settings, preparable);
        if (facts.findings().stream().anyMatch(one -> one.check().equals(PostgresFacts.POOLER))) {
            database.timelines.foundPooler();
        }
        return database;
    }

    private void checkServers() {
        DatabaseRisks risks = new DatabaseRisks(settings);
        try {
            risks.report(PostgresFacts.ofChangingRisks(settings));
        } catch (SQLException e) {
            risks.notChecked(RiskKind.UNFORCED_COMMITS, "its settings could not be read: " + Connecting.describe(e));
        }
    }

    /** Throws if a risk has appeared since the start that is refused. */
    void beforeBranch() throws SQLException {
        servers.beforeBranch();
    }

    /**
     * Reports the server's risks, and returns whether there is a pooler. If the server does not answer, the pool's first
     * connection reports that.
     */
    boolean examineForUndo() {
        try (Connection connection = settings.connect(settings.verifyTimeout().toMillis())) {
            connection.setNetworkTimeout(null, millis(settings.verifyTimeout()));
            if (Pooler.detect(connection)) {
                timelines.foundPooler();
            }
            seesForeignWrites = ForeignWrites.areVisible(connection);
            if (!seesForeignWrites) {
                new DatabaseRisks(settings)
                        .notChecked(
                                RiskKind.UNCAPTURED_ROUTINE,
                                "writes to foreign tables are found only if this user has " + ForeignWrites.PRIVILEGES);
            }
        } catch (SQLException e) {
            LOG.debug(
                    "resource {}: could not check yet whether the server is behind a connection pooler",
                    settings.name(),
                    e);
            new DatabaseRisks(settings)
                    .notChecked(RiskKind.UNFORCED_COMMITS, "its settings could not be read: " + Connecting.describe(e));
            return isBehindPooler();
        }
        checkServers();
        return isBehindPooler();
    }

    boolean isBehindPooler() {
        return timelines.isBehindPooler();
    }

    private static int millis(Duration limit) {
        return (int) Math.min(limit.toMillis(), Integer.MAX_VALUE);
    }

    /** Sets up connections without auto-commit, whose BEGIN goes with the first statement. */
    @Override
    public void configure(HikariConfig pool) {
        pool.setJdbcUrl(settings.url());
        pool.setUsername(settings.user());
        pool.setPassword(settings.password());
        pool.setAutoCommit(false);
        pool.addDataSourceProperty("tcpKeepAlive", "true");
        pool.addDataSourceProperty(
                "cancelSignalTimeout",
                Long.toString(Math.max(1, settings.verifyTimeout().toSeconds())));
        settings.optionsOfDriver().forEach(pool::addDataSourceProperty);
        OverlappingSockets.useIn(pool, Driver.class);
        KeepOnUnsupported.applyTo(pool);
        if (isBehindPooler()) {
            avoidSessionState(pool);
        }
    }

    @Override
    public boolean configureForApplicationPool() {
        return false;
    }

    /** Keeps pool and driver from setting anything for a session. */
    private void avoidSessionState(HikariConfig pool) {
        if (pool.getSchema() != null) {
            throw new IllegalStateException("resource " + settings.name()
                    + ": the server is behind a connection pooler, where the pool's schema setting would leak to"
                    + " other clients; remove that setting, and use ALTER ROLE ... SET search_path");
        }
        pool.addDataSourceProperty(Pooler.PREPARE_THRESHOLD, "0");
        String level = pool.getTransactionIsolation();
        if (level != null) {
            isolation = isolationInSql(level);
            pool.setTransactionIsolation(null);
            LOG.warn(
                    "resource {}: behind a pooler the configured isolation level applies only to Nemcon's"
                            + " transactions; for other work use ALTER ROLE ... SET default_transaction_isolation",
                    settings.name());
        }
    }

    /** @param level the name or the value of a constant of {@link Connection}, as the pool accepts it */
    private String isolationInSql(String level) {
        return switch (level.toUpperCase(Locale.ROOT)) {
            case "TRANSACTION_READ_UNCOMMITTED", "1" -> "READ UNCOMMITTED";
            case "TRANSACTION_READ_COMMITTED", "2" -> READ_COMMITTED;
            case "TRANSACTION_REPEATABLE_READ", "4" -> "REPEATABLE READ";
            case "TRANSACTION_SERIALIZABLE", "8" -> "SERIALIZABLE";
            default ->
                throw new IllegalArgumentException(
                        "resource " + settings.name() + ": PostgreSQL has no isolation level " + level);
        };
    }

    /** Whether transactions get another isolation level than READ COMMITTED, although their sessions do not show it. */
    boolean setsOtherIsolation() {
        String level = isolation;
        return level != null && !level.equals(READ_COMMITTED);
    }

    /**
     * Opens the session of a branch. Behind a pooler that begins its transaction.
     *
     * @param localSettings what to set for the transaction behind a pooler: see {@link Pooler.Start}
     */
    PostgresSession session(Connection connection, BranchContext context, String localSettings) throws SQLException {
        return session(connection, context, localSettings, false);
    }

    private PostgresSession session(Connection connection, BranchContext context, String localSettings, boolean late)
            throws SQLException {
        if (!isBehindPooler()) {
            return new PostgresSession(connection, settings.answerTimeout(), null, voteQueries, seesForeignWrites);
        }
        connection.unwrap(PGConnection.class).setPrepareThreshold(0); // the URL may say otherwise
        String level = isolation;
        LocalTimeouts timeouts = pooledTimeouts;
        String all = (level == null ? "" : ";SET TRANSACTION ISOLATION LEVEL " + level)
                + localSettings
                + (timeouts == null ? "" : timeouts.forTransaction(context.millisLeft()));
        return new PostgresSession(
                connection,
                settings.answerTimeout(),
                new Pooler.Start(timelines.runOf(connection), all, late && all.isEmpty()),
                voteQueries,
                seesForeignWrites);
    }

    /** Whether its work is like that on a plain connection, so that neither the backend nor a restore matters to Nemcon. */
    private boolean isPlain() {
        return settings.isOnlyResource()
                && settings.mode() != Mode.UNDO
                && !settings.onePhaseWitness()
                && !hasCoordinated;
    }

    @Override
    public boolean hasServerChanged(Connection connection) throws SQLException {
        if (!isBehindPooler() || isPlain()) {
            return false;
        }
        // A pooler waits for a server that is away. After an exception the connection leaves the pool.
        String run = PostgresTimelines.askWithin(connection, "select " + Pooler.RUN, millis(settings.answerTimeout()));
        return !String.valueOf(run).equals(timelines.runOf(connection));
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection connection) throws SQLException {
        try {
            beforeBranch();
            boolean captured = timelines.isWorkKept(connection.connection(), millis(settings.answerTimeout()));
            // Setting a level begins the transaction, and a later question would take its snapshot before a lock is
            // granted.
            boolean late = isPlain() && context.isolationOf(id) == BranchSettings.DEFAULT_ISOLATION;
            PostgresSession session = session(connection.connection(), context, "", late);
            PostgresWork work = new PostgresWork(session);
            long timeline = timelines.of(connection.connection());
            WorkGate gate = new WorkGate(id, connection.forApplication(), context, work);
            if (session.backend().equals(Backend.UNKNOWN)) {
                gate.setWhenCoordinated(new CoordinatedSetting(() -> onCoordinated(session), Need.COORDINATION));
            }
            PostgresCommands commands = new PostgresCommands(
                    id,
                    settings,
                    session,
                    work,
                    unknownIdentity.isFound()
                            ? Timeline.OF_UNKNOWN_DATABASE
                            : new Timeline(timeline, timelinesTaken, positionsTaken, true),
                    decisions.newDecision(id.gtrid()),
                    preparable && !unknownIdentity.isFound(),
                    timelines.areTagsAllowed(),
                    newestCommitOn(timeline),
                    captured ? reports : null);
            return withLockWaits(session, new TwoPhaseBranch(id, settings, connection, gate, commands));
        } catch (SQLException e) {
            connection.discard();
            throw e;
        }
    }

    private void onCoordinated(PostgresSession session) throws SQLException {
        hasCoordinated = true;
        session.identifyBackend();
    }

    TwoPhaseBranch withLockWaits(PostgresSession session, TwoPhaseBranch branch) {
        return branch.on(
                () -> new WaitingBranch.ServerConnection(
                        lockWaits, session.backend().pid(), 0),
                session.backend().isShared());
    }

    NewestCommit.OfBranch newestCommitOn(Connection pooled) throws SQLException {
        return newestCommitOn(timelines.of(pooled));
    }

    private NewestCommit.OfBranch newestCommitOn(long timeline) {
        return newestCommit.ofBranch(
                timelines.arePositionsAllowed() && !unknownIdentity.isFound() ? timeline : PostgresTimelines.UNKNOWN,
                decisions.mayLoseCommitsOnFailover());
    }

    @Override
    public boolean setsIsolationInTransaction() {
        return true;
    }

    @Override
    public void useAlone(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
    }

    @Override
    public String lifeOf(Connection connection) throws SQLException {
        decisions.invalidateCachedCheck(); // a new connection, so the server may have been restarted
        String incarnation = timelines.incarnationOf(connection);
        if (isBehindPooler() && TimeoutPolicy.of(settings) != TimeoutPolicy.NONE) {
            pooledTimeouts = LocalTimeouts.read(connection);
        }
        connection.setAutoCommit(true);
        decisions.detectStandbys(connection);
        seesForeignWrites = ForeignWrites.areVisible(connection);
        connection.setAutoCommit(false); // as the pool's connections are
        return incarnation;
    }

    @Override
    public Finding whoDecides() throws SQLException {
        return decisions.checkLastResourceUse();
    }

    Decisions decisions() {
        return decisions;
    }

    /**
     * Takes a new transaction number: no other is above all that were given out, also to transactions that are not
     * over.
     */
    @Override
    public long positionOf(Connection connection) throws SQLException {
        return Long.parseLong(
                String.valueOf(PostgresTimelines.ask(connection, "select pg_current_xact_id()::text", 1)[0]));
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        PostgresIdentity.Answers server = question -> PostgresTimelines.ask(connection, question, 1)[0];
        return new PostgresPosition(server, newestCommit) {
            @Override
            public boolean goesOnAsStranger(String why) {
                return unknownIdentity.accept(why);
            }

            @Override
            public void timelinesTaken() {
                timelinesTaken = true;
            }

            @Override
            public boolean wantsPositions() {
                return !positionsTaken;
            }

            @Override
            public void positionsTaken() {
                positionsTaken = true;
            }
        };
    }

    @Override
    public CommitMarkers commitMarkers() {
        return new TransactionIdMarkers(newestCommit);
    }

    @Override
    public DatabaseLockWaits lockWaits() {
        return lockWaits;
    }

    @Override
    public RecoverableResource recoverable() {
        return new PostgresRecovery(settings, unknownIdentity);
    }

    @Override
    public String limits() {
        return "";
    }

    @Override
    public void close() {
        servers.close();
        decisions.close();
        lockWaits.close();
    }
}
