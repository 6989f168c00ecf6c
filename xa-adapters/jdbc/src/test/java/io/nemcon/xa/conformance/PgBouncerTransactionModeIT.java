package io.nemcon.xa.conformance;

import io.nemcon.fixtures.database.PgBouncer.PoolMode;

/** PostgreSQL behind PgBouncer in transaction mode, by the suite. */
class PgBouncerTransactionModeIT extends PgBouncerConformance {

    PgBouncerTransactionModeIT() {
        super(PoolMode.TRANSACTION);
    }
}
