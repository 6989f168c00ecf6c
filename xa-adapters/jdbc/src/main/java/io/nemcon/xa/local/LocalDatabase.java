package io.nemcon.xa.local;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.Decisions;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.failover.PrimaryDataSource;
import io.nemcon.xa.handle.SnapshotMarkers;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.internal.RepeatedChecks;
import io.nemcon.xa.internal.WritableServers;
import io.nemcon.xa.local.ServerSessions.Session;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.KeepOnUnsupported;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Any JDBC database in local mode, reached by its URL or through a data source of the application. Thread-safe. */
public final class LocalDatabase implements AdaptedDatabase, CommitMarkers.Owner, DatabaseLockWaits.Owner {

    private static final String LIMITS =
            "A transaction can use only one database that can't prepare; all its other databases must support"
                    + " two-phase commit. Such a transaction cannot span services, and can use no lock beside a"
                    + " database in undo mode. A commit inside a stored procedure cannot be prevented, and is"
                    + " reported if the transaction rolls back.";

    private static final String NEEDS_PRIMARY = "this check needs the primary";

    private static final Finding WITHOUT_ADAPTER = Finding.skipped(
                    "durability",
                    "Nemcon has no adapter that could ask whether this database forces and replicates its commits")
            .withRisk(RiskKind.UNSAFE_LAST_RESOURCE);

    private final AdapterSettings settings;

    private final SharedConnection connection;
    private final DecisionTable table;
    private final CommitRules rules;
    private final Finding decidedBy;

    /** Null if the lock waits can't be read. */
    private final @Nullable DatabaseLockWaits lockWaits;

    /** Null if the server's sessions can't be identified. */
    private final @Nullable ServerSessions sessions;

    /** Null if the server does not tell its role. */
    private final @Nullable FailoverDialect failover;

    /** Null if any statement may take a snapshot. */
    private final @Nullable SnapshotMarkers snapshots;

    private final String limits;
    private final Decisions decisions;
    private final RepeatedChecks servers;

    /** Whether the pool tests its connections with a query, which must not open a transaction. */
    private volatile boolean poolRunsQueries;

    /** @param open the shared connection, over which the database is asked what it can do */
    private LocalDatabase(AdapterSettings settings, SharedConnection connection, Connection open) throws SQLException {
        DatabaseMetaData facts = open.getMetaData();
        if (!facts.supportsTransactions()) {
            throw new SQLException(facts.getDatabaseProductName() + " does not support transactions", "0A000");
        }
        LocalDialect dialect = LocalDialect.of(open);
        this.settings = settings;
        this.connection = connection;
        this.table = dialect.decisionTable(open);
        this.rules = dialect.commitRules(open);
        this.decidedBy = checkDecisions(settings, dialect, table, open);
        this.sessions = dialect.sessions(open);
        this.failover = failoverOf(dialect, open);
        this.snapshots = dialect.snapshotMarkers(connection);
        this.limits = (LIMITS + " " + dialect.localLimits(settings.url())).strip();
        this.lockWaits =
                sessions == null ? null : new DatabaseLockWaits(settings, settings::connect, sessions.lockWaits());
        this.servers =
                new RepeatedChecks(settings, Set.of(RiskKind.SEVERAL_SERVERS), () -> WritableServers.check(settings));
        this.decisions = new Decisions(settings, table, connection, true);
    }

    /**
     * Connects, and asks the database what it can do.
     *
     * @throws SQLException if it does not answer, or has no transactions
     */
    public static LocalDatabase open(AdapterSettings settings) throws SQLException {
        SharedConnection shared = new SharedConnection(settings::connect, settings.verifyTimeout());
        try {
            LocalDatabase database = shared.run(open -> new LocalDatabase(settings, shared, open));
            shared.release();
            DatabaseRisks risks = new DatabaseRisks(settings);
            if (risks.applies(RiskKind.SEVERAL_SERVERS)) {
                risks.report(WritableServers.check(settings));
            }
            return database;
        } catch (SQLException e) {
            shared.close();
            throw new SQLException(
                    "resource " + settings.name() + ": " + JdbcPasswords.masked(settings.url()) + " cannot be used: "
                            + JdbcPasswords.masked(String.valueOf(e.getMessage()), settings.url()),
                    e.getSQLState(),
                    e);
        }
    }

    /** A replica decides nothing, so its settings are no risk. */
    private static Finding checkDecisions(
            AdapterSettings settings, LocalDialect dialect, DecisionTable table, Connection connection)
            throws SQLException {
        Finding decidedBy = DecisionCheck.checkLastResourceUse(table, connection, true);
        if (!(dialect instanceof DatabaseAdapter)) {
            new DatabaseRisks(settings).report(List.of(WITHOUT_ADAPTER));
        }
        RecoveryDialect server = decidedBy.risk() == null ? null : RecoveryDialect.of(connection);
        return server != null && server.isReadOnlyServer(connection) ? decidedBy.withRisk(null) : decidedBy;
    }

