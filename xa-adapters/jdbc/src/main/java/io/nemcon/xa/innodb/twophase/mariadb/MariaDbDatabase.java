package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.innodb.check.InnoDbFacts;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.database.InnoDbDatabase;
import io.nemcon.xa.innodb.failover.InnoDbMarkers;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.twophase.InnoDbKeeping;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

/**
 * A MariaDB database that was checked to be able to prepare. It never decides a transaction by its own commit: after a
 * restore or a failover, it could not be told from a database that never committed. Thread-safe.
 */
public final class MariaDbDatabase extends InnoDbDatabase {

    private final WitnessTable table;
    private final Departures departures = new Departures();
    private final WitnessTableMaker tableMaker;
    private final InnoDbKeeping keeping;

    /** Why a branch could not write its witness; empty if it can, or can create the table for it. */
    private volatile String hindrance;

    private MariaDbDatabase(AdapterSettings settings, WitnessTable table, boolean readsMayWrite, String hindrance) {
        super(settings, readsMayWrite, false);
        this.table = table;
        this.hindrance = hindrance;
        this.tableMaker = new WitnessTableMaker(settings, table);
        this.keeping = new InnoDbKeeping(settings);
    }

    /** Checks that the server can take part in transactions. */
    public static MariaDbDatabase check(AdapterSettings settings) throws SQLException {
        InnoDbFacts asked = InnoDbFacts.of(settings);
        asked.require(settings);
        WitnessTable table = Objects.requireNonNull(
                asked.table(), "the checks passed although there is no schema for" + " the commit marker table");
        return new MariaDbDatabase(settings, table, asked.readsMayWrite(), asked.hindrance());
    }

    /** The connection is in auto-commit mode: XA START suspends that, and the end of the branch restores it. */
    @Override
    protected WorkBranch newBranch(BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException {
        org.mariadb.jdbc.Connection connection = borrowed.connection().unwrap(org.mariadb.jdbc.Connection.class);
        if (!hindrance.isEmpty()) {
            requireTable(connection);
        }
        boolean readOnly = readOnlyHint.isEnforced(context, borrowed);
        InnoDbKeeping.Words kept = readOnly ? null : keeping.wordsOf(id, connection);
        Owner owner = owners.of(connection);
        server.checkDirect(connection, owner);
        MariaDbSession session = new MariaDbSession(connection, owner, table, id, settings.answerTimeout(), kept);
        session.start(readOnly);
        InnoDbWork work = new InnoDbWork(readOnly, readsMayWrite);
        work.bindToSession(borrowed.connection());
        WorkGate gate = new WorkGate(id, borrowed.forApplication(), context, work, snapshots);
        MariaDbCommands commands = new MariaDbCommands(
                id,
                settings,
                session,
                work,
                departures,
                tableMaker,
                owners.hasBinaryLog(connection),
                kept == null ? null : keeping.reports());
        return new TwoPhaseBranch(id, settings, borrowed, gate, commands).on(owner.seenBy(lockWaits()));
    }

    /**
     * Throws if the witness table is still missing, before any work is done that could not be prepared. Somebody may
     * have created it since.
     */
    private void requireTable(Connection connection) throws SQLException {
        if (!Queries.finds(connection, table.catalog("1"))) {
            throw new SQLException("resource " + settings.name() + ": " + hindrance);
        }
        hindrance = "";
    }

    @Override
    public void useAlone(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
    }

    @Override
    public String lifeOf(Connection connection) {
        return LIFE;
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return new PlacePosition<>(() -> MariaDbPlace.of(connection, table));
    }

    @Override
    public CommitMarkers commitMarkers() {
        return InnoDbMarkers.ofMariaDb(table);
    }

    @Override
    public RecoverableResource recoverable() {
        return new MariaDbRecovery(settings, table);
    }

    @Override
    public String limits() {
        return readsMayWrite ? InnoDbFacts.READS_ARE_PREPARED : "";
    }
}
