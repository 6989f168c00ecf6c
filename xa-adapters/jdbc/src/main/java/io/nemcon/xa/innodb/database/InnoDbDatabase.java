package io.nemcon.xa.innodb.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.innodb.check.InnoDbServerWatch;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.InnoDbPool;
import io.nemcon.xa.innodb.connection.ReadOnlyHint;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.lockwait.InnoDbLockWaits;
import io.nemcon.xa.innodb.tables.SnapshotCounter;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.SQLException;

/** The checks and side connections that the branches of a MariaDB or MySQL database share. Thread-safe. */
public abstract class InnoDbDatabase implements AdaptedDatabase, CommitMarkers.Owner, DatabaseLockWaits.Owner {

    protected final AdapterSettings settings;
    protected final boolean readsMayWrite;
    protected final ConnectionOwners owners = new ConnectionOwners();
    protected final ReadOnlyHint readOnlyHint = new ReadOnlyHint();
    protected final InnoDbServerWatch server;
    protected final SnapshotCounter snapshots;
    private final DatabaseLockWaits lockWaits;

    /** @param readsMayWrite whether views call stored functions, so that any SELECT may write */
    protected InnoDbDatabase(AdapterSettings settings, boolean readsMayWrite, boolean mySql) {
        this.settings = settings;
        this.readsMayWrite = readsMayWrite;
        this.server = new InnoDbServerWatch(settings);
        this.snapshots = InnoDbInspection.snapshotCounter(settings);
        this.lockWaits = new DatabaseLockWaits(
                settings, InnoDbInspection.connectionFactory(settings), new InnoDbLockWaits(mySql));
    }

    @Override
    public void configure(HikariConfig pool) {
        InnoDbPool.configure(pool, settings);
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        try {
            server.beforeBranch();
            return newBranch(id, context, borrowed);
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
    }

    /** Starts the branch. Its connection is discarded after an SQLException. */
    protected abstract WorkBranch newBranch(BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException;

    @Override
    public final DatabaseLockWaits lockWaits() {
        return lockWaits;
    }

    @Override
    public void close() {
        server.close();
        lockWaits.close();
        snapshots.close();
    }
}
