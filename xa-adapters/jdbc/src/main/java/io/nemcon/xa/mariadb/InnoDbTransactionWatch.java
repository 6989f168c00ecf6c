package io.nemcon.xa.mariadb;

import io.nemcon.xa.local.TransactionWatch;
import java.sql.SQLException;

/** Follows a local transaction of MariaDB or MySQL by what the server has told the driver. Thread-safe. */
final class InnoDbTransactionWatch implements TransactionWatch {

    @Override
    public boolean needsSavepointForWrites() {
        return false;
    }

    @Override
    public boolean losesSession(SQLException error) {
        return MariaDbErrors.losesSession(error);
    }
}
