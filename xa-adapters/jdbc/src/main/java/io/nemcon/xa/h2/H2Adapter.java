package io.nemcon.xa.h2;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.ScheduleDialect;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/** Adapter for H2: embedded, in memory or as a server. */
public final class H2Adapter
        implements DatabaseAdapter,
                ScheduleDialect.Provider,
                RedoDialect.Provider,
                CounterTable.Provider,
                LocalDialect {

    private static final String SCHEMA_NOT_FOUND = "90079";

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:h2:");
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        H2XaDataSource source = H2Database.openVerifiedDataSource(settings);
        return settings.mode() == Mode.UNDO ? new H2UndoDatabase(settings, source) : new H2Database(settings, source);
    }

    /**
     * Returns false. The pool's driver properties are usually meant for another database, which H2 replaces in tests,
     * and H2 fails on properties that it does not know.
     */
    @Override
    public boolean takesPoolProperties() {
        return false;
    }

    /** Runs the {@code INIT} script only if the schema that it chooses is missing, so that it cannot have run yet. */
    @Override
    public Connection openSideConnection(String url, Properties properties, long withinMs) throws SQLException {
        Properties others = new Properties();
        StringBuilder whole = new StringBuilder(url);
        properties.forEach((key, value) -> {
            if (key.toString().equalsIgnoreCase("INIT")) {
                whole.append(";INIT=")
                        .append(value.toString().replace("\\", "\\\\").replace(";", "\\;"));
            } else {
                others.put(key, value);
            }
        });
        try {
            return Connecting.connect(H2InitScript.keepSchemaChoice(whole.toString()), others, withinMs);
        } catch (SQLException e) {
            if (!SCHEMA_NOT_FOUND.equals(e.getSQLState())) {
                throw e;
            }
            return Connecting.connect(url, properties, withinMs);
        }
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        H2Probe probe = new H2Probe(settings);
        return settings.mode() == Mode.UNDO
                ? new UndoExaminee(settings, probe, new H2UndoSchema(), new H2UndoLog())
                : probe;
    }

    @Override
    public UndoSchema undoSchema() {
        return new H2UndoSchema();
    }

    @Override
    public RedoDialect redoDialect() {
        return new H2Redo();
    }

    @Override
    public String productName() {
        return "H2";
    }

    @Override
    public CounterTable counterTable(Connection connection, AdapterSettings settings) throws SQLException {
        return new H2CounterTable(connection, settings);
    }

    @Override
    public DecisionTable decisionTable(Connection connection) throws SQLException {
        return new H2DecisionTable(connection);
    }

    @Override
    public CommitRules commitRules(Connection connection) {
        return new H2CommitRules();
    }

    @Override
    public String localLimits(String url) {
        return H2Database.describeNetworkLimitations(url);
    }

    /** Its own undo log refuses a transaction that has written a table without guards. */
    @Override
    public ScheduleDialect scheduleDialect() {
        return new ScheduleDialect(
                "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) PRIMARY KEY, last_due BIGINT NOT NULL)",
                "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)",
                null,
                null);
    }
}
