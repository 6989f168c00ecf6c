package io.nemcon.xa.conformance;

import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import org.junit.jupiter.api.Tag;

/** PostgreSQL behind PgBouncer in transaction mode, by the suite. */
@Tag("long")
class PgBouncerTransactionModeTest extends PgBouncerConformance {

    PgBouncerTransactionModeTest() {
        super(PoolMode.TRANSACTION);
    }
}
