package io.nemcon.xa.innodb;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.connection.ServerList;
import io.nemcon.xa.innodb.tables.MySqlDecisionTable;
import io.nemcon.xa.innodb.tables.MySqlMarkerSql;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.twophase.mariadb.MariaDbRecovery;
import io.nemcon.xa.innodb.twophase.mysql.MySqlRecovery;
import io.nemcon.xa.innodb.undo.InnoDbUndoLog;
import io.nemcon.xa.innodb.xid.XaRecover;
import io.nemcon.xa.recovery.LedgerLocks;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoRecovery;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the traces of each mode in MariaDB and MySQL. Other servers that speak their protocol have only local mode. */
public final class InnoDbRecoveryDialect implements RecoveryDialect {

    private static final String TABLE_NAMED =
            "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ";

    /** Finds an installation that only captures changes for a redo log. */
    private static final String REDO_CAPTURE = "SELECT 1 FROM information_schema.ROUTINES"
            + " WHERE ROUTINE_SCHEMA = DATABASE() AND ROUTINE_NAME = 'nemcon_keep'";

    /** Whether MySQL lets this user list prepared branches; null if that has to be found out. */
    private @Nullable Boolean mayRecover;

    @Override
    public boolean accepts(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return "MySQL".equals(product) || "MariaDB".equals(product);
    }

    @Override
    public boolean isReadOnlyServer(Connection connection) throws SQLException {
        return ServerList.isReadOnly(connection);
    }

    @Override
    public Tables tables(Mode mode, AdapterSettings settings, Connection connection) throws SQLException {
        boolean present = mode == Mode.UNDO
                ? Queries.finds(connection, TABLE_NAMED + "'nemcon_branches'")
                        && !Queries.finds(connection, REDO_CAPTURE)
                : Queries.finds(connection, markers(settings, connection).catalog("1"));
        return present ? Tables.PRESENT : Tables.MISSING;
    }

    @Override
    public List<Listed> branches(Mode mode, Tables tables, AdapterSettings settings, Connection connection)
            throws SQLException {
        if (mode == Mode.UNDO) {
            return Queries.finds(connection, "SELECT 1 FROM nemcon_branches WHERE state IN ('V', 'U') LIMIT 1")
                            && !isReadOnlyServer(connection)
                    ? new InnoDbUndoLog(settings).listUndecided(connection)
                    : List.of();
        }
        if (ServerKind.isMySql(connection)) {
            return preparedInMySql(tables, settings, connection);
        }
        DatabaseMetaData server = connection.getMetaData();
        boolean mariaDb = (server.getDatabaseProductName() + server.getDatabaseProductVersion()).contains("MariaDB");
        // Releases before 10.5 roll a prepared branch back when its connection ends, and have only local mode.
        boolean keepsBranches = server.getDatabaseMajorVersion() * 100 + server.getDatabaseMinorVersion() >= 1005;
        return mariaDb && (keepsBranches || tables == Tables.PRESENT) ? XaRecover.list(connection) : List.of();
    }

    /** A user who may not list prepared branches can still see their commit markers, which are uncommitted rows. */
    private List<Listed> preparedInMySql(Tables tables, AdapterSettings settings, Connection connection)
            throws SQLException {
        boolean allowed = mayRecover == null ? hasRecoverPrivilege(connection) : mayRecover;
        mayRecover = allowed;
        if (!allowed && (tables == Tables.MISSING || !hasUncommittedRows(markers(settings, connection), connection))) {
            return List.of();
        }
        try {
            List<Listed> prepared = XaRecover.list(connection);
            mayRecover = true;
            return prepared;
        } catch (SQLException e) {
            mayRecover = null;
            throw new SQLException(
                    "XA RECOVER failed, for which MySQL requires GRANT XA_RECOVER_ADMIN ON *.* TO "
                            + settings.userInWords(),
                    e.getSQLState(),
                    e.getErrorCode(),
                    e);
        }
    }

    /** Reads the grants, because MariaDB's driver would log the error of an attempt. A compatible server may have none. */
    private static boolean hasRecoverPrivilege(Connection connection) throws SQLException {
        try {
            return Queries.texts(connection, "SHOW GRANTS").stream()
                    .anyMatch(grant -> grant.contains("XA_RECOVER_ADMIN"));
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return false;
        }
    }

    private static boolean hasUncommittedRows(WitnessTable table, Connection connection) throws SQLException {
        String count = "SELECT COUNT(*) FROM " + table.name() + " WHERE outcome = 'C'";
        return Queries.findsUncommitted(connection, count + " HAVING COUNT(*) > " + Queries.text(connection, count));
    }

    @Override
    public RecoverableResource recovery(Mode mode, AdapterSettings settings, Connection connection)
            throws SQLException {
        if (mode == Mode.UNDO) {
            return new UndoRecovery(settings, new InnoDbUndoLog(settings));
        }
        return ServerKind.isMySql(connection)
                ? new MySqlRecovery(
                        settings, WitnessRows.of(connection, settings).using(new MySqlMarkerSql()))
                : new MariaDbRecovery(settings, markers(settings, connection));
    }

    @Override
    public @Nullable DecisionTable decisionTable(Connection connection) throws SQLException {
        return ServerKind.isMySql(connection) ? new MySqlDecisionTable(connection) : null;
    }

    /** Drivers call the database a catalog or a schema, depending on their options. */
    private static WitnessTable markers(AdapterSettings settings, Connection connection) throws SQLException {
        String schema = connection.getSchema();
        WitnessTable table = WitnessTable.of(settings, schema == null ? connection.getCatalog() : schema);
        return table == null ? new WitnessTable("") : table;
    }

    @Override
    public LedgerLocks ledgerLocks() {
        return new InnoDbLedgerLocks();
    }
}
