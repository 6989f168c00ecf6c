package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;

/**
 * SQL by which a trigger respects the mark of another branch ({@code nemcon_guard}). While that branch is undecided the
 * write waits, as for a lock, and is refused if that takes too long.
 *
 * <p>A trigger reads what was there when its statement began, or even its transaction, and whatever it reads with a
 * lock stays locked until that ends, which would keep the very branch from ending that it waits for. So it is told by
 * {@link EndNotifications}.
 */
final class GuardCheck {

    /** A server's way to say "for ever"; then a writer waits as long as by the server's own default. */
    private static final int WAIT_FOR_EVER_S = 3600;

    private static final int WAIT_DEFAULT_S = 50;

    /** The same as of a lock that was not had in time: the statement alone is undone. */
    static final int ERROR = 1205;

    static final String STATE = "40001";

    private GuardCheck() {}

    /**
     * Returns the statement by which a trigger makes the check.
     *
     * @param what an expression that says in words what belongs to the other: {@code row id=5 of accounts}
     */
    static String call(String what) {
        return "CALL nemcon_await(" + what + ");";
    }

    /**
     * The check is a procedure because the server parses a table's triggers for each open instance of that table, and
     * a procedure only once for each session.
     *
     * <p>The first read of the branch's state may be as old as the transaction, and is skipped under SERIALIZABLE, where
     * it would lock. A branch without news never voted, or ended long ago.
     *
     * @param words the server's SQL
     * @param isolation the server's variable that tells the isolation level
     */
    static Step procedure(Dialect words, String isolation) {
        return new Step(
                "waits until the branch @nemcon_guard is committed, or fails",
                "CREATE OR REPLACE PROCEDURE nemcon_await (IN what TEXT CHARACTER SET utf8mb4) MODIFIES SQL DATA SQL SECURITY DEFINER\nBEGIN\n"
                        + SqlPieces.indented(2, body(words, isolation)) + "\nEND");
    }

    private static String body(Dialect words, String isolation) {
        return """
            SET @nemcon_state = NULL;
            IF %1$s <> 'SERIALIZABLE' THEN
              SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
            END IF;
            IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN
              SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
              %8$s
              look: WHILE @nemcon_behind IS NOT NULL DO
            %7$s
                IF @nemcon_state = 'C' THEN LEAVE look; END IF;
                IF @nemcon_state = 'U' OR UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits >= IF(@@innodb_lock_wait_timeout > %2$d, %3$d, @@innodb_lock_wait_timeout) THEN
                  SELECT MAX(CONCAT('transaction ', LOWER(HEX(b.gtrid)), ' of application ', b.application, ', begun ', UNIX_TIMESTAMP() - b.since DIV 1000, ' s ago'))
                    INTO @nemcon_whose FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
                  SET @nemcon_whose = %4$s;
                  SIGNAL SQLSTATE '%5$s' SET MYSQL_ERRNO = %6$d, MESSAGE_TEXT = @nemcon_whose;
                END IF;
                SET @nemcon_waited = 1;
                %9$s
              END WHILE;
            END IF;
            """.formatted(
                        isolation,
                        WAIT_FOR_EVER_S,
                        WAIT_DEFAULT_S,
                        words.refusal("what"),
                        STATE,
                        ERROR,
                        SqlPieces.indented(4, EndNotifications.look(words)),
                        EndNotifications.begin(),
                        words.pause());
    }
}
