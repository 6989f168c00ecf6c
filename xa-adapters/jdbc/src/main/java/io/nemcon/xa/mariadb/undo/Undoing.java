package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;

/**
 * The procedure that undoes a branch, whatever tables it wrote to, and the view of all images. It manages the branch's
 * state and the transactions, and leaves the rows to {@link Restoring}.
 */
final class Undoing {

    /** Seconds to wait for a locked row. Its lock lasts until a transaction ends, so a long wait is of no use. */
    private static final int LOCK_WAIT_S = 2;

    private Undoing() {}

    static Step images(List<WatchedTable> tables) {
        String none = "SELECT 0 AS number, 0 AS tx, 0 AS seq, '' AS op FROM DUAL WHERE FALSE";
        return new Step(
                "all images, in the tables' own order",
                "CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_images AS\n  "
                        + (tables.isEmpty()
                                ? none
                                : SqlPieces.join(
                                        tables,
                                        "\n  UNION ALL ",
                                        table -> "SELECT " + table.number() + " AS number, tx, seq, op FROM "
                                                + Names.image(table))));
    }

    static Step procedure(Dialect words, List<WatchedTable> tables) {
        return new Step("takes a branch back, or keeps it from voting", """
                CREATE OR REPLACE PROCEDURE nemcon_undo (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN leave_changed BOOLEAN)
                  MODIFIES SQL DATA SQL SECURITY DEFINER
                BEGIN
                  DECLARE of_tx, me BIGINT;
                  DECLARE of_state CHAR(1);
                  DECLARE missing, of_images INT DEFAULT 0;
                  DECLARE why, left_alone LONGTEXT CHARACTER SET utf8mb4 DEFAULT '';
                  DECLARE code INT;
                  DECLARE wait_before INT DEFAULT @@innodb_lock_wait_timeout;
                  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
                  DECLARE EXIT HANDLER FOR SQLEXCEPTION
                  BEGIN
                    GET DIAGNOSTICS CONDITION 1 code = MYSQL_ERRNO;
                    ROLLBACK;
                    SET SESSION innodb_lock_wait_timeout = wait_before;
                    SAVEPOINT nemcon;
                    IF code = 1205 THEN
                      SET why = nemcon_holders();
                      RESIGNAL SET MESSAGE_TEXT = why;
                    END IF;
                    RESIGNAL;
                  END;
                  SET @nemcon_problem = NULL, SESSION innodb_lock_wait_timeout = %1$d;
                  ROLLBACK;
                  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
                  START TRANSACTION;
                  SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
                  IF of_tx IS NULL THEN
                    %5$sINSERT IGNORE INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, shipped)
                      VALUES (%6$s, the_gtrid, the_bqual, 'R', 0, '', UNIX_TIMESTAMP(SYSDATE(3)) * 1000, 2);
                    IF ROW_COUNT() = 0 THEN -- it has voted at this moment
                      SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
                    END IF;
                  END IF;
                  IF of_state IN ('V', 'U') THEN -- first of all whoever waits for its rows is told to let them go
                    UPDATE nemcon_branch SET state = 'U', worker = CONNECTION_ID() WHERE tx = of_tx;
                %4$s
                    COMMIT; -- without auto-commit even the sequence has begun a transaction
                    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
                    START TRANSACTION;
                    %5$sSET me = %6$s;
                    SET of_state = NULL;
                    SELECT state INTO of_state FROM nemcon_branch WHERE tx = of_tx AND worker = CONNECTION_ID() FOR UPDATE;
                    IF IFNULL(of_state, '') <> 'U' THEN
                      SIGNAL SQLSTATE '40001' SET MESSAGE_TEXT = 'another connection undoes this branch at the same time';
                    END IF;
                    SELECT IFNULL(MAX(images), 0) - (SELECT COUNT(*) FROM nemcon_images i WHERE i.tx = of_tx), MAX(images) INTO missing, of_images FROM nemcon_branch WHERE tx = of_tx;
                    IF missing > 0 THEN
                      SET why = CONCAT('nemcon_images | tx=', of_tx, ' | ', missing, ' of ', of_images, ' images are gone, so not all can be taken back');
                      IF NOT leave_changed THEN SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = %2$d, MESSAGE_TEXT = why; END IF;
                      SET left_alone = CONCAT(why, '\\n');
                    END IF;
                    CALL nemcon_restore(of_tx, me, leave_changed, left_alone);
                %3$s
                    UPDATE nemcon_branch SET state = 'R', worker = NULL, shipped = 2 WHERE tx = of_tx;
                    SET of_state = 'R';
                  END IF;
                  COMMIT;
                  SET SESSION innodb_lock_wait_timeout = wait_before;
                  SAVEPOINT nemcon;
                  SELECT IFNULL(of_state, 'R') AS state, left_alone;
                END""".formatted(
                LOCK_WAIT_S,
                Restoring.ERROR,
                SqlPieces.join(tables, "\n", table -> SqlPieces.indented(4, forget(table))),
                SqlPieces.indented(
                        4,
                        EndNotifications.commitAndTell(words, "CONCAT(" + EndNotifications.entry("of_tx", "U") + ")")),
                words.draw(),
                words.next()));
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
    static final Step HOLDERS = new Step("who may hold a row that an undo needs", """
            CREATE OR REPLACE FUNCTION nemcon_holders () RETURNS VARCHAR(400) CHARACTER SET utf8mb4 READS SQL DATA SQL SECURITY DEFINER
            BEGIN
              DECLARE who VARCHAR(300) CHARACTER SET utf8mb4;
              DECLARE EXIT HANDLER FOR SQLEXCEPTION RETURN 'another transaction holds a row that is needed; GRANT PROCESS to the definer of this procedure to see which';
              SELECT GROUP_CONCAT('connection ', t.trx_mysql_thread_id, ' of ', IFNULL(p.USER, '?'), ', since ', TIMESTAMPDIFF(SECOND, t.trx_started, NOW()), ' s' ORDER BY t.trx_started SEPARATOR '; ')
                INTO who FROM information_schema.INNODB_TRX t LEFT JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
                WHERE t.trx_rows_locked > 0 AND t.trx_mysql_thread_id <> CONNECTION_ID();
              RETURN LEFT(CONCAT('another transaction holds a row that is needed', IFNULL(CONCAT(', one of: ', who), '')), 400);
            END""");
}
