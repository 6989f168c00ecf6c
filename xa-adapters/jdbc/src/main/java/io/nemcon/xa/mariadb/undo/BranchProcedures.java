package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * SQL of the procedures that a connection calls for its branches. A savepoint named {@code nemcon} is the first thing
 * in each transaction: where it is missing in the end, something has ended the transaction by the way.
 */
final class BranchProcedures {

    /** A vote that came after the branch was undone. */
    static final int UNDONE_BEFORE = 30_302;

    /** The session lost what it has to say of itself. */
    static final int NOT_CAPTURED = 30_303;

    /** A statement has ended the transaction. */
    static final int ENDED_BEFORE = 30_304;

    private BranchProcedures() {}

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

    static List<Step> steps(Dialect dialect, List<WatchedTable> tables) {
        return List.of(
                new Step(
                        "makes a connection take part in distributed transactions: captures its changes, and turns"
                                + " auto-commit off",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_join () MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          %sSET @nemcon_capture = IF(%s > 0, 1, NULL), @nemcon_silent = NULL, @nemcon_images = 0;
                          COMMIT;
                          SET autocommit = 0;
                          SAVEPOINT nemcon;
                        END""".formatted(dialect.draw(), dialect.next())),
                new Step(
                        "returns a connection to ordinary use: stops capturing its changes, and turns auto-commit on",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_leave () SQL SECURITY DEFINER
                        BEGIN
                          SET @nemcon_capture = NULL, @nemcon_silent = NULL;
                          SET autocommit = 1;
                        END"""),
                new Step(
                        "phase one: records a branch and commits its work locally; the parameter 'how' is 0 for an"
                                + " undecided branch, 1 for a one-phase commit, and 2 for an undecided branch none of"
                                + " whose statements can have been rolled back",
                        SqlTemplate.of("branches.sql", "vote")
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
                new Step(
                        "phase two: marks branches as committed; the argument is the gtrid and bqual of each,"
                                + " concatenated",
                        SqlTemplate.of("branches.sql", "commit")
                                .with("commitVoted", dialect.commitVoted(EndNotifications.entry("tx", "C")))
                                .with(
                                        "commitAndNotify",
                                        SqlPieces.indented(4, EndNotifications.commitAndTell(dialect, "@nemcon_ended")))
                                .text()),
                new Step(
                        "deletes the rows of branches once their transactions have finished in every database",
                        SqlTemplate.of("branches.sql", "forget").text()));
    }
}
