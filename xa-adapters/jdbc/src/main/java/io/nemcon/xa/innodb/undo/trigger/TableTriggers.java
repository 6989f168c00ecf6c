package io.nemcon.xa.innodb.undo.trigger;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.procedure.BranchProcedures;
import io.nemcon.xa.innodb.undo.procedure.Rehearsal;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The triggers of one watched table. The server keeps some 20 KB for each of their statements in each open instance of
 * the table, so what is the same for all tables is in procedures. What names the table's columns is not, because each
 * session keeps its own copy of the procedures that it has used, and sessions outnumber instances. The triggers declare
 * no variables where every row comes by, which costs more than all else, and have no comments, which the client that
 * loads a dump would remove.
 *
 * <pre>
 * before    refuses to touch a row that belongs to an undecided branch, and marks the new one
 * after     writes the images, notes keys that are given up and parents that lose a child, and refuses keys and
 *           parents that belong to an undecided branch
 * </pre>
 *
 * An update does all but what concerns parents and children before the change, so that most tables need one trigger for
 * it: each trigger opens every table that its body names. Foreign keys have to be looked at after the server has
 * checked them, which may take a wait.
 *
 * <p>Each of these triggers runs after those of the application. So the image of a change is newer than the images of
 * all that the application's triggers did because of it. An undo, which begins with the newest image, thus fires those
 * triggers while the tables that they maintain are still consistent with this one.
 */
public final class TableTriggers {

    private static final int UNKNOWN_COLUMN = 1054;
    private static final int UNKNOWN_ROUTINE = 1305;

    private final WatchedTable table;
    private final List<WatchedTable> all;
    private final KeyGuards keys;
    private final Cascades cascades;
    private final Dialect dialect;

    /** @param dialect the server's SQL */
    public TableTriggers(Dialect dialect, WatchedTable table, List<WatchedTable> all) {
        this.dialect = dialect;
        this.table = table;
        this.all = all;
        this.keys = new KeyGuards(table, all);
        this.cascades = new Cascades(table, all);
    }

    public List<Step> steps() {
        String afterUpdate = refuseLateStamp()
                + (hasLateImage() ? changed() : "")
                + (hasLateKey() ? keys.update() : "")
                + keys.afterUpdate();
        return List.of(
                trigger("BEFORE", "INSERT", beforeInsert()),
                guard("BEFORE", "UPDATE", beforeUpdate()),
                guard("BEFORE", "DELETE", ifInvolved(guardRow()) + cascades.beforeDelete()),
                guard("AFTER", "INSERT", afterInsert()),
                afterUpdate.isEmpty()
                        ? new Step("", "DROP TRIGGER IF EXISTS " + name("AFTER", "UPDATE"))
                        : guard("AFTER", "UPDATE", afterUpdate),
                guard("AFTER", "DELETE", afterDelete()));
    }

    private String name(String timing, String event) {
        return Names.of(
                (timing.equals("BEFORE") ? "b" : "a") + event.substring(0, 1).toLowerCase(Locale.ROOT), table);
    }

    /**
     * A migration may drop or rename a column that the trigger names, and then write to the table; and a dump may have
     * left the procedures out. Writes are allowed then as long as no branch is undecided, because there is nothing to
     * guard. A branch's own write is refused.
     */
    private Step guard(String timing, String event, String body) {
        return trigger(
                timing,
                event,
                SqlTemplate.of("guards.sql", "missingColumnHandler")
                                .with("unknownColumn", UNKNOWN_COLUMN)
                                .with(
                                        "message",
                                        SqlPieces.message(
                                                "run nemcon undo install: a column was dropped or renamed in table "
                                                        + table.name() + " or a related one, or routines are missing"))
                                .with("unknownRoutine", UNKNOWN_ROUTINE)
                                .lines()
                        + body);
    }

    private Step trigger(String timing, String event, String body) {
        return new Step(
                "",
                "CREATE OR REPLACE TRIGGER " + name(timing, event) + " " + timing + " " + event + " ON "
                        + table.quoted() + " FOR EACH ROW\nBEGIN\n" + SqlPieces.indented(2, body)
                        + "\nEND");
    }

    // ---- before

    private String beforeInsert() {
        return KeyGuards.setMe(dialect) + "SET NEW." + Names.MARK + " = IF(@nemcon_capture = 1, -" + KeyGuards.ME
                + ", NULL);\n"
                + asItWas("INSERT");
    }

