package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;

/**
 * The procedure that removes the images of changes that IGNORE has skipped after their triggers had run. Such a row
 * has no mark, so others may change it after the vote, and an undo would take their change for the branch's own. The
 * vote calls the procedure while the rows are still locked.
 */
public final class SkippedChanges {

    private SkippedChanges() {}

    static String procedure(WatchedTable table) {
        return Names.of("prune", table);
    }

    /** Images are read without locks and deleted one by one, because a range lock would block other branches. */
    public static Step step(WatchedTable table) {
        return new Step(
                "",
                SqlTemplate.of("undo.sql", "pruneSkipped")
                        .with("procedure", procedure(table))
                        .with("imageTable", Names.image(table))
                        .with("mark", Names.MARK)
                        .with(
                                "isUnchanged",
                                SqlPieces.join(
                                        table.written(),
                                        " AND ",
                                        column -> Column.same(column, "t." + column.quoted(), "i." + column.oldName())))
                        .with("table", table.quoted())
                        .with(
                                "sameKey",
                                SqlPieces.join(
                                        table.rowKey().parts(),
                                        " AND ",
                                        part -> "t." + part.column().quoted() + " = i."
                                                + part.column().oldName()))
                        .text());
    }
}
