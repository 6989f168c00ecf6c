package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;

/** Recognizes the errors by which JDBC drivers report a lost connection. */
public final class ConnectionErrors {

    private static final int CAUSES_MAX = 8;

    private ConnectionErrors() {}

    /** Also looks at the causes, because the error of a batch or of a wrapping driver may have another SQLSTATE. */
    public static boolean isConnectionError(SQLException error) {
        Throwable cause = error;
        for (int i = 0; cause != null && i < CAUSES_MAX; i++) {
            if (cause instanceof SQLRecoverableException
                    || cause instanceof SQLNonTransientConnectionException
                    || (cause instanceof SQLException sql
                            && String.valueOf(sql.getSQLState()).startsWith("08"))) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
