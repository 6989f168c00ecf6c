package io.nemcon.xa.h2;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.twophase.BranchXid;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may end which prepared branch of one H2 database. H2 lists the branches of living connections too, and
 * lets any connection end them; the owner's own commit is then acknowledged, whatever the other one did. So a branch
 * whose owner is working on it is left to the owner. One whose owner gave up is ended on its own connection, which is
 * parked here. Any other is left from an earlier process, and is ended by its name. Thread-safe.
 */
final class H2Prepared {

    private static final Logger LOG = LoggerFactory.getLogger(H2Prepared.class);

    private final H2XaDataSource source;
    private final Set<BranchId> owned = ConcurrentHashMap.newKeySet();
    private final Map<BranchId, H2Connection> parked = new ConcurrentHashMap<>();

    H2Prepared(H2XaDataSource source) {
        this.source = source;
    }

    void ownerIsAtIt(BranchId branch) {
        owned.add(branch);
    }

    void ownerLeft(BranchId branch) {
        owned.remove(branch);
    }

    /** Keeps the connection of a prepared branch whose owner gave up. */
    void park(BranchId branch, H2Connection connection) {
        parked.put(branch, connection);
    }

    /** Whether a branch is prepared and has not ended, as seen from another connection. */
    boolean lists(BranchId branch) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            return lists(connection, branch);
        }
    }

    static boolean lists(Connection connection, BranchId branch) throws SQLException {
        return names(connection).contains(H2Names.of(branch));
    }

    /**
     * Ends a session of which no more is known, and rolls back what it left prepared. Returns false if the session is
     * not seen to be gone, or the branch is prepared all the same.
     */
    boolean undo(BranchId branch, H2Session session, Deadline deadline) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            return session.end(connection, deadline) && rollBackIfListed(connection, branch);
        }
    }

    /**
     * Rolls back a branch whose session is gone, and returns whether it is not prepared any more. A session that ends
     * by itself leaves the list before it rolls its branch back. If that is quicker, H2 answers that the database has
     * been closed, though only the transaction is; so the prepared list counts, and not the error.
     */
    boolean rollBackIfListed(Connection connection, BranchId branch) throws SQLException {
        if (!lists(connection, branch)) {
            return true;
        }
        try {
            finish(connection, H2Names.of(branch), false);
        } catch (SQLException e) {
            if (lists(branch)) {
                throw e;
            }
            return true;
        }
        return !lists(connection, branch);
    }

    /**
     * Ends a prepared branch over another connection than its own. Returns false if it was not prepared, or still is.
     */
    boolean finishByName(BranchId branch, boolean commit) throws SQLException {
        try (Connection connection = source.plainConnection()) {
            if (!lists(connection, branch)) {
                return false;
            }
            finish(connection, H2Names.of(branch), commit);
            return !lists(connection, branch);
        }
    }

    static void finish(Connection connection, String name, boolean commit) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(statement(name, commit));
        }
    }

    static String statement(String name, boolean commit) {
        return (commit ? "COMMIT" : "ROLLBACK") + " TRANSACTION " + H2Names.quoted(name);
    }

    static List<String> names(Connection connection) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT TRANSACTION_NAME FROM INFORMATION_SCHEMA.IN_DOUBT ORDER BY TRANSACTION_NAME")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    boolean isOwned(BranchId branch) {
        return owned.contains(branch);
    }

    /**
     * Ends a parked branch on its own connection. Returns false if it is not parked, has ended already, or its
     * connection is broken.
     */
    boolean finishParked(BranchId branch, boolean commit) throws XAException, SQLException {
        H2Connection connection = parked.get(branch);
        if (connection == null) {
            return false;
        }
        if (!lists(
                branch)) { // somebody else ended it, and its own connection would acknowledge the command all the same
            letGo(branch, connection);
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
            letGo(branch, connection); // if the branch is still there it needs no connection of its own
            return false;
        }
        letGo(branch, connection);
        LOG.info("branch {} was {} on its own connection", branch, commit ? "committed" : "rolled back");
        return true;
    }

    private void letGo(BranchId branch, H2Connection connection) throws SQLException {
        parked.remove(branch, connection);
        connection.holdsPrepared(false);
        connection.close();
    }
}
