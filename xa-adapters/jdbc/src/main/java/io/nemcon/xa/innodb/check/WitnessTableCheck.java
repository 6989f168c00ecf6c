package io.nemcon.xa.innodb.check;

import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import java.sql.SQLException;

/**
 * Tries out every right and column of the witness table that is needed. A missing table is not created, only the right
 * to do so is tried: the first branch that needs the table creates it, and until then migration tools may need an empty
 * schema.
 */
final class WitnessTableCheck {

    private static final String CHECK = "witness table";

    private final InnoDbInspection server;
    private final WitnessTable table;
    private String hindrance = "";

    WitnessTableCheck(InnoDbInspection server, WitnessTable table) {
        this.server = server;
        this.table = table;
    }

    Finding finding() throws SQLException {
        try {
            String engine = server.text(table.catalog("ENGINE"));
            if (engine == null) {
                return withoutTable();
            }
            if (!engine.equalsIgnoreCase("InnoDB")) {
                return Finding.problem(
                        CHECK,
                        table.name() + " uses the storage engine " + engine + ", which is not transactional",
                        "ALTER TABLE " + table.name() + " ENGINE=InnoDB");
            }
            tryOut();
            return Finding.ok(CHECK, table.name() + " can be written");
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return Finding.problem(
                    CHECK, table.name() + " cannot be created or written: " + InnoDbErrors.message(e), fix());
        }
    }

    private Finding withoutTable() throws SQLException {
        String schema =
                "SELECT 1 FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = " + WitnessTable.text(table.schema());
        if (server.text(schema) == null) {
            return Finding.problem(
                    CHECK,
                    "schema " + table.schema() + " does not exist, or " + grantee(server) + " has no privileges on it",
                    "create it with CREATE DATABASE, or correct " + WitnessTable.SCHEMA_PROPERTY + "; then " + fix());
        }
        server.execute(table.tryToWrite());
        try {
            server.execute(table.tryToMake());
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            Finding unmade = Finding.note(
                    CHECK,
                    table.name() + " does not exist, and this user may not create it (" + InnoDbErrors.message(e)
                            + "): a standalone agent can work without it, but applications cannot prepare transactions",
                    table.create());
            hindrance = unmade.sentence();
            return unmade;
        }
        return Finding.ok(CHECK, table.name() + " will be created by the first transaction that needs it");
    }

    /** Why no branch can be prepared at present; empty if one can. */
    String hindrance() {
        return hindrance;
    }

    private String fix() throws SQLException {
        return table.create() + "; GRANT SELECT, INSERT, UPDATE, DELETE ON " + table.name() + " TO " + grantee(server)
                + " (if the table exists with different columns, run DROP TABLE " + table.name()
                + " first, after all transactions have finished)";
    }

    /** The user of a connection, in the form that GRANT needs. */
    static String grantee(InnoDbInspection server) throws SQLException {
        String user = String.valueOf(server.text("SELECT CURRENT_USER()"));
        int at = user.lastIndexOf('@');
        return "'" + user.substring(0, Math.max(0, at)) + "'@'" + user.substring(at + 1) + "'";
    }

    /** Writes to the table in a transaction that is rolled back. */
    private void tryOut() throws SQLException {
        server.connection().setAutoCommit(false);
        try {
            server.execute("INSERT INTO " + table.name()
                    + " (branch, connection_id, server_started, prepared_at, one_phase) VALUES (UUID(), 0, 0, "
                    + WitnessTable.NOW + ", FALSE) RETURNING prepared_at");
            server.execute("UPDATE " + table.name() + " SET prepared_at = prepared_at WHERE branch = ''");
            server.execute("DELETE FROM " + table.name() + " WHERE branch = ''");
        } finally {
            server.connection().rollback();
            server.connection().setAutoCommit(true);
        }
    }
}
