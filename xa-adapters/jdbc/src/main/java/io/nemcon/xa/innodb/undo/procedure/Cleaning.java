package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes what nobody needs any more: keys kept for branches that are over, images that are old enough, and rows of
 * branches that nobody will ask about.
 */
public final class Cleaning {

    /** By then a vote that was on its way has arrived, or its session is gone. */
    private static final int LATE_VOTE_MS = 3_600_000;

    /**
     * A restored backup lacks branches that were being committed when it was made, while it has their neighbours; those
     * have to stay, so that they are missed.
     */
    private static final int BACKUP_MS = 60_000;

    /** Branches whose images are old enough. */
    private static final String OLD = """
            SELECT b.tx, b.place FROM (
                  (SELECT * FROM nemcon_branch WHERE shipped = 1 ORDER BY place LIMIT branches_max) UNION ALL
                  (SELECT * FROM nemcon_branch WHERE shipped = 0 ORDER BY place LIMIT branches_max)) b JOIN nemcon_redo r
                  WHERE b.state IN ('C', 'O') AND b.since < now_ms - r.keep_ms AND b.since < newest - %s
                    AND (b.shipped = 1 OR r.shipping_until < now_ms - r.keep_ms)
                  ORDER BY b.place LIMIT branches_max""".formatted(BACKUP_MS);

    /**
     * Branches that nobody will ask about. The one with the highest place stays: the group may have been told that
     * number, and takes a database that has come less far for one that was set back.
     */
    private static final String LATE = """
            SELECT tx FROM nemcon_branch
                  WHERE shipped = 2 AND state IN ('R', 'O') AND since < now_ms - %s AND (place < highest OR place = 0) LIMIT branches_max""".formatted(LATE_VOTE_MS);

    private Cleaning() {}

    /**
     * @param dialect the server's SQL
     * @param guards whether there are keys, and writers that wait
     */
    public static Step procedure(Dialect dialect, List<WatchedTable> tables, boolean guards) {
        String old = dialect.of("old", "tx");
        String late = dialect.of("late", "tx");
        return new Step(
                "deletes the log entries of finished branches, in batches",
                SqlTemplate.of("cleaning.sql", "clean")
                        .with("requireWritable", BranchProcedures.REQUIRE_WRITABLE)
                        .with(
                                "cleanKeys",
                                guards
                                        ? SqlPieces.join(
                                                tables, "\n", table -> SqlPieces.indented(2, keys(dialect, table)))
                                        : "")
                        .with("forEachOld", dialect.each("old", List.of("tx", "place"), OLD))
                        .with(
                                "deleteImages",
                                SqlPieces.join(
                                        tables,
                                        "\n",
                                        table -> "    DELETE FROM " + Names.image(table) + " WHERE tx = " + old + ";"))
                        .with("oldTx", old)
                        .with("oldPlace", dialect.of("old", "place"))
                        .with("endOld", dialect.endEach("old"))
                        .with("forEachLate", dialect.each("late", List.of("tx"), LATE))
                        .with("lateTx", late)
                        .with("deleteVote", guards ? "DELETE FROM nemcon_news WHERE number = -" + late + ";" : "")
                        .with("endLate", dialect.endEach("late"))
                        .with(
                                "cleanNotifications",
                                guards ? SqlPieces.indented(2, EndNotifications.clean(dialect)) : "")
                        .text());
    }

    /**
     * Of a branch without a row nothing is kept: it never voted, and what it did has been committed apart from any
     * transaction. Writers lock these rows in any order, so this skips the locked ones and commits after each table:
     * otherwise a writer could become the victim of a deadlock. MySQL can't skip at once, and waits for a second.
     */
    private static String keys(Dialect dialect, WatchedTable table) {
        return SqlPieces.join(
                kept(table),
                "\n",
                kept -> SqlTemplate.of("cleaning.sql", "cleanKeys")
                        .with(
                                "deleteKeys",
                                dialect.impatient(
                                        "DELETE FROM " + kept + " WHERE nemcon_tx = " + dialect.of("kept", "tx") + ";"))
                        .with(
                                "forEachBranch",
                                dialect.each(
                                        "kept",
                                        List.of("tx"),
                                        "SELECT DISTINCT k.nemcon_tx AS tx FROM " + kept
                                                + " k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max"))
                        .with("endBranch", dialect.endEach("kept"))
                        .text());
    }

    private static List<String> kept(WatchedTable table) {
        return Stream.concat(
                        table.keys().stream().map(key -> Names.gone(table, key)),
                        table.childrenName().stream().map(columns -> Names.left(table, columns)))
                .toList();
    }

    public static Step backlog(List<WatchedTable> tables) {
        List<String> kept =
                tables.stream().flatMap(table -> kept(table).stream()).toList();
        return new Step("reports the backlog of the log", """
                CREATE OR REPLACE PROCEDURE nemcon_backlog () READS SQL DATA SQL SECURITY DEFINER
                  SELECT COUNT(*), IFNULL(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 - MIN(since), 0), %1$s
                    FROM nemcon_branch WHERE state IN ('V', 'U')""".formatted(
                kept.isEmpty()
                        ? "0"
                        : SqlPieces.join(kept, " + ", one -> "(SELECT COUNT(DISTINCT nemcon_tx) FROM " + one + ")")));
    }
}
