package io.nemcon.xa.innodb.check;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerList;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.internal.WritableServers;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.export.HaMode;
import org.mariadb.jdbc.export.SslMode;

/** Checks whether a MariaDB or MySQL server can take part in transactions. Changes nothing there. Used once, by one thread. */
public final class InnoDbFacts {

    /** The limit of a database in which a read may write. */
    public static final String READS_ARE_PREPARED =
            "Some views call stored functions, or this user may not see their definitions. Such a view could write,"
                    + " so read-only transactions are prepared too.";

    private final AdapterSettings settings;
    private final List<Finding> findings = new ArrayList<>();
    private String product = "";
    private boolean answered = true;
    private boolean readsMayWrite;
    private boolean isMySql;
    private @Nullable WitnessTable table;
    private @Nullable WitnessRows mySqlMarkers;
    private String hindrance = "";

    private InnoDbFacts(AdapterSettings settings) {
        this.settings = settings;
    }

    /** Runs the checks. Never throws: a server that does not answer is a finding. */
    public static InnoDbFacts of(AdapterSettings settings) {
        InnoDbFacts facts = new InnoDbFacts(settings);
        try {
            facts.ask();
        } catch (SQLException e) {
            facts.trouble(e);
        }
        return facts;
    }

    /** Throws if there is a problem, and otherwise reports the risks and what else an operator should know. */
    public void require(AdapterSettings settings) throws SQLException {
        for (Finding one : findings) {
            if (one.verdict() == Finding.Verdict.PROBLEM) {
                throw new SQLException("resource " + settings.name() + ": " + one.sentence());
            }
        }
        new DatabaseRisks(settings).report(findings);
    }

    public Facts facts() {
        return new Facts(product, driver(), answered, findings);
    }

    /**
     * The table for witnesses; null if neither the URL nor the settings name its schema, or the server was not reached.
     */
    public @Nullable WitnessTable table() {
        return table;
    }

    /** The table of commit markers of a MySQL database that has passed the checks for two-phase mode. */
    public WitnessRows mySqlMarkers() {
        return Objects.requireNonNull(mySqlMarkers, "the checks for MySQL have not passed");
    }

    /** Why no branch can be prepared at present, though an agent can do its part; empty if one can. */
    public String hindrance() {
        return hindrance;
    }

    public boolean isMySql() {
        return isMySql;
    }

    /** Whether views call stored functions, so that any SELECT may write. */
    public boolean readsMayWrite() {
        return readsMayWrite;
    }

    private String driver() {
        if (!Drivers.isMariaDb(settings.url())) {
            return "MySQL Connector/J";
        }
        Driver driver = new Driver();
        return "MariaDB Connector/J " + driver.getMajorVersion() + "." + driver.getMinorVersion();
    }

    private void problem(String check, String message, String fix) {
        findings.add(Finding.problem(check, message, fix));
    }

    private void trouble(SQLException e) {
        boolean refused = InnoDbErrors.isRefusal(e);
        answered = refused;
        String oldVersion = refused && fixFor(e).isEmpty() ? versionIfBeforeMySql8() : "";
        if (!oldVersion.isEmpty()) {
            findings.add(MySqlChecks.unsupportedVersion(oldVersion));
            return;
        }
        problem(
                "connection",
                JdbcPasswords.masked(settings.url())
                        + (refused ? " cannot be used: " : " does not answer: ")
                        + JdbcPasswords.masked(InnoDbErrors.message(e), settings.url()),
                fixFor(e));
    }

    /** Such a server refuses the first queries, before its version has been checked. Returns empty for any other. */
    private String versionIfBeforeMySql8() {
        try (Connection connection = settings.connect(settings.verifyTimeout().toMillis())) {
            String version = String.valueOf(Queries.text(connection, "SELECT VERSION()"));
            return version.startsWith("5.") && !version.contains("MariaDB") ? version : "";
        } catch (SQLException sameError) {
            return "";
        }
    }

    private static String fixFor(SQLException e) {
        return switch (e.getErrorCode()) {
            case InnoDbErrors.READ_ONLY -> "point the URL at the primary, or run SET GLOBAL read_only = OFF on it";
            case InnoDbErrors.LOGIN_REFUSED ->
                "check user and password, and from which hosts this user" + " may connect";
            case InnoDbErrors.DATABASE_REFUSED ->
                "GRANT the user privileges on the database, or correct the name in the URL";
            case InnoDbErrors.NO_SUCH_DATABASE -> "create the database, or correct the name in the URL";
            default -> Connecting.remedyFor(e);
        };
    }

    /**
     * Notes a login that works only while the server remembers it: MySQL asks for the whole password after each start,
     * and the driver sends that encrypted or not at all.
     */
    private void lastingLogin(InnoDbInspection server) throws SQLException {
        Configuration url = Configuration.parse(settings.url(), settings.driverProperties());
        boolean encrypted = url == null
                || url.sslMode() != SslMode.DISABLE
                || url.allowPublicKeyRetrieval()
                || url.serverRsaPublicKeyFile() != null;
        if (!encrypted
                && String.valueOf(server.text("SHOW CREATE USER CURRENT_USER()"))
                        .contains("'caching_sha2_password' AS ")) {
            findings.add(Finding.note(
                    "login",
                    "this user authenticates with caching_sha2_password over an unencrypted connection, which"
                            + " works only until the server restarts or clears its authentication cache",
                    Connecting.USE_TLS));
        }
    }

