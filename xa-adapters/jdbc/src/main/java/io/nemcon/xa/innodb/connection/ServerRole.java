package io.nemcon.xa.innodb.connection;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Tells a primary from a replica. A primary that has become a replica keeps its connections, and MySQL even accepts
 * {@code XA COMMIT} there: the branch would stay prepared on the new primary, and replication would stop later.
 */
public final class ServerRole {

    private ServerRole() {}

    /** Throws if the server is read-only. The caller gives the connection up, because a new one may reach the primary. */
    public static void requirePrimary(Connection connection) throws SQLException {
        if (ServerList.isReadOnly(connection)) {
            throw new SQLException(
                    "the server is read-only (read_only or innodb_read_only is ON), so it is a replica or about to"
                            + " become one",
                    "HY000",
                    InnoDbErrors.READ_ONLY);
        }
    }
}
