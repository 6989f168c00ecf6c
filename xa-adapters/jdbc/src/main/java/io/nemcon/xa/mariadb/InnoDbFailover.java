package io.nemcon.xa.mariadb;

import io.nemcon.xa.failover.CommitEvidence;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.mariadb.undo.ServerKind;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How failovers of MariaDB and MySQL are noticed. Two-phase mode has its commit markers as evidence, and MariaDB's undo
 * log numbers its branches. Everything else relies on GTIDs. Thread-safe.
 */
final class InnoDbFailover implements FailoverDialect {

    private final @Nullable CommitEvidence evidence;

    private InnoDbFailover(@Nullable CommitEvidence evidence) {
        this.evidence = evidence;
    }

    /** Returns null for other servers that speak MySQL's protocol, which local mode accepts too. */
    static @Nullable InnoDbFailover of(AdapterSettings settings, Connection connection) throws SQLException {
        boolean mySql = ServerKind.isMySql(connection);
        DatabaseMetaData server = connection.getMetaData();
        if (!mySql && !(server.getDatabaseProductName() + server.getDatabaseProductVersion()).contains("MariaDB")) {
            return null;
        }
        if (settings.mode() == Mode.TWO_PHASE) {
            return new InnoDbFailover(
                    mySql
                            ? new MySqlMarkerEvidence(WitnessRows.of(connection, settings))
                            : new MariaDbMarkerEvidence(Objects.requireNonNull(
                                    WitnessTable.of(settings, Queries.text(connection, "SELECT DATABASE()")))));
        }
        if (mySql) {
            return new InnoDbFailover(new MySqlGtids());
        }
        return new InnoDbFailover(settings.mode() == Mode.UNDO ? null : new MariaDbGtids());
    }

    /** Reads no table, so that it begins no transaction. An error of a second only makes the group check once more. */
    @Override
    public String serverRun(Connection pooled) throws SQLException {
        try (Statement statement = pooled.createStatement()) {
            long uptime;
            try (ResultSet row = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Uptime'")) {
                uptime = row.next() ? row.getLong(2) : 0;
            }
            try (ResultSet row = statement.executeQuery("SELECT @@hostname, @@port, @@server_id, UNIX_TIMESTAMP()")) {
                row.next();
                return row.getString(1) + ":" + row.getString(2) + "/" + row.getString(3) + "/"
                        + (row.getLong(4) - uptime);
            }
        }
    }

    @Override
    public boolean isReadOnly(Connection pooled) throws SQLException {
        return ServerList.isReadOnly(pooled);
    }

    @Override
    public @Nullable CommitEvidence evidence() {
        return evidence;
    }
}
