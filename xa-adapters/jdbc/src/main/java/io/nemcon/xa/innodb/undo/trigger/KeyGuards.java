package io.nemcon.xa.innodb.undo.trigger;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * SQL by which the triggers of one table guard its keys. A branch notes the keys that it gives up, and parents that
 * lose a child, because an undo needs them again. Whoever takes such a key, puts a child under a new parent or removes
 * such a parent first checks whether that branch is over.
 */
record KeyGuards(WatchedTable table, List<WatchedTable> all) {

    /**
     * Variable with the number of the session's branch; null if it has none. A branch sets it before each change of a
     * row, so that nothing of the application runs until it is used.
     */
    static final String ME = "@nemcon_me";

    /** A number that its session alone can tell, and only until its vote. */
    static String setMe(Dialect dialect) {
        return "SET " + ME + " = IF(@nemcon_capture IS NULL, NULL, " + dialect.mine() + ");\n";
    }

    /** The same, or zero for whoever is no branch. */
    private static final String MINE = "IF(@nemcon_capture IS NULL, 0, IFNULL(" + ME + ", 0))";

    String afterInsert() {
        List<String> looks = new ArrayList<>();
        table.keys().forEach(key -> looks.add(keyTaken(key, null)));
        table.toParents().forEach(reference -> looks.add(parentNew(reference, null)));
        return looks(looks);
    }

    /**
     * Statements for a change of the row's own keys. Whoever gives such a key up at this moment has to write where this
     * look has written, so neither can miss the other.
     */
    String update() {
        List<String> looks = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        StringBuilder notes = new StringBuilder();
        for (UniqueKey key : table.keys()) {
            String changed = "NOT (" + key.same("OLD", "NEW") + ")";
            changes.add(changed);
            String when = table.keys().size() == 1 ? null : changed; // the enclosing condition is the same
            looks.add(keyTaken(key, when));
            notes.append(giveUp(key, when));
        }
        return onlyIf(String.join(" OR ", changes), notes(notes) + looks(looks));
    }

    /** Statements for a change of foreign keys; empty if there are none. */
    String afterUpdate() {
        List<String> looks = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        StringBuilder notes = new StringBuilder();
        for (Reference reference : table.toParents()) {
            String moved = moved(reference.childColumns());
            changes.add(moved);
            looks.add(parentNew(reference, moved));
            notes.append(leave(reference, moved));
        }
        for (List<Column> columns : table.childrenName()) {
            String moved = moved(columns.stream().map(Column::name).toList());
            changes.add(moved);
            looks.add(childGone(columns, moved));
        }
        return changes.isEmpty() ? "" : onlyIf(String.join(" OR ", changes), notes(notes) + looks(looks));
    }

    /** @param first statements that a branch runs before it notes the keys */
    String afterDelete(String first) {
        List<String> looks = new ArrayList<>();
        StringBuilder notes = new StringBuilder(first);
        table.keys().forEach(key -> notes.append(giveUp(key, null)));
        table.toParents().forEach(reference -> notes.append(leave(reference, null)));
        table.childrenName().forEach(columns -> looks.add(childGone(columns, null)));
        return notes(notes) + looks(looks);
    }

    private static String moved(List<String> columns) {
        return "NOT ("
                + SqlPieces.join(
                        columns,
                        " AND ",
                        column -> "NEW." + SqlPieces.name(column) + " <=> OLD." + SqlPieces.name(column))
                + ")";
    }

    private static String notes(CharSequence notes) {
        return notes.isEmpty()
                ? ""
                : "IF @nemcon_capture IS NOT NULL THEN\n" + SqlPieces.indented(2, notes.toString()) + "\nEND IF;\n";
    }

    /** A key that others must not take, for this branch may need it again. */
    private String giveUp(UniqueKey key, @Nullable String when) {
        return onlyIf(
                both(when, key.counts("OLD")),
                "INSERT INTO " + Names.gone(table, key) + " VALUES (" + key.values("OLD") + ", " + ME
                        + ") ON DUPLICATE KEY UPDATE nemcon_tx = " + ME + ";\n");
    }