    private void ask() throws SQLException {
        if (!isPinnedToServers() || !hasOnePrimary()) {
            return;
        }
        try (InnoDbInspection server = InnoDbInspection.open(settings)) {
            boolean undo = settings.mode() == Mode.UNDO;
            if (!undo && !Drivers.isMariaDb(settings.url())) {
                askMySql(server);
                return;
            }
            ServerChecks checks = new ServerChecks(server);
            findings.addAll(undo ? checks.runForUndo() : checks.run());
            product = checks.product();
            readsMayWrite = viewsCallFunctions(server);
            isMySql = server.isMySql();
            if (undo) {
                if (isMySql && Drivers.isMariaDb(settings.url())) {
                    lastingLogin(server);
                }
                if (server.text("SELECT DATABASE()") == null) {
                    problem(
                            "database",
                            "the URL names no database, but undo mode needs the one that contains your tables and"
                                    + " their undo log",
                            "append the database name to the URL, as in jdbc:mariadb://host:3306/orders");
                }
                return;
            }
            table = WitnessTable.of(settings, server.text("SELECT DATABASE()"));
            if (table == null) {
                problem(
                        "database",
                        "the URL names no database, but Nemcon needs one for its table of commit markers",
                        "append the database name to the URL, as in jdbc:mariadb://host:3306/orders");
            } else if (findings.stream().allMatch(one -> one.verdict() != Finding.Verdict.PROBLEM)) {
                WitnessTableCheck check = new WitnessTableCheck(server, table);
                findings.add(check.finding());
                hindrance = check.hindrance();
            }
        }
    }

    private void askMySql(InnoDbInspection server) throws SQLException {
        String version = String.valueOf(server.text("SELECT VERSION()"));
        product = "MySQL " + version;
        isMySql = server.isMySql();
        if (!isMySql) {
            findings.add(MySqlChecks.unsupportedVersion(version));
            return;
        }
        findings.addAll(MySqlChecks.run(server, settings));
        if (findings.stream().allMatch(one -> one.verdict() != Finding.Verdict.PROBLEM)) {
            readsMayWrite = viewsCallFunctions(server);
            WitnessRows rows = WitnessRows.of(server.connection(), settings);
            findings.add(MySqlChecks.markerTable(server, rows, settings));
            mySqlMarkers = rows;
        }
    }

    /** Checks that the driver will not move a connection to another server, as it does for load balancing. */
    private boolean isPinnedToServers() throws SQLException {
        if (!Drivers.isMariaDb(settings.url())) {
            return true; // the adapter for MySQL has checked it
        }
        Configuration url = Configuration.parse(ServerList.split(settings.url()).get(0), settings.driverProperties());
        if (url != null && url.haMode() == HaMode.NONE && url.addresses().size() == 1) {
            return true;
        }
        problem(
                "one server",
                JdbcPasswords.masked(settings.url())
                        + " lets the driver choose the server; load-balancing and replication URLs are not supported,"
                        + " because recovery must reach the server on which a branch was prepared",
                "use jdbc:mariadb://host:port/database, or list the primary and its replicas, as in"
                        + " jdbc:mariadb://db1,db2/database");
        return false;
    }

    /** Checks that the primary can be told from the other servers of the URL, as far as they answer. */
    private boolean hasOnePrimary() {
        List<String> servers = ServerList.split(settings.url());
        if (servers.size() == 1) {
            return true;
        }
        int writable = 0;
        String silent = "";
        for (String server : servers) {
            try {
                writable += isWritable(server) ? 1 : 0;
            } catch (SQLException down) {
                silent = server;
            }
        }
        if (writable == 1 && !silent.isEmpty()) {
            findings.addAll(WritableServers.unanswered(silent));
        }
        if (writable <= 1) {
            return true;
        }
        problem(
                "one server",
                "more than one server of " + JdbcPasswords.masked(settings.url())
                        + " is writable, so Nemcon cannot tell which one is the primary",
                "run SET GLOBAL read_only = ON on the replicas, and put that into their configuration");
        return false;
    }

    private boolean isWritable(String url) throws SQLException {
        try (Connection connection = Connecting.connect(
                url, settings.driverProperties(), settings.verifyTimeout().toMillis())) {
            return !ServerList.isReadOnly(connection);
        }
    }

    /**
     * Whether a view calls a stored function. The worst is assumed of a view that this user may not see into, except for
     * the views of the undo log, which call none.
     */
    private static boolean viewsCallFunctions(InnoDbInspection server) throws SQLException {
        return server.text("SELECT 1 FROM information_schema.VIEWS v WHERE TABLE_SCHEMA NOT IN ('sys', 'mysql') AND"
                        + " TABLE_NAME NOT REGEXP '^nemcon_(branches|images|settled_.+)$' AND"
                        + " (VIEW_DEFINITION IS NULL OR VIEW_DEFINITION = '' OR EXISTS (SELECT 1 FROM"
                        + " information_schema.ROUTINES r WHERE r.ROUTINE_TYPE = 'FUNCTION' AND"
                        + " LOCATE(LOWER(r.ROUTINE_NAME), LOWER(v.VIEW_DEFINITION)) > 0)) LIMIT 1")
                != null;
    }
}
