package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.function.Function;

/**
 * The procedure that restores the rows of a branch, newest change first, within the caller's transaction.
 *
 * <p>No server can turn the application's triggers off, so they run during an undo as well. What they do to other
 * tables is captured like a branch's work, and undone before the next change is. Every write is thus either checked by
 * {@link TableUndo} or undone by one that is, and at the end each row equals its oldest image.
 *
 * <p>Foreign keys are not checked meanwhile, because a row that refers to itself could not be changed in one step. The
 * guards have kept parents and children. Times are read in a zone in which no hour comes twice.
 */
public final class Restoring {

    /** Begins the description of a problem if the undo itself failed. Otherwise somebody has changed the row. */
    public static final String NOT_RESTORED = "not restored: ";

    /** The number of the error that reports a row that can't be restored. */
    static final int ERROR = 30_301;

    /** Most changes that triggers may cause during the undo of one change. More than that are taken for a loop. */
    private static final int CAUSED_MAX = 1_000_000;

    private Restoring() {}

    /** The procedure's parameter {@code me} is the number under which the session's changes are captured. */
    public static Step procedure(List<WatchedTable> tables) {
        boolean triggers = tables.stream().anyMatch(table -> !table.triggers().isEmpty());
        return new Step(
                "restores the rows of a branch, and checks each of them",
                SqlTemplate.of("undo.sql", "restore")
                        .with(
                                "resetSession",
                                "SET @nemcon_capture = capture_before, @nemcon_undoing = NULL, @nemcon_restores = NULL,"
                                        + " SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;")
                        .with("capture", triggers ? "2" : "NULL")
                        .with("causedMax", CAUSED_MAX)
                        .with("notRestored", NOT_RESTORED)
                        .with(
                                "undoChange",
                                byTable(
                                        tables,
                                        table -> "CALL " + TableUndo.procedure(table)
                                                + "(IF(caused > 0, me, of_tx), of_seq, problem);"))
                        .with("errorCode", ERROR)
                        .with(
                                "deleteImage",
                                byTable(
                                        tables,
                                        table -> "DELETE FROM " + Names.image(table)
                                                + " WHERE tx = me AND seq = of_seq;"))
                        .text());
    }

    private static String byTable(List<WatchedTable> tables, Function<WatchedTable, String> statement) {
        String cases = SqlPieces.join(
                tables, "", table -> "WHEN " + table.number() + " THEN " + statement.apply(table) + "\n");
        return SqlPieces.indented(6, tables.isEmpty() ? "BEGIN END;" : "CASE of_number\n" + cases + "END CASE;");
    }
}
