package io.nemcon.xa.innodb.connection;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the driver passes {@link Connection#setReadOnly} on to the server, which depends on its version and
 * options. If it does, a read-only branch can't write a commit marker, and needs none. If it does not, the branch may
 * write, as it could without Nemcon. Thread-safe.
 */
public final class ReadOnlyHint {
    private static final String IS_READ_ONLY =
            "SHOW SESSION VARIABLES WHERE Variable_name IN ('tx_read_only', 'transaction_read_only')";

    /** Null until the first read-only branch has begun. */
    private volatile @Nullable Boolean reachesServer;

    /** Whether the branch is to run in a READ ONLY transaction. Its connection has been given the hint already. */
    public boolean isEnforced(BranchContext branch, BorrowedConnection borrowed) throws SQLException {
        if (!branch.settings().readOnly() && !borrowed.hasReadOnlyPool()) {
            return false;
        }
        Boolean known = reachesServer;
        if (known == null) {
            known = isSessionReadOnly(borrowed.connection());
            reachesServer = known;
        }
        return known;
    }

    public static boolean isSessionReadOnly(Connection connection) throws SQLException {
        return Queries.matches(connection, IS_READ_ONLY, row -> row.getString(2).equals("ON"));
    }
}
