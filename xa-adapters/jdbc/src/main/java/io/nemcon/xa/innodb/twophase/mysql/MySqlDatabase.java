package io.nemcon.xa.innodb.twophase.mysql;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.handle.KeptReadOnlyMode;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.innodb.check.InnoDbFacts;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.ConnectorJ;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.database.InnoDbDatabase;
import io.nemcon.xa.innodb.failover.InnoDbMarkers;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.MySqlMarkerSql;
import io.nemcon.xa.innodb.twophase.InnoDbKeeping;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.socket.OverlappingSockets;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.vendor.WitnessRows;
import io.nemcon.xa.vendor.Witnesses;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A MySQL database in two-phase mode. It shares connections, checks and the tracking of work with
 * MariaDB. It differs in that MySQL has no compound statements, lets any session finish a prepared
 * branch, and keeps its commit markers in the table of {@link WitnessRows}. Thread-safe.
 */
public final class MySqlDatabase extends InnoDbDatabase {

    private static final String NO_TEMPORARY_TABLES =
            "MySQL refuses temporary tables in XA transactions; use local mode if transactions need them.";

    private final Witnesses markers;
    private final Departures departures = new Departures();
    private final InnoDbKeeping keeping;

    /** Whether only Nemcon's pool has the connections. Each switch of the read-only mode is a round trip. */
    private volatile boolean keepsReadOnlyMode;

    private MySqlDatabase(AdapterSettings settings, WitnessRows rows, boolean readsMayWrite) {
        super(settings, readsMayWrite, true);
        Door connections = InnoDbInspection.connectionFactory(settings);
        this.markers = new Witnesses(
                settings, () -> connections.open(settings.verifyTimeout().toMillis()), rows);
        this.keeping = new InnoDbKeeping(settings);
    }

    /** Checks that the server can take part in transactions. */
    public static MySqlDatabase check(AdapterSettings settings) throws SQLException {
        InnoDbFacts facts = InnoDbFacts.of(settings);
        facts.require(settings);
        return new MySqlDatabase(settings, facts.mySqlMarkers().using(new MySqlMarkerSql()), facts.readsMayWrite());
    }

    @Override
    public void configure(HikariConfig pool) {
        keepsReadOnlyMode = pool.getDataSource() == null && !pool.isReadOnly();
        super.configure(pool);
        OverlappingSockets.useWithConnectorJ(pool);
    }

    @Override
    public boolean configureForApplicationPool() {
        return true;
    }

    @Override
    public void setReadOnly(BorrowedConnection borrowed) throws SQLException {
        if (keepsReadOnlyMode) {
            KeptReadOnlyMode.begin(borrowed.connection());
        } else {
            borrowed.connection().setReadOnly(true);
        }
    }

    @Override
    public void beforeOwnTransactions(Connection connection) throws SQLException {
        KeptReadOnlyMode.end(connection);
    }

    @Override
    protected WorkBranch newBranch(BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException {
        if (!context.settings().readOnly()) {
            KeptReadOnlyMode.end(borrowed.connection());
        }
        Connection connection = Drivers.own(borrowed.connection(), settings.url());
        if (!Trials.isTrial(id)) {
            markers.prepareTable(connection);
        }
        boolean readOnly = readOnlyHint.isEnforced(context, borrowed);
        boolean captured = !readOnly && keeping.wordsOf(id, connection) != null;
        Owner owner = owners.of(connection);
        server.checkDirect(connection, owner);
        InnoDbWork work = new InnoDbWork(readOnly, readsMayWrite);
        boolean direct = ConnectionOwners.isDirect(connection, owner);
        boolean multiQueries = direct && !captured && ConnectorJ.allowsMultiQueries(connection);
        MySqlCommands commands = new MySqlCommands(
                id, settings, connection, owner, work, markers, departures, captured ? keeping : null, multiQueries);
        commands.start();
        if (keepsReadOnlyMode && context.settings().readOnly()) {
            borrowed.beforeGivingBack(pooled -> {
                if (work.mayHaveChangedSession()) {
                    KeptReadOnlyMode.end(pooled);
                }
            });
        }
        work.bindToSession(borrowed.connection());
        WorkGate gate = new WorkGate(id, borrowed.forApplication(), context, work, snapshots);
        return new TwoPhaseBranch(id, settings, borrowed, gate, commands).on(direct ? owner.seenBy(lockWaits()) : null);
    }

    /** Connector/J sends a switch of auto-commit even if it changes nothing. */
    @Override
    public void useAlone(Connection connection) throws SQLException {
        KeptReadOnlyMode.end(connection);
        if (!connection.getAutoCommit()) {
            connection.setAutoCommit(true);
        }
    }

    @Override
    public String lifeOf(Connection connection) {
        return LIFE;
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return new PlacePosition<>(() -> markers.rows().place(connection));
    }

    @Override
    public CommitMarkers commitMarkers() {
        return InnoDbMarkers.ofMySql(markers.rows());
    }

    @Override
    public RecoverableResource recoverable() {
        return new MySqlRecovery(settings, markers.rows());
    }

    @Override
    public String limits() {
        return readsMayWrite ? NO_TEMPORARY_TABLES + " " + InnoDbFacts.READS_ARE_PREPARED : NO_TEMPORARY_TABLES;
    }
}
