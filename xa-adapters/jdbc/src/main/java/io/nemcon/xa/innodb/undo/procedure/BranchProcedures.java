package io.nemcon.xa.innodb.undo.procedure;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * SQL of the procedures that a connection calls for its branches. A savepoint named {@code nemcon} is the first thing
 * in each transaction: where it is missing in the end, something has ended the transaction by the way.
 *
 * <p>Before a statement that could commit, a branch writes an <em>intent record</em>: it inserts its row as an undecided
 * branch, which the vote would otherwise do. Whatever commits its work then commits that row too, so the work is
 * guarded, and an agent undoes it if the application dies. Each later write locks the row and requires it to be
 * undecided, because a procedure may go on after its own ROLLBACK, or after the undo. Until the vote, the row's place
 * is equal to its number.
 */
public final class BranchProcedures {

    /** The error code of a vote whose branch has a row already, as after its undo. */
    public static final int UNDONE_BEFORE = 30_302;

    /** The error code of a vote in a session that has lost its variables, as by a reconnect. */
    public static final int NOT_CAPTURED = 30_303;

    /** A statement has ended the transaction. */
    static final int ENDED_BEFORE = 30_304;

    /** The statement by which a trigger refuses the write of a branch whose intent record is gone or undone. */
    public static final String CHECK_INTENT =
            "IF @nemcon_intent IS NOT NULL THEN CALL nemcon_require_open(); END IF;\n";

    /**
     * The statement by which a procedure refuses to write on a replica or a former primary, with the server's own error
     * code. The server does not refuse that if whoever installed the procedure is exempt from {@code read_only}.
     */
    static final String REQUIRE_WRITABLE = "IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN"
            + " SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290,"
            + " MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;";

    private BranchProcedures() {}

    /** Has to exist before the triggers that call it. */
    public static Step requireOpen() {
        return new Step(
                "raises an error if the branch of this session's intent record was rolled back or undone",
                SqlTemplate.of("branches.sql", "requireOpen")
                        .with("endedBefore", ENDED_BEFORE)
                        .text());
    }

    /**
     * Images of the tables that the branch has changed: an undo sees whether somebody has removed some. Triggers count
     * them too, which costs less, but can't notice when a statement is undone or a row is skipped.
     */
    private static String count(List<WatchedTable> tables) {
        return tables.isEmpty()
                ? "BEGIN END;"
                : SqlPieces.join(tables, "\n", table ->
                        """
                IF %1$s IS NOT NULL THEN
                  CALL %3$s(me);
                  SELECT images_now + COUNT(*), NULL INTO images_now, %1$s FROM %2$s i WHERE i.tx = me;
                END IF;""".formatted(Names.changed(table), Names.image(table), SkippedChanges.procedure(table)));
    }

    public static List<Step> steps(Dialect dialect, List<WatchedTable> tables) {
        return List.of(
                new Step(
                        "makes a connection take part in distributed transactions: captures its changes, and turns"
                                + " auto-commit off",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_join () MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          %s
                          %sSET @nemcon_capture = IF(%s > 0, 1, NULL), @nemcon_silent = NULL, @nemcon_images = 0, @nemcon_intent = NULL;
                          COMMIT;
                          SET autocommit = 0;
                          SAVEPOINT nemcon;
                        END""".formatted(REQUIRE_WRITABLE, dialect.draw(), dialect.next())),
                new Step(
                        "returns a connection to ordinary use: stops capturing its changes, and turns auto-commit on",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_leave () SQL SECURITY DEFINER
                        BEGIN
                          SET @nemcon_capture = NULL, @nemcon_silent = NULL, @nemcon_intent = NULL;
                          SET autocommit = 1;
                        END"""),
                new Step(
                        "phase one: records a branch and commits its work locally; the parameter 'how' is 0 for an"
                                + " undecided branch, 1 for a one-phase commit, and 2 for an undecided branch none of"
                                + " whose statements can have been rolled back",
                        SqlTemplate.of("branches.sql", "vote")
                                .with("requireWritable", REQUIRE_WRITABLE)
                                .with("undoneBefore", UNDONE_BEFORE)
                                .with("notCaptured", NOT_CAPTURED)
                                .with("endedBefore", ENDED_BEFORE)
                                .with("announceVote", EndNotifications.voted(dialect, "me"))
                                .with("countImages", SqlPieces.indented(4, count(tables)))
                                .with("ownNumber", dialect.mine())
                                .with("drawNumber", dialect.draw())
                                .with("nextNumber", dialect.next())
                                .with("rehearsal", Rehearsal.inVote(tables))
                                .text()),
                new Step(
                        "rolls back a branch before phase one, and undoes any of its work that a statement committed"
                                + " implicitly",
                        SqlTemplate.of("branches.sql", "rollback")
                                .with("announceVote", EndNotifications.voted(dialect, "me"))
                                .with("ownNumber", dialect.mine())
                                .with("drawNumber", dialect.draw())
                                .with("nextNumber", dialect.next())
                                .text()),
                // After the two above, whose earlier versions do not expect the branch's row.
                new Step(
                        "records a branch before a statement that could commit, so that such a commit can be undone",
                        SqlTemplate.of("branches.sql", "recordIntent")
                                .with("requireWritable", REQUIRE_WRITABLE)
                                .with("ownNumber", dialect.mine())
                                .with("undoneBefore", UNDONE_BEFORE)
                                .with("announceVote", EndNotifications.voted(dialect, "me"))
                                .text()),
                new Step(
                        "phase two: marks branches as committed; the argument is the gtrid and bqual of each,"
                                + " concatenated",
                        SqlTemplate.of("branches.sql", "commit")
                                .with("requireWritable", REQUIRE_WRITABLE)
                                .with("commitVoted", dialect.commitVoted(EndNotifications.entry("tx", "C")))
                                .with(
                                        "commitAndNotify",
                                        SqlPieces.indented(4, EndNotifications.commitAndTell(dialect, "@nemcon_ended")))
                                .text()),
                new Step(
                        "deletes the rows of branches once their transactions have finished in every database",
                        SqlTemplate.of("branches.sql", "forget")
                                .with("requireWritable", REQUIRE_WRITABLE)
                                .text()));
    }
}
