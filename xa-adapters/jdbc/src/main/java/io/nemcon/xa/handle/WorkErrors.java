package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Words the errors that the application gets from a branch's connection, with the reason of its transaction. */
final class WorkErrors {

    /**
     * SQLSTATEs of a statement that was cancelled: of the standard, and of MariaDB, ODBC and Derby. Some drivers give
     * none.
     */
    private static final Set<String> CANCELLED = Set.of("57014", "70100", "HY008", "XCL52");

    /** The SQLSTATE of XAER_RMFAIL in MySQL and MariaDB. */
    private static final String REFUSED_IN_XA = "XAE07";

    private WorkErrors() {}

    /** The error of a sealed branch, with the transaction's own reason if it has one. */
    static SQLException over(BranchId id, BranchContext context) {
        SQLException why = refusal(context);
        return why != null && isDeadlock(why)
                ? why
                : new SQLException(
                        (why == null
                                        ? "transaction " + id.gtrid()
                                                + " takes no more work: it has ended, or its commit or"
                                                + " rollback has begun"
                                        : why.getMessage())
                                + "; this connection can no longer be used: get a new one from the data source",
                        "25000",
                        why);
    }

    /** Adds the cause to an error that does not name it, such as that of a cancelled statement. */
    static SQLException explained(SQLException error, BranchContext context) {
        String state = error.getSQLState();
        if (REFUSED_IN_XA.equals(state) && String.valueOf(error.getMessage()).contains("ACTIVE")) {
            return new SQLException(
                    error.getMessage() + ". The statement, or a procedure that it calls, tries to commit or roll back,"
                            + " for example with COMMIT or a schema change, which two-phase mode does not allow",
                    state,
                    error.getErrorCode(),
                    error);
        }
        boolean cancelled = state == null || CANCELLED.contains(state);
        // A guard that is cancelled raises 40001.
        SQLException why = cancelled || isDeadlock(error) ? refusal(context) : null;
        if (why != null && isDeadlock(why)) {
            why.addSuppressed(error); // as a cause it would mislead frameworks that go by the innermost SQLSTATE
            return why;
        }
        return why == null || !cancelled
                ? error
                : new SQLException(
                        why.getMessage() + "; the statement was cancelled: " + error.getMessage(),
                        error.getSQLState(),
                        error.getErrorCode(),
                        error);
    }

    /** The victim of a deadlock keeps its SQLSTATE, on which frameworks retry the transaction. */
    private static boolean isDeadlock(SQLException refusal) {
        return "40001".equals(refusal.getSQLState());
    }

    /** Why the transaction takes no more work; null if it still does. */
    private static @Nullable SQLException refusal(BranchContext context) {
        try {
            context.requireActive();
            return null;
        } catch (SQLException why) {
            return why;
        }
    }
}
