package io.nemcon.xa.h2;

import io.nemcon.xa.spi.DriverCalls;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tells which transaction a session is in. That is free if H2 runs in this process. A server has to be asked, and knows
 * a transaction only once it has written something.
 */
final class H2Transaction {

    private final JdbcConnection connection;

    H2Transaction(JdbcConnection connection) {
        this.connection = connection;
    }

    /** Whether {@link #current} sends nothing. */
    boolean isFree() {
        return connection.getSession() instanceof SessionLocal;
    }

    /** The present transaction: equal as long as it is the same one; null if there is none that wrote. */
    @Nullable
    Object current() throws SQLException {
        if (connection.getSession() instanceof SessionLocal session) {
            return DriverCalls.answer(session::getTransaction);
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT TRANSACTION_ID()")) {
            rows.next();
            return rows.getString(1);
        }
    }
}
