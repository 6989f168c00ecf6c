package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * The procedure that undoes a branch, whatever tables it wrote to, and the view of all images. It manages the branch's
 * state and the transactions, and leaves the rows to {@link Restoring}.
 */
public final class Undoing {

    /** Seconds to wait for a locked row. Its lock lasts until a transaction ends, so a long wait is of no use. */
    private static final int LOCK_WAIT_S = 2;

    private Undoing() {}

    public static Step images(List<WatchedTable> tables) {
        String none = "SELECT 0 AS number, 0 AS tx, 0 AS seq, '' AS op FROM DUAL WHERE FALSE";
        return new Step(
                "lists the saved changes of all tables, with their sequence numbers",
                "CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_images AS\n  "
                        + (tables.isEmpty()
                                ? none
                                : SqlPieces.join(
                                        tables,
                                        "\n  UNION ALL ",
                                        table -> "SELECT " + table.number() + " AS number, tx, seq, op FROM "
                                                + Names.image(table))));
    }

    public static Step procedure(Dialect dialect, List<WatchedTable> tables) {
        return new Step(
                "undoes a branch, or prevents it from committing if it has not reached phase one yet",
                SqlTemplate.of("undo.sql", "undo")
                        .with("requireWritable", BranchProcedures.REQUIRE_WRITABLE)
                        .with("lockWaitSeconds", LOCK_WAIT_S)
                        .with("errorCode", Restoring.ERROR)
                        .with("forgetKeys", SqlPieces.join(tables, "\n", table -> SqlPieces.indented(4, forget(table))))
                        .with(
                                "commitAndNotify",
                                SqlPieces.indented(
                                        4,
                                        EndNotifications.commitAndTell(
                                                dialect, "CONCAT(" + EndNotifications.entry("of_tx", "U") + ")")))
                        .with("drawNumber", dialect.draw())
                        .with("nextNumber", dialect.next())
                        .text());
    }

    /** Images, and what was kept from others. */
    private static String forget(WatchedTable table) {
        return "DELETE FROM " + Names.image(table) + " WHERE tx IN (of_tx, me);\n"
                + SqlPieces.join(
                        table.keys(),
                        "\n",
                        key -> "DELETE FROM " + Names.gone(table, key) + " WHERE nemcon_tx IN (of_tx, me);")
                + SqlPieces.join(
                        table.childrenName(),
                        "",
                        columns -> "\nDELETE FROM " + Names.left(table, columns) + " WHERE nemcon_tx IN (of_tx, me);");
    }

    /** Asked after a wait that was too long, when the server does not know any more who was in the way. */
    public static final Step HOLDERS = new Step(
            "lists the sessions that may hold a lock on a row that an undo needs",
            SqlTemplate.of("undo.sql", "lockHolders").text());
}
