package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Drops the images of tables whose columns were changed since: new images would not fit in. */
final class Outdated {

    private Outdated() {}

    static List<Step> steps(Catalog catalog, List<WatchedTable> tables) throws SQLException {
        List<Step> steps = new ArrayList<>();
        for (WatchedTable table : tables) {
            steps.addAll(steps(catalog, table));
        }
        return steps;
    }

    /**
     * Removes images of another form. They were of branches that are over; whoever wants to keep them ships them first.
     */
    private static List<Step> steps(Catalog catalog, WatchedTable table) throws SQLException {
        String image = Names.image(table).replace("`", "");
        List<String> there = catalog.query(
                "SELECT CONCAT(COLUMN_NAME, ' ', COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, '')) FROM"
                        + " information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ? AND COLUMN_NAME LIKE"
                        + " 'new\\\\_%' ORDER BY ORDINAL_POSITION",
                row -> row.getString(1), image);
        boolean loose = TableParts.isWide(table);
        List<String> needed = new ArrayList<>();
        for (Column column : table.written()) {
            String name = column.newName();
            needed.add(name.substring(1, name.length() - 1).replace("``", "`") + " " + column.bareTypeInCatalog(loose)
                    + " " + (column.collation() == null ? "" : column.collation()));
        }
        return there.isEmpty() || there.equals(needed)
                ? List.of()
                : List.of(new Step(
                        "drops the saved row images, because the table's columns have changed",
                        "DROP TABLE" + " IF EXISTS " + Names.image(table)));
    }
}
