package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.function.Function;

/**
 * The procedure that undoes one change of one table. It first checks that the row is as the branch left it, and
 * afterwards that the row equals its old image or, if it was inserted, is gone. If either check or the statement fails,
 * it returns the problem as {@code table | key | description}, and the caller has to roll back.
 */
final class TableUndo {

    /**
     * Errors that say nothing about the row, so that a later attempt may succeed: lock conflicts, exhausted resources,
     * a read-only server, and interruptions.
     */
    private static final String TRANSIENT_ERRORS =
            "1020, 1205, 1213, 1021, 1030, 1037, 1038, 1041, 1114, 1197, 1206, 1047, 1290, 1836, 1053, 1317, 1927, 1969";

    private final Dialect words;
    private final WatchedTable table;

    /** @param words the server's SQL */
    TableUndo(Dialect words, WatchedTable table) {
        this.words = words;
        this.table = table;
    }

    static String procedure(WatchedTable table) {
        return Names.of("undo", table);
    }

    Step step() {
        return new Step("", """
                CREATE OR REPLACE PROCEDURE %1$s (IN of_tx BIGINT, IN of_seq BIGINT UNSIGNED, OUT problem TEXT CHARACTER SET utf8mb4)
                  MODIFIES SQL DATA SQL SECURITY DEFINER
                BEGIN
                  %2$s
                  DECLARE difference, failure TEXT CHARACTER SET utf8mb4;
                  DECLARE as_before BOOLEAN DEFAULT FALSE;
                  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
                  %3$s FROM %4$s i WHERE i.tx = of_tx AND i.seq = of_seq;
                  BEGIN
                    DECLARE EXIT HANDLER FOR %5$s RESIGNAL;
                    DECLARE EXIT HANDLER FOR SQLEXCEPTION GET DIAGNOSTICS CONDITION 1 failure = MESSAGE_TEXT;
                %6$s
                    IF difference IS NULL AND %7$s = 'I' OR as_before THEN -- IGNORE has left it as it was, after its triggers had run
                      SET difference = '';
                    ELSEIF IFNULL(difference, '') = '' THEN
                      SET @nemcon_restores = %8$d, @nemcon_of = of_tx, @nemcon_seq = of_seq;
                %9$s
                    END IF;
                  END;
                  SET @nemcon_restores = NULL;
                  IF failure <> '' THEN
                    SET difference = CONCAT('%10$s', failure, %11$s);
                  END IF;
                  SET problem = IF(difference <> '', CONCAT(%13$s, ' | ', %14$s, ' | ', difference, IF(%7$s = 'I', '', %12$s)), NULL);
                END""".formatted(
                        procedure(table),
                        words.declareImage(table),
                        words.selectImage(table),
                        Names.image(table),
                        TRANSIENT_ERRORS,
                        SqlPieces.indented(4, checkBefore()),
                        words.image("op"),
                        table.number(),
                        SqlPieces.indented(6, restoreAndCheck()),
                        Restoring.NOT_RESTORED,
                        triggersThatRan(),
                        "CONCAT('; its old values: ', " + listed(table.written(), this::old) + ")",
                        SqlPieces.text(table.name()),
                        listed(keyColumns(), column -> "IFNULL(" + young(column) + ", " + old(column) + ")")));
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
        return """
                IF %1$s <> 'D' THEN
                  SET difference = IF(%1$s = 'I', NULL, 'it is gone');
                  SELECT %2$s
                    INTO difference FROM %3$s WHERE %4$s FOR UPDATE;
                END IF;
                IF %1$s <> 'I' AND IFNULL(difference, '-') <> '' OR %1$s = 'U' AND NOT (%5$s) THEN -- another row may have got what was meant for this one
                  SELECT %6$s INTO as_before FROM %3$s WHERE %7$s FOR UPDATE;
                END IF;""".formatted(
                words.image("op"),
                differences,
                table.quoted(),
                hasKey(this::young),
                SqlPieces.join(keyColumns(), " AND ", column -> Column.same(column, young(column), old(column))),
                SqlPieces.join(table.written(), " AND ", column -> Column.same(column, current(column), old(column))),
                hasKey(this::old));
    }

    /** Sets {@code failure} unless the row is exactly as it was before the change. */
    private String restoreAndCheck() {
        List<Column> written = table.written();
        String differences = described(column -> "IF(" + Column.same(column, current(column), old(column))
                + ", NULL, CONCAT(" + is(column) + ", ' instead of ', " + shown(column, old(column)) + "))");
        return """
                CASE %1$s
                WHEN 'I' THEN
                  DELETE FROM %2$s WHERE %3$s;
                WHEN 'U' THEN
                  UPDATE %2$s SET %4$s WHERE %3$s;
                ELSE
                  INSERT INTO %2$s (%5$s) VALUES (%6$s);
                END CASE;
                IF %1$s = 'I' THEN
                  SELECT 'it is still there after it was deleted' INTO failure FROM %2$s WHERE %3$s FOR UPDATE;
                ELSE
                  SET failure = 'it is missing after it was written';
                  SELECT %7$s
                    INTO failure FROM %2$s WHERE %8$s FOR UPDATE;
                END IF;""".formatted(
                        words.image("op"),
                        table.quoted(),
                        hasKey(this::young),
                        SqlPieces.join(written, ", ", column -> column.quoted() + " = " + old(column)),
                        SqlPieces.join(written, ", ", Column::quoted),
                        SqlPieces.join(written, ", ", this::old),
                        differences,
                        hasKey(this::old));
    }

    /** Names the application's triggers that the undo of this change fires: an error rarely says where it arose. */
    private String triggersThatRan() {
        return "CASE " + words.image("op") + " WHEN 'I' THEN " + triggersOn("DELETE") + " WHEN 'U' THEN "
                + triggersOn("UPDATE") + " ELSE " + triggersOn("INSERT") + " END";
    }

    private String triggersOn(String event) {
        String names = SqlPieces.join(table.triggersOn(event), ", ", AppTrigger::name);
        return SqlPieces.text(names.isEmpty() ? "" : "; its " + event + " fires the application's triggers " + names);
    }

    /** The variable with a column's value before the change. */
    private String old(Column column) {
        return words.image(column.oldName());
    }

    /** The variable with a column's value after the change. */
    private String young(Column column) {
        return words.image(column.newName());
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
