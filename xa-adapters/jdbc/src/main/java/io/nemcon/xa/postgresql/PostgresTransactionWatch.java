package io.nemcon.xa.postgresql;

import io.nemcon.xa.local.TransactionWatch;
import org.jspecify.annotations.Nullable;

/** Follows a local transaction of a PostgreSQL that is reached with plain JDBC. Thread-safe. */
final class PostgresTransactionWatch implements TransactionWatch {

    @Override
    public @Nullable String standardEndFor(String firstWord) {
        return PostgresCommitRules.SYNONYMS.get(firstWord);
    }

    @Override
    public boolean needsSavepointForWrites() {
        return false;
    }
}
