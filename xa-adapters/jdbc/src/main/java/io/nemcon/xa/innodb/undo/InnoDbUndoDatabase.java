package io.nemcon.xa.innodb.undo;

import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.innodb.check.InnoDbFacts;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.connection.RowLogging;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.database.InnoDbDatabase;
import io.nemcon.xa.innodb.failover.InnoDbMarkers;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.innodb.work.UncapturedWrites;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.undo.Settler;
import io.nemcon.xa.undo.UndoCommands;
import io.nemcon.xa.undo.UndoRecovery;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One MariaDB or MySQL database in undo mode: no XA is asked of it. As in two-phase mode, it never decides a
 * transaction by its own commit. Thread-safe.
 */
public final class InnoDbUndoDatabase extends InnoDbDatabase {

    /** Phase two of many branches costs the server little more than that of one. */
    private static final Duration COMMITS_GATHER = Duration.ofMillis(10);

    private final InnoDbUndoLog log;
    private final Settler settler;
    private final LogPlace place;
    private final VoteNumbers numbers;
    private final RowLogging rowLogging = new RowLogging();

    /**
     * Whether views of decided rows are read here. Their snapshots may be older than the statement, so commits wait for
     * their own from then on.
     */
    private volatile boolean showsDecidedRows;

    /**
     * Whether a transaction is refused what was committed after its snapshot, as by default from 11.6.2 on. Then it
     * can't wait for a branch.
     */
    private volatile boolean isolatesSnapshots;

    /** Whether a writer that waits for a branch may keep it from being committed: see {@link RowLogging}. */
    private volatile boolean triggersLock;

    private InnoDbUndoDatabase(AdapterSettings settings, boolean readsMayWrite, boolean mySql) {
        super(settings, readsMayWrite, mySql);
        this.log = new InnoDbUndoLog(settings);
        this.place = new LogPlace(InnoDbUndoLog.databaseOf(settings));
        this.settler = new Settler(settings, log, COMMITS_GATHER);
        this.numbers = new VoteNumbers(place.prefix());
    }

    /** Asks the server whether it can do its part; whether the undo log is there is asked again and again. */
    public static InnoDbUndoDatabase check(AdapterSettings settings) throws SQLException {
        InnoDbFacts asked = InnoDbFacts.of(settings);
        asked.require(settings);
        return new InnoDbUndoDatabase(settings, asked.readsMayWrite(), asked.isMySql());
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        if (context.reliesOnLocks()) {
            settler.awaitPendingCommits();
        }
        return super.begin(id, context, borrowed);
    }

    @Override
    protected WorkBranch newBranch(BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException {
        Connection connection = Drivers.own(borrowed.connection(), settings.url());
        rowLogging.prefer(connection);
        InnoDbWork work = new InnoDbWork(
                readOnlyHint.isEnforced(context, borrowed),
                readsMayWrite,
                this::beforeDecidedRows,
                log.newTables(),
                new UncapturedWrites(connection, place.database(), log.checkedTables()));
        Owner owner = owners.of(connection);
        InnoDbUndoSession session = new InnoDbUndoSession(
                id,
                connection,
                owner,
                work,
                settings,
                place,
                numbers,
                log,
                () -> !showsDecidedRows && !isolatesSnapshots && !triggersLock);
        session.begin();
        work.bindToSession(borrowed.connection());
        WorkGate gate = new WorkGate(id, borrowed.forApplication(), context, work, snapshots);
        return new TwoPhaseBranch(id, settings, borrowed, gate, new UndoCommands(id, settings, session, log, settler))
                .on(ConnectionOwners.isDirect(connection, owner) ? owner.seenBy(lockWaits()) : null);
    }

    private void beforeDecidedRows() {
        showsDecidedRows = true;
        settler.awaitPendingCommits();
    }

    @Override
    public void useAlone(Connection connection) throws SQLException {
        settler.awaitPendingCommits();
        Connection own = Drivers.own(connection, settings.url());
        rowLogging.prefer(own);
        InnoDbUndoSession.leave(own, place);
    }

    /** In MySQL the undo log draws its numbers from an AUTO_INCREMENT column. */
    @Override
    public BorrowedConnection.Cleanup saveSession(Connection connection) throws SQLException {
        Connection own = Drivers.own(connection, settings.url());
        if (!ServerKind.isMySql(own)) {
            return ended -> {};
        }
        String lastId = Queries.text(own, "SELECT LAST_INSERT_ID()");
        return ended -> Queries.text(own, "SELECT LAST_INSERT_ID(" + lastId + ")");
    }

    @Override
    public void cleanSession(Connection connection) throws SQLException {
        InnoDbUndoSession.leave(Drivers.own(connection, settings.url()), place);
    }

    /** A vote leaves a savepoint for the next branch, which a commit or rollback would remove. */
    @Override
    public void beforeOwnTransactions(Connection connection) throws SQLException {
        InnoDbUndoSession.leave(Drivers.own(connection, settings.url()), place);
    }

    @Override
    public @Nullable String lifeOf(Connection connection) throws SQLException {
        return ServerKind.isMySql(connection)
                ? null
                : Long.toString(
                        owners.of(Drivers.own(connection, settings.url())).serverStarted());
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return log.positionReader(connection);
    }

    @Override
    public String damageOf(Connection connection) throws SQLException {
        isolatesSnapshots = isOn(connection, "innodb_snapshot_isolation");
        triggersLock = RowLogging.isMixed(connection);
        place.told(!ServerKind.isMySql(connection) && isOn(connection, "session_track_schema"));
        return log.damage(connection, true);
    }

    private static boolean isOn(Connection connection, String variable) throws SQLException {
        return Queries.matches(
                connection,
                "SHOW SESSION VARIABLES LIKE '" + variable + "'",
                row -> row.getString(2).equals("ON"));
    }

    @Override
    public CommitMarkers commitMarkers() {
        return InnoDbMarkers.ofUndoLog(log);
    }

    @Override
    public RecoverableResource recoverable() {
        return new UndoRecovery(settings, log);
    }

    @Override
    public String limits() {
        return readsMayWrite
                ? "Some views call stored functions, or this user may not see their definitions. Such a view could write,"
                        + " so read-only transactions go through the same commit steps as those that write."
                : "";
    }

    @Override
    public void close() {
        settler.close();
        super.close();
    }
}
