package io.nemcon.xa.innodb.undo.trigger;

import io.nemcon.xa.innodb.lockwait.GuardWaits;
import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.procedure.BranchProcedures;
import io.nemcon.xa.innodb.undo.procedure.EndNotifications;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;

/**
 * SQL by which a trigger respects the mark of another branch ({@code nemcon_guard}). While that branch is undecided the
 * write waits, as for a lock, and is refused if that takes too long.
 *
 * <p>A trigger reads what was there when its statement began, or even its transaction, and whatever it reads with a
 * lock stays locked until that ends, which would keep the very branch from ending that it waits for. So it is told by
 * {@link EndNotifications}.
 */
public final class GuardCheck {

    /** A server's way to say "for ever"; then a writer waits as long as by the server's own default. */
    private static final int WAIT_FOR_EVER_S = 3600;

    private static final int WAIT_DEFAULT_S = 50;

    /** The same as of a lock that was not had in time: the statement alone is undone. */
    static final int ERROR = 1205;

    static final String STATE = "40001";

    /** The error of GET_LOCK on a server that does not support it. */
    private static final int NOT_SUPPORTED = 1235;

    private GuardCheck() {}

    /**
     * Returns the statement by which a trigger makes the check.
     *
     * @param what an expression that says as text what belongs to the other: {@code row id=5 of accounts}
     */
    static String call(String what) {
        return "CALL nemcon_await(" + what + ");";
    }

    /**
     * The check is a procedure because the server parses a table's triggers for each open instance of that table, and
     * a procedure only once for each session.
     *
     * <p>The first read of the branch's state may be as old as the transaction, and is skipped under SERIALIZABLE,
     * where it would lock. A branch without notifications never voted, or ended long ago.
     *
     * @param dialect the server's SQL
     * @param isolation the server's variable that tells the isolation level
     */
    public static Step procedure(Dialect dialect, String isolation) {
        return new Step(
                "waits until the branch @nemcon_guard is committed, and raises an error if it is not",
                "CREATE OR REPLACE PROCEDURE nemcon_await (IN what TEXT CHARACTER SET utf8mb4) MODIFIES SQL DATA SQL SECURITY DEFINER\nBEGIN\n"
                        + SqlPieces.indented(2, body(dialect, isolation)) + "\nEND");
    }

    /** Returns the procedure that checks the mark of a row before it is changed. It repeats the body of the other one, because a second call for each row would slow large updates by a third. */
    public static Step rowProcedure(Dialect dialect, String isolation) {
        return new Step(
                "waits for the branch that has marked a row, unless that is the session's own",
                SqlTemplate.of("guards.sql", "guardRow")
                        .with("setMe", KeyGuards.setMe(dialect))
                        .with("checkIntent", BranchProcedures.CHECK_INTENT)
                        .with("waitForBranch", SqlPieces.indented(4, body(dialect, isolation)))
                        .text());
    }

    private static String body(Dialect dialect, String isolation) {
        return SqlTemplate.of("guards.sql", "waitForBranch")
                .with("isolation", isolation)
                .with("waitForEver", WAIT_FOR_EVER_S)
                .with("waitByDefault", WAIT_DEFAULT_S)
                .with("message", dialect.refusal("what"))
                .with("sqlState", STATE)
                .with("errorCode", ERROR)
                .with("lookUpState", SqlPieces.indented(4, EndNotifications.look(dialect)))
                .with("findVote", EndNotifications.begin())
                .with("pause", dialect.pauseSeconds())
                .with("marker", GuardWaits.marker("CONNECTION_ID()", "@nemcon_guard"))
                .with("cancelRequest", GuardWaits.cancelRequest("CONNECTION_ID()"))
                .with("notSupported", NOT_SUPPORTED)
                .lines();
    }
}
