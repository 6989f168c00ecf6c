package io.nemcon.xa.mysql;

import io.nemcon.agent.internal.DriverObjects;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.local.QualifiedTable;
import io.nemcon.xa.mariadb.MariaDbAdapter;
import io.nemcon.xa.mariadb.MariaDbKeeping;
import io.nemcon.xa.mariadb.undo.MariaDbUndoSchema;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.internal.ScriptFormat;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import javax.sql.XADataSource;

/** Adapter for MySQL 8.0.30 and later. */
public final class MySqlAdapter implements DatabaseAdapter, RedoDialect.Provider, LocalDialect, ScriptFormat {

    /** The property that makes undo mode use Connector/J although MariaDB's driver is on the class path. */
    public static final String USE_CONNECTOR_J = "nemcon.useConnectorJ";

    private static final String XA_DATA_SOURCE = "com.mysql.cj.jdbc.MysqlXADataSource";
    private static final String MARIADB_DRIVER = "org.mariadb.jdbc.Driver";

    private final MariaDbAdapter undoMode = new MariaDbAdapter();

    @Override
    public boolean accepts(String url) {
        return url.startsWith(MySqlUrls.SCHEME);
    }

    /** Undo mode prefers MariaDB's driver, because existing URLs may have options that only this driver knows. */
    @Override
    public String urlForDriver(String url) {
        return isOnClassPath(MARIADB_DRIVER) ? MySqlUrls.forMariaDbDriver(url) : MySqlUrls.forConnectorJ(url, Map.of());
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        Optional<Finding> problem = problem(settings);
        if (problem.isPresent()) {
            throw new SQLException(
                    "resource " + settings.name() + ": " + problem.get().sentence());
        }
        return settings.mode() == Mode.UNDO
                ? undoMode.open(forUndoMode(settings))
                : twoPhase(settings).open(settings);
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        Optional<Finding> problem = problem(settings);
        if (problem.isPresent()) {
            return new RefusedProbe(problem.get());
        }
        return settings.mode() == Mode.UNDO
                ? undoMode.examinee(forUndoMode(settings))
                : twoPhase(settings).examinee(settings);
    }

    @Override
    public UndoSchema undoSchema() {
        return new MariaDbUndoSchema();
    }

    /** Returns what rules these settings out before any connection is tried. */
    private static Optional<Finding> problem(AdapterSettings settings) {
        if (!MySqlUrls.namesOneServer(settings.url())) {
            return Optional.of(Finding.problem(
                    "one server",
                    "the URL does not name exactly one server; failover and load-balancing URLs are not supported,"
                            + " because recovery must reach the server on which a branch was prepared",
                    "use jdbc:mysql://host:port/database, with an address that always leads to the primary"));
        }
        if (usesConnectorJ(settings) && !isOnClassPath(XA_DATA_SOURCE)) {
            return Optional.of(Finding.problem(
                    "driver",
                    "MySQL Connector/J is not on the class path",
                    "add com.mysql:mysql-connector-j; for the nemcon command, put the driver's jar on"
                            + " NEMCON_CLASSPATH"));
        }
        return Optional.empty();
    }

    private static boolean usesConnectorJ(AdapterSettings settings) {
        return settings.mode() != Mode.UNDO
                || Boolean.parseBoolean(settings.properties().get(USE_CONNECTOR_J))
                || !isOnClassPath(MARIADB_DRIVER);
    }

    private static boolean isOnClassPath(String className) {
        return DriverObjects.whyNotFound(className).isEmpty();
    }

    /** The options go into the URL, where the driver ignores those that it does not know, as a plain pool has it do. */
    private static VendorAdapter twoPhase(AdapterSettings settings) {
        String url = MySqlUrls.forConnectorJ(settings.url(), settings.optionsOfDriver());
        XADataSource driver = DriverObjects.make(XADataSource.class, XA_DATA_SOURCE, url, Map.of());
        return new VendorAdapter(new MySqlXaDataSource(driver), new MySqlChecks(new MariaDbKeeping(settings)));
    }

    private static AdapterSettings forUndoMode(AdapterSettings settings) {
        return new AdapterSettings(
                settings.name(),
                usesConnectorJ(settings)
                        ? MySqlUrls.forConnectorJ(settings.url(), Map.of())
                        : MySqlUrls.forMariaDbDriver(settings.url()),
                settings.user(),
                settings.password(),
                MySqlUrls.withForcedOptions(settings.properties()),
                settings.verifyTimeout(),
                settings.answerTimeout(),
                settings.onePhaseWitness(),
                settings.login());
    }

    @Override
    public boolean endsStatementsAtEachSemicolon() {
        return true;
    }

    @Override
    public RedoDialect redoDialect() {
        return undoMode.redoDialect();
    }

    @Override
    public String productName() {
        return "MySQL";
    }

    @Override
    public DecisionTable decisionTable(Connection connection) throws SQLException {
        return new QualifiedTable(connection, connection.getCatalog());
    }
}
