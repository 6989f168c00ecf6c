package io.nemcon.xa.inventory;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.recovery.Listed;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Reads the catalog of one kind of database for an {@link Inventory}. Loaded by {@link java.util.ServiceLoader}, so it
 * uses no class of its driver. Stateless.
 */
public interface InventoryDialect {

    /** Timeout of a wait for a table's lock. */
    int LOCK_TIMEOUT_SECONDS = 10;

    /**
     * A connection of somebody else.
     *
     * @param ofNemcon whether it is known to be one of Nemcon's, which an operator cannot have ignored
     */
    record Client(String user, String address, boolean ofNemcon) {
        public Client(String user, String address) {
            this(user, address, false);
        }
    }

    boolean accepts(String url);

    default Map<String, String> driverProperties() {
        return Map.of();
    }

    /** Returns the statement that limits the session's waits for locks to {@link #LOCK_TIMEOUT_SECONDS}. */
    String lockTimeoutSql();

    /** Returns Nemcon's objects. A schema comes after its contents. */
    List<DatabaseObject> objects(Catalog catalog) throws SQLException;

    /** Returns the reasons for which this user may not see all objects, branches or connections. */
    List<Obstacle> blindSpots(Catalog catalog) throws SQLException;

    /** Returns the other connections to this database. */
    List<Client> clients(Catalog catalog) throws SQLException;

    /** Returns the connections by which this server takes part in replication, as a source or as a replica. */
    List<Client> replicas(Catalog catalog) throws SQLException;

    /** Returns the undecided branches of the undo log, which may be damaged or half removed. */
    List<Listed> undecidedBranches(Catalog catalog) throws SQLException;

    /** Whether the list of prepared branches includes those of the server's other databases. */
    default boolean listsBranchesOfWholeServer() {
        return false;
    }

    /** Returns the statement that rolls back a prepared branch. */
    String rollbackSql(Listed branch);

    /** Returns the statement that keeps all other sessions out of these tables, until the transaction or session ends. */
    String lockSql(List<String> tables);

    /** Reads a branch of an undo log from the columns gtrid and bqual. */
    static Listed readBranch(ResultSet row) throws SQLException {
        byte[] gtrid = row.getBytes("gtrid");
        BranchId branch = BranchId.fromBytes(Gtrid.FORMAT_ID, gtrid, row.getBytes("bqual"));
        return new Listed(branch, branch == null ? HexFormat.of().formatHex(gtrid) : branch.toString(), 0);
    }
}
