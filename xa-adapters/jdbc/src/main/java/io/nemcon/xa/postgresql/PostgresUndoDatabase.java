package io.nemcon.xa.postgresql;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.socket.ChangingServer;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.undo.Settler;
import io.nemcon.xa.undo.UndoCommands;
import io.nemcon.xa.undo.UndoRecovery;
import io.nemcon.xa.undo.UndoSession;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A PostgreSQL database in undo mode. It need not be able to prepare. Opening it does not check the installation;
 * {@link #damageOf} does. Thread-safe.
 */
final class PostgresUndoDatabase
        implements DatabaseLockWaits.Owner, AdaptedDatabase, ChangingServer, CommitMarkers.Owner {

    /**
     * Property that makes the first branch of a transaction its decider, if databases may decide. That branch is not
     * captured, since it never has to be undone. Such a transaction can't take locks or be handed to another process.
     */
    static final String FIRST_DECIDES = "nemcon.undo.firstDecides";

    /** Bits of {@link BranchId#number} that number the branches of a transaction. */
    private static final int NUMBER_BITS = 0xffff;

    /** Most branches that a vote commits for others. */
    private static final int OTHERS_MAX = 8;

    private final AdapterSettings settings;
    private final PostgresDatabase plain;
    private final PostgresUndoLog log = new PostgresUndoLog();
    private final Settler settler;
    private final LeftReports reports;
    private final CaptureOption.Sessions capturing = new CaptureOption.Sessions();

    /**
     * See {@link UndoSession#piggybackedCommitsMax}. 0 until it is known that the undo log can do that, and where transactions keep
     * their snapshots: those can't wait for a row.
     */
    private volatile int othersMax;

    /** Whether the first branch of a transaction is not captured; see {@link #FIRST_DECIDES}. */
    private final boolean firstDecides;

    PostgresUndoDatabase(AdapterSettings settings) {
        this.settings = settings;
        this.plain = PostgresDatabase.unchecked(settings);
        this.settler = new Settler(settings, log);
        this.reports = new LeftReports(settings.url());
        this.firstDecides = "true".equals(settings.properties().get(FIRST_DECIDES));
    }

    /**
     * Turns capture on by the login options of each connection, so that RESET ALL does not turn it off. A pooler
     * refuses or drops such options, and an application's data source takes none, so there it is turned on for each
     * transaction.
     */
    @Override
    public void configure(HikariConfig pool) {
        boolean pooled = plain.examineForUndo();
        plain.configure(pool);
        pool.getDataSourceProperties().remove(Mode.PROPERTY); // no driver knows it
        if (pool.getDataSource() != null) {
            capturing.assumeNothing();
        } else if (!pooled) {
            CaptureOption.add(pool);
        }
    }

    /** The application's connections lack that option, so capture is turned on for each branch. */
    @Override
    public boolean configureForApplicationPool() {
        plain.examineForUndo();
        capturing.assumeOffByDefault();
        return false;
    }

    @Override
    public void cleanSession(Connection connection) throws SQLException {
        capturing.set(connection, false);
    }

    @Override
    public boolean hasServerChanged(Connection connection) throws SQLException {
        return plain.hasServerChanged(connection);
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection connection) throws SQLException {
        if (context.reliesOnLocks() || context.isolationOf(id) != BranchSettings.DEFAULT_ISOLATION) {
            settler.awaitPendingCommits(); // The branch may keep its first snapshot.
        }
        try {
            plain.beforeBranch();
            LastResourceDecision decision = plain.decisions().newDecision(id.gtrid());
            boolean captured = !firstDecides || !mayDecideUncaptured(id, decision, connection.connection());
            if (!plain.isBehindPooler()) {
                capturing.set(connection.connection(), captured);
            }
            PostgresSession session =
                    plain.session(connection.connection(), context, CaptureOption.forTransaction(captured));
            PostgresWork work = new PostgresWork(session, settler::awaitPendingCommits);
            WorkGate gate = new WorkGate(id, connection.forApplication(), context, work);
            if (!captured) {
                NewestCommit.OfBranch newest = plain.newestCommitOn(connection.connection());
                PostgresCommands commands = new PostgresCommands(
                        id, settings, session, work, Timeline.UNKNOWN, decision, false, false, newest, null);
                return plain.withLockWaits(session, new TwoPhaseBranch(id, settings, connection, gate, commands));
            }
            UndoCommands commands = new UndoCommands(
                    id,
                    settings,
                    new PostgresUndoSession(session, connection.connection(), work, log, decision, reports, othersMax),
                    log,
                    settler);
            return plain.withLockWaits(session, new TwoPhaseBranch(id, settings, connection, gate, commands));
        } catch (SQLException e) {
            connection.discard();
            throw e;
        }
    }

    /**
     * Whether this branch can do without capture: it decides its transaction, so it never has to be undone, and no redo
     * log needs its changes. Only the first branch of a transaction qualifies, since there can be one decider.
     */
    private boolean mayDecideUncaptured(BranchId id, LastResourceDecision decision, Connection pooled)
            throws SQLException {
        if (!id.mayBeDecidedElsewhere()
                || (id.number() & NUMBER_BITS) != 0
                || Trials.isTrial(id)
                || decision.ensureReady(() -> roleLackingPrivileges(pooled))
                        .isPresent()) { // asked before there is work that only a decision could commit
            return false;
        }
        pooled.setAutoCommit(true);
        reports.isCompletionReportedByAgent(pooled);
        pooled.setAutoCommit(false);
        return reports.hasNeverHadRedoLog();
    }

    private static Optional<String> roleLackingPrivileges(Connection pooled) throws SQLException {
        String role = String.valueOf(PostgresTimelines.ask(pooled, PostgresDecisionTable.ROLE_WITHOUT_RIGHTS, 1)[0]);
        return role.isEmpty() ? Optional.empty() : Optional.of(role);
    }

    @Override
    public boolean setsIsolationInTransaction() {
        return true;
    }

    @Override
    public void useAlone(Connection connection) throws SQLException {
        settler.awaitPendingCommits();
        plain.useAlone(connection);
    }

    @Override
    public String lifeOf(Connection connection) throws SQLException {
        return plain.lifeOf(connection) + " " + PostgresTimelines.ask(connection, "select " + UndoPosition.LOG, 1)[0];
    }

    @Override
    public Finding whoDecides() throws SQLException {
        return plain.whoDecides();
    }

    @Override
    public long positionOf(Connection connection) throws SQLException {
        return plain.positionOf(connection);
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return new UndoPosition(question -> PostgresTimelines.ask(connection, question, 1)[0], plain.newestCommit);
    }

    @Override
    public CommitMarkers commitMarkers() {
        return plain.commitMarkers();
    }

    @Override
    public DatabaseLockWaits lockWaits() {
        return plain.lockWaits();
    }

    @Override
    public RecoverableResource recoverable() {
        return new UndoRecovery(settings, log);
    }

    @Override
    public String damageOf(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        String damage = log.describeDamage(connection); // after an exception the connection is of no more use
        othersMax =
                damage.isEmpty() && !plain.setsOtherIsolation() && log.takesOthersAlong(connection) ? OTHERS_MAX : 0;
        connection.setAutoCommit(false);
        return damage;
    }

    @Override
    public String limits() {
        return "";
    }

    @Override
    public void close() {
        settler.close();
        plain.close();
    }
}
