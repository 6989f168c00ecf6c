package io.nemcon.xa.postgresql;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.failover.PrimaryServer;
import io.nemcon.xa.internal.WritableServers;
import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.ScheduleDialect;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.timeouts.TimeoutDialect;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.internal.ScriptFormat;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Adapter for PostgreSQL, and for what speaks its protocol and has its two-phase commit. */
public final class PostgresAdapter
        implements DatabaseAdapter,
                ScheduleDialect.Provider,
                PrimaryServer.Provider,
                WritableServers.ChosenByDriver,
                CounterTable.Provider,
                RedoDialect.Provider,
                LocalDialect,
                ScriptFormat,
                TimeoutDialect.Provider {

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:postgresql:");
    }

    @Override
    public List<String> urlsOfServers(String url) {
        return PostgresServerList.split(url);
    }

    @Override
    public String connectionType() {
        return "org.postgresql.core.BaseConnection";
    }

    @Override
    public String reasonToStayLocal(AdapterSettings settings) throws SQLException {
        return PostgresFunctions.reasonNotToPrepare(settings);
    }

    @Override
    public boolean worksOnApplicationPool(String url) {
        return true;
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        return settings.mode() == Mode.UNDO ? new PostgresUndoDatabase(settings) : PostgresDatabase.check(settings);
    }

    @Override
    public boolean knowsLocalMode() {
        return true;
    }

    @Override
    public boolean knowsLocalMode(AdapterSettings settings) {
        return PostgresFunctions.sufficeForLocalMode(settings);
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        Examinee prepares = new PostgresProbe(settings);
        return settings.mode() == Mode.UNDO
                ? new UndoExaminee(settings, prepares, undoSchema(), new PostgresUndoLog())
                : prepares;
    }

    @Override
    public UndoSchema undoSchema() {
        return new PostgresUndoSchema();
    }

    @Override
    public String addHeaderAndFooter(String statements) {
        return "\\set ON_ERROR_STOP on\nBEGIN;\n" + statements + "\nCOMMIT;\n";
    }

    @Override
    public TimeoutDialect timeoutDialect(Connection connection, boolean byAdapter) throws SQLException {
        return PostgresTimeouts.of(connection, byAdapter);
    }

    @Override
    public boolean needsKeepalive() {
        return false;
    }

    @Override
    public RedoDialect redoDialect() {
        return new PostgresRedo();
    }

    @Override
    public ScheduleDialect scheduleDialect() {
        return new ScheduleDialect(
                "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) PRIMARY KEY, last_due BIGINT NOT NULL)",
                "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM clock_timestamp()) * 1000) AS BIGINT)",
                "SELECT 1 WHERE current_setting('nemcon.capture', true) = 'on' AND NOT EXISTS (SELECT FROM"
                        + " pg_catalog.pg_class v JOIN pg_catalog.pg_namespace s ON s.oid = v.relnamespace"
                        + " WHERE s.nspname = 'nemcon_settled' AND v.relname = 'scheduled_once')",
                "SELECT 1 FROM pg_catalog.pg_publication WHERE puballtables");
    }

    // ---- local mode over plain JDBC, for a server that lacks functions or a wrapper that hides the driver

    @Override
    public CounterTable counterTable(Connection connection, AdapterSettings settings) {
        return new PostgresCounterTable();
    }

    @Override
    public String primaryServer(Connection connection) throws SQLException {
        return PostgresIdentity.primaryServerOf(question -> Queries.text(connection, question));
    }

    @Override
    public String productName() {
        return "PostgreSQL";
    }

    @Override
    public DecisionTable decisionTable(Connection connection) {
        return PostgresDecisionTable.overPlainJdbc();
    }

    @Override
    public CommitRules commitRules(Connection connection) throws SQLException {
        return new PostgresCommitRules(connection);
    }
}
