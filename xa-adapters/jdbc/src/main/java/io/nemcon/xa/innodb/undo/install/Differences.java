package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Describes how a watched table has changed since its triggers were made, a sentence for each change. Used for one
 * table, once its manifest does not fit any more.
 */
final class Differences {

    static final String FIX = "nemcon undo install";

    private static final Pattern BODY = Pattern.compile("(?s)CREATE OR REPLACE TRIGGER `(.*?)`.*?\\n(BEGIN\\n.*)");

    private final Catalog catalog;
    private final WatchedTable table;
    private final List<Difference> found = new ArrayList<>();

    Differences(Catalog catalog, WatchedTable table) {
        this.catalog = catalog;
        this.table = table;
    }

    /** @param triggers as they would be made now */
    List<Difference> find(Supplier<List<Step>> triggers) throws SQLException {
        if (table.columns().isEmpty()) {
            note("no longer exists", "run nemcon undo uninstall, and then install the undo log again");
            return found;
        }
        boolean same = columns();
        Map<String, String> bodies = new HashMap<>();
        catalog.query(
                "SELECT TRIGGER_NAME, ACTION_STATEMENT FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA ="
                        + " DATABASE() AND EVENT_OBJECT_TABLE = ?",
                row -> bodies.put(row.getString(1), row.getString(2)),
                table.name());
        triggers.get().forEach(step -> {
            var parts = BODY.matcher(step.sql());
            if (parts.matches()) {
                String there = bodies.get(parts.group(1));
                if (there == null) {
                    note("its trigger " + parts.group(1) + " is missing", FIX);
                } else if (same && !there.strip().equals(parts.group(2).strip())) {
                    note("its trigger " + parts.group(1) + " is outdated or was modified", FIX);
                }
            }
        });
        if (found.isEmpty()) {
            note("its keys or triggers have changed since the undo log was installed", FIX);
        }
        return found;
    }

    /** By what its image table holds. */
    private boolean columns() throws SQLException {
        Map<String, String> images = new HashMap<>();
        catalog.query(
                "SELECT COLUMN_NAME, CONCAT(COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, '')) FROM information_schema.COLUMNS"
                        + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ?",
                row -> images.put("`" + row.getString(1).replace("`", "``") + "`", row.getString(2)),
                Names.image(table).replace("`", ""));
        for (Column column : table.written()) {
            String image = images.remove(column.newName());
            String now = column.type() + " " + (column.collation() == null ? "" : column.collation());
            if (image == null) {
                note("its column " + column.name() + " is new, and changes to it are not captured", FIX);
            } else if (!image.equals(now) && !image.startsWith("medium")) {
                note("its column " + column.name() + " has changed from " + image.strip() + " to " + now.strip(), FIX);
            }
        }
        images.keySet().stream()
                .filter(name -> name.startsWith("`new_"))
                .sorted()
                .forEach(name -> note("its column " + name.substring(5, name.length() - 1) + " no longer exists", FIX));
        return found.isEmpty();
    }

    private void note(String message, String fix) {
        found.add(new Difference(table.name(), message, fix));
    }
}
