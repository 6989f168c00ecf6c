package io.nemcon.xa.postgresql;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.decision.LastResourceDecision;
import java.sql.SQLException;
import java.util.Set;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Reads errors of the driver: whether the server refused a command, and what to do about it. */
final class PostgresErrors {

    static final String UNDEFINED_OBJECT = "42704";
    static final String DUPLICATE_OBJECT = "42710";
    static final String NOT_IN_PREREQUISITE_STATE = "55000";
    static final String NOT_SUPPORTED = "0A000";
    static final String INSUFFICIENT_PRIVILEGE = "42501";
    static final String OUT_OF_MEMORY = "53200";
    static final String DUPLICATE_KEY = "23505";
    static final String READ_ONLY_TRANSACTION = "25006";
    static final String INVALID_PARAMETER = "22023";

    /** The statement that lets a server prepare, or prepare more. */
    static final String RAISE_PREPARED =
            "ALTER SYSTEM SET max_prepared_transactions = 100 as a superuser and restart the server; if it has"
                    + " standbys, do this on each of them first (pg_prepared_xacts lists the prepared transactions)";

    /**
     * Classes of errors after which the command may have been done all the same: connection, operator intervention,
     * system and internal errors.
     */
    private static final Set<String> DOUBTFUL_CLASSES = Set.of("08", "57", "58", "XX");

    /** SQLSTATEs for a missing table, schema, column or right, and for the null by which an insert refuses itself. */
    private static final Set<String> TABLE_REFUSED = Set.of("42P01", "3F000", "42703", "23502", INSUFFICIENT_PRIVILEGE);

    /** Pattern of the SQLSTATEs of {@link #isUnavailable}. It leaves out errors that pass, such as timeouts. */
    static final String UNAVAILABLE = "(?:42|0A|22|3F|P0|XX)...|55000";

    private PostgresErrors() {}

    /**
     * Whether the error comes from the server and says that the command was not done. The caller also has to check that
     * the connection is still alive: a FATAL error looks the same, and says less.
     */
    static boolean isRefusal(SQLException error) {
        String state = error.getSQLState();
        if (state == null || state.length() != 5 || state.equals("40003")) {
            return false;
        }
        boolean fromServer = error instanceof PSQLException known && known.getServerErrorMessage() != null;
        return fromServer && !DOUBTFUL_CLASSES.contains(state.substring(0, 2));
    }

    /** Whether the server says that a function, view or setting is missing, forbidden or not implemented. */
    static boolean isUnavailable(SQLException error) {
        boolean fromServer = error instanceof PSQLException known && known.getServerErrorMessage() != null;
        return fromServer && String.valueOf(error.getSQLState()).matches(UNAVAILABLE);
    }

    static boolean is(SQLException error, String state) {
        return state.equals(error.getSQLState());
    }

    /**
     * Whether the table of decisions can't be written, because it is gone, is another one, or this role has no right to
     * it.
     */
    private static boolean isAboutDecisions(SQLException error) {
        return TABLE_REFUSED.contains(String.valueOf(error.getSQLState()))
                && String.valueOf(error.getMessage()).contains("nemcon_");
    }

    /**
     * Tells the decision if its table has refused the row. Returns whether it has, which proves that COMMIT was not
     * run.
     */
    static boolean refusedByTable(SQLException error, LastResourceDecision decision) {
        if (!isRefusal(error) || !isAboutDecisions(error)) {
            return false;
        }
        if (is(error, INSUFFICIENT_PRIVILEGE)) {
            decision.onPermissionDenied(message(error));
        } else {
            decision.onInsertRejected();
        }
        return true;
    }

    /** The server's message in one line. */
    static String message(SQLException error) {
        ServerErrorMessage said = error instanceof PSQLException known ? known.getServerErrorMessage() : null;
        String text = said == null ? JdbcPasswords.masked(String.valueOf(error.getMessage())) : said.getMessage();
        String detail = said == null || said.getDetail() == null ? "" : " (" + said.getDetail() + ")";
        return text + detail + " [SQLState " + error.getSQLState() + "]";
    }

    /** What to do about a refused PREPARE, if the server's message does not say it; else empty. */
    static String advice(SQLException refusedPrepare) {
        if (is(refusedPrepare, NOT_IN_PREREQUISITE_STATE) || is(refusedPrepare, OUT_OF_MEMORY)) {
            return "; to fix it run " + RAISE_PREPARED;
        }
        if (is(refusedPrepare, DriverRetry.NO_TRANSACTION)) {
            return DriverRetry.ADVICE;
        }
        return is(refusedPrepare, NOT_SUPPORTED) ? wayAround(refusedPrepare) : "";
    }

    /** Tells the cause by the server routine that raised the error, because messages may be in any language. */
    private static String wayAround(SQLException refusedPrepare) {
        ServerErrorMessage said = refusedPrepare instanceof PSQLException known ? known.getServerErrorMessage() : null;
        String where = said == null ? "" : String.valueOf(said.getRoutine());
        return switch (where) {
            case "AtPrepare_Notify" ->
                "; send the notification after the commit, in Synchronization.afterCompletion, over a connection"
                        + " that is not in a transaction";
            case "PreCommit_Portals" -> "; declare the cursor without WITH HOLD, or outside of the transaction";
            case "CheckForSessionAndXactLocks", "AtPrepare_Locks" ->
                "; take pg_advisory_lock and pg_advisory_xact_lock on different keys";
            default -> "; use an unlogged table in place of a temporary one, or do this outside of the transaction";
        };
    }
}
