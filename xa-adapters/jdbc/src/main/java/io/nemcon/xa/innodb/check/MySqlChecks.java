package io.nemcon.xa.innodb.check;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Checks whether a MySQL server is safe for two-phase commit. Changes nothing there. */
final class MySqlChecks {

    private static final String MARKER_TABLE = "witness table";
    private static final String REPLICATION = "replication";

    /** A condition in SQL, and what is found if it does not hold. */
    private record Check(String condition, Finding otherwise) {}

    private static final List<Check> CHECKS = List.of(
            new Check(
                    "DATABASE() IS NOT NULL",
                    Finding.problem(
                            "database",
                            "the URL names no database, but Nemcon needs one for its table of commit markers",
                            "append the database name to the URL, as in jdbc:mysql://host:3306/orders")),
            new Check(
                    "@@xa_detach_on_prepare",
                    Finding.problem(
                            "xa_detach_on_prepare",
                            "xa_detach_on_prepare is OFF, so recovery could not finish a prepared branch while a hung"
                                    + " application keeps its connection open",
                            "SET PERSIST xa_detach_on_prepare = ON; if transactions need temporary tables, use local mode")),
            new Check(
                    "@@default_storage_engine = 'InnoDB'",
                    Finding.problem(
                            "storage engine",
                            "default_storage_engine is not InnoDB, and other engines don't take part in XA transactions",
                            "SET PERSIST default_storage_engine = 'InnoDB'")),
            new Check(
                    "@@innodb_flush_log_at_trx_commit = 1",
                    Finding.risk(
                            RiskKind.UNFORCED_COMMITS,
                            "durability",
                            "innodb_flush_log_at_trx_commit is not 1; a crash may lose what the server has committed or"
                                    + " prepared, and leave a transaction committed in only some of its databases",
                            "SET PERSIST innodb_flush_log_at_trx_commit = 1")),
            new Check(
                    "NOT @@log_bin OR @@sync_binlog = 1",
                    Finding.risk(
                            RiskKind.UNFORCED_COMMITS,
                            "durability",
                            "sync_binlog is not 1; after a power failure the server may roll back what it has committed"
                                    + " or prepared",
                            "SET PERSIST sync_binlog = 1")));

    static final Finding BEHIND_A_PROXY = Finding.risk(
            RiskKind.DATABASE_PROXY,
            "direct connection",
            "a proxy sits between this process and the server, so deadlocks that span this database end only by a"
                    + " timeout, and after a lost answer Nemcon may terminate a server connection that the proxy has"
                    + " given to another client of the same user",
            "point the URL directly at the server, or at a proxy that only forwards TCP connections");

    private MySqlChecks() {}

