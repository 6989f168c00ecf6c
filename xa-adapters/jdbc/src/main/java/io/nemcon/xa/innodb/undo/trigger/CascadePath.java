package io.nemcon.xa.innodb.undo.trigger;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The rows that a cascade reaches along one chain of foreign keys, as parts of a query.
 *
 * @param from the joined tables. The last one has the reached rows
 * @param where the condition on the first one
 * @param depth the number of joined tables
 * @param last the foreign key of the reached table
 * @param deleted whether the rows are deleted. Otherwise the columns of that foreign key change
 */
record CascadePath(String from, String where, int depth, Reference last, WatchedTable table, boolean deleted) {

    /**
     * Returns the path to the children of the old row.
     *
     * @param old gives the expression for a column of that row, by its name
     */
    static CascadePath start(
            Reference reference, boolean parentDeleted, List<WatchedTable> all, UnaryOperator<String> old) {
        WatchedTable child = WatchedTable.named(reference.child(), all);
        String where = joined(reference, "c1", old);
        if (parentDeleted && reference.child().equals(reference.parent())) { // a row may be its own parent
            where += " AND NOT ("
                    + SqlPieces.join(
                            child.rowKey().parts(),
                            " AND ",
                            part -> "c1." + part.column().quoted() + " = "
                                    + old.apply(part.column().name()))
                    + ")";
        }
        return new CascadePath(
                child.quoted() + " c1", where, 1, reference, child, parentDeleted && reference.deletesChildren());
    }

    private static String joined(Reference reference, String child, UnaryOperator<String> parent) {
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < reference.childColumns().size(); i++) {
            conditions.add(child + "." + SqlPieces.name(reference.childColumns().get(i)) + " = "
                    + parent.apply(reference.parentColumns().get(i)));
        }
        return String.join(" AND ", conditions);
    }

    private String alias() {
        return "c" + depth;
    }

    /** Whether the cascade removes or changes a value of these columns. */
    private boolean touches(List<String> columns) {
        return deleted || !Collections.disjoint(columns, last.childColumns());
    }

    /** Returns the paths on which the cascade continues. */
    List<CascadePath> next(List<WatchedTable> all) {
        List<CascadePath> paths = new ArrayList<>();
        for (Reference reference : table.toChildren()) {
            if ((deleted ? reference.actsOnDelete() : reference.actsOnUpdate()) && touches(reference.parentColumns())) {
                WatchedTable child = WatchedTable.named(reference.child(), all);
                String alias = "c" + (depth + 1);
                paths.add(new CascadePath(
                        from + " STRAIGHT_JOIN " + child.quoted() + " " + alias + " ON "
                                + joined(reference, alias, column -> alias() + "." + SqlPieces.name(column)),
                        where,
                        depth + 1,
                        reference,
                        child,
                        deleted && reference.deletesChildren()));
            }
        }
        return paths;
    }

    /** Returns the path that stands for all rows of the reached table, if the condition holds. */
    CascadePath wholeTable(String condition) {
        return new CascadePath(table.quoted() + " c1", condition, 1, last, table, deleted);
    }

    /** Returns a statement that counts the reached rows into a variable, and locks them. */
    String count(String variable) {
        return "SELECT COUNT(*) INTO " + variable + " FROM " + from + " WHERE " + where + " LOCK IN SHARE MODE;";
    }

    /**
     * Returns queries for the branches that the cascade could keep from being undone: those that wrote a reached row
     * or removed a child of one, and those that hold a key or a parent that a changed row may get.
     */
    List<String> branches(List<WatchedTable> all) {
        List<String> queries = new ArrayList<>();
        queries.add(marks(alias(), from, where));
        for (List<Column> columns : table.childrenName()) {
            if (touches(columns.stream().map(Column::name).toList())) {
                String on = SqlPieces.join(
                        columns, " AND ", column -> "k." + column.quoted() + " = " + alias() + "." + column.quoted());
                queries.add(marks("k", from + " STRAIGHT_JOIN " + Names.left(table, columns) + " k ON " + on, where));
            }
        }
        if (deleted || !last.actsOnUpdate()) {
            return queries;
        }
        String anyReached = "EXISTS (SELECT 1 FROM " + from + " WHERE " + where + " LOCK IN SHARE MODE)";
        for (UniqueKey key : table.keys()) {
            if (mayGetKeyOfOtherParent(key)) {
                queries.add(marks("k", Names.gone(table, key) + " k", anyReached));
            }
        }
        for (Reference other : table.toParents()) {
            if (!other.equals(last) && touches(other.childColumns())) {
                queries.add(marks("k", SqlPieces.name(other.parent()) + " k", anyReached));
            }
        }
        return queries;
    }

    /** A key that contains the whole foreign key is protected by the guards of the parent. */
    private boolean mayGetKeyOfOtherParent(UniqueKey key) {
        List<String> whole = key.parts().stream()
                .filter(part -> part.prefix() == 0)
                .map(part -> part.column().name())
                .toList();
        return !whole.containsAll(last.childColumns())
                && key.parts().stream()
                        .map(UniqueKey.Part::column)
                        .anyMatch(column -> column.generated() || touches(List.of(column.name())));
    }

    private static String marks(String alias, String from, String where) {
        String mark = alias + "." + Names.MARK;
        return "SELECT DISTINCT ABS(" + mark + ") FROM " + from + " WHERE " + where + " AND " + mark
                + " IS NOT NULL LOCK IN SHARE MODE";
    }
}