    /** A parent that others must not remove, for this branch may need it again. */
    private String leave(Reference reference, @Nullable String when) {
        List<Column> named = parentColumns(reference);
        String there = SqlPieces.join(
                reference.childColumns().stream()
                        .map(table::column)
                        .filter(Column::nullable)
                        .toList(),
                " AND ",
                column -> "OLD." + column.quoted() + " IS NOT NULL");
        return onlyIf(
                both(when, there),
                "INSERT IGNORE INTO " + Names.left(parent(reference), named) + " VALUES ("
                        + SqlPieces.join(reference.childColumns(), ", ", column -> "OLD." + SqlPieces.name(column))
                        + ", " + ME
                        + ");\n");
    }

    private static String both(@Nullable String one, String other) {
        return one == null ? other : other.isEmpty() ? one : one + " AND " + other;
    }

    private static String onlyIf(String condition, String statements) {
        return condition.isEmpty()
                ? statements
                : "IF " + condition + " THEN\n" + SqlPieces.indented(2, statements) + "\nEND IF;\n";
    }

    // ---- looks, each of which waits for the branch that may be in the way

    private static String looks(List<String> looks) {
        return String.join("", looks);
    }

    /** Waits for the branch in {@code @nemcon_guard}, unless that is null or the session's own. */
    private static String await(String what) {
        return "IF @nemcon_guard <> " + MINE + " THEN " + GuardCheck.call(what) + " END IF;\n";
    }

    /**
     * Has another branch given up this key? A row is written and removed again: that waits for others, and locks no
     * gap. The wait is outside of the handler, so that the trigger's own handler sees its errors.
     */
    private String keyTaken(UniqueKey key, @Nullable String when) {
        String gone = Names.gone(table, key);
        String shown = SqlPieces.join(
                key.parts(),
                ", ",
                part -> part.column().shown("NEW." + part.column().quoted()));
        String what = "CONCAT('key ', LEFT(CONCAT_WS(', ', " + shown + "), 60), "
                + SqlPieces.text(" of " + table.name()) + ")";
        return onlyIf(
                both(when, key.counts("NEW")),
                """
                SET @nemcon_guard = NULL;
                BEGIN
                  DECLARE EXIT HANDLER FOR 1062 SELECT nemcon_tx INTO @nemcon_guard FROM %1$s WHERE %2$s FOR UPDATE;
                  INSERT INTO %1$s VALUES (%3$s, 0);
                  DELETE FROM %1$s WHERE %2$s;
                END;
                """.formatted(gone, key.where(gone, "NEW"), key.values("NEW")) + await(what));
    }

    /** Has another branch made the parent that this row names? The foreign key has it locked already. */
    private String parentNew(Reference reference, @Nullable String when) {
        WatchedTable parent = parent(reference);
        StringBuilder where = new StringBuilder();
        for (int i = 0; i < reference.childColumns().size(); i++) {
            where.append(parent.quoted())
                    .append('.')
                    .append(SqlPieces.name(reference.parentColumns().get(i)))
                    .append(" = NEW.")
                    .append(SqlPieces.name(reference.childColumns().get(i)))
                    .append(" AND ");
        }
        String mark = parent.quoted() + "." + Names.MARK;
        return onlyIf(
                both(when, ""),
                "SELECT MAX(-" + mark + ") INTO @nemcon_guard FROM " + parent.quoted() + " WHERE " + where + mark
                        + " < 0 LOCK IN SHARE MODE;\n" + await(SqlPieces.text("the parent in " + parent.name())));
    }

    /**
     * Has another branch removed a child of this row? There may be several such branches, so this look is taken until
     * there is none left.
     */
    private String childGone(List<Column> columns, @Nullable String when) {
        return onlyIf(both(when, ""), """
                SET @nemcon_below = 9223372036854775807;
                REPEAT
                  SELECT MAX(k.nemcon_tx) INTO @nemcon_guard FROM %1$s k WHERE %2$s AND k.nemcon_tx <> %3$s AND k.nemcon_tx < @nemcon_below LOCK IN SHARE MODE;
                  %4$s
                  SET @nemcon_below = @nemcon_guard;
                UNTIL @nemcon_guard IS NULL END REPEAT;
                """.formatted(
                Names.left(table, columns),
                SqlPieces.join(columns, " AND ", column -> "k." + column.quoted() + " = OLD." + column.quoted()),
                MINE,
                await(SqlPieces.text("a child of a row of " + table.name())).strip()));
    }

    // ---- foreign keys

    private WatchedTable parent(Reference reference) {
        return WatchedTable.named(reference.parent(), all);
    }

    private List<Column> parentColumns(Reference reference) {
        WatchedTable parent = parent(reference);
        return reference.parentColumns().stream().map(parent::column).toList();
    }
}
