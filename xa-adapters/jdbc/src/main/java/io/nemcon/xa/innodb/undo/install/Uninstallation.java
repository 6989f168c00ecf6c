package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Removes all that an installation made, by name, so that an interrupted one is removed as well. */
final class Uninstallation {

    private static final String OURS = " LIKE 'nemcon\\\\_%' ORDER BY 1";

    private Uninstallation() {}

    static List<Step> steps(Catalog catalog) throws SQLException {
        List<Step> steps = new ArrayList<>();
        drop(
                steps,
                "TRIGGER",
                catalog.query(
                        "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() AND"
                                + " TRIGGER_NAME" + OURS,
                        row -> row.getString(1)));
        Set<String> marked = catalog.marked();
        for (String table : catalog.tables()) {
            if (marked.contains(table)) {
                steps.addAll(catalog.dialect().unmark(table));
            }
        }
        for (String kind : List.of("PROCEDURE", "FUNCTION")) {
            drop(
                    steps,
                    kind,
                    catalog.query(
                            "SELECT ROUTINE_NAME FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE() AND"
                                    + " ROUTINE_TYPE = ? AND ROUTINE_NAME" + OURS,
                            row -> row.getString(1),
                            kind));
        }
        // the table that says what is watched goes last
        for (String kind : List.of("VIEW", "BASE TABLE", "SEQUENCE")) {
            List<String> names = new ArrayList<>(catalog.query(
                    "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_TYPE = ? AND"
                            + " TABLE_NAME NOT IN ('nemcon_guarded_table', 'nemcon_witness', 'nemcon_decision',"
                            + " 'nemcon_snapshot', 'nemcon_counter', " + Catalog.MESSAGE_TABLES + ") AND TABLE_NAME"
                            + OURS,
                    row -> row.getString(1),
                    kind));
            drop(steps, kind.replace("BASE ", ""), names);
        }
        steps.add(new Step("", "DROP TABLE IF EXISTS nemcon_guarded_table"));
        return steps;
    }

    private static void drop(List<Step> steps, String kind, List<String> names) {
        names.forEach(name -> steps.add(new Step("", "DROP " + kind + " IF EXISTS " + SqlPieces.name(name))));
    }
}