    static List<Finding> run(InnoDbInspection server, AdapterSettings settings) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        findings.add(Finding.ok("server version", "MySQL " + server.text("SELECT VERSION()")));
        findings.addAll(checkSettings(server));
        checkGroupConsistency(server).ifPresent(findings::add);
        findings.add(preparedBranches(server, settings));
        return findings;
    }

    static List<Finding> checkSettings(InnoDbInspection server) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        for (Check check : CHECKS) {
            if (!"1".equals(server.text("SELECT " + check.condition()))) {
                findings.add(check.otherwise());
            }
        }
        checkReplication(server).ifPresent(findings::add);
        checkProxy(server).ifPresent(findings::add);
        return findings;
    }

    static Optional<Finding> checkProxy(InnoDbInspection server) throws SQLException {
        OptionalLong told = Drivers.connectionIdTold(DriverConnections.unwrapFully(server.connection()));
        // ProxySQL answers the query by itself if it has no sum.
        return told.isPresent() && !Long.toString(told.getAsLong()).equals(server.text("SELECT CONNECTION_ID() + 0"))
                ? Optional.of(BEHIND_A_PROXY)
                : Optional.empty();
    }

    /** The group's name is a variable of its plugin, so only SHOW can ask for it on any server. */
    private static Optional<Finding> checkGroupConsistency(InnoDbInspection server) throws SQLException {
        String show = "SHOW GLOBAL VARIABLES WHERE Variable_name = ";
        if (server.text(show + "'group_replication_group_name' AND Value <> ''") == null
                || server.text(show + "'group_replication_consistency' AND Value = 'EVENTUAL'") == null) {
            return Optional.empty();
        }
        return Optional.of(Finding.note(
                "group replication",
                "group_replication_consistency is EVENTUAL, so a new primary serves clients before it has applied its"
                        + " backlog, and Nemcon may suspend the database for commits that are only late",
                "SET PERSIST group_replication_consistency = 'BEFORE_ON_PRIMARY_FAILOVER' on every member"));
    }

    /** The format of the binary log does no harm until a replica reads it. */
    private static Optional<Finding> checkReplication(InnoDbInspection server) throws SQLException {
        if ("1".equals(server.text("SELECT NOT @@log_bin OR @@binlog_format = 'ROW'"))) {
            return Optional.empty();
        }
        if (server.text("SELECT 1 FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'") != null) {
            return Optional.of(Finding.risk(
                    RiskKind.UNSAFE_REPLICATION,
                    REPLICATION,
                    "binlog_format is not ROW, and XA transactions that are logged as statements can deadlock the"
                            + " replica that is connected",
                    "SET PERSIST binlog_format = 'ROW'"));
        }
        return seesOtherSessions(server)
                ? Optional.empty()
                : Optional.of(Finding.skipped(
                                REPLICATION,
                                "binlog_format is not ROW, which is unsafe for a replica, and this user needs the"
                                        + " PROCESS privilege to see whether one is connected")
                        .withRisk(RiskKind.UNSAFE_REPLICATION));
    }

    /** Without the PROCESS privilege the list of sessions is merely shorter, but InnoDB's tables are refused. */
    private static boolean seesOtherSessions(InnoDbInspection server) throws SQLException {
        try {
            server.text("SELECT 1 FROM information_schema.INNODB_METRICS LIMIT 1");
            return true;
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return false;
        }
    }

    static Finding unsupportedVersion(String version) {
        return Finding.problem(
                "server version",
                version + " is not MySQL 8.0.30 or later, the first release that keeps XA transactions consistent"
                        + " with the binary log after a crash",
                "upgrade the server, or use local mode; for MariaDB begin the URL with jdbc:mariadb:");
    }

    private static Finding preparedBranches(InnoDbInspection server, AdapterSettings settings) throws SQLException {
        try {
            return Finding.ok(
                    "XA RECOVER",
                    Plurals.count(server.prepared().size(), "prepared branch", "prepared branches") + " on the server");
        } catch (SQLException e) {
            if (server.connection().isClosed()) {
                throw e;
            }
            return Finding.problem(
                    "XA RECOVER",
                    "its prepared branches cannot be listed (" + InnoDbErrors.message(e) + ")",
                    "GRANT XA_RECOVER_ADMIN ON *.* TO " + accountOf(server, settings)
                            + ". Without that privilege the database can take part in local mode: mode(Mode.LOCAL) on"
                            + " the builder, or the data source's property mode=local in Spring Boot");
        }
    }

    /** Returns the user with the host of its account, because a GRANT without one means the host {@code %}. */
    private static String accountOf(InnoDbInspection server, AdapterSettings settings) throws SQLException {
        String account = String.valueOf(Queries.text(server.connection(), "SELECT CURRENT_USER()"));
        int at = account.lastIndexOf('@');
        return at < 0
                ? settings.userInWords()
                : "'" + account.substring(0, at) + "'@'" + account.substring(at + 1) + "'";
    }

    /** A missing table is not created, because migration tools may need an empty schema. */
    static Finding markerTable(InnoDbInspection server, WitnessRows rows, AdapterSettings settings)
            throws SQLException {
        if (rows.number(server.connection()) != null) {
            return Finding.ok(MARKER_TABLE, rows.name() + " exists");
        }
        if (isEmptyTable(server, rows)) {
            return Finding.ok(MARKER_TABLE, rows.name() + " exists");
        }
        SQLException refusal = refusalToCreate(server, rows);
        return refusal == null
                ? Finding.ok(MARKER_TABLE, rows.name() + " will be created by the first transaction")
                : Finding.risk(
                        RiskKind.MISSING_COMMIT_MARKERS,
                        MARKER_TABLE,
                        "this user cannot create the commit marker table (" + InnoDbErrors.message(refusal)
                                + "), so after a crash an operator may have to find out by hand whether a branch"
                                + " committed",
                        rows.create() + "; " + rows.grant(settings.userInWords()));
    }

    /** The server checks the privilege first, and then finds two columns of one name. */
    private static @Nullable SQLException refusalToCreate(InnoDbInspection server, WitnessRows rows)
            throws SQLException {
        try {
            server.execute("CREATE TABLE " + rows.name() + " (branch INT, branch INT)");
            return null;
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return InnoDbErrors.is(e, InnoDbErrors.DUPLICATE_COLUMN) ? null : e;
        }
    }

    /** Whether an administrator has created the table, which gets its number with the first transaction. */
    private static boolean isEmptyTable(InnoDbInspection server, WitnessRows rows) throws SQLException {
        try {
            server.text(rows.read());
            return true;
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return false;
        }
    }
}
