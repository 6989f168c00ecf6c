package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * SQL for the part of the undo log that exists once in a database: numbers, branches, and the procedures that
 * applications call.
 */
public final class Base {

    /** The modes in which nothing that a table can hold is refused or changed on its way into an image and back. */
    public static final Step MODE = new Step(
            "procedures and triggers keep the sql_mode that they were created with",
            "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'");

    public static final List<String> CALLED = List.of(
            "nemcon_join",
            "nemcon_leave",
            "nemcon_record_intent",
            "nemcon_vote",
            "nemcon_rollback",
            "nemcon_commit",
            "nemcon_undo",
            "nemcon_forget",
            "nemcon_clean",
            "nemcon_backlog",
            "nemcon_damage");

    private Base() {}

    public static List<Step> tables(Dialect dialect) {
        return List.of(
                dialect.numbers(),
                new Step(
                        "one row for each branch; its state is V committed locally but undecided, U being undone, C"
                                + " committed, O committed in one phase, R undone",
                        SqlTemplate.of("tables.sql", "branches").text()),
                new Step(
                        "the tables whose changes are captured",
                        SqlTemplate.of("tables.sql", "guardedTables").text()),
                new Step("", """
                        CREATE TABLE IF NOT EXISTS nemcon_redo (
                          one TINYINT NOT NULL PRIMARY KEY,
                          shipping_until BIGINT NOT NULL DEFAULT 0 COMMENT 'ms since 1970, UTC; 0 never',
                          floor BIGINT NOT NULL DEFAULT 0,
                          keep_ms BIGINT NOT NULL DEFAULT 86400000
                        ) ENGINE=InnoDB"""),
                new Step("", "INSERT IGNORE INTO nemcon_redo (one) VALUES (1)"));
    }

    public static final Step VIEW = new Step("the columns of nemcon_branch that applications may read", """
            CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_branches AS
              SELECT gtrid, bqual, state, place, application, since, shipped, tx FROM nemcon_branch""");
}