    /** Findings for the doctor. */
    public static List<Finding> findings(Connection connection, AdapterSettings settings) throws SQLException {
        if (!connection.getMetaData().supportsTransactions()) {
            return List.of(Finding.problem("transactions", "this database does not support transactions", ""));
        }
        LocalDialect dialect = LocalDialect.of(connection);
        FailoverDialect failover = failoverOf(dialect, connection);
        if (failover != null && failover.isReadOnly(connection)) {
            return List.of(
                    Finding.note(
                            "transactions",
                            "the server is read-only, so it can only serve transactions that read this database alone",
                            "point the URL at the primary"),
                    Finding.skipped(DecisionCheck.TABLE_CHECK_NAME, NEEDS_PRIMARY),
                    Finding.skipped(DecisionCheck.DECIDED_BY_CHECK_NAME, NEEDS_PRIMARY));
        }
        DecisionTable table = dialect.decisionTable(connection);
        Finding decisions = DecisionCheck.checkTableAccess(table, connection, settings.userInWords());
        List<Finding> findings = new ArrayList<>(List.of(
                Finding.ok(
                        "transactions",
                        decisions.verdict() == Finding.Verdict.OK
                                ? "this database takes part as the last resource: its local commit decides the"
                                        + " transaction after the other databases have prepared"
                                : "a transaction can use this database alone"),
                decisions,
                DecisionCheck.checkLastResourceUse(table, connection, true)));
        if (!(dialect instanceof DatabaseAdapter)) {
            findings.add(WITHOUT_ADAPTER);
        }
        findings.addAll(WritableServers.check(settings));
        return findings;
    }

    private static @Nullable FailoverDialect failoverOf(LocalDialect dialect, Connection connection)
            throws SQLException {
        return dialect instanceof FailoverDialect.Provider provider ? provider.failoverDialect(connection) : null;
    }

    @Override
    public void configure(HikariConfig pool) {
        pool.setAutoCommit(true);
        poolRunsQueries = pool.getConnectionTestQuery() != null;
        KeepOnUnsupported.applyTo(pool);
        PrimaryDataSource.configure(pool, settings);
    }

    @Override
    public boolean takesEitherCommitMode() {
        return true;
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        try {
            servers.beforeBranch();
            return newBranch(id, context, borrowed);
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
    }

    private WorkBranch newBranch(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        Connection own = borrowed.connection();
        if (own.getAutoCommit()) {
            // Past the pool, so that a pool of Nemcon's leaves auto-commit off for the next branch.
            (poolRunsQueries ? own : own.unwrap(Connection.class)).setAutoCommit(false);
        }
        Session session = sessions == null ? null : sessions.of(own);
        WatchedLocalWork work = new WatchedLocalWork(
                own,
                rules,
                new ImplicitCommits(() -> settings.isOnlyResource() && context.isOnlyParticipant()),
                new StatementRisks(
                        RiskRegistry.of(settings.risks()), settings.name().value(), context));
        WorkGate gate = new WorkGate(id, borrowed.forApplication(), context, work, snapshots);
        return new TwoPhaseBranch(
                        id,
                        settings,
                        borrowed,
                        gate,
                        new LocalCommands(
                                id,
                                settings,
                                own,
                                gate,
                                work,
                                this.connection,
                                decisions.newDecision(id.gtrid()),
                                session))
                .on(session == null || lockWaits == null ? null : session.seenBy(lockWaits));
    }

    @Override
    public @Nullable DatabaseLockWaits lockWaits() {
        return lockWaits;
    }

    /** Some drivers send a switch of auto-commit even if it changes nothing. */
    @Override
    public void useAlone(Connection pooled) throws SQLException {
        if (!pooled.getAutoCommit()) {
            pooled.setAutoCommit(true);
        }
    }

    /** Called for each new connection, which may lead to another server than the shared one does. */
    @Override
    public @Nullable String lifeOf(Connection pooled) throws SQLException {
        connection.release();
        decisions.invalidateCachedCheck();
        return null;
    }

    @Override
    public Finding whoDecides() {
        return decisions.markAsLogged(decidedBy);
    }

    @Override
    public CommitMarkers commitMarkers() {
        return new DecisionMarkers(table);
    }

    @Override
    public RecoverableResource recoverable() {
        return new LocalRecovery(settings, connection, table, failover);
    }

    @Override
    public String limits() {
        return limits;
    }

    @Override
    public void close() {
        servers.close();
        if (lockWaits != null) {
            lockWaits.close();
        }
        decisions.close();
    }
}
