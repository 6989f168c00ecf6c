package io.nemcon.xa.innodb.failover;

import io.nemcon.agent.Position.ServerQuestion;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.ServerList;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Identifies a MariaDB or MySQL server that is the only primary of its databases. */
public final class InnoDbPrimary {

    private static final Logger LOG = LoggerFactory.getLogger(InnoDbPrimary.class);

    /** Finds a row on a member of a Galera cluster, of a replication group with several primaries, or of NDB Cluster. */
    private static final String SEVERAL_PRIMARIES = "SHOW GLOBAL VARIABLES WHERE Variable_name = 'ndb_version'"
            + " OR Variable_name = 'wsrep_provider' AND Value NOT IN ('', 'none')"
            + " OR Variable_name = 'group_replication_single_primary_mode' AND Value = 'OFF'";

    /** Distributed databases that speak MySQL's protocol, and whose answers may come from any of their servers. */
    private static final Pattern DISTRIBUTED = Pattern.compile("TiDB|Vitess|OceanBase", Pattern.CASE_INSENSITIVE);

    /** The class of SQLSTATEs for statements that the server does not understand or permit. */
    private static final String SYNTAX_OR_ACCESS = "42";

    /** What MySQL 5.7 says to a query of its status in {@code information_schema}. */
    private static final int FEATURE_DISABLED = 3167;

    /** Longer names are cut, so that the id stays within its limit. */
    private static final int HOST_LENGTH_MAX = 120;

    /**
     * A server tells its start only to the second. No work begins in that second, because a restart within it would get
     * the same name, and nobody would look for lost commits.
     */
    private static final String AWAIT_NEXT_SECOND = "DO SLEEP(1 - MICROSECOND(NOW(6)) / 1000000)";

    private InnoDbPrimary() {}

    static boolean isOnlyPrimary(Connection connection) throws SQLException {
        if (DISTRIBUTED
                        .matcher(connection.getMetaData().getDatabaseProductVersion())
                        .find()
                || ServerList.isReadOnly(connection)) {
            return false;
        }
        try {
            return Queries.text(connection, SEVERAL_PRIMARIES) == null;
        } catch (SQLException e) {
            if (!isUnsupported(e)) {
                throw e;
            }
            return false;
        }
    }

    private static boolean isUnsupported(SQLException error) {
        return String.valueOf(error.getSQLState()).startsWith(SYNTAX_OR_ACCESS)
                || error.getErrorCode() == FEATURE_DISABLED;
    }

    /** See {@link ServerQuestion#ask}. The server's UUID would not do, because a physical copy keeps it. */
    public static String of(Connection connection) throws SQLException {
        if (!isOnlyPrimary(connection)) {
            return "";
        }
        try (Statement statement = connection.createStatement()) {
            String server;
            boolean justStarted;
            try (ResultSet row = statement.executeQuery("SELECT LEFT(@@hostname, " + HOST_LENGTH_MAX + "), @@port, "
                    + ConnectionOwners.serverStarted(connection) + ", UNIX_TIMESTAMP()")) {
                row.next();
                long started = row.getLong(3);
                if (started == 0) {
                    return "";
                }
                justStarted = row.getLong(4) == started;
                server = "the server " + row.getString(1) + ":" + row.getString(2) + " that was started at "
                        + Instant.ofEpochSecond(started);
            }
            if (justStarted) {
                statement.execute(AWAIT_NEXT_SECOND);
            }
            return server;
        } catch (SQLException e) {
            if (!isUnsupported(e)) {
                throw e;
            }
            LOG.debug("the server does not tell when it was started", e);
            return "";
        }
    }
}
