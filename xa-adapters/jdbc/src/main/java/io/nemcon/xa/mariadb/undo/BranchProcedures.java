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

    static List<Step> steps(Dialect words, List<WatchedTable> tables) {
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
                        END""".formatted(words.draw(), words.next())),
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
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_vote (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN how TINYINT)
                          MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          DECLARE me BIGINT DEFAULT %6$s;
                          DECLARE images_now INT DEFAULT 0;
                          DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
                            SET MYSQL_ERRNO = %1$d, MESSAGE_TEXT = 'the branch was undone before it voted';
                          DECLARE EXIT HANDLER FOR 1305 SIGNAL SQLSTATE '40000'
                            SET MYSQL_ERRNO = %3$d, MESSAGE_TEXT = 'a statement has committed or rolled back the work before its end; look for COMMIT and DDL in routines';
                          IF @nemcon_silent = 1 AND how <> 1 THEN
                            SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = %2$d,
                              MESSAGE_TEXT = 'nemcon.undo.firstDecides is set, so nothing is kept of what it did, and its commit would have to decide: without locks, and in one process';
                          END IF;
                          IF IFNULL(@nemcon_capture, @nemcon_silent) IS NULL OR me IS NULL THEN
                            SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = %2$d,
                              MESSAGE_TEXT = 'the session has lost its variables, so its work was not captured; let nothing reset it between the pool and the server';
                          END IF;
                          RELEASE SAVEPOINT nemcon;%9$s
                          IF how = 2 AND @nemcon_images IS NOT NULL THEN
                            SET images_now = @nemcon_images;
                          ELSEIF how <> 1 THEN
                        %5$s
                          END IF;
                          %7$sINSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, images, shipped)
                            VALUES (me, the_gtrid, the_bqual, IF(how = 1, 'O', 'V'), %8$s, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images_now, IF(@nemcon_silent = 1, 2, 0));
                          IF how <> 1 THEN
                            %4$s
                          END IF;
                          COMMIT;
                          SAVEPOINT nemcon;
                          SET @nemcon_images = 0;
                          IF @nemcon_waited IS NOT NULL THEN
                            SELECT @nemcon_waited AS nemcon_waited;
                            SET @nemcon_waited = NULL;
                          END IF;
                        END""".formatted(
                                        UNDONE_BEFORE,
                                        NOT_CAPTURED,
                                        ENDED_BEFORE,
                                        EndNotifications.voted(words, "me"),
                                        SqlPieces.indented(4, count(tables)),
                                        words.mine(),
                                        words.draw(),
                                        words.next(),
                                        Rehearsal.inVote(tables))),
                new Step(
                        "a branch that won't vote; what a statement has committed of it by the way is taken back",
                        """
                        CREATE OR REPLACE PROCEDURE nemcon_rollback (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
                          MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          DECLARE me BIGINT DEFAULT %2$s;
                          DECLARE ended BOOLEAN DEFAULT FALSE;
                          BEGIN
                            DECLARE EXIT HANDLER FOR 1305 SET ended = TRUE;
                            RELEASE SAVEPOINT nemcon;
                          END;
                          ROLLBACK;
                          IF ended AND EXISTS (SELECT 1 FROM nemcon_images WHERE tx = me) THEN
                            %3$sINSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
                              VALUES (me, the_gtrid, the_bqual, 'V', %4$s, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
                            %1$s
                            COMMIT;
                            CALL nemcon_undo(the_gtrid, the_bqual, FALSE);
                          END IF;
                          COMMIT;
                          SAVEPOINT nemcon;
                          SET @nemcon_images = 0;
                        END""".formatted(EndNotifications.voted(words, "me"), words.mine(), words.draw(), words.next())),
                new Step("phase two, of many branches: gtrid and bqual of each, one after the other", """
                        CREATE OR REPLACE PROCEDURE nemcon_commit (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          DECLARE at, done INT DEFAULT 0;
                          DECLARE of_gtrid VARBINARY(28);
                          DECLARE of_bqual VARBINARY(12);
                          DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
                          IF @nemcon_commits IS NULL THEN -- a connection that does nothing else
                            SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
                            SET SESSION innodb_lock_wait_timeout = 1, @nemcon_commits = 1;
                          END IF;
                          START TRANSACTION;
                          SET @nemcon_ended = '';
                          WHILE at < LENGTH(branches) DO
                            SET of_gtrid = SUBSTRING(branches, at + 1, 28), of_bqual = SUBSTRING(branches, at + 29, 12);
                            %1$s
                            SET done = done + ROW_COUNT(), at = at + 40;
                          END WHILE;
                          IF done > 0 THEN
                        %2$s
                          END IF;
                          COMMIT;
                          SELECT done;
                        END""".formatted(
                                words.commitVoted(EndNotifications.entry("tx", "C")),
                                SqlPieces.indented(4, EndNotifications.commitAndTell(words, "@nemcon_ended")))),
                new Step("branches whose transactions are over and forgotten everywhere", """
                        CREATE OR REPLACE PROCEDURE nemcon_forget (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
                        BEGIN
                          DECLARE at INT DEFAULT 0;
                          DECLARE of_tx BIGINT;
                          DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
                          SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
                          START TRANSACTION;
                          WHILE at < LENGTH(branches) DO
                            SELECT MAX(tx) INTO of_tx FROM nemcon_branch
                              WHERE gtrid = SUBSTRING(branches, at + 1, 28) AND bqual = SUBSTRING(branches, at + 29, 12);
                            DELETE FROM nemcon_branch WHERE tx = of_tx;
                            DELETE FROM nemcon_news WHERE number = -of_tx;
                            SET at = at + 40;
                          END WHILE;
                          COMMIT;
                        END"""));
    }
}
