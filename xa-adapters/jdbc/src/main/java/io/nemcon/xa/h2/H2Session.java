package io.nemcon.xa.h2;

import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Identifies a connection's database session. The start time is included, because a restarted server reuses session
 * ids.
 */
record H2Session(int id, String startTime) {

    static final String HAS_UNCOMMITTED_CHANGES =
            "SELECT CONTAINS_UNCOMMITTED FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = SESSION_ID()";

    private static final String SELECT_CURRENT_SESSION =
            "SELECT SESSION_ID, CAST(SESSION_START AS VARCHAR) FROM INFORMATION_SCHEMA.SESSIONS"
                    + " WHERE SESSION_ID = SESSION_ID()";
    private static final String FROM_MATCHING_SESSION =
            " FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = ? AND CAST(SESSION_START AS VARCHAR) = ?";

    static H2Session of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(SELECT_CURRENT_SESSION)) {
            if (!rows.next()) {
                throw new SQLException("H2 does not list the current session in INFORMATION_SCHEMA.SESSIONS", "HY000");
            }
            return new H2Session(rows.getInt(1), rows.getString(2));
        }
    }

    /**
     * Terminates the session from another connection, so that none of its commands can still take effect. H2 then rolls
     * back its work, even if that is prepared. A session that is already closing because its connection broke stays
     * listed until it has released everything, and this method waits for that.
     *
     * @return true if the session is gone, even if it was already gone before the call
     * @throws SQLException if the other connection's user is not an administrator, and so cannot see or terminate other
     *     sessions
     */
    boolean terminate(Connection other, Deadline deadline) throws SQLException {
        requireAdministrator(other);
        if (!querySessionRow(other, "SELECT ABORT_SESSION(SESSION_ID)")) {
            return true;
        }
        while (querySessionRow(other, "SELECT SESSION_ID")) {
            if (!deadline.pause()) {
                return false;
            }
        }
        return true;
    }

    private static void requireAdministrator(Connection other) throws SQLException {
        if (!isAdministrator(other)) {
            throw new SQLException(
                    "only an H2 administrator can check whether the branch's session has ended; run"
                            + " ALTER USER ... ADMIN TRUE",
                    "42501");
        }
    }

    static boolean isAdministrator(Connection connection) throws SQLException {
        return Queries.isTrue(
                connection, "SELECT IS_ADMIN FROM INFORMATION_SCHEMA.USERS WHERE USER_NAME = CURRENT_USER");
    }

    private boolean querySessionRow(Connection other, String selectClause) throws SQLException {
        return Queries.finds(other, selectClause + FROM_MATCHING_SESSION, id, startTime);
    }
}
