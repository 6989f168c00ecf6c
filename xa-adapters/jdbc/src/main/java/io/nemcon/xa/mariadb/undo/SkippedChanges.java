package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;

/**
 * The procedure that removes the images of changes that IGNORE has skipped after their triggers had run. Such a row
 * has no mark, so others may change it after the vote, and an undo would take their change for the branch's own. The
 * vote calls the procedure while the rows are still locked.
 */
final class SkippedChanges {

    private SkippedChanges() {}

    static String procedure(WatchedTable table) {
        return Names.of("prune", table);
    }

    /** Images are read without locks and deleted one by one, because a range lock would block other branches. */
    static Step step(WatchedTable table) {
        return new Step("", """
                CREATE OR REPLACE PROCEDURE %1$s (IN me BIGINT) MODIFIES SQL DATA SQL SECURITY DEFINER
                BEGIN
                  DECLARE of_seq BIGINT UNSIGNED;
                  DECLARE skipped CURSOR FOR SELECT i.seq FROM %2$s i WHERE i.tx = me AND i.op <> 'I' AND (
                    SELECT NOT (ABS(t.%3$s) <=> me) AND %4$s
                      FROM %5$s t WHERE %6$s LOCK IN SHARE MODE);
                  DECLARE EXIT HANDLER FOR NOT FOUND BEGIN END;
                  OPEN skipped;
                  LOOP
                    FETCH skipped INTO of_seq;
                    DELETE FROM %2$s WHERE tx = me AND seq = of_seq;
                  END LOOP;
                END""".formatted(
                        procedure(table),
                        Names.image(table),
                        Names.MARK,
                        SqlPieces.join(
                                table.written(),
                                " AND ",
                                column -> Column.same(column, "t." + column.quoted(), "i." + column.oldName())),
                        table.quoted(),
                        SqlPieces.join(
                                table.rowKey().parts(),
                                " AND ",
                                part -> "t." + part.column().quoted() + " = i."
                                        + part.column().oldName())));
    }
}
