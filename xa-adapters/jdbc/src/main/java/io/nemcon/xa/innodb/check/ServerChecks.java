package io.nemcon.xa.innodb.check;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.RowLogging;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.inspection.ServerAnswers;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks whether a server is a MariaDB that can take part in transactions, and is itself the one that answers. Used
 * once, by one thread.
 */
final class ServerChecks {

    private static final Pattern VERSION = Pattern.compile("([0-9]+)\\.([0-9]+)\\.([0-9]+)");

    /** The first version that keeps a prepared branch when its connection ends. */
    private static final int VERSION_MIN = 10_05_02;

    private static final int UNDO_VERSION_MIN = 10_06_00;

    private final ServerAnswers server;
    private final List<Finding> findings = new ArrayList<>();
    private String product = "";

    ServerChecks(ServerAnswers server) {
        this.server = server;
    }

    /** Runs the checks for undo mode, which needs neither XA nor a direct connection to the server. */
    List<Finding> runForUndo() throws SQLException {
        String version = String.valueOf(server.text("SELECT VERSION()"));
        Matcher parts = VERSION.matcher(version);
        boolean mySql = ServerKind.isMySql(version);
        product = (mySql ? "MySQL " : "MariaDB ") + version;
        if (!mySql && (!version.contains("MariaDB") || !parts.find() || number(parts) < UNDO_VERSION_MIN)) {
            problem(
                    "server version",
                    "version " + version + " does not support undo mode",
                    "use MariaDB 10.6 or later, or MySQL 8.0.30 or later");
        } else {
            findings.add(Finding.ok("server version", product));
        }
        if ("1 STATEMENT".equals(server.text("SELECT CONCAT(@@log_bin, ' ', @@binlog_format)"))) {
            problem(
                    "replication",
                    "binlog_format is STATEMENT, so a replica would run the undo triggers itself and write an"
                            + " incorrect undo log",
                    "SET GLOBAL binlog_format = 'ROW'");
        }
        if ("1".equals(server.text(RowLogging.IS_MIXED))) {
            findings.add(Finding.note(
                    "replication",
                    "binlog_format is MIXED, so a writer that waits for a row of an undecided transaction also blocks"
                            + " that transaction from finishing, until innodb_lock_wait_timeout expires; only the"
                            + " connections of this data source avoid this, and only if its user has BINLOG ADMIN",
                    "SET GLOBAL binlog_format = 'ROW', and put it into the server's configuration"));
        }
        durability();
        return findings;
    }

    List<Finding> run() throws SQLException {
        version();
        galera();
        directConnection();
        sqlMode();
        prepared();
        return runForSettings();
    }

    /** Runs only the checks for risks of two-phase mode. */
    List<Finding> runForSettings() throws SQLException {
        durability();
        replication();
        return findings;
    }

    /** The server's name and version, once they were asked for. */
    String product() {
        return product;
    }

    private void problem(String check, String message, String fix) {
        findings.add(Finding.problem(check, message, fix));
    }

    private void unableToPrepare(String check, String message, String fix) {
        findings.add(Finding.unableToPrepare(check, message, fix));
    }

    private void version() throws SQLException {
        String version = String.valueOf(server.text("SELECT VERSION()"));
        String comment = String.valueOf(server.text("SELECT @@version_comment"));
        Matcher parts = VERSION.matcher(version);
        if (!(version + comment).contains("MariaDB") && !comment.contains("mariadb")) {
            product = comment + " " + version;
            unableToPrepare(
                    "server version",
                    product + " is not MariaDB",
                    "use MariaDB 10.5.2 or later; for MySQL begin the URL with jdbc:mysql:");
            return;
        }
        product = "MariaDB " + version;
        if (!parts.find() || number(parts) < VERSION_MIN) {
            unableToPrepare(
                    "server version",
                    product
                            + " is too old: it rolls a prepared branch back when its connection ends; 10.5.2 is the"
                            + " first that keeps it",
                    "upgrade the server to 10.5.2 or later");
        } else {
            findings.add(Finding.ok("server version", product));
        }
    }

