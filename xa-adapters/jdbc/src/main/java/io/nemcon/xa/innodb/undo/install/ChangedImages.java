package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.procedure.Base;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the images of a table whose columns were changed while branches were undecided: they can't be undone before
 * that, and nobody else could change the images. A column that was added has the value in them that the change gave it.
 */
final class ChangedImages {

    private final Catalog catalog;
    private final WatchedTable table;
    private final boolean loose;

    /** Columns of the image table, with their types. */
    private final Map<String, String> there = new LinkedHashMap<>();

    ChangedImages(Catalog catalog, WatchedTable table) throws SQLException {
        this.catalog = catalog;
        this.table = table;
        this.loose = TableParts.isWide(table);
        catalog.query(
                "SELECT COLUMN_NAME, CONCAT(COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, '')) FROM information_schema.COLUMNS"
                        + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ? AND COLUMN_NAME REGEXP '^(old|new)_'",
                row -> there.put(row.getString(1), row.getString(2)),
                plain(Names.image(table)));
    }

    private static String plain(String quoted) {
        return quoted.substring(1, quoted.length() - 1).replace("``", "`");
    }

    private record Wanted(Column column, String type) {}

    private Map<String, Wanted> wanted() {
        Map<String, Wanted> wanted = new LinkedHashMap<>();
        for (Column column : table.columns()) {
            Wanted one = new Wanted(
                    column,
                    column.bareTypeInCatalog(loose) + " " + (column.collation() == null ? "" : column.collation()));
            wanted.put(plain(column.oldName()), one);
            if (!column.generated()) {
                wanted.put(plain(column.newName()), one);
            }
        }
        return wanted;
    }

    /**
     * Explains why it can't be done; null if it can. A column with another name looks like one that came and one that
     * went.
     */
    @Nullable
    Difference refusal() {
        TreeSet<String> gone = new TreeSet<>(there.keySet());
        gone.removeAll(wanted().keySet());
        TreeSet<String> added = new TreeSet<>(wanted().keySet());
        added.removeAll(there.keySet());
        return there.isEmpty() || gone.isEmpty() || added.isEmpty()
                ? null
                : new Difference(
                        table.name(),
                        "was altered while transactions are still undecided, and the column "
                                + gone.first().substring(4) + " may have been renamed to "
                                + added.first().substring(4) + ", so their changes could not be undone",
                        "revert the change with ALTER TABLE, wait until nemcon undo list shows no undecided branch,"
                                + " and then repeat the change");
    }

    List<Step> steps() throws SQLException {
        List<String> changes = new ArrayList<>();
        List<String> bare = new ArrayList<>();
        List<String> values = new ArrayList<>();
        if (there.isEmpty()) {
            return List.of();
        }
        for (Map.Entry<String, Wanted> one : wanted().entrySet()) {
            Column column = one.getValue().column();
            String name = SqlPieces.name(one.getKey());
            String type = (loose ? column.looseType() : column.bareType());
            String before = there.get(one.getKey());
            if (before == null) {
                changes.add("ADD COLUMN " + name + " " + type + filled(column));
                bare.add("MODIFY COLUMN " + name + " " + type + " NULL" + column.comment());
                values.add("i." + name + " = t." + column.quoted());
            } else if (!before.equals(one.getValue().type())) {
                changes.add("MODIFY COLUMN " + name + " " + type + " NULL" + column.comment());
            }
        }
        there.keySet().stream()
                .filter(name -> !wanted().containsKey(name))
                .forEach(name -> changes.add("DROP COLUMN " + SqlPieces.name(name)));
        if (changes.isEmpty()) {
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        steps.add(Base.MODE);
        steps.add(alter("adapts the saved row images of " + table.name() + " to the table's current columns", changes));
        if (!bare.isEmpty()) {
            steps.add(alter("", bare));
            steps.add(new Step(
                    "",
                    "UPDATE " + Names.image(table) + " i JOIN " + table.quoted() + " t ON "
                            + SqlPieces.join(
                                    table.rowKey().parts(),
                                    " AND ",
                                    part -> "t." + part.column().quoted() + " = i."
                                            + (part.column().generated()
                                                    ? part.column().oldName()
                                                    : part.column().newName()))
                            + " SET " + String.join(", ", values)));
        }
        return steps;
    }

    private Step alter(String why, List<String> changes) {
        return new Step(why, "ALTER TABLE " + Names.image(table) + " " + String.join(", ", changes));
    }

    /** Expression that gives images the same value as the table's own rows got. */
    private String filled(Column column) throws SQLException {
        List<String> value = catalog.query(
                "SELECT COLUMN_DEFAULT, EXTRA FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ?"
                        + " AND COLUMN_NAME = ? AND COLUMN_DEFAULT IS NOT NULL",
                row -> " DEFAULT " + catalog.dialect().defaultValue(column, row.getString(1), row.getString(2)),
                table.name(),
                column.name());
        return (column.nullable() || column.generated() ? " NULL" : " NOT NULL")
                + (column.generated() ? "" : String.join("", value));
    }
}
