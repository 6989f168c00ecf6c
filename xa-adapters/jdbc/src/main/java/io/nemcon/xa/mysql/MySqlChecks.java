package io.nemcon.xa.mysql;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.mariadb.InnoDbLockWaits;
import io.nemcon.xa.mariadb.undo.ServerKind;
import io.nemcon.xa.redo.RedoCapture;
import io.nemcon.xa.vendor.VendorDialect;
import io.nemcon.xa.waits.LockWaitDialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Checks whether a MySQL server is safe for two-phase commit. */
final class MySqlChecks implements VendorDialect {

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
                    "NOT @@read_only",
                    Finding.problem(
                            "primary",
                            "read_only is ON, so the server is a replica or about to become one",
                            "point the URL at the primary")),
            new Check(
                    "@@xa_detach_on_prepare",
                    Finding.problem(
                            "xa_detach_on_prepare",
                            "xa_detach_on_prepare is OFF, so recovery could not finish a prepared branch while a hung"
                                    + " application keeps its connection open",
                            "SET PERSIST xa_detach_on_prepare = ON")),
            new Check(
                    "@@default_storage_engine = 'InnoDB'",
                    Finding.problem(
                            "storage engine",
                            "default_storage_engine is not InnoDB, and other engines don't take part in XA transactions",
                            "SET PERSIST default_storage_engine = 'InnoDB'")),
            new Check(
                    "NOT @@log_bin OR @@binlog_format = 'ROW'",
                    Finding.note(
                            "replication",
                            "binlog_format is not ROW, and XA transactions that are logged as statements can deadlock a"
                                    + " replica",
                            "SET PERSIST binlog_format = 'ROW'")),
            new Check(
                    "@@innodb_flush_log_at_trx_commit = 1",
                    Finding.note(
                            "durability",
                            "innodb_flush_log_at_trx_commit is not 1; a crash may lose what the server has committed or"
                                    + " prepared, and leave a transaction committed in only some of its databases",
                            "SET PERSIST innodb_flush_log_at_trx_commit = 1")),
            new Check(
                    "NOT @@log_bin OR @@sync_binlog = 1",
                    Finding.note(
                            "durability",
                            "sync_binlog is not 1; after a power failure the server may roll back what it has committed"
                                    + " or prepared",
                            "SET PERSIST sync_binlog = 1")));

    private final RedoCapture redoCapture;

    MySqlChecks(RedoCapture redoCapture) {
        this.redoCapture = redoCapture;
    }

    @Override
    public RedoCapture redoCapture() {
        return redoCapture;
    }

    @Override
    public List<Finding> check(Connection connection) throws SQLException {
        String version = connection.getMetaData().getDatabaseProductVersion();
        if (!ServerKind.isMySql(version)) {
            return List.of(Finding.problem(
                    "server version",
                    version + " is not MySQL 8.0.30 or later, the first release that keeps XA transactions consistent"
                            + " with the binary log after a crash",
                    "upgrade the server, or use local mode; for MariaDB begin the URL with jdbc:mariadb:"));
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(Finding.ok("server version", "MySQL " + version));
        try (Statement statement = connection.createStatement()) {
            for (Check check : CHECKS) {
                try (ResultSet row = statement.executeQuery("SELECT " + check.condition())) {
                    if (!row.next() || !row.getBoolean(1)) {
                        findings.add(check.otherwise());
                    }
                }
            }
        }
        return findings;
    }

    @Override
    public boolean votesReadOnly() {
        return false;
    }

    @Override
    public boolean keepsIsolation() {
        return true;
    }

    @Override
    public boolean isReadOnly(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@transaction_read_only")) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Override
    public LockWaitDialect lockWaits() {
        return new InnoDbLockWaits(true);
    }

    @Override
    public WaitingBranch.ServerConnection identify(Connection connection, LockWaitSource source) throws SQLException {
        return InnoDbLockWaits.identify(connection, source);
    }

    @Override
    public String privileges(String user) {
        return "GRANT XA_RECOVER_ADMIN ON *.* TO " + user + ". Without that privilege the database can take part in"
                + " local mode:"
                + " mode(Mode.LOCAL) on the builder, or nemcon.datasource.NAME.mode=local in Spring Boot";
    }
}
