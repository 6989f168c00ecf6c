package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.AppTrigger;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.function.Function;

/**
 * The procedure that undoes one change of one table. It first checks that the row is as the branch left it, and
 * afterwards that the row equals its old image or, if it was inserted, is gone. If either check or the statement fails,
 * it returns the problem as {@code table | key | description}, and the caller has to roll back.
 *
 * @param dialect the server's SQL
 */
public record TableUndo(Dialect dialect, WatchedTable table) {

    /**
     * Errors that say nothing about the row, so that a later attempt may succeed: lock conflicts, exhausted resources,
     * a read-only server, and interruptions.
     */
    private static final String TRANSIENT_ERRORS =
            "1020, 1205, 1213, 1021, 1030, 1037, 1038, 1041, 1114, 1197, 1206, 1047, 1290, 1836, 1053, 1317, 1927, 1969";

    static String procedure(WatchedTable table) {
        return Names.of("undo", table);
    }

    public Step step() {
        return new Step(
                "",
                SqlTemplate.of("undo.sql", "undoChange")
                        .with("procedure", procedure(table))
                        .with("declareImage", dialect.declareImage(table))
                        .with("selectImage", dialect.selectImage(table))
                        .with("imageTable", Names.image(table))
                        .with("transientErrors", TRANSIENT_ERRORS)
                        .with("checkBefore", SqlPieces.indented(4, checkBefore()))
                        .with("op", dialect.image("op"))
                        .with("tableNumber", table.number())
                        .with("restoreAndCheck", SqlPieces.indented(6, restoreAndCheck()))
                        .with("notRestored", Restoring.NOT_RESTORED)
                        .with("triggersThatRan", triggersThatRan())
                        .with("oldValues", "CONCAT('; its old values: ', " + listed(table.written(), this::old) + ")")
                        .with("tableName", SqlPieces.text(table.name()))
                        .with(
                                "key",
                                listed(keyColumns(), column -> "IFNULL(" + young(column) + ", " + old(column) + ")"))
                        .text());
    }

    /**
     * Sets {@code difference} and {@code as_before}. A column that can't be null may be null in an image all the same:
     * without strict mode the server replaces the value after the triggers that run before a change. Such a column is
     * not compared.
     */
    private String checkBefore() {
        String differences = described(column -> "IF(" + (column.nullable() ? "" : young(column) + " IS NULL OR ")
                + Column.same(column, current(column), young(column)) + ", NULL, CONCAT(" + is(column)
                + ", ', the branch had left ', " + shown(column, young(column)) + ", ' and found ', "
                + shown(column, old(column)) + "))");
        return SqlTemplate.of("undo.sql", "checkBefore")
                .with("op", dialect.image("op"))
                .with("differences", differences)
                .with("table", table.quoted())
                .with("hasNewKey", hasKey(this::young))
                .with(
                        "sameKey",
                        SqlPieces.join(
                                keyColumns(), " AND ", column -> Column.same(column, young(column), old(column))))
                .with(
                        "sameRow",
                        SqlPieces.join(
                                table.written(), " AND ", column -> Column.same(column, current(column), old(column))))
                .with("hasOldKey", hasKey(this::old))
                .text();
    }

    /** Sets {@code failure} unless the row is exactly as it was before the change. */
    private String restoreAndCheck() {
        List<Column> written = table.written();
        String differences = described(column -> "IF(" + Column.same(column, current(column), old(column))
                + ", NULL, CONCAT(" + is(column) + ", ' instead of ', " + shown(column, old(column)) + "))");
        return SqlTemplate.of("undo.sql", "restoreAndCheck")
                .with("op", dialect.image("op"))
                .with("table", table.quoted())
                .with("hasNewKey", hasKey(this::young))
                .with("assignments", SqlPieces.join(written, ", ", column -> column.quoted() + " = " + old(column)))
                .with("columns", SqlPieces.join(written, ", ", Column::quoted))
                .with("oldValues", SqlPieces.join(written, ", ", this::old))
                .with("differences", differences)
                .with("hasOldKey", hasKey(this::old))
                .text();
    }

    /** Names the application's triggers that the undo of this change fires: an error rarely says where it arose. */
    private String triggersThatRan() {
        return "CASE " + dialect.image("op") + " WHEN 'I' THEN " + triggersOn("DELETE") + " WHEN 'U' THEN "
                + triggersOn("UPDATE") + " ELSE " + triggersOn("INSERT") + " END";
    }

    private String triggersOn(String event) {
        String names = SqlPieces.join(table.triggersOn(event), ", ", AppTrigger::name);
        return SqlPieces.text(names.isEmpty() ? "" : "; its " + event + " fires the application's triggers " + names);
    }

    /** The variable with a column's value before the change. */
    private String old(Column column) {
        return dialect.image(column.oldName());
    }

    /** The variable with a column's value after the change. */
    private String young(Column column) {
        return dialect.image(column.newName());
    }

    private String current(Column column) {
        return table.quoted() + "." + column.quoted();
    }

    private List<Column> keyColumns() {
        return table.rowKey().parts().stream().map(UniqueKey.Part::column).toList();
    }

    private String hasKey(Function<Column, String> value) {
        return SqlPieces.join(keyColumns(), " AND ", column -> current(column) + " = " + value.apply(column));
    }

    /** Joins the descriptions of all columns that have one. The result is empty if none has. */
    private String described(Function<Column, String> description) {
        return "CONCAT_WS('; ', " + SqlPieces.join(table.written(), ",\n    ", description) + ")";
    }

    private String is(Column column) {
        return SqlPieces.text(column.name() + " is ") + ", " + shown(column, current(column));
    }

    /** Expression for a text such as {@code id=5, balance=70}. */
    private static String listed(List<Column> columns, Function<Column, String> value) {
        return "CONCAT_WS(', ', "
                + SqlPieces.join(
                        columns,
                        ", ",
                        column -> "CONCAT(" + SqlPieces.text(column.name() + "=") + ", "
                                + shown(column, value.apply(column)) + ")")
                + ")";
    }

    private static String shown(Column column, String value) {
        return "IFNULL(" + column.shown(value) + ", 'NULL')";
    }
}
