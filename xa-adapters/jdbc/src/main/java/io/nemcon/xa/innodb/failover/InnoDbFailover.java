package io.nemcon.xa.innodb.failover;

import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.connection.ServerList;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** How failovers of MariaDB and MySQL are noticed. Thread-safe. */
public final class InnoDbFailover implements FailoverDialect {

    private InnoDbFailover() {}

    /** Returns null for other servers that speak MySQL's protocol, which local mode accepts too. */
    public static @Nullable InnoDbFailover of(Connection connection) throws SQLException {
        DatabaseMetaData server = connection.getMetaData();
        return ServerKind.isMySql(connection)
                        || (server.getDatabaseProductName() + server.getDatabaseProductVersion()).contains("MariaDB")
                ? new InnoDbFailover()
                : null;
    }

    /** Reads no transactional table, so that it begins no transaction. */
    @Override
    public Server server(Connection pooled) throws SQLException {
        Server server;
        try (Statement statement = pooled.createStatement();
                ResultSet row = statement.executeQuery("SELECT CONCAT_WS('/', @@hostname, @@port, @@server_id, "
                        + ConnectionOwners.serverStarted(pooled) + "), CAST(@@read_only AS CHAR) IN ('0', 'OFF')"
                        + " AND CAST(@@innodb_read_only AS CHAR) IN ('0', 'OFF')")) {
            row.next();
            server = new Server(row.getString(1), !row.getBoolean(2));
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            server = new Server("", isReadOnly(pooled)); // A variable is missing, or may not be read.
        }
        return server;
    }

    @Override
    public boolean isReadOnly(Connection pooled) throws SQLException {
        return ServerList.isReadOnly(pooled);
    }
}
