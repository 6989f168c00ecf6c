package io.nemcon.xa.innodb;

import io.nemcon.agent.internal.DriverObjects;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.check.RefusedProbe;
import io.nemcon.xa.innodb.tables.MySqlDecisionTable;
import io.nemcon.xa.pool.Reflection;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Adapter for MySQL 8.0.30 and later. It chooses between two drivers, and rewrites the settings for that driver. */
public final class MySqlAdapter extends InnoDbAdapter {

    /** The property that makes undo mode use Connector/J although MariaDB's driver is on the class path. */
    public static final String USE_CONNECTOR_J = "nemcon.useConnectorJ";

    private static final String CONNECTOR_J = "com.mysql.cj.jdbc.Driver";
    private static final String MARIADB_DRIVER = "org.mariadb.jdbc.Driver";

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
    public String connectionType() {
        return "com.mysql.cj.jdbc.JdbcConnection";
    }

    /** A connection that reconnects by itself would run the rest of a branch in auto-commit mode. */
    @Override
    public void adopt(Connection ofDriver) throws SQLException {
        Object properties = Reflection.get(ofDriver, "getPropertySet");
        for (String option : List.of("autoReconnect", "autoReconnectForPools")) {
            Object property = Reflection.call(properties, "getBooleanProperty", String.class, option);
            Reflection.call(Objects.requireNonNull(property, option), "setValue", Object.class, false);
        }
    }

    @Override
    public AdapterSettings forAdoptedConnections(AdapterSettings settings) {
        return settings.withProperty(USE_CONNECTOR_J, "true");
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        Optional<Finding> problem = problem(settings);
        if (problem.isPresent()) {
            throw new SQLException(
                    "resource " + settings.name() + ": " + problem.get().sentence());
        }
        return super.open(forDriver(settings));
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        Optional<Finding> problem = problem(settings);
        if (problem.isPresent()) {
            return new RefusedProbe(settings, problem.get());
        }
        return super.examinee(forDriver(settings));
    }

    /** Returns what rules these settings out before any connection is tried. */
    public static Optional<Finding> problem(AdapterSettings settings) {
        if (!MySqlUrls.isPinnedToServers(settings.url())) {
            return Optional.of(Finding.problem(
                    "one server",
                    "the URL lets the driver choose the server; load-balancing and replication URLs are not supported,"
                            + " because recovery must reach the server on which a branch was prepared",
                    "use jdbc:mysql://host:port/database, or list the primary and its replicas, as in"
                            + " jdbc:mysql://db1,db2/database"));
        }
        if (usesConnectorJ(settings) && !isOnClassPath(CONNECTOR_J)) {
            return Optional.of(Finding.problem(
                    "driver",
                    "MySQL Connector/J is not on the class path",
                    "add com.mysql:mysql-connector-j, version 8 or newer; for the nemcon command, put the driver's jar on"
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
        return DriverObjects.describeLoadFailure(className).isEmpty();
    }

    /** In two-phase mode the options go into the URL too, because the group identifies the database by that URL. */
    private static AdapterSettings forDriver(AdapterSettings settings) {
        Map<String, String> options = settings.mode() == Mode.UNDO ? Map.of() : settings.optionsOfDriver();
        return new AdapterSettings(
                settings.name(),
                usesConnectorJ(settings)
                        ? MySqlUrls.forConnectorJ(settings.url(), options)
                        : MySqlUrls.forMariaDbDriver(settings.url()),
                settings.user(),
                settings.password(),
                MySqlUrls.withForcedOptions(settings.properties()),
                settings.verifyTimeout(),
                settings.answerTimeout(),
                settings.onePhaseWitness(),
                settings.login(),
                settings.sideConnections(),
                settings.risks());
    }

    @Override
    public String productName() {
        return "MySQL";
    }

    @Override
    public DecisionTable decisionTable(Connection connection) throws SQLException {
        return new MySqlDecisionTable(connection);
    }
}
