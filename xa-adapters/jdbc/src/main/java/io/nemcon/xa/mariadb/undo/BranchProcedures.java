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
                        "a connection begins to serve branches: its work is captured, in transactions that begin by themselves",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_join () MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          %sSET @nemcon_capture = IF(%s > 0, 1, NULL), @nemcon_silent = NULL, @nemcon_images = 0;
                          COMMIT;
                          SET autocommit = 0;
                          SAVEPOINT nemcon;
                        END""".formatted(dialect.draw(), dialect.next())),
                new Step(
                        "it goes on by itself: nothing of what it does is captured, and each statement is committed",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_leave () SQL SECURITY DEFINER
                        BEGIN
                          SET @nemcon_capture = NULL, @nemcon_silent = NULL;
                          SET autocommit = 1;
                        END"""),
                new Step(
                        "a branch's vote, with which its work is committed; how: 0 it has voted, 1 it is decided too, 2 it has voted, and no statement of it can have been undone",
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
                        "a branch that won't vote; what a statement has committed of it by the way is taken back",
                        SqlTemplate.of("branches.sql", "rollback")
                                .with("announceVote", EndNotifications.voted(dialect, "me"))
                                .with("ownNumber", dialect.mine())
                                .with("drawNumber", dialect.draw())
                                .with("nextNumber", dialect.next())
                                .text()),
                new Step(
                        "phase two, of many branches: gtrid and bqual of each, one after the other",
                        SqlTemplate.of("branches.sql", "commit")
                                .with("commitVoted", dialect.commitVoted(EndNotifications.entry("tx", "C")))
                                .with(
                                        "commitAndNotify",
                                        SqlPieces.indented(4, EndNotifications.commitAndTell(dialect, "@nemcon_ended")))
                                .text()),
                new Step(
                        "branches whose transactions are over and forgotten everywhere",
                        SqlTemplate.of("branches.sql", "forget").text()));
    }
}
