package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Tables that are not watched. What a branch wrote there would stay if it is undone, so it is refused; everybody else
 * writes there as before.
 */
final class LeftOut {

    private static final List<String> EVENTS = List.of("INSERT", "UPDATE", "DELETE");

    private LeftOut() {}

    /** @param watched which of the tables are */
    static List<Step> steps(Catalog catalog, Collection<String> tables, Set<String> watched) throws SQLException {
        List<String> there = catalog.query(
                "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() AND TRIGGER_NAME"
                        + " LIKE 'nemcon\\\\_o%'",
                row -> row.getString(1));
        List<String> transactional = catalog.query(
                "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND ENGINE = 'InnoDB'",
                row -> row.getString(1));
        List<Step> steps = new ArrayList<>();
        steps.add(new Step("", "DELETE FROM nemcon_left_out"));
        for (String table : tables) {
            boolean out = !watched.contains(table);
            for (String event : EVENTS) {
                String name = name(table, event);
                if (!out && there.contains(name)) {
                    steps.add(new Step("", "DROP TRIGGER IF EXISTS " + SqlPieces.name(name)));
                } else if (out && !there.contains(name)) {
                    steps.add(trigger(table, event, name, transactional.contains(table) ? "AFTER" : "BEFORE"));
                }
            }
            if (out) {
                steps.add(new Step("", "INSERT INTO nemcon_left_out VALUES (" + SqlPieces.text(table) + ")"));
            }
        }
        return steps;
    }

    private static String name(String table, String event) {
        String full = Names.PREFIX + "o" + event.substring(0, 1).toLowerCase(Locale.ROOT) + "_" + table;
        return full.length() <= 64
                ? full
                : full.substring(0, 50) + "_" + HexFormat.of().toHexDigits(table.hashCode());
    }

    private static Step trigger(String table, String event, String name, String timing) {
        return new Step(
                "rejects writes of distributed transactions to " + table + ", which the undo log does not cover",
                "CREATE OR REPLACE TRIGGER " + SqlPieces.name(name) + " " + timing + " " + event + " ON "
                        + SqlPieces.name(table)
                        + " FOR EACH ROW\n  IF @nemcon_capture IS NOT NULL THEN\n    SIGNAL SQLSTATE '42000' SET"
                        + " MESSAGE_TEXT = "
                        + SqlPieces.text("table " + shortened(table)
                                + " is not guarded, so this could not be undone; run nemcon undo install --tables with its"
                                + " name")
                        + ";\n  END IF");
    }

    private static String shortened(String table) {
        return table.replaceAll("[^\\x20-\\x7e]", "?");
    }

    /** Known to be left out: others are new, and nobody was asked about them yet. */
    static final Step TABLE = new Step("the tables that were left out of the undo log", """
            CREATE TABLE IF NOT EXISTS nemcon_left_out (name VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL PRIMARY KEY) ENGINE=InnoDB""");

    /** Names, in one text, of tables that were left out and have got a foreign key to a guarded table since. */
    static final String TIED = """
            SELECT GROUP_CONCAT(DISTINCT l.name SEPARATOR ', ') FROM information_schema.REFERENTIAL_CONSTRAINTS r
              JOIN nemcon_left_out l ON BINARY l.name = BINARY r.TABLE_NAME
              JOIN nemcon_guarded_table g ON BINARY g.name = BINARY r.REFERENCED_TABLE_NAME
              WHERE r.CONSTRAINT_SCHEMA = DATABASE() AND r.UNIQUE_CONSTRAINT_SCHEMA = DATABASE()""";

    /** Names of tables that are neither. */
    static final String UNKNOWN = """
            SELECT t.TABLE_NAME FROM information_schema.TABLES t WHERE t.TABLE_SCHEMA = DATABASE() AND t.TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')
              AND (t.TABLE_NAME NOT LIKE 'nemcon\\\\_%' OR t.TABLE_NAME = 'nemcon_outbox')
              AND NOT EXISTS (SELECT 1 FROM nemcon_guarded_table g WHERE g.name = t.TABLE_NAME)
              AND NOT EXISTS (SELECT 1 FROM nemcon_left_out l WHERE l.name = t.TABLE_NAME)""";
}
