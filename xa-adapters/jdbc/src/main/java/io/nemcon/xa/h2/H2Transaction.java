package io.nemcon.xa.h2;

import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import java.sql.SQLException;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the current transaction of a session. This needs no query if H2 runs in this process. A server has to be
 * queried, and reports a transaction only after it has written something.
 */
record H2Transaction(JdbcConnection connection) {

    /** Whether H2 runs in this process, so that {@link #currentId} needs no query. */
    boolean isEmbedded() {
        return connection.getSession() instanceof SessionLocal;
    }

    /**
     * Returns an object that stays equal as long as the session is in the same transaction. A server returns null until
     * the transaction has written something.
     */
    @Nullable
    Object currentId() throws SQLException {
        if (connection.getSession() instanceof SessionLocal session) {
            return DriverCalls.answer(session::getTransaction);
        }
        return Queries.single(connection, "SELECT TRANSACTION_ID()", row -> row.getString(1));
    }
}