    private String beforeUpdate() {
        String moved = SqlPieces.join(
                table.toChildren(),
                "",
                reference -> " OR NOT ("
                        + SqlPieces.join(
                                reference.parentColumns(),
                                " AND ",
                                column -> "NEW." + SqlPieces.name(column) + " <=> OLD." + SqlPieces.name(column))
                        + ")");
        String mark = "SET NEW." + Names.MARK + " = IF(@nemcon_capture = 1, IF(OLD." + Names.MARK + " = -"
                + KeyGuards.ME + moved + ", -" + KeyGuards.ME + ", " + KeyGuards.ME + "), NULL);\n";
        String ofRow = guardRow() + unlessSame(mark + keepStamps()) + asItWas("UPDATE");
        String ofChildren = cascades.beforeUpdate();
        String image = hasLateImage() ? "" : changed();
        return (ofChildren.isEmpty() ? ifInvolved(ofRow + image) : ifInvolved(ofRow) + ofChildren + image)
                + (hasLateKey() ? "" : keys.update());
    }

    /** Lets other writers skip the statements for a row that no branch has marked: each one costs microseconds. */
    private static String ifInvolved(String statements) {
        return "IF @nemcon_capture IS NOT NULL OR OLD." + Names.MARK + " IS NOT NULL THEN\n"
                + SqlPieces.indented(2, statements) + "\nEND IF;\n";
    }

    private String changed() {
        return image("U", true, true);
    }

    /** Whether the image of an update has to be written after the change. */
    private boolean hasLateImage() {
        return (dialect.stampsLate() && isStamped())
                || table.triggersOn("UPDATE").stream()
                        .anyMatch(one -> one.timing().equals("AFTER"));
    }

    /**
     * Whether a key may not have its new value before the change: a computed one if triggers of the application have
     * changed what it is computed from.
     */
    private boolean hasLateKey() {
        return table.keys().stream()
                .flatMap(key -> key.parts().stream())
                .map(UniqueKey.Part::column)
                .anyMatch(column -> column.generated() || column.stamped() && dialect.stampsLate());
    }

    /**
     * The application's triggers change a row also while it is put back; this one comes after them, and has the last
     * word.
     */
    private String asItWas(String event) {
        boolean changed =
                table.triggersOn(event).stream().anyMatch(one -> one.timing().equals("BEFORE"));
        return !changed
                ? ""
                : SqlTemplate.of("guards.sql", "keepRestoredValues")
                        .with("tableNumber", table.number())
                        .with("imageTable", Names.image(table))
                        .with(
                                "assignments",
                                SqlPieces.join(
                                        table.written(),
                                        ", ",
                                        column -> "NEW." + column.quoted() + " = " + dialect.image(column.oldName())))
                        .with("declareImage", dialect.declareImage(table))
                        .with("selectImage", dialect.selectImage(table))
                        .lines();
    }

    private boolean isStamped() {
        return table.written().stream().anyMatch(Column::stamped);
    }

    /**
     * MariaDB shows triggers a new timestamp also if it then writes nothing, as when the row has this branch's mark
     * already. The assignment makes it write what the image says.
     */
    private String keepStamps() {
        return dialect.stampsLate() || !isStamped()
                ? ""
                : "IF @nemcon_capture = 1 THEN SET "
                        + SqlPieces.join(
                                stamps(), ", ", column -> "NEW." + column.quoted() + " = NEW." + column.quoted())
                        + "; END IF;\n";
    }

    private List<Column> stamps() {
        return table.written().stream().filter(Column::stamped).toList();
    }

    /**
     * The mark alone would make a change of an UPDATE that changes nothing, and the server would count and stamp it. A
     * trigger can't tell the server's stamp from one that the statement has set, so a branch takes it for a change.
     * Other writers only clear the mark of a decided branch, so they may skip that if a column has been dropped.
     */
    private String unlessSame(String mark) {
        List<Column> others =
                table.written().stream().filter(column -> !column.stamped()).toList();
        String changed = "NOT (" + same(others) + ")";
        return """
                BEGIN
                  DECLARE EXIT HANDLER FOR %1$s IF @nemcon_capture IS NOT NULL THEN RESIGNAL; END IF;
                  IF %2$s THEN
                    %3$s
                  END IF;
                END;
                """.formatted(
                        UNKNOWN_COLUMN,
                        changed
                                + (isStamped()
                                        ? " OR @nemcon_capture IS NOT NULL AND NOT (" + same(table.written()) + ")"
                                        : ""),
                        mark.strip());
    }

