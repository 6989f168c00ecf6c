package io.nemcon.xa.mariadb.undo;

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
    static Step procedure(List<WatchedTable> tables) {
        boolean triggers = tables.stream().anyMatch(table -> !table.triggers().isEmpty());
        return new Step("restores the rows of a branch, and checks each of them", """
                CREATE OR REPLACE PROCEDURE nemcon_restore (IN of_tx BIGINT, IN me BIGINT, IN leave_changed BOOLEAN, INOUT left_alone LONGTEXT CHARACTER SET utf8mb4)
                  MODIFIES SQL DATA SQL SECURITY DEFINER
                BEGIN
                  DECLARE of_seq, started BIGINT UNSIGNED;
                  DECLARE of_number INT;
                  DECLARE caused INT DEFAULT 0;
                  DECLARE problem TEXT CHARACTER SET utf8mb4;
                  DECLARE capture_before INT DEFAULT @nemcon_capture;
                  DECLARE keys_before INT DEFAULT @@foreign_key_checks;
                  DECLARE zone_before VARCHAR(64) DEFAULT @@time_zone;
                  DECLARE changes CURSOR FOR SELECT number, seq FROM nemcon_images WHERE tx = of_tx ORDER BY seq DESC;
                  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
                  DECLARE EXIT HANDLER FOR SQLEXCEPTION
                  BEGIN
                    %1$s
                    RESIGNAL;
                  END;
                  SET @nemcon_capture = %2$s, @nemcon_undoing = 1, SESSION time_zone = '+00:00', SESSION foreign_key_checks = 0;
                  OPEN changes;
                  each_change: LOOP
                    SET of_number = NULL, caused = caused + 1;
                    IF @nemcon_capture = 2 AND started IS NOT NULL THEN
                      SELECT number, seq INTO of_number, of_seq FROM nemcon_images WHERE tx = me AND seq > started ORDER BY seq DESC LIMIT 1;
                    END IF;
                    IF of_number IS NULL THEN
                      FETCH changes INTO of_number, of_seq;
                      IF of_number IS NULL THEN LEAVE each_change; END IF;
                      SET caused = 0, started = UUID_SHORT();
                    END IF;
                    IF leave_changed THEN SAVEPOINT nemcon_change; END IF;
                    IF caused > %3$d THEN
                      SELECT CONCAT(MAX(g.name), ' | ? | %4$sthe triggers of the application fire each other without end'), NULL
                        INTO problem, started FROM nemcon_guarded_table g WHERE g.number = of_number;
                    ELSE
                %5$s
                    END IF;
                    IF problem IS NOT NULL AND leave_changed THEN
                      ROLLBACK TO SAVEPOINT nemcon_change;
                      SET left_alone = CONCAT(left_alone, REPLACE(REPLACE(problem, '\\r', ' '), '\\n', ' '), '\\n');
                    ELSEIF problem IS NOT NULL THEN
                      SET @nemcon_problem = problem, problem = LEFT(problem, 500);
                      SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = %6$d, MESSAGE_TEXT = problem;
                    END IF;
                    IF caused > 0 THEN
                %7$s
                    END IF;
                  END LOOP;
                  CLOSE changes;
                  %1$s
                END""".formatted(
                "SET @nemcon_capture = capture_before, @nemcon_undoing = NULL, @nemcon_restores = NULL,"
                        + " SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;",
                triggers ? "2" : "NULL",
                CAUSED_MAX,
                NOT_RESTORED,
                byTable(
                        tables,
                        table ->
                                "CALL " + TableUndo.procedure(table) + "(IF(caused > 0, me, of_tx), of_seq, problem);"),
                ERROR,
                byTable(tables, table -> "DELETE FROM " + Names.image(table) + " WHERE tx = me AND seq = of_seq;")));
    }

    private static String byTable(List<WatchedTable> tables, Function<WatchedTable, String> statement) {
        String cases = SqlPieces.join(
                tables, "", table -> "WHEN " + table.number() + " THEN " + statement.apply(table) + "\n");
        return SqlPieces.indented(6, tables.isEmpty() ? "BEGIN END;" : "CASE of_number\n" + cases + "END CASE;");
    }
}
