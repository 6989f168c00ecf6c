package io.nemcon.xa.conformance;

import io.nemcon.xa.testkit.TestPgBouncer.PoolMode;
import org.junit.jupiter.api.Tag;

/** PostgreSQL behind PgBouncer in transaction mode, by the suite. */
@Tag("long")
class PgBouncerTransactionModeTest extends PgBouncerConformance {

    PgBouncerTransactionModeTest() {
        super(PoolMode.TRANSACTION);
    }
}
