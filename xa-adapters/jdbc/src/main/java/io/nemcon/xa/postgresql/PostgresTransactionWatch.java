package io.nemcon.xa.postgresql;

import io.nemcon.xa.local.TransactionWatch;

/** Follows a local transaction of a PostgreSQL that is reached with plain JDBC. Thread-safe. */
final class PostgresTransactionWatch implements TransactionWatch {

    @Override
    public boolean needsSavepointForWrites() {
        return false;
    }
}
