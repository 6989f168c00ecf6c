package io.nemcon.xa.mariadb;

import io.nemcon.xa.local.TransactionWatch;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Follows a local transaction of MariaDB or MySQL by what the server has told the driver. Thread-safe. */
final class InnoDbTransactionWatch implements TransactionWatch {

    /** Null if the driver cannot be asked. */
    private final @Nullable DriverSession session;

    InnoDbTransactionWatch(Connection connection) throws SQLException {
        this.session = DriverSession.of(connection);
    }

    @Override
    public void requireSameSession() throws SQLException {
        if (session != null) {
            session.requireSame();
        }
    }

    @Override
    public boolean needsSavepointForWrites() {
        return session == null;
    }

    @Override
    public boolean losesSession(SQLException error) {
        return MariaDbErrors.losesSession(error);
    }
}
