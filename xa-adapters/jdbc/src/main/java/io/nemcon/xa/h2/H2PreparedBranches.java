package io.nemcon.xa.h2;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.twophase.BranchXid;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls which connection may finish each prepared branch of an H2 database. H2 also lists the branches of live
 * connections, and lets any connection finish them. It then acknowledges the owner's commit even if the other
 * connection rolled back. Therefore:
 *
 * <ul>
 *   <li>A branch that its transaction is still completing is left to that transaction.
 *   <li>A branch that its transaction has abandoned is finished on its own connection, which is parked here.
 *   <li>Any other branch is left over from an earlier process, and is finished by name.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class H2PreparedBranches {

    private static final Logger LOG = LoggerFactory.getLogger(H2PreparedBranches.class);

    private final H2XaDataSource source;
    private final Set<BranchId> ownedByTransactions = ConcurrentHashMap.newKeySet();
    private final Map<BranchId, H2Connection> parkedConnections = new ConcurrentHashMap<>();

    H2PreparedBranches(H2XaDataSource source) {
        this.source = source;
    }

    void markOwnedByTransaction(BranchId branch) {
        ownedByTransactions.add(branch);
    }

    void releaseOwnership(BranchId branch) {
        ownedByTransactions.remove(branch);
    }

    /**
     * Keeps the connection of a prepared branch that its transaction has abandoned, for the recovery agent to finish.
     */
    void parkConnection(BranchId branch, H2Connection connection) {
        parkedConnections.put(branch, connection);
    }

    /** Whether a new connection sees the branch in H2's list of prepared transactions. */
    boolean isPrepared(BranchId branch) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            return isPrepared(connection, branch);
        }
    }

    static boolean isPrepared(Connection connection, BranchId branch) throws SQLException {
        return listPreparedNames(connection).contains(H2Names.of(branch));
    }

    /**
     * Terminates a session whose state is unknown, and rolls back the branch if the session left it prepared. Returns
     * false if the session has not disappeared by the deadline, or the branch is still prepared.
     */
    boolean terminateSessionAndRollBack(BranchId branch, H2Session session, Deadline deadline) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            return session.terminate(connection, deadline) && rollBackIfPrepared(connection, branch);
        }
    }

    /**
     * Rolls back a branch whose session is gone, and returns whether it is no longer prepared. A session that is
     * closing by itself leaves the session list before it rolls back its branch. If its rollback wins the race, H2
     * wrongly reports that the database has been closed. So the list of prepared transactions decides the result, not
     * the error.
     */
    boolean rollBackIfPrepared(Connection connection, BranchId branch) throws SQLException {
        if (!isPrepared(connection, branch)) {
            return true;
        }
        try {
            finish(connection, H2Names.of(branch), false);
        } catch (SQLException e) {
            if (isPrepared(branch)) {
                throw e;
            }
            return true;
        }
        return !isPrepared(connection, branch);
    }

    /**
     * Commits or rolls back a prepared branch on a new connection. Returns false if the branch was not prepared, or is
     * still prepared afterwards.
     */
    boolean finishByName(BranchId branch, boolean commit) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            if (!isPrepared(connection, branch)) {
                return false;
            }
            finish(connection, H2Names.of(branch), commit);
            return !isPrepared(connection, branch);
        }
    }

    static void finish(Connection connection, String name, boolean commit) throws SQLException {
        Queries.execute(connection, finishSql(name, commit));
    }

    static String finishSql(String name, boolean commit) {
        return (commit ? "COMMIT" : "ROLLBACK") + " TRANSACTION " + H2Names.quoted(name);
    }

    static List<String> listPreparedNames(Connection connection) throws SQLException {
        String query = "SELECT TRANSACTION_NAME FROM INFORMATION_SCHEMA.IN_DOUBT ORDER BY TRANSACTION_NAME";
        return Queries.texts(connection, query);
    }

    boolean isOwnedByTransaction(BranchId branch) {
        return ownedByTransactions.contains(branch);
    }

    /**
     * Commits or rolls back a parked branch on its own connection. Returns false if the branch is not parked, is
     * already finished, or its connection is broken.
     */
    boolean finishOnParkedConnection(BranchId branch, boolean commit) throws XAException, SQLException {
        H2Connection connection = parkedConnections.get(branch);
        if (connection == null) {
            return false;
        }
        if (!isPrepared(branch)) { // Already finished elsewhere, but H2 would still acknowledge the command.
            closeParkedConnection(branch, connection);
            return false;
        }
        BranchXid xid = new BranchXid(branch);
        try {
            if (commit) {
                connection.xaResource().commit(xid, false);
            } else {
                connection.xaResource().rollback(xid);
            }
        } catch (XAException e) {
            if (connection.isAlive()) {
                throw e;
            }
            closeParkedConnection(branch, connection); // If the branch is still prepared, it can be finished by name.
            return false;
        }
        closeParkedConnection(branch, connection);
        LOG.info("branch {} was {} on its own connection", branch, commit ? "committed" : "rolled back");
        return true;
    }

    private void closeParkedConnection(BranchId branch, H2Connection connection) throws SQLException {
        parkedConnections.remove(branch, connection);
        connection.setHoldsPreparedBranch(false);
        connection.close();
    }
}
