package io.nemcon.xa.socket;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A database whose connections may end at a pooler. A pooler reconnects to the server behind an open client connection,
 * so such a connection outlives a restart, a restore or a failover.
 */
public interface ChangingServer {

    /**
     * Whether this unused connection of the pool leads to another run of the server than when that run was last asked
     * for. Sends nothing over a direct connection.
     */
    boolean hasServerChanged(Connection connection) throws SQLException;
}
