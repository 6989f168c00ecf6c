package io.nemcon.xa.innodb.connection;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.handle.ConnectionErrors;
import java.sql.SQLException;
import java.util.Set;

/** Reads errors of the driver: the server's error codes, and whether it refused a command. */
public final class InnoDbErrors {

    /**
     * Raised with innodb_snapshot_isolation, the default since 11.6.2. Its SQLState does not say that all work was
     * rolled back.
     */
    public static final int RECORD_CHANGED = 1020;

    public static final int DATABASE_REFUSED = 1044;
    public static final int LOGIN_REFUSED = 1045;
    public static final int NO_SUCH_DATABASE = 1049;
    public static final int TABLE_EXISTS = 1050;
    public static final int DUPLICATE_COLUMN = 1060;
    public static final int NO_SUCH_THREAD = 1094;
    public static final int NOT_OWNER_OF_THREAD = 1095;
    public static final int TABLE_REFUSED = 1142;
    public static final int NO_SUCH_TABLE = 1146;
    public static final int WAITED_TOO_LONG = 1205;
    public static final int DEADLOCK = 1213;
    public static final int PRIVILEGE_MISSING = 1227;
    public static final int NOT_SUPPORTED = 1235;
    public static final int READ_ONLY = 1290;
    public static final int NO_SUCH_ROUTINE = 1305;
    public static final int ROUTINE_REFUSED = 1370;
    public static final int UNKNOWN_XID = 1397;
    public static final int READ_ONLY_TRANSACTION = 1792;

    /**
     * Server errors after which the command may have been done all the same: shutdown, network, errors while committing
     * or rolling back, interrupted, timed out, killed, and what XA calls fatal.
     */
    private static final Set<Integer> DOUBTFUL =
            Set.of(1053, 1077, 1079, 1080, 1158, 1159, 1160, 1161, 1180, 1181, 1317, 1401, 1927, 1969);

    private InnoDbErrors() {}

    /**
     * Whether the error comes from the server and says that the command was not done. The caller also has to check that
     * the connection is still alive.
     */
    public static boolean isRefusal(SQLException error) {
        String state = error.getSQLState();
        boolean fromServer = error.getErrorCode() > 0 && state != null && !state.startsWith("08");
        return fromServer && !DOUBTFUL.contains(error.getErrorCode());
    }

    /** MariaDB's driver reports 25S03 when it has replaced a lost connection during a transaction or its commit. */
    public static boolean losesSession(SQLException error) {
        return ConnectionErrors.isConnectionError(error) || "25S03".equals(error.getSQLState());
    }

    public static boolean is(SQLException error, int code) {
        return error.getErrorCode() == code;
    }

    /** The server's message in one line. */
    public static String message(SQLException error) {
        return JdbcPasswords.masked(String.valueOf(error.getMessage())) + " [error " + error.getErrorCode()
                + ", SQLState " + error.getSQLState() + "]";
    }
}
