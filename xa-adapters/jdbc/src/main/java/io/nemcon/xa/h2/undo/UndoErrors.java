package io.nemcon.xa.h2.undo;

import java.sql.SQLException;

/**
 * Exceptions of the code that runs inside H2. Their codes are not H2's own: at some of those H2 rolls back the whole
 * transaction.
 */
final class UndoErrors {

    /** H2 turns this one into an SQLTransactionRollbackException. */
    private static final int TRY_AGAIN = 40_200;

    private static final int REFUSED = 30_200;

    private UndoErrors() {}

    /** @param what the row or key in question */
    static SQLException held(String what, OpenBranch by) {
        long seconds = Math.max(0, System.currentTimeMillis() - by.sinceMs()) / 1000;
        return new SQLException(
                what + " belongs to " + by.message() + ", begun " + seconds + " s ago, which is "
                        + (by.state() == OpenBranch.State.UNDOING ? "being undone just now" : "not decided yet")
                        + "; try again",
                "40001",
                TRY_AGAIN);
    }

    static SQLException tryAgain(String message) {
        return new SQLException(message + "; try again", "40001", TRY_AGAIN);
    }

    static SQLException damaged(String message) {
        return new SQLException(message + "; run nemcon undo install", "55000", REFUSED);
    }

    static SQLException tooMany() {
        return new SQLException(
                "a branch in undo mode may change at most " + (OpenBranch.IMAGES_MAX - 1)
                        + " rows in H2; split the work into several transactions",
                "54000",
                REFUSED);
    }

    static SQLException notLetIn(String user) {
        return new SQLException(
                "user " + user
                        + " may not commit or roll back undo mode branches in this database; an administrator has to"
                        + " run nemcon undo install --grant-to "
                        + user,
                "42501",
                REFUSED);
    }

    static SQLException vote(String message) {
        return new SQLException(message, "25000", REFUSED);
    }
}