    /** Refuses an update whose only change is a timestamp that the server set after the row could have been marked. */
    private String refuseLateStamp() {
        if (!dialect.stampsLate() || !isStamped()) {
            return "";
        }
        return """
                IF @nemcon_capture = 1 AND NOT (ABS(NEW.%s) <=> %s) AND NOT (%s) THEN
                  SIGNAL SQLSTATE '27000' SET MESSAGE_TEXT = %s;
                END IF;
                """.formatted(
                        Names.MARK,
                        KeyGuards.ME,
                        same(stamps()),
                        SqlPieces.message("MySQL has set a timestamp that can't be undone; update " + table.name()
                                + " in a statement of its own"));
    }

    private static String same(List<Column> columns) {
        return SqlPieces.join(
                columns, " AND ", column -> Column.same(column, "NEW." + column.quoted(), "OLD." + column.quoted()));
    }

    /**
     * What changed nothing bears no mark of this branch, unless it did before: then the image is one that an undo finds
     * to be undone already.
     */
    private static String marked() {
        return " AND (@nemcon_capture = 2 OR ABS(NEW." + Names.MARK + ") = " + KeyGuards.ME + ")";
    }

    /** Also sets the number of the session's branch. */
    private String guardRow() {
        return "CALL nemcon_guard_row(OLD." + Names.MARK + ", CONCAT('row ', " + table.shownKey("OLD") + ", "
                + SqlPieces.text(" of " + table.name()) + "));\n";
    }

    // ---- after

    private String afterInsert() {
        return image("I", false, true) + keys.afterInsert();
    }

    private String afterDelete() {
        return keys.afterDelete(image("D", true, false));
    }

    /** The write by which an undo restores a row needs no image, unlike those that triggers add to it. */
    private String image(String op, boolean old, boolean young) {
        return "IF (@nemcon_capture = 1 OR @nemcon_capture = 2 AND NOT (@nemcon_restores <=> " + table.number() + "))"
                + (op.equals("U") ? marked() : "") + " THEN\n"
                + (old ? "" : "  " + BranchProcedures.CHECK_INTENT)
                + insertImage(op, old, young, KeyGuards.ME) + "  SET " + Names.changed(table)
                + " = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);\n"
                + Rehearsal.request(table, !old ? "DELETE" : young ? "UPDATE" : "INSERT", all) + "END IF;\n";
    }

    private String insertImage(String op, boolean old, boolean young, String whose) {
        List<String> columns = new ArrayList<>();
        List<String> values = new ArrayList<>();
        if (old) {
            table.columns().forEach(column -> columns.add(column.oldName()));
            table.columns().forEach(column -> values.add("OLD." + column.quoted()));
        }
        if (young) {
            table.written().forEach(column -> columns.add(column.newName()));
            table.written().forEach(column -> values.add("NEW." + column.quoted()));
        }
        return "  INSERT INTO " + Names.image(table) + " (tx, seq, op, " + String.join(", ", columns)
                + ")\n    VALUES (" + whose + ", UUID_SHORT(), '" + op + "', " + String.join(", ", values) + ");\n";
    }

    /** For {@code KeptWork}: nothing is guarded. */
    public List<Step> imagesAlone() {
        return List.of(
                trigger("AFTER", "INSERT", kept(insertImage("I", false, true, "@nemcon_keeps"))),
                trigger("AFTER", "UPDATE", kept(ifWritten(insertImage("U", true, true, "@nemcon_keeps")))),
                trigger("AFTER", "DELETE", kept(insertImage("D", true, false, "@nemcon_keeps"))));
    }

    /** After an update that changed nothing, the new row has a timestamp that the server did not write. */
    private String ifWritten(String statements) {
        if (!isStamped()) {
            return statements;
        }
        List<Column> others =
                table.written().stream().filter(column -> !column.stamped()).toList();
        String changed = others.isEmpty() ? "" : "NOT (" + same(others) + ") OR ";
        String stamped =
                SqlPieces.join(stamps(), "", column -> " AND t." + column.quoted() + " <=> NEW." + column.quoted());
        return "  IF " + changed + "EXISTS (SELECT 1 FROM " + table.quoted() + " t WHERE "
                + table.rowKey().same("t", "NEW") + stamped + ") THEN\n" + statements + "  END IF;\n";
    }

    private static String kept(String insert) {
        return "IF @nemcon_keeps IS NOT NULL THEN\n" + insert + "  SET @nemcon_kept = 1;\nEND IF;\n";
    }
}