    private static int number(Matcher version) {
        return Integer.parseInt(version.group(1)) * 10_000
                + Integer.parseInt(version.group(2)) * 100
                + Integer.parseInt(version.group(3));
    }

    private void galera() throws SQLException {
        if (server.text("SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'") != null) {
            unableToPrepare(
                    "Galera",
                    "wsrep_on is ON, and a Galera cluster does not support XA transactions",
                    "point the URL at a MariaDB server outside the cluster, where SELECT @@GLOBAL.wsrep_on is 0");
        }
    }

    /**
     * Compares the ids of the connection as driver and server know it. The query has a sum in it because ProxySQL
     * answers the plain one by itself, with its own id.
     */
    private void directConnection() throws SQLException {
        String seen = server.text("SELECT CONNECTION_ID() + 0");
        long told = server.connectionIdTold();
        if (!Long.toString(told).equals(seen)) {
            problem(
                    "direct connection",
                    "a proxy sits between this process and the server (the server reports connection id " + seen
                            + ", but the driver was given " + told
                            + "), so Nemcon could not distinguish a lost connection from a slow one",
                    "point the URL directly at the server, not at a proxy such as MaxScale or ProxySQL");
        }
    }

    private void sqlMode() throws SQLException {
        String mode = server.text("SELECT @@sql_mode");
        if (mode != null && mode.contains("ORACLE")) {
            problem(
                    "sql_mode",
                    "sql_mode includes ORACLE, which disables the BEGIN NOT ATOMIC statements that Nemcon needs",
                    "SET GLOBAL sql_mode = 'STRICT_TRANS_TABLES'");
        }
    }

    private void prepared() throws SQLException {
        findings.add(Finding.ok(
                "XA RECOVER",
                Plurals.count(server.prepared().size(), "prepared branch", "prepared branches") + " on the server"));
    }

    /** Since 12.3 the binary log may be kept by InnoDB, and then XA PREPARE does not reach a replica. */
    private void replication() throws SQLException {
        if (isBinaryLogInInnoDb() && hasReplica()) {
            findings.add(Finding.risk(
                    RiskKind.UNSAFE_REPLICATION,
                    "replication",
                    "binlog_storage_engine is set, and such a binary log does not replicate XA PREPARE: after a"
                            + " failover the replica lacks every branch that was prepared but not yet committed",
                    "start the server without binlog_storage_engine"));
        }
    }

    /** Notes the settings with which the server acknowledges a commit or a vote before it is on disk. */
    private void durability() throws SQLException {
        String flush = server.text("SELECT @@innodb_flush_log_at_trx_commit");
        if (!"1".equals(flush) && !"3".equals(flush)) {
            findings.add(Finding.risk(
                    RiskKind.UNFORCED_COMMITS,
                    "durability",
                    "innodb_flush_log_at_trx_commit is not 1; a crash may lose what the server has committed or"
                            + " prepared, and leave a transaction committed in only some of its databases",
                    "SET GLOBAL innodb_flush_log_at_trx_commit = 1"));
        }
        if ("1".equals(server.text("SELECT @@log_bin AND @@sync_binlog <> 1")) && !isBinaryLogInInnoDb()) {
            findings.add(Finding.risk(
                    RiskKind.UNFORCED_COMMITS,
                    "durability",
                    "sync_binlog is not 1; a power failure may lose commits and prepared branches from the binary log,"
                            + " so that the"
                            + " server rolls acknowledged commits back, or replicas lack them",
                    "SET GLOBAL sync_binlog = 1"));
        }
    }

    private boolean hasReplica() throws SQLException {
        return server.text("SHOW GLOBAL STATUS WHERE Variable_name = 'Slaves_connected' AND Value <> '0'") != null;
    }

    private boolean isBinaryLogInInnoDb() throws SQLException {
        return server.text("SHOW GLOBAL VARIABLES WHERE Variable_name = 'binlog_storage_engine' AND Value <> ''")
                != null;
    }
}
