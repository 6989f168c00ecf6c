package io.nemcon.xa.innodb;

import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.failover.PrimaryServer;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.SnapshotMarkers;
import io.nemcon.xa.innodb.check.InnoDbProbe;
import io.nemcon.xa.innodb.check.MySqlProbe;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbTimeouts;
import io.nemcon.xa.innodb.connection.ServerList;
import io.nemcon.xa.innodb.failover.InnoDbCounterTable;
import io.nemcon.xa.innodb.failover.InnoDbFailover;
import io.nemcon.xa.innodb.failover.InnoDbPrimary;
import io.nemcon.xa.innodb.local.InnoDbCommitRules;
import io.nemcon.xa.innodb.local.InnoDbSessions;
import io.nemcon.xa.innodb.risk.InnoDbCatalogChecks;
import io.nemcon.xa.innodb.tables.SnapshotCounter;
import io.nemcon.xa.innodb.twophase.mariadb.MariaDbDatabase;
import io.nemcon.xa.innodb.twophase.mysql.MySqlDatabase;
import io.nemcon.xa.innodb.undo.InnoDbUndoDatabase;
import io.nemcon.xa.innodb.undo.InnoDbUndoLog;
import io.nemcon.xa.innodb.undo.install.InnoDbUndoSchema;
import io.nemcon.xa.innodb.undo.sql.BranchNumbers;
import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.local.ServerSessions;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.ScheduleDialect;
import io.nemcon.xa.spi.ServerLists;
import io.nemcon.xa.timeouts.TimeoutDialect;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.internal.ScriptFormat;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the adapters for MariaDB and MySQL have in common. */
abstract class InnoDbAdapter
        implements DatabaseAdapter,
                ScheduleDialect.Provider,
                PrimaryServer.Provider,
                CounterTable.Provider,
                ServerLists,
                RedoDialect.Provider,
                LocalDialect,
                ScriptFormat,
                FailoverDialect.Provider,
                TimeoutDialect.Provider {

    /** The drivers move a connection between the servers of a list, even in the middle of a branch. */
    @Override
    public boolean worksOnApplicationPool(String url) {
        return ServerList.split(url).size() == 1;
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        if (settings.mode() == Mode.UNDO) {
            return InnoDbUndoDatabase.check(settings);
        }
        return Drivers.isMariaDb(settings.url()) ? MariaDbDatabase.check(settings) : MySqlDatabase.check(settings);
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        if (settings.mode() != Mode.UNDO) {
            return Drivers.isMariaDb(settings.url()) ? new InnoDbProbe(settings) : new MySqlProbe(settings);
        }
        return new UndoExaminee(settings, new InnoDbProbe(settings), undoSchema(), new InnoDbUndoLog(settings));
    }

    @Override
    public UndoSchema undoSchema() {
        return new InnoDbUndoSchema();
    }

    @Override
    public boolean endsStatementsAtEachSemicolon() {
        return true;
    }

    @Override
    public TimeoutDialect timeoutDialect(Connection connection, boolean byAdapter) throws SQLException {
        return InnoDbTimeouts.of(connection);
    }

    @Override
    public boolean needsKeepalive() {
        return true;
    }

    @Override
    public RedoDialect redoDialect() {
        return new InnoDbRedo(BranchNumbers.SEQUENCE);
    }

    @Override
    public @Nullable FailoverDialect failoverDialect(Connection pooled) throws SQLException {
        return InnoDbFailover.of(pooled);
    }

    @Override
    public CounterTable counterTable(Connection connection, AdapterSettings settings) throws SQLException {
        return new InnoDbCounterTable(connection, settings);
    }

    @Override
    public @Nullable ServerSessions sessions(Connection connection) throws SQLException {
        return InnoDbSessions.open(connection);
    }

    @Override
    public String primaryServer(Connection connection) throws SQLException {
        return InnoDbPrimary.of(connection);
    }

    @Override
    public CommitRules commitRules(Connection connection) throws SQLException {
        return new InnoDbCommitRules(connection);
    }

    @Override
    public CatalogChecks catalogChecks(AdapterSettings settings) {
        return new InnoDbCatalogChecks(settings);
    }

    @Override
    public SnapshotMarkers snapshotMarkers(SharedConnection connection) {
        return new SnapshotCounter(connection);
    }

    @Override
    public List<String> split(String url) {
        return ServerList.split(url);
    }

    @Override
    public boolean isReadOnly(Connection connection) throws SQLException {
        return ServerList.isReadOnly(connection);
    }

    /** The time does not go through the session's zone, in which one hour of the year is ambiguous. */
    @Override
    public ScheduleDialect scheduleDialect() {
        return new ScheduleDialect(
                "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin"
                        + " PRIMARY KEY, last_due BIGINT NOT NULL) ENGINE=InnoDB",
                "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000",
                "SELECT 1 FROM DUAL WHERE @nemcon_capture IS NOT NULL AND NOT EXISTS (SELECT 1 FROM"
                        + " information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()"
                        + " AND TABLE_NAME = 'nemcon_settled_scheduled_once')",
                null);
    }
}
